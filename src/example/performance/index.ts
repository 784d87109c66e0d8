// The example province's performance agreements and rounds of appraisal.

import type {Deps} from '#core'
import {seedPerformanceAgreements} from './agreement.ts'
import {demo as appraisalsDemo} from './calibration.ts'

export async function demo(deps: Deps): Promise<void> {
  await seedPerformanceAgreements(deps)
  await appraisalsDemo(deps)
}
