import {sql} from 'kysely'
import type {Reader} from '#core'
import {appraisalSubject} from './appraisal.ts'

/**
 * Lists the segments of a round whose indicators are not agreed, and that nobody has written indicators into, each with
 * the indicators that it has.
 */
export async function listSegmentsWithProposedIndicators(db: Reader, roundId: string) {
  const unagreed = db.selectFrom('appraisalShare').where('roundId', '=', roundId).where('state', '=', 'agreeing')
  const shares = await unagreed
    .selectAll()
    .where(
      sql<boolean>`not exists (select 1 from event where event.subject = ${appraisalSubject}
        and event.subject_id = appraisal_share.appraisal_id
        and coalesce(event.type, '') = 'performance.appraisal.indicators-written')`,
    )
    .execute()
  const items = await db
    .selectFrom('appraisalItem')
    .selectAll()
    .where('shareId', 'in', unagreed.select('appraisalShare.id'))
    .where('kind', '=', 'result')
    .orderBy('number')
    .execute()
  const byShare = Map.groupBy(items, ({shareId}) => shareId)
  return shares.map((share) => ({share, items: byShare.get(share.id) ?? []}))
}

/** Lists those of the agreements whose fiscal year has an open appraisal round. */
export const listAgreementsOfOpenRounds = (db: Reader, ids: string[]) =>
  db
    .selectFrom('agreement')
    .select(['id', 'state'])
    .where('id', 'in', ids)
    .where('fiscalYear', 'in', db.selectFrom('appraisalRound').select('fiscalYear').where('state', '=', 'open'))
