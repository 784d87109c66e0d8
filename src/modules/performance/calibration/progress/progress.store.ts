// Counts the appraisals of a round that are pending at each step.
import {type SqlBool, sql} from 'kysely'
import {type Ability, cached, canAccessAllMatchingRows, type Reader} from '#core'
import type {AppraisalState} from '../../appraisal/tables.ts'

/** The SQL condition that an appraisal has a segment whose indicators are not yet agreed. */
export const unagreedIndicatorsCondition = sql<SqlBool>`exists (select 1 from appraisal_share where appraisal_share.appraisal_id = appraisal.id
  and appraisal_share.state = 'agreeing')`

/**
 * The number of appraisals with one status in one unit. `agreeing` is how many of them still lack agreed indicators.
 */
export type AppraisalStatusCount = {unitId: string; state: AppraisalState; count: number; agreeing: number}

const countAll = cached(async (db: Reader, roundId: string): Promise<AppraisalStatusCount[]> => {
  const rows = await db
    .selectFrom('appraisal')
    .select(({fn}) => [
      'unitId',
      'state',
      fn.countAll().as('count'),
      sql<number>`sum(case when appraisal.state = 'under-way' and ${unagreedIndicatorsCondition} then 1 else 0 end)`.as(
        'agreeing',
      ),
    ])
    .where('roundId', '=', roundId)
    .groupBy(['unitId', 'state'])
    .execute()
  return rows.map((row) => ({...row, count: Number(row.count), agreeing: Number(row.agreeing)}))
})

/** Counts a round's appraisals by unit and status, for the units whose progress the user may see. */
export async function countAppraisalsByUnitAndStatus(
  db: Reader,
  ability: Ability,
  roundId: string,
): Promise<AppraisalStatusCount[]> {
  const counts = await countAll(db, roundId)
  return counts.filter(({unitId}) => canAccessAllMatchingRows(ability, 'follow', 'Appraisal', {unitId}))
}
