import {type Reader, type Writer, withEvents} from '#core'
import {assessmentEventOptions} from '../assessment/assessment.store.ts'
import type {EngagementSampleTable, SampledEngagementTable} from './tables.ts'

export const engagementSamples = withEvents('engagementSample', {
  ...assessmentEventOptions,
  of: 'assessmentId',
  as: {size: 'sampled'},
  // The event already records the reason and the size of the population.
  unlogged: ['population', 'populationHash', 'reason'],
})

export const sampledEngagements = withEvents('sampledEngagement', {
  ...assessmentEventOptions,
  of: 'assessmentId',
  own: ['recordedAt', 'recordedByName'],
  unlogged: ['stratum', 'dropped', 'reason'],
})

/** Maps each quality assessment's ID to the IDs of the audit engagements sampled for review. */
export async function mapSampledEngagementIds(
  db: Reader,
  assessmentIds: readonly string[],
): Promise<Map<string, string[]>> {
  if (assessmentIds.length === 0) return new Map()
  const rows = await db
    .selectFrom('sampledEngagement')
    .select(['assessmentId', 'engagementId'])
    .where('assessmentId', 'in', assessmentIds)
    .where('dropped', '=', 0)
    .orderBy('id')
    .execute()
  const found = Map.groupBy(rows, ({assessmentId}) => assessmentId)
  return new Map([...found].map(([id, own]) => [id, own.map(({engagementId}) => engagementId)]))
}

export const findEngagementSample = (db: Reader, assessmentId: string): Promise<EngagementSampleTable | undefined> =>
  db.selectFrom('engagementSample').selectAll().where('assessmentId', '=', assessmentId).executeTakeFirst()

export const listSampledEngagements = (db: Reader, assessmentId: string): Promise<SampledEngagementTable[]> =>
  db.selectFrom('sampledEngagement').selectAll().where('assessmentId', '=', assessmentId).orderBy('id').execute()

/** Deletes an assessment's sampled engagements, both those drawn and those added on request. */
export const deleteSampledEngagements = (db: Writer, assessmentId: string) =>
  db.deleteFrom('sampledEngagement').where('assessmentId', '=', assessmentId).execute()

export async function deleteSample(db: Writer, assessmentId: string): Promise<void> {
  await deleteSampledEngagements(db, assessmentId)
  await db.deleteFrom('engagementSample').where('assessmentId', '=', assessmentId).execute()
}
