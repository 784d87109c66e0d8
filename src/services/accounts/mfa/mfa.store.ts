// All queries on `account_factor`, and on the second-factor columns of `session`.
import {createRowPrecheck, lockRow, type Reader, type Writer} from '#core'
import {readSetting} from '#services/settings'
import type {Day} from '#thai'
import {grantsInForce} from '../role-grant/role-grant.store.ts'
import type {SessionTable} from '../tables.ts'
import {listRecentFactorResets} from './reset.store.ts'
import type {AccountFactor} from './tables.ts'

export const listAccountFactors = (db: Reader, accountId: string): Promise<AccountFactor[]> =>
  db.selectFrom('accountFactor').selectAll().where('accountId', '=', accountId).orderBy('id').execute()

/** Locks the account and returns its second factors, so that concurrent verifications and changes run one at a time. */
export async function lockAccountFactors(db: Writer, accountId: string): Promise<AccountFactor[]> {
  await lockRow(db, db.selectFrom('account').select('id').where('id', '=', accountId)).execute()
  return listAccountFactors(db, accountId)
}

/** Whether the office's settings require a second factor for any role that the account holds on `day`. */
export async function isSecondFactorRequired(db: Reader, accountId: string, day: Day): Promise<boolean> {
  const demanded = await readSetting(db, 'factor.roles', day)
  return demanded.length > 0 && (await grantsInForce(db, accountId, day)).some(({role}) => demanded.includes(role))
}

/**
 * Whether the account is required to use two-factor authentication but has not set it up. This happens when the user
 * signed in before the requirement began. That session stays valid, but must not be used to create lasting access.
 */
export const lacksRequiredFactor = async (db: Reader, accountId: string, day: Day): Promise<boolean> =>
  (await isSecondFactorRequired(db, accountId, day)) && (await listAccountFactors(db, accountId)).length === 0

/**
 * Whether a new session must pass the second-factor page, to verify a factor, set one up, or see the notice of a reset.
 */
export const needsSecondFactorStep = async (db: Reader, accountId: string, {now, today}: {now: string; today: Day}) =>
  (await listAccountFactors(db, accountId)).length > 0 ||
  (await isSecondFactorRequired(db, accountId, today)) ||
  (await listRecentFactorResets(db, accountId, now)).some(({seenAt}) => seenAt === null)

const mayLackRecoveryCodes = createRowPrecheck((db) =>
  db
    .selectFrom('accountFactor')
    .select('accountId')
    .where('accountId', 'not in', db.selectFrom('accountFactor').select('accountId').where('kind', '=', 'recovery')),
)

/** Whether the account has a second factor but no recovery code. */
export async function lacksRecoveryCodes(db: Reader, accountId: string): Promise<boolean> {
  const factors = (await mayLackRecoveryCodes(db, {accountId})) ? await listAccountFactors(db, accountId) : []
  return factors.length > 0 && !factors.some(({kind}) => kind === 'recovery')
}

export const insertFactors = (db: Writer, rows: AccountFactor[]) =>
  db.insertInto('accountFactor').values(rows).execute()

export const updateSecondFactor = (db: Writer, id: string, changes: Partial<AccountFactor>) =>
  db.updateTable('accountFactor').set(changes).where('id', '=', id).execute()

/** Removes the account's factors that match `which`; by default all of them. */
export const removeFactors = (db: Writer, accountId: string, which: {id?: string; kind?: AccountFactor['kind']} = {}) =>
  db
    .deleteFrom('accountFactor')
    .where((where) => where.and({...which, accountId}))
    .execute()

export const sessionById = (db: Reader, id: string) =>
  db
    .selectFrom('session')
    .select(['id', 'accountId', 'createdAt', 'awaitsSecond', 'provenAt', 'appVersion'])
    .where('id', '=', id)
    .executeTakeFirst()

export type MfaSession = NonNullable<Awaited<ReturnType<typeof sessionById>>>

export const updateSessionRow = (db: Writer, id: string, changes: Partial<SessionTable>) =>
  db.updateTable('session').set(changes).where('id', '=', id).execute()
