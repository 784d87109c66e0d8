import type {Deps} from '#core'
import {developmentDemo} from './courses.ts'
import {decorationsDemo} from './decoration.ts'

/** Courses, development plans and decorations. */
export async function demo(deps: Deps): Promise<void> {
  await developmentDemo(deps)
  await decorationsDemo(deps)
}
