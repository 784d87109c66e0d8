// Matches an identity at the provider to an account. HR can change the national ID in a personnel file, and the
// administrator can link an account to another file, so a match alone never opens an account that has ever had a role
// or mandate.
import {
  type Caller,
  type Deps,
  isDuplicate,
  type Provider,
  type Reader,
  type Recorded,
  type Tx,
  transact,
  translator,
} from '#core'
import {blindIndex, conflict, invalidField, newId} from '#lib'
import {accountOfConfirmedAddress, queueMail} from '#services/mail'
import {fullName, nationalIdPurpose} from '#thai'
import {writeAccount} from '../account.actions.ts'
import {officialWithoutAccount, takenAccountNames} from '../invitation/invitation.store.ts'
import {freeAccountName} from '../invitation/invitation.ts'
import {endSessions} from '../session.store.ts'
import {asOwner, type Browser, type SignedIn, signIn, startSession} from '../sign-in.actions.ts'
import type {Person} from './provider.ts'
import {
  accountOfNationalId,
  empoweredUnproven,
  endLinksOf,
  type FoundBy,
  issuerHashOf,
  linkOfAccount,
  linkOfSubject,
  openAccount,
  putLink,
  subjectHashOf,
  wasEmpowered,
} from './sign-on.store.ts'

/**
 * The account that matches a provider identity. `next` is `enter` if they are already linked, `link` if they can be
 * linked now, and `prove` if the account's password is required first.
 */
export type Match = {accountId: string; subjectHash: string; foundBy: FoundBy; next: 'enter' | 'link' | 'prove'}

/**
 * Finds the open account for a provider identity. Returns null if there is none, or if the national ID and the email
 * address match different accounts.
 */
export async function matchOf(deps: Deps, provider: Provider, person: Person): Promise<Match | null> {
  const {db, keys} = deps
  const subjectHash = subjectHashOf(keys, provider, person.subject)
  const link = await linkOfSubject(db, subjectHash)
  const found = link ?? (await firstFound(deps, person))
  if (!found || !(await openAccount(db, found.accountId))) return null
  const {accountId, foundBy} = found
  const match = {accountId, subjectHash, foundBy}
  if (link?.proven) return {...match, next: 'enter'}
  if (await wasEmpowered(db, accountId)) return {...match, next: 'prove'}
  if (link) return {...match, next: 'enter'}
  return {...match, next: (await linkOfAccount(db, accountId, issuerHashOf(keys, provider))) ? 'prove' : 'link'}
}

/**
 * Builds the match for a signed-in user who links their own account. The password is always required, because the
 * session may have been left unattended or opened by a national ID alone.
 * @throws Refusal conflict if the identity belongs to another account
 */
export async function ownMatch(deps: Deps, provider: Provider, person: Person, accountId: string): Promise<Match> {
  const subjectHash = subjectHashOf(deps.keys, provider, person.subject)
  const found = (await linkOfSubject(deps.db, subjectHash)) ?? (await firstFound(deps, person))
  if (found && found.accountId !== accountId) throw conflict('signOn.own.taken')
  return {accountId, subjectHash, foundBy: 'owner', next: 'prove'}
}

async function firstFound({db, keys}: Deps, {nationalId, email}: Person) {
  const byId = nationalId === null ? null : await accountOfNationalId(db, keys, nationalId)
  const byMail = email === null ? null : await accountOfConfirmedAddress(db, email)
  if (byId && byMail && byId !== byMail) return null
  if (byId) return {accountId: byId, foundBy: 'nationalId' as const}
  return byMail ? {accountId: byMail, foundBy: 'email' as const} : null
}

/** The official in service who has this person's national id and no account yet. */
export const newcomerOf = async ({db, keys}: Deps, {nationalId}: Person) =>
  nationalId === null ? undefined : officialWithoutAccount(db, blindIndex(keys, nationalIdPurpose, nationalId))

/**
 * Creates an account without roles for an official in the personnel register who signs on without an invitation, and
 * returns the match. Returns null for anyone else.
 */
