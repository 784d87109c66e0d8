// The results of the rules in the example province.

import type {Deps} from '#core'
import {checkAll} from '#modules/compliance'
import {fiscalYearEnd, fiscalYearOf} from '#thai'

/** Checks every record, also at the end of earlier years, so that the demo has a past to look back on. */
export async function demo(deps: Deps): Promise<void> {
  await checkAll(deps, {full: true})
  const year = fiscalYearOf(deps.clock.today())
  for (const before of [year - 2, year - 1]) await checkAll(deps, {asOf: fiscalYearEnd(before)})
}
