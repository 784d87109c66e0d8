// What the pages of a matrix read of a request, and who may write there.

import type {Deps, Translate} from '#core'
import {conflict, notFound} from '#lib'
import type {Crumb, Ctx} from '#web'
import {hasReached, isConsulting} from '../engagement/engagement.ts'
import type {EngagementTable} from '../engagement/tables.ts'
import {above, assertWorks, engagementReaderOf, type FileRead, fileOf} from '../programme/programme-reading.ts'
import {type MatrixRow, matrixPath} from './matrix.ts'

/** Consulting has no programme, and so no matrix. */
export async function matrixFileOf(ctx: Ctx, deps: Deps): Promise<FileRead> {
  const read = await fileOf(ctx, deps)
  if (isConsulting(read.engagement)) throw notFound()
  return read
}

/** For a form. It opens only while the matrix can change, but a refused one comes back with what was typed. */
export async function workedOn(ctx: Ctx, deps: Deps, {values}: {values: object | null}): Promise<FileRead> {
  const read = await matrixFileOf(ctx, deps)
  assertWorks(read, engagementReaderOf(ctx, deps))
  if (values === null && hasReached(read.engagement, 'final-report')) throw conflict('matrix.problem.reported')
  return read
}

export function rowIn(ctx: Ctx, {file}: FileRead): MatrixRow {
  const found = file.matrix.find(({id}) => id === ctx.params.row)
  if (!found) throw notFound()
  return found
}

export const matrixCrumbs = (engagement: Pick<EngagementTable, 'id' | 'title'>, t: Translate): Crumb[] => [
  ...above(engagement, t),
  {label: t('matrix.title'), href: matrixPath(engagement.id)},
]
