// The example province's courses, development plans and decorations.

import type {Deps} from '#core'
import {developmentDemo} from './courses.ts'
import {decorationsDemo} from './decoration.ts'
import {documentsDemo} from './documents.ts'

export async function demo(deps: Deps): Promise<void> {
  await developmentDemo(deps)
  await decorationsDemo(deps)
  await documentsDemo(deps)
}
