// The duties of the example province. Openness comes after control, whose live pages it publishes.
import type {Deps} from '#core'
import {ethicsDemo} from './ethics.ts'
import {pmqaDemo} from './pmqa.ts'

export async function demo(deps: Deps): Promise<void> {
  await ethicsDemo(deps)
  await pmqaDemo(deps)
}
