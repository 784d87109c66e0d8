// The duties of the example province whose work lies in this slice.
import type {Parts} from '../platform/slice.ts'
import {ethicsDemo} from './ethics/ethics.demo.ts'
import {opennessDemo} from './openness/demo.ts'
import {pmqaDemo} from './pmqa/demo.ts'

export async function demo(parts: Parts): Promise<void> {
  await ethicsDemo(parts)
  await opennessDemo(parts)
  await pmqaDemo(parts)
}
