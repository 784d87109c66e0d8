import {sql} from 'kysely'
import {type Ability, type Action, entity, namesFrom, type Reader, visible} from '#core'
import type {Day} from '#thai'
import {agencyColumns, withAgency} from '../agency.store.ts'
import type {DocumentRequestTable} from '../engagement/tables.ts'

/** Both sides can read a request and its answer. Every download of a file is recorded. */
export const requests = entity('documentRequest', {
  subject: 'DocumentRequest',
  event: 'audit.request',
  name: namesFrom('documentRequest', ({what}) => (what.length > 120 ? `${what.slice(0, 120)}…` : what)),
  page: {label: 'auditee.request.one', table: 'document_request', confidential: true},
  as: {deliveryNote: 'note'},
  known: ['what'],
  // where it stands, and the event's reason
  unlogged: ['engagementId', 'withdrawnReason'],
})

/** The requests of one engagement, in the order they were made. */
export const requestsOf = (db: Reader, ability: Ability, engagementId: string): Promise<DocumentRequestTable[]> =>
  requests.all(db, ability).where('engagementId', '=', engagementId).orderBy('id').execute()

export type RequestRow = DocumentRequestTable & {
  engagementTitle: string
  engagementState: string
  agencyName: string
  agencyClosedOn: string | null
}

const withEngagements = (db: Reader) =>
  db
    .selectFrom('documentRequest')
    .innerJoin('engagement', 'engagement.id', 'documentRequest.engagementId')
    .innerJoin('unit as agency', 'agency.id', 'documentRequest.agencyId')
    .leftJoin('unit as above', 'above.id', 'agency.parentId')
    .selectAll('documentRequest')
    .select(['engagement.title as engagementTitle', 'engagement.state as engagementState'])
    .select(agencyColumns)

export async function visibleRequest(
  db: Reader,
  ability: Ability,
  id: string,
  action: Action<'DocumentRequest'> = 'read',
): Promise<RequestRow | undefined> {
  const row = await withEngagements(db)
    .where('documentRequest.id', '=', id)
    .where(visible(ability, action, 'DocumentRequest', 'documentRequest'))
    .executeTakeFirst()
  return row && withAgency(row)
}

/** What an agency has yet to send, the most urgent first. */
export async function owedRequests(db: Reader, ability: Ability, limit: number): Promise<RequestRow[]> {
  const rows = await withEngagements(db)
    .where(visible(ability, 'deliver', 'DocumentRequest', 'documentRequest'))
    .where('documentRequest.deliveredOn', 'is', null)
    .where('documentRequest.withdrawnReason', 'is', null)
    .where('engagement.state', 'not in', ['closed', 'cancelled'])
    .orderBy('documentRequest.dueOn')
    .orderBy('documentRequest.id')
    .limit(sql.lit(limit))
    .execute()
  return rows.map(withAgency)
}

/**
 * How many requests that the reader may do this with are not delivered. With `before`, only those due before that day.
 */
export async function countOwed(
  db: Reader,
  ability: Ability,
  action: Action<'DocumentRequest'>,
  before: Day | null,
): Promise<number> {
  let query = db
    .selectFrom('documentRequest')
    .innerJoin('engagement', 'engagement.id', 'documentRequest.engagementId')
    .select(({fn}) => fn.countAll<number>().as('count'))
    .where(visible(ability, action, 'DocumentRequest', 'documentRequest'))
    .where('documentRequest.deliveredOn', 'is', null)
    .where('documentRequest.withdrawnReason', 'is', null)
    .where('engagement.state', 'not in', ['closed', 'cancelled'])
  if (before !== null) query = query.where('documentRequest.dueOn', '<', before)
  const {count} = await query.executeTakeFirstOrThrow()
  return Number(count)
}

/** The engagement of the longest overdue request, to link to. */
export async function longestOwed(db: Reader, ability: Ability, before: Day): Promise<string | undefined> {
  const row = await db
    .selectFrom('documentRequest')
    .innerJoin('engagement', 'engagement.id', 'documentRequest.engagementId')
    .select('documentRequest.engagementId')
    .where(visible(ability, 'ask', 'DocumentRequest', 'documentRequest'))
    .where('documentRequest.deliveredOn', 'is', null)
    .where('documentRequest.withdrawnReason', 'is', null)
    .where('documentRequest.dueOn', '<', before)
    .where('engagement.state', 'not in', ['closed', 'cancelled'])
    .orderBy('documentRequest.dueOn')
    .limit(sql.lit(1))
    .executeTakeFirst()
  return row?.engagementId
}
