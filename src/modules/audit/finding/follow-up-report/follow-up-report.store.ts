import {sql} from 'kysely'
import type {Reader} from '#core'
import type {Day} from '#thai'
import {agencyColumns, withAgency} from '../../agency.store.ts'
import {balanceColumns} from '../balance.store.ts'
import {notWithdrawn} from '../follow-up/follow-up.store.ts'
import {openStates} from '../follow-up/follow-up.ts'

/** The most findings a report lists. It counts all, and says so if there are more. */
export const mostReported = 500

type Scope = {engagementId: string} | {unitId: string; from: Day; to: Day}

export type ReportedFinding = Awaited<ReturnType<typeof findingsReported>>[number]

/**
 * The issued findings of an engagement, or those of a unit that were open at any time in a period or may still owe money, by agency.
 * Each has the text of its latest follow-up, without what the head of an agency told his own people.
 */
export async function findingsReported(db: Reader, of: Scope) {
  let query = db
    .selectFrom('finding')
    .innerJoin('unit as agency', 'agency.id', 'finding.agencyId')
    .leftJoin('unit as above', 'above.id', 'agency.parentId')
    .selectAll('finding')
    .select(agencyColumns)
    .leftJoin('followUp as latest', (join) =>
      join.on('latest.id', '=', (eb) =>
        eb
          .selectFrom('followUp')
          .select('followUp.id')
          .whereRef('followUp.findingId', '=', 'finding.id')
          .where('followUp.kind', 'not in', [
            'done-confirmed',
            'done-returned',
            'step-withdrawn',
            'ordered',
            'order-lifted',
          ])
          .where(notWithdrawn)
          .orderBy('followUp.onDay', 'desc')
          .orderBy('followUp.id', 'desc')
          .limit(sql.lit(1)),
      ),
    )
    .select(['latest.words as lastWords', 'latest.kind as lastKind', 'latest.onDay as lastOn'])
    .select(balanceColumns())
    .where('finding.issuedOn', 'is not', null)
    .where('finding.state', '<>', 'withdrawn')
  if ('engagementId' in of) query = query.where('finding.engagementId', '=', of.engagementId)
  else
    query = query
      .where('finding.unitId', '=', of.unitId)
      .where('finding.state', 'in', [...openStates, 'closed'])
      .where('finding.issuedOn', '<=', of.to)
      .where((where) =>
        where.or([
          where('finding.closedOn', 'is', null),
          where('finding.closedOn', '>=', of.from),
          sql<boolean>`finding.to_return > coalesce(finding.returned, 0)`,
        ]),
      )
  const rows = await query.orderBy('agency.name').orderBy('finding.issuedOn').orderBy('finding.id').execute()
  return rows.map(withAgency)
}

export type WithdrawnFinding = Awaited<ReturnType<typeof findingsWithdrawn>>[number]

/** Those that were open in the same scope and have been withdrawn. A draft that nobody was sent is not among them. */
export async function findingsWithdrawn(db: Reader, of: Scope) {
  const all = db
    .selectFrom('findingEdition')
    .innerJoin('finding', 'finding.id', 'findingEdition.findingId')
    .innerJoin('unit as agency', 'agency.id', 'finding.agencyId')
    .leftJoin('unit as above', 'above.id', 'agency.parentId')
    .select(['finding.number', 'finding.title', 'findingEdition.endedOn', 'findingEdition.reason'])
    .select(agencyColumns)
    .where('findingEdition.kind', '=', 'withdrawal')
    .where('findingEdition.state', '=', 'issued')
  const query =
    'engagementId' in of
      ? all.where('finding.engagementId', '=', of.engagementId)
      : all
          .where('finding.unitId', '=', of.unitId)
          .where('finding.issuedOn', '<=', of.to)
          .where('findingEdition.endedOn', '>=', of.from)
  return (await query.orderBy('finding.id').execute()).map(withAgency)
}