export async function admitNewcomer(deps: Deps, caller: Caller, provider: Provider, person: Person) {
  // An identity linked to a closed account gets no new account, whichever national ID the provider now reports.
  if (await linkOfSubject(deps.db, subjectHashOf(deps.keys, provider, person.subject))) return null
  const official = await newcomerOf(deps, person)
  if (!official) return null
  const id = newId()
  const owner = {name: fullName(official), officialId: official.id}
  await transact(deps, asOwner(caller, {id, ...owner}), async (tx) => {
    const accountName = freeAccountName(official.email, await takenAccountNames(tx.db))
    await writeAccount(tx, {...owner, accountName, lang: 'th'}, id)
  })
  return matchOf(deps, provider, person)
}

async function ownerOf(db: Reader, accountId: string) {
  const account = await openAccount(db, accountId)
  if (!account) throw conflict('signOn.fault.stale')
  return account
}

/** Signs in a user whom the provider has authenticated, and links the identity to the account on first use. */
export async function enter(deps: Deps, caller: Caller, provider: Provider, match: Match, browser: Browser) {
  return transact(deps, asOwner(caller, await ownerOf(deps.db, match.accountId)), async (tx) => {
    const owner = await ownerOf(tx.db, match.accountId)
    if (match.next === 'link') await link(deps, tx, provider, match)
    tx.record({type: 'identity.sign-in.vouched', subject: 'SignIn', subjectId: owner.id})
    return startSession(deps, tx, owner, browser)
  })
}

/**
 * Verifies the account's password, then links the provider identity and signs in. Wrong passwords are rate-limited as
 * on the sign-in page.
 */
export const prove = (
  deps: Deps,
  caller: Caller,
  provider: Provider,
  match: Match,
  typed: {accountName: string; password: string},
  browser: Browser,
): Promise<SignedIn> =>
  signIn(deps, caller, typed, browser, async (tx, {id}) => {
    if (id !== match.accountId) throw invalidField('accountName', 'signOn.proof.other')
    await link(deps, tx, provider, match)
  })

async function link(deps: Deps, tx: Tx, provider: Provider, {next, ...match}: Match): Promise<void> {
  const proven = next === 'prove'
  const issuerHash = issuerHashOf(deps.keys, provider)
  await putLink(tx.db, {...match, id: newId(), issuerHash, proven: Number(proven), linkedAt: tx.now}).catch((error) => {
    throw isDuplicate(error) ? conflict('signOn.fault.stale') : error
  })
  const {accountId, foundBy} = match
  const {name} = provider
  // The event types differ, because access to dockets treats an identity linked without the password like the use of a
  // password setup link.
  const type = proven ? 'identity.account.sign-on-proven' : 'identity.account.sign-on-linked'
  tx.record({type, subject: 'Account', subjectId: accountId, after: {provider: name, foundBy}})
  const t = translator((await ownerOf(tx.db, accountId)).lang)
  const subject = t('signOn.mail.subject', {name})
  const text = t('signOn.mail.text', {name, at: tx.now})
  await queueMail(tx, deps, {to: {accountId}, subject, text})
}

/**
 * Unlinks the account from the identity provider and records the event. Returns false if the account was not linked.
 */
export async function endLink(tx: Tx, accountId: string): Promise<boolean> {
  if (!(await endLinksOf(tx.db, accountId))) return false
  tx.record({type: 'identity.account.sign-on-ended', subject: 'Account', subjectId: accountId})
  return true
}

/**
 * Unlinks the provider identity of accounts whose password was reset or that were linked to another personnel file,
 * because they may now have a different owner.
 */
export async function endLinksOfHandedOver(tx: Tx, events: readonly Recorded[]): Promise<void> {
  for (const {type, subjectId} of events) {
    if (!/^identity\.account\.(link-used|tied)$/.test(type) || !(await endLink(tx, subjectId))) continue
    // Using a one-time link has already ended the old sessions and opened the owner's new one.
    if (type.endsWith('tied')) await endSessions(tx.db, subjectId)
    await tx.flush()
  }
}

/**
 * Unlinks and signs out the accounts that were linked to the provider without their password and have now received a
 * role or mandate.
 */
export async function endLinksOfEmpowered(tx: Tx): Promise<void> {
  for (const {accountId} of await empoweredUnproven(tx.db)) {
    await endLink(tx, accountId)
    await endSessions(tx.db, accountId)
  }
  await tx.flush()
}
