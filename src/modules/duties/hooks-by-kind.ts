// The hooks that customise a duty year for each duty implemented in this module. Duties implemented in other modules
// have no hooks here; those modules add content to the year's page through their `panels`.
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
