// External assessments as the rules of law look at them: many in each query.
import {sql} from 'kysely'
import type {Reader} from '#core'
import {selfKind} from './assessment.ts'
import type {QualityAssessmentTable} from './tables.ts'

type Which = {ids: string[]} | {after: string | null; limit: number}

export async function externalAssessments(db: Reader, which: Which): Promise<QualityAssessmentTable[]> {
  const all = db.selectFrom('qualityAssessment').selectAll().where('kind', '<>', selfKind).orderBy('id')
  if ('ids' in which) return which.ids.length === 0 ? [] : all.where('id', 'in', which.ids).execute()
  const from = which.after === null ? all : all.where('id', '>', which.after)
  return from.limit(sql.lit(which.limit)).execute()
}

/**
 * For each assessment, the number of standards all of whose practices have a score or were marked as not applicable.
 */
export async function standardsRated(db: Reader, assessmentIds: readonly string[]): Promise<Map<string, number>> {
  if (assessmentIds.length === 0) return new Map()
  const rows = await db
    .selectFrom('practiceScore')
    .select(({fn}) => ['assessmentId', 'standard', fn.countAll().as('practices'), fn.count('score').as('scored')])
    .where('assessmentId', 'in', assessmentIds)
    .groupBy(['assessmentId', 'standard'])
    .execute()
  const rated = rows.filter(({practices, scored}) => Number(practices) === Number(scored))
  const found = Map.groupBy(rated, ({assessmentId}) => assessmentId)
  return new Map([...found].map(([id, standards]) => [id, standards.length]))
}
