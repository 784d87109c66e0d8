// Queries on the links between accounts and identities at the identity provider.
import {sql} from 'kysely'
import type {IdentityProvider, Reader, Writer} from '#core'
import {blindIndex, type Keys} from '#lib'
import {nationalIdEncryptionPurpose} from '#thai'

export type IdentityMatchMethod = 'nationalId' | 'email' | 'owner'

export type SignOnLink = {
  id: string
  accountId: string
  issuerHash: string
  /**
   * A hash of the provider's subject ID. It is keyed, because ThaiD's subject ID is the national ID. Null once the link
   * has ended.
   */
  subjectHash: string | null
  foundBy: IdentityMatchMethod
  /** 1 if the user entered the account's password when linking it to this single sign-on identity. */
  proven: number
  linkedAt: string
}

declare module '#core' {
  interface Database {
    signOnLink: SignOnLink
  }
}

export const hashProviderIssuer = (keys: Keys, {issuer}: IdentityProvider): string =>
  blindIndex(keys, 'sign-on.issuer', issuer)

export const hashProviderSubject = (keys: Keys, {issuer}: IdentityProvider, subject: string): string =>
  blindIndex(keys, 'sign-on.subject', `${issuer} ${subject}`)

export const findSignOnLinkBySubject = (db: Reader, subjectHash: string) =>
  db.selectFrom('signOnLink').selectAll().where('subjectHash', '=', subjectHash).executeTakeFirst()

/** Finds the account's link to a provider, even if the link has ended. */
export const findSignOnLinkByAccount = (db: Reader, accountId: string, issuerHash: string) =>
  db
    .selectFrom('signOnLink')
    .selectAll()
    .where('accountId', '=', accountId)
    .where('issuerHash', '=', issuerHash)
    .executeTakeFirst()

export const hasSignOnLinkedWithoutPassword = async (db: Reader, accountId: string): Promise<boolean> =>
  (await db
    .selectFrom('signOnLink')
    .select('id')
    .where('accountId', '=', accountId)
    .where('proven', '=', 0)
    .where('subjectHash', 'is not', null)
    .executeTakeFirst()) !== undefined

/**
 * Connects an account to an identity at a single sign-on provider, replacing its earlier connection to that provider.
 */
export async function replaceSignOnLink(db: Writer, link: SignOnLink): Promise<void> {
  const {accountId, issuerHash} = link
  await db.deleteFrom('signOnLink').where('accountId', '=', accountId).where('issuerHash', '=', issuerHash).execute()
  await db.insertInto('signOnLink').values(link).execute()
}

/** Disconnects the account from all single sign-on providers. Returns false if it was not connected to any. */
export async function endSignOnLinks(db: Writer, accountId: string): Promise<boolean> {
  const accountLinks = db.selectFrom('signOnLink').select('id').where('accountId', '=', accountId)
  if (!(await accountLinks.where('subjectHash', 'is not', null).executeTakeFirst())) return false
  await db.updateTable('signOnLink').set({subjectHash: null}).where('accountId', '=', accountId).execute()
  return true
}

export const findOpenAccount = (db: Reader, id: string) =>
  db.selectFrom('account').selectAll().where('id', '=', id).where('closedAt', 'is', null).executeTakeFirst()

export async function findAccountIdByNationalId(db: Reader, keys: Keys, nationalId: string): Promise<string | null> {
  const found = await db
    .selectFrom('official')
    .innerJoin('account', 'account.officialId', 'official.id')
    .select('account.id')
    .where('official.nationalIdIndex', '=', blindIndex(keys, nationalIdEncryptionPurpose, nationalId))
    .executeTakeFirst()
  return found?.id ?? null
}

/** Whether the account was ever given a role or a mandate, in force or not. */
export async function everHadRoleOrMandate(db: Reader, accountId: string): Promise<boolean> {
  const anyIn = (table: 'roleGrant' | 'mandate') =>
    db.selectFrom(table).select('id').where('accountId', '=', accountId).limit(sql.lit(1)).executeTakeFirst()
  return Boolean((await anyIn('roleGrant')) ?? (await anyIn('mandate')))
}

/**
 * Lists the accounts that have ever had a role or delegated authority and were connected to the single sign-on provider
 * without entering their password.
 */
export const listRoleHoldersLinkedWithoutPassword = (db: Reader) =>
  db
    .selectFrom('signOnLink')
    .select('accountId')
    .where('proven', '=', 0)
    .where('subjectHash', 'is not', null)
    .where((where) =>
      where.or([
        where('accountId', 'in', db.selectFrom('roleGrant').select('accountId')),
        where('accountId', 'in', db.selectFrom('mandate').select('accountId')),
      ]),
    )
    .execute()

/** Counts the accounts that are not closed, and how many of them are connected to this single sign-on provider. */
export async function countLinkedAccounts(db: Reader, issuerHash: string): Promise<{accounts: number; linked: number}> {
  const {accounts, linked} = await db
    .selectFrom('account')
    .leftJoin('signOnLink', (join) => join.onRef('accountId', '=', 'account.id').on('issuerHash', '=', issuerHash))
    .select(({fn}) => [fn.countAll().as('accounts'), fn.count('subjectHash').as('linked')])
    .where('closedAt', 'is', null)
    .executeTakeFirstOrThrow()
  return {accounts: Number(accounts), linked: Number(linked)}
}
