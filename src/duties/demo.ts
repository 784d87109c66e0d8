// The duties of the example province whose work lies in this slice.
import type {Parts} from '../platform/slice.ts'
import {ethicsDemo} from './ethics/ethics.demo.ts'
import {pmqaDemo} from './pmqa/demo.ts'

export async function demo(parts: Parts): Promise<void> {
  await ethicsDemo(parts)
  // openness

  await pmqaDemo(parts)
}
