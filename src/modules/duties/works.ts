// The kinds whose work lies in this module. Higher modules add to the page of a year through their `panels`.
import type {DutyKind} from './duty.ts'
import {ethicsWork} from './ethics/ethics.work.ts'
import {opennessWork} from './openness/openness.work.ts'
import {pmqaWork} from './pmqa/pmqa.page.ts'
import type {WorkOfKind} from './work-of-kind.ts'

export const works: Partial<Record<DutyKind, WorkOfKind>> = {
  ethics: ethicsWork,
  openness: opennessWork,
  pmqa: pmqaWork,
}
