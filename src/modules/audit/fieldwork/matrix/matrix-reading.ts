// Request loaders and permission checks shared by the routes of the risk and control matrix.

import type {Deps, Translate} from '#core'
import {conflict, notFound, orNotFound} from '#lib'
import {type Crumb, type Ctx, formGroup, type Routes} from '#web'
import {hasReached, isConsulting} from '../engagement/engagement.ts'
import type {EngagementTable} from '../engagement/tables.ts'
import {above, assertNotOver, assertOnTeam, type FileRead, fileOf} from '../programme/programme-reading.ts'
import {type MatrixRow, matrixPath} from './matrix.ts'

/**
 * Loads the engagement file for a matrix page. Throws not-found for a consulting engagement, which has no work
 * programme and so no matrix.
 */
export async function matrixFileOf(ctx: Ctx, deps: Deps): Promise<FileRead> {
  const read = await fileOf(ctx, deps)
  if (isConsulting(read.engagement)) throw notFound()
  return read
}

export function rowIn(ctx: Ctx, {file}: FileRead): MatrixRow {
  return orNotFound(file.matrix.find(({id}) => id === ctx.params.row))
}

export const matrixCrumbs = (engagement: Pick<EngagementTable, 'id' | 'title'>, t: Translate): Crumb[] => [
  ...above(engagement, t),
  {label: t('matrix.title'), href: matrixPath(engagement.id)},
]

export const matrixToWorkOn = async (ctx: Ctx, deps: Deps) => assertOnTeam(ctx, deps, await matrixFileOf(ctx, deps))

export function requireMatrixOpen({engagement}: FileRead): void {
  assertNotOver(engagement)
  if (hasReached(engagement, 'final-report')) throw conflict('matrix.problem.reported')
}

export const matrixForms = (router: Routes, deps: Deps) =>
  formGroup(router, deps, {
    messages: 'matrix',
    load: (ctx) => matrixToWorkOn(ctx, deps),
    above: ({engagement}, t) => matrixCrumbs(engagement, t),
  })
