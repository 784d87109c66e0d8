// The kinds whose work lies in this module. Higher modules add to the page of a year through their `panels`.
import type {DutyKind} from './duty.ts'
import {ethicsHooks} from './ethics/ethics.work.ts'
import {opennessHooks} from './openness/openness.work.ts'
import {pmqaHooks} from './pmqa/pmqa.page.ts'
import type {DutyKindHooks} from './work-of-kind.ts'

export const works: Partial<Record<DutyKind, DutyKindHooks>> = {
  ethics: ethicsHooks,
  openness: opennessHooks,
  pmqa: pmqaHooks,
}
