// Request loaders and permission checks shared by the routes of the risk and control matrix.

import type {Deps, Translate} from '#core'
import {conflict, notFound, orNotFound} from '#lib'
import {type Crumb, type Ctx, formGroup, type Routes} from '#web'
import {hasReachedState, isConsulting} from '../engagement/engagement.ts'
import type {EngagementTable} from '../engagement/tables.ts'
import {
  assertEngagementOpen,
  assertOnTeam,
  type EngagementWithDetails,
  loadEngagementWithDetails,
  programmeEngagementCrumbs,
} from '../programme/programme-loaders.ts'
import {type MatrixRow, matrixPath} from './matrix.ts'

/**
 * Loads the engagement file for a matrix page. Throws not-found for a consulting engagement, which has no work
 * programme and so no matrix.
 */
export async function loadEngagementForMatrix(ctx: Ctx, deps: Deps): Promise<EngagementWithDetails> {
  const read = await loadEngagementWithDetails(ctx, deps)
  if (isConsulting(read.engagement)) throw notFound()
  return read
}

export function requireMatrixRow(ctx: Ctx, {file}: EngagementWithDetails): MatrixRow {
  return orNotFound(file.matrix.find(({id}) => id === ctx.params.row))
}

export const matrixCrumbs = (engagement: Pick<EngagementTable, 'id' | 'title'>, t: Translate): Crumb[] => [
  ...programmeEngagementCrumbs(engagement, t),
  {label: t('matrix.title'), href: matrixPath(engagement.id)},
]

export const loadMatrixForEditing = async (ctx: Ctx, deps: Deps) =>
  assertOnTeam(ctx, deps, await loadEngagementForMatrix(ctx, deps))

export function assertMatrixEditable({engagement}: EngagementWithDetails): void {
  assertEngagementOpen(engagement)
  if (hasReachedState(engagement, 'final-report')) throw conflict('matrix.problem.reported')
}

export const createMatrixFormGroup = (router: Routes, deps: Deps) =>
  formGroup(router, deps, {
    messages: 'matrix',
    load: (ctx) => loadMatrixForEditing(ctx, deps),
    above: ({engagement}, t) => matrixCrumbs(engagement, t),
  })
