import type {Parts} from '#core'
import {developmentDemo} from './courses.ts'
import {decorationsDemo} from './decoration.ts'

/** Courses, development plans and decorations. */
export async function demo(parts: Parts): Promise<void> {
  await developmentDemo(parts)
  await decorationsDemo(parts)
}
