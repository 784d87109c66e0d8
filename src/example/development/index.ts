// The example province's courses, development plans and decorations.

import type {Deps} from '#core'
import {developmentDemo} from './courses.ts'
import {decorationsDemo} from './decoration.ts'

export async function demo(deps: Deps): Promise<void> {
  await developmentDemo(deps)
  await decorationsDemo(deps)
}
