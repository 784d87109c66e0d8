import {cachedQuery, type Deps, lockRow, type Reader, type Role, type Writer} from '#core'
import {selectRoleHolders} from '#services/accounts'
import type {DispatchRecipient, DispatchRecordRef, DispatchTable} from './dispatch.ts'

const withMail = (db: Reader) =>
  db
    .selectFrom('dispatch')
    .leftJoin('mail', 'mail.id', 'dispatch.id')
    .selectAll('dispatch')
    .select(['mail.state as mailState', 'mail.why', 'mail.endedAt'])
    .orderBy('dispatch.id')

export type Delivery = Awaited<ReturnType<typeof listRecordDeliveries>>[number]

export function getDeliveryStatus({state, mailState}: Delivery): DispatchTable['state'] {
  if (state === 'sent' || state === 'withdrawn') return state
  return mailState === 'sent' || mailState === 'waiting' ? mailState : 'failed'
}

/** Whether a delivery has been sent or is still queued. */
export const isQueuedOrSent = (delivery: Delivery): boolean => ['waiting', 'sent'].includes(getDeliveryStatus(delivery))

/** Lists the email deliveries of a record's documents, oldest first. */
export const listRecordDeliveries = (db: Reader, {subject, id}: DispatchRecordRef) =>
  withMail(db).where('subjectId', '=', id).where('subject', '=', subject).execute()

export const insertDispatch = (db: Writer, row: DispatchTable) => db.insertInto('dispatch').values(row).execute()

/**
 * Lists the emailed documents whose final delivery status is not recorded yet. Includes failed emails that are being
 * retried.
 */
export const listPendingDispatches = (db: Reader) =>
  withMail(db)
    .where('dispatch.state', 'in', ['waiting', 'failed'])
    .where((where) => where('dispatch.state', '=', 'waiting').or('mail.state', 'in', ['waiting', 'sent']))
    .execute()

/**
 * Updates a dispatch's status. Returns false if the dispatch was deleted or another process changed its status first.
 */
export async function updateDispatchStatus(
  db: Writer,
  {id, state: was}: Delivery,
  state: DispatchTable['state'],
): Promise<boolean> {
  const row = await lockRow(
    db,
    db.selectFrom('dispatch').select(['id', 'state']).where('id', '=', id),
  ).executeTakeFirst()
  if (row?.state !== was) return false
  await db.updateTable('dispatch').set({state}).where('id', '=', id).execute()
  return true
}

/**
 * Lists the documents that a user emailed but the mail server has not accepted. A document is left out if it was later
 * sent again, either to the same account or to an address typed by hand.
 */
export const listUndeliveredDispatches = cachedQuery(
  (db: Reader, {senderId, since}: {senderId: string; since: string}) =>
    withMail(db)
      .where('dispatch.state', 'in', ['waiting', 'failed'])
      .where('senderId', '=', senderId)
      .where('recordedAt', '>', since)
      .where(({not, exists, selectFrom}) =>
        not(
          exists(
            selectFrom('dispatch as later')
              .select('later.id')
              .whereRef('later.subjectId', '=', 'dispatch.subjectId')
              .whereRef('later.paper', '=', 'dispatch.paper')
              .whereRef('later.recordedAt', '>', 'dispatch.recordedAt')
              .where((same) =>
                same('later.accountId', '=', same.ref('dispatch.accountId')).or('later.accountId', 'is', null),
              ),
          ),
        ),
      ),
)

/** The open accounts that hold one of these roles for a unit today. */
export async function listRecipientsByRole(
  {db, clock, modules}: Pick<Deps, 'clock' | 'modules'> & {db: Reader},
  roles: Role[],
  unitId: string,
): Promise<DispatchRecipient[]> {
  const today = clock.today()
  const grants = await selectRoleHolders(db, roles, today)
    .innerJoin('account', 'account.id', 'roleGrant.accountId')
    .select(['roleGrant.id', 'scopeKind', 'scopeId', 'account.name'])
    .where('scopeKind', '=', 'unit')
    .where('closedAt', 'is', null)
    .orderBy('account.name')
    .execute()
  const reach = await modules.find(({scopes}) => scopes?.unit)?.scopes?.unit?.(db, grants, today)
  const over = grants.filter(({id}) => reach?.get(id)?.includes(unitId))
  return [...new Map(over.map(({accountId, name}) => [accountId, {accountId, name}])).values()]
}
