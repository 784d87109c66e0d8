// The duties of the example province whose work lies in this slice, apart from openness: see `exampleOpenness`.
import type {Parts} from '../platform/slice.ts'
import {ethicsDemo} from './ethics/ethics.demo.ts'
import {pmqaDemo} from './pmqa/demo.ts'

export async function demo(parts: Parts): Promise<void> {
  await ethicsDemo(parts)
  await pmqaDemo(parts)
}
