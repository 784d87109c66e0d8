import type {Deps} from '#core'
import {agreementsDemo} from './agreement.ts'
import {demo as appraisalsDemo} from './calibration.ts'

/** Performance agreements and rounds of appraisal. */
export async function demo(deps: Deps): Promise<void> {
  await agreementsDemo(deps)
  await appraisalsDemo(deps)
}
