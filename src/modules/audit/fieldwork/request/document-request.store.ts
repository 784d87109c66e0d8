import {
  type Ability,
  type Action,
  buildNameLookup,
  cached,
  cachedQuery,
  entity,
  type Reader,
  type SqlCondition,
  visible,
} from '#core'
import {agencyColumns, withAgencyName} from '../../agency.store.ts'
import type {DocumentRequestTable} from '../engagement/tables.ts'

/**
 * The document request entity. Both the audit unit and the agency can read a request and its delivery. Every file
 * download is recorded.
 */
export const documentRequests = entity('documentRequest', {
  subject: 'DocumentRequest',
  event: 'audit.request',
  name: buildNameLookup('documentRequest', ({what}) => (what.length > 120 ? `${what.slice(0, 120)}…` : what)),
  page: {label: 'auditee.request.one', table: 'document_request', confidential: true},
  as: {deliveryNote: 'note'},
  known: ['what'],
  // Left out of the audit trail: the engagement's id, and the reason, which the event itself records.
  unlogged: ['engagementId', 'withdrawnReason'],
})

/** The requests of one engagement, in the order they were made. */
export const listDocumentRequests = (
  db: Reader,
  ability: Ability,
  engagementId: string,
): Promise<DocumentRequestTable[]> =>
  documentRequests.all(db, ability).where('engagementId', '=', engagementId).orderBy('id').execute()

export type DocumentRequestRow = DocumentRequestTable & {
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

export async function visibleDocumentRequest(
  db: Reader,
  ability: Ability,
  id: string,
  action: Action<'DocumentRequest'> = 'read',
): Promise<DocumentRequestRow | undefined> {
  const row = await withEngagements(db)
    .where('documentRequest.id', '=', id)
    .where(visible(ability, action, 'DocumentRequest', 'documentRequest'))
    .executeTakeFirst()
  return row && withAgencyName(row)
}

/** Lists the requests that the user may read, earliest due date first: all, or only those still to be delivered. */
export const listVisibleDocumentRequests = (db: Reader, ability: Ability, isAll: boolean) =>
  withEngagements(db)
    .where(visible(ability, 'read', 'DocumentRequest', 'documentRequest'))
    .$if(!isAll, (query) =>
      query
        .where('documentRequest.deliveredOn', 'is', null)
        .where('documentRequest.withdrawnReason', 'is', null)
        .where('engagement.state', 'not in', ['closed', 'cancelled']),
    )
    .orderBy('documentRequest.dueOn')
    .orderBy('documentRequest.id')
    .execute()

const undeliveredQuery = cachedQuery((db: Reader, {rows, limit}: {rows: SqlCondition; limit: number}) =>
  withEngagements(db)
    .where(rows)
    .where('documentRequest.deliveredOn', 'is', null)
    .where('documentRequest.withdrawnReason', 'is', null)
    .where('engagement.state', 'not in', ['closed', 'cancelled'])
    .orderBy('documentRequest.dueOn')
    .orderBy('documentRequest.id')
    .limit(limit),
)

/** Lists the document requests that the user's agency has not delivered yet, earliest due date first. */
export const listUndeliveredRequests = async (
  db: Reader,
  ability: Ability,
  limit: number,
): Promise<DocumentRequestRow[]> =>
  (await undeliveredQuery(db, {rows: visible(ability, 'deliver', 'DocumentRequest', 'documentRequest'), limit})).map(
    withAgencyName,
  )

/** Lists the undelivered document requests of all open engagements, without checking permissions. */
export const listAllUndeliveredRequests = cached((db: Reader) =>
  db
    .selectFrom('engagement')
    .innerJoin('documentRequest as request', 'request.engagementId', 'engagement.id')
    .select(['request.id', 'request.unitId', 'request.agencyId', 'request.engagementId', 'request.what'])
    .select(['request.dueOn', 'engagement.title as engagementTitle'])
    .where('engagement.state', 'not in', ['closed', 'cancelled'])
    .where('request.deliveredOn', 'is', null)
    .where('request.withdrawnReason', 'is', null)
    .orderBy('request.dueOn')
    .orderBy('request.id')
    .execute(),
)
