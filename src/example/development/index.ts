// The example province's courses, development plans and decorations.

import type {Deps} from '#core'
import {seedCoursesAndDevelopmentPlans} from './courses.ts'
import {seedDecorationNominations} from './decoration.ts'
import {seedApprovedDevelopmentDocuments} from './documents.ts'

export async function demo(deps: Deps): Promise<void> {
  await seedCoursesAndDevelopmentPlans(deps)
  await seedDecorationNominations(deps)
  await seedApprovedDevelopmentDocuments(deps)
}
