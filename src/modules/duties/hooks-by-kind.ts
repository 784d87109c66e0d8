// The hooks of the duties implemented in this module. Modules that depend on it extend a duty year's page through their
// `panels` instead.
import type {DutyKind} from './duty.ts'
import {ethicsHooks} from './ethics/ethics.work.ts'
import type {DutyKindHooks} from './kind-hooks.ts'
import {opennessHooks} from './openness/openness.work.ts'
import {pmqaHooks} from './pmqa/pmqa.page.ts'

export const hooksByDutyKind: Partial<Record<DutyKind, DutyKindHooks>> = {
  ethics: ethicsHooks,
  openness: opennessHooks,
  pmqa: pmqaHooks,
}
