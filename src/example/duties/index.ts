// Seeds the example's annual work on ethics and on the Public Sector Management Quality Award (PMQA). The transparency
// disclosures are seeded later, with internal control, because they publish pages generated from that module's data.
import type {Deps} from '#core'
import {seedEthicsRecords} from './ethics.ts'
import {seedPmqaAssessments} from './pmqa.ts'

export async function demo(deps: Deps): Promise<void> {
  await seedEthicsRecords(deps)
  await seedPmqaAssessments(deps)
}
