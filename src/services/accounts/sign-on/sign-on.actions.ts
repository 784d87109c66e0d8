// Matches a person at the provider to an account. HR can change a national id in a file, and the administrator can tie
// an account to another file, so a match alone never opens an account that has had a role or a mandate.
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

/** `next`: he is linked already; he is linked now; he is linked once he has given the account's password. */
export type Match = {accountId: string; subjectHash: string; foundBy: FoundBy; next: 'enter' | 'link' | 'prove'}

/** Null when no open account is his, or when id and address point to two. */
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
 * For an owner who links his account himself. His session is not proof enough: it may have been left open, or opened by
 * a national id alone. @throws Refusal conflict when the person belongs to another account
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

/** An official in the register needs no invitation: he gets an account without a role. Null for anybody else. */
export async function admitNewcomer(deps: Deps, caller: Caller, provider: Provider, person: Person) {
  // Somebody whose account was closed stays out, whatever national id the provider names for him now.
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

/** Signs in whom the provider vouched for, and links him the first time. */
export async function enter(deps: Deps, caller: Caller, provider: Provider, match: Match, browser: Browser) {
  return transact(deps, asOwner(caller, await ownerOf(deps.db, match.accountId)), async (tx) => {
    const owner = await ownerOf(tx.db, match.accountId)
    if (match.next === 'link') await link(deps, tx, provider, match)
    tx.record({type: 'identity.sign-in.vouched', subject: 'SignIn', subjectId: owner.id})
    return startSession(deps, tx, owner, browser)
  })
}

/** Links and signs in whoever knows the password too. Wrong ones count as on the sign-in page. */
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
  // Dockets treat a link made without the password as they treat a one-time link.
  const type = proven ? 'identity.account.sign-on-proven' : 'identity.account.sign-on-linked'
  tx.record({type, subject: 'Account', subjectId: accountId, after: {provider: name, foundBy}})
  const t = translator((await ownerOf(tx.db, accountId)).lang)
  const subject = t('signOn.mail.subject', {name})
  const text = t('signOn.mail.text', {name, at: tx.now})
  await queueMail(tx, deps, {to: {accountId}, subject, text})
}

/** False when the account had no link. */
export async function endLink(tx: Tx, accountId: string): Promise<boolean> {
  if (!(await endLinksOf(tx.db, accountId))) return false
  tx.record({type: 'identity.account.sign-on-ended', subject: 'Account', subjectId: accountId})
  return true
}

/** An account that was reset, or tied to another file, may have another owner now. */
export async function endLinksOfHandedOver(tx: Tx, events: readonly Recorded[]): Promise<void> {
  for (const {type, subjectId} of events) {
    if (!/^identity\.account\.(link-used|tied)$/.test(type) || !(await endLink(tx, subjectId))) continue
    // Using a one-time link has already ended the old sessions and opened the owner's new one.
    if (type.endsWith('tied')) await endSessions(tx.db, subjectId)
    await tx.flush()
  }
}

/** Somebody who signed on without the password must not stay signed in when the account gets a role or mandate. */
export async function endLinksOfEmpowered(tx: Tx): Promise<void> {
  for (const {accountId} of await empoweredUnproven(tx.db)) {
    await endLink(tx, accountId)
    await endSessions(tx.db, accountId)
  }
  await tx.flush()
}
