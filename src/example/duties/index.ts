// Seeds the example's ethics and PMQA duties. Openness is seeded later, with internal control, because it publishes
// that module's live pages.
import type {Deps} from '#core'
import {ethicsDemo} from './ethics.ts'
import {pmqaDemo} from './pmqa.ts'

export async function demo(deps: Deps): Promise<void> {
  await ethicsDemo(deps)
  await pmqaDemo(deps)
}
