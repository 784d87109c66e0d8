// The duties of the example province. Openness comes after control, whose live pages it publishes.
import type {Parts} from '#core'
import {ethicsDemo} from './ethics.ts'
import {pmqaDemo} from './pmqa.ts'

export async function demo(parts: Parts): Promise<void> {
  await ethicsDemo(parts)
  await pmqaDemo(parts)
}
