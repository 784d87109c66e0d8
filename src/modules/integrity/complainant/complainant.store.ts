import {sql} from 'kysely'
import {type Ability, type Caller, cachedQuery, type Deps, type Reader, type SqlCondition, withEvents} from '#core'
import type {Task} from '#services/tasks'
import {docketAccessCondition, selectAccessibleDockets} from '../docket/access.store.ts'
import {docketPath, docketSubject} from '../docket/docket.ts'
import type {} from './complainant.ts'

const docketEventOptions = {
  subject: docketSubject,
  event: 'integrity.docket',
  of: 'docketId',
  own: ['recordedAt', 'recordedByName'],
} as const

const toBoolean = (flag: number) => flag === 1

export const complainants = withEvents('complainant', {
  ...docketEventOptions,
  unlogged: ['receiptHash', 'letterHash'],
  say: {identitySealed: () => true, wantsSecrecy: toBoolean, namesGovernor: toBoolean},
})
export const custodians = withEvents('custodian', docketEventOptions)
export const complainantIdentityReveals = withEvents('unsealing', {...docketEventOptions, as: {reason: 'unsealedFor'}})

export const listComplainants = (db: Reader, docketId: string) =>
  db.selectFrom('complainant').selectAll().where('docketId', '=', docketId).orderBy('id').execute()

/** Lists the complainants who asked for secrecy, in a docket and in the dockets merged into it. */
export const listSecretComplainants = (db: Reader, docketId: string) =>
  db
    .selectFrom('complainant')
    .innerJoin('docket', 'docket.id', 'complainant.docketId')
    .selectAll('complainant')
    .where('wantsSecrecy', '=', 1)
    .where((where) => where.or([where('docket.id', '=', docketId), where('docket.joinedToId', '=', docketId)]))
    .execute()

export const findComplainantByReceiptHash = (db: Reader, receiptHash: string) =>
  db
    .selectFrom('complainant')
    .innerJoin('docket', 'docket.id', 'complainant.docketId')
    .selectAll('complainant')
    .select('docket.reference')
    .where('receiptHash', '=', receiptHash)
    .executeTakeFirst()

/**
 * Finds the ID of an open docket with an identical complaint. With `ability`, only dockets that the user may edit are
 * considered.
 */
export async function findDocketIdByComplaintHash(
  db: Reader,
  letterHash: string,
  among: {ability: Ability} | {unscreenedOf: string},
): Promise<string | null> {
  const candidates =
    'ability' in among
      ? selectAccessibleDockets(db, among.ability, 'edit')
      : db.selectFrom('docket').where('state', '=', 'received').where('receivedOn', '=', among.unscreenedOf)
  const row = await candidates
    .select('docket.id')
    .where('docket.id', 'in', db.selectFrom('complainant').select('docketId').where('letterHash', '=', letterHash))
    .where('docket.closedOn', 'is', null)
    .orderBy('docket.id')
    .executeTakeFirst()
  return row?.id ?? null
}

export const findCustodian = (db: Reader, docketId: string) =>
  db.selectFrom('custodian').selectAll().where('docketId', '=', docketId).executeTakeFirst()

/** Lists the log entries of users viewing the identity of a docket's complainant, newest first. */
export const listComplainantIdentityReveals = (db: Reader, docketId: string) =>
  db.selectFrom('unsealing').selectAll().where('docketId', '=', docketId).orderBy('id', 'desc').execute()

const unacknowledgedQuery = cachedQuery((db: Reader, {rows}: {rows: SqlCondition}) =>
  db
    .selectFrom('docket')
    .where(rows)
    .innerJoin('unsealing', 'unsealing.docketId', 'docket.id')
    .where('unsealing.notedByName', 'is', null)
    .select(['docket.id', 'docket.reference', sql<number>`count(*)`.as('times')])
    .groupBy(['docket.id', 'docket.reference']),
)

/**
 * Lists a task for each docket in which someone viewed the complainant's identity and the case manager has not yet
 * acknowledged that viewing.
 */
export async function listIdentityRevealReviewTasks({db}: Deps, {ability}: Caller): Promise<Task[]> {
  const rows = await unacknowledgedQuery(db, {rows: docketAccessCondition(ability, 'assign')})
  return rows.map(({id, reference, times}) => ({
    // Notifications tell these tasks apart by `label.values`. Without the docket's reference number there, the tasks of
    // different dockets would count as one task.
    label: {key: 'complainant.tile', values: {reference}},
    about: {key: 'deadline.about', values: {reference}},
    count: Number(times),
    href: `${docketPath(id)}#complainant`,
  }))
}
