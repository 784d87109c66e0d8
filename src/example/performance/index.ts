import type {Parts} from '#core'
import {agreementsDemo} from './agreement.ts'
import {demo as appraisalsDemo} from './calibration.ts'

/** Performance agreements and rounds of appraisal. */
export async function demo(parts: Parts): Promise<void> {
  await agreementsDemo(parts)
  await appraisalsDemo(parts)
}
