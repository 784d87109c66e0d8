// The custom behaviour of the three annual duties in this module: ethics, public disclosure and PMQA. Other modules'
// duties have no hooks here. They add content to the duty's yearly page through `panels` instead.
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
