import type {Parts} from '#core'
import {checkAll} from '#modules/compliance'
import {fiscalYearEnd, fiscalYearOf} from '#thai'

/** Checks every record, also at the end of earlier years, so that the demo has a past to look back on. */
export async function demo(parts: Parts): Promise<void> {
  await checkAll(parts, {full: true})
  const year = fiscalYearOf(parts.clock.today())
  for (const before of [year - 2, year - 1]) await checkAll(parts, {asOf: fiscalYearEnd(before)})
}
