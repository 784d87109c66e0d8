// Matches a user of the single sign-on provider to a Mukda account. A match by national ID can be manipulated: HR can
// edit the ID in a personnel file, and the administrator can link an account to another file. An account that has ever
// had a role or delegated authority therefore also requires its password the first time.
import {
  type Caller,
  type Deps,
  type IdentityProvider,
  isDuplicateKeyError,
  type Reader,
  type RecordedEvent,
  type Tx,
  transact,
  translator,
} from '#core'
import {blindIndex, conflict, invalidField, newId} from '#lib'
import {findAccountIdByEmail, queueMail} from '#services/mail'
import {fullName, nationalIdEncryptionPurpose} from '#thai'
import {insertAccountWithAuditEvent} from '../account/account.actions.ts'
import {findOfficialWithoutAccount, loadTakenAccountNames} from '../invitation/invitation.store.ts'
import {generateAccountName} from '../invitation/invitation.ts'
import {endAccountSessions} from '../session/session.store.ts'
import {
  type BrowserInfo,
  buildNewlyAuthenticatedCaller,
  type SignInResult,
  signIn,
  startSession,
} from '../sign-in/sign-in.actions.ts'
import type {ProviderIdentity} from './provider.ts'
import {
  endSignOnLinks,
  everHadRoleOrMandate,
  findAccountIdByNationalId,
  findOpenAccount,
  findSignOnLinkByAccount,
  findSignOnLinkBySubject,
  hashProviderIssuer,
  hashProviderSubject,
  type IdentityMatchMethod,
  listRoleHoldersLinkedWithoutPassword,
  replaceSignOnLink,
} from './sign-on.store.ts'

/**
 * The account that matches a single sign-on identity, and what happens next. `next` is 'enter' if the two are already
 * linked, 'link' if they can be linked immediately, and 'prove' if the user must first enter the account's password.
 */
export type SignOnMatch = {
  accountId: string
  subjectHash: string
  foundBy: IdentityMatchMethod
  next: 'enter' | 'link' | 'prove'
}

/**
 * Finds the open account for a provider identity. Returns null if there is none, or if the national ID and the email
 * address match different accounts.
 */
export async function matchIdentityToAccount(
  deps: Deps,
  provider: IdentityProvider,
  person: ProviderIdentity,
): Promise<SignOnMatch | null> {
  const {db, keys} = deps
  const subjectHash = hashProviderSubject(keys, provider, person.subject)
  const link = await findSignOnLinkBySubject(db, subjectHash)
  const found = link ?? (await findByNationalIdOrEmail(deps, person))
  if (!found || !(await findOpenAccount(db, found.accountId))) return null
  const {accountId, foundBy} = found
  const match = {accountId, subjectHash, foundBy}
  if (link?.proven) return {...match, next: 'enter'}
  if (await everHadRoleOrMandate(db, accountId)) return {...match, next: 'prove'}
  if (link) return {...match, next: 'enter'}
  return {
    ...match,
    next: (await findSignOnLinkByAccount(db, accountId, hashProviderIssuer(keys, provider))) ? 'prove' : 'link',
  }
}

/**
 * Prepares to link a single sign-on identity to the signed-in user's own account. The user must always re-enter their
 * password. The session may have been left unattended, or started by matching a national ID alone.
 * @throws Refusal conflict if the identity belongs to another account
 */
export async function matchIdentityToOwnAccount(
  deps: Deps,
  provider: IdentityProvider,
  person: ProviderIdentity,
  accountId: string,
): Promise<SignOnMatch> {
  const subjectHash = hashProviderSubject(deps.keys, provider, person.subject)
  const found = (await findSignOnLinkBySubject(deps.db, subjectHash)) ?? (await findByNationalIdOrEmail(deps, person))
  if (found && found.accountId !== accountId) throw conflict('signOn.own.taken')
  return {accountId, subjectHash, foundBy: 'owner', next: 'prove'}
}

async function findByNationalIdOrEmail({db, keys}: Deps, {nationalId, email}: ProviderIdentity) {
  const byId = nationalId === null ? null : await findAccountIdByNationalId(db, keys, nationalId)
  const byMail = email === null ? null : await findAccountIdByEmail(db, email)
  if (byId && byMail && byId !== byMail) return null
  if (byId) return {accountId: byId, foundBy: 'nationalId' as const}
  return byMail ? {accountId: byMail, foundBy: 'email' as const} : null
}

/**
 * Finds the official for whom single sign-on may create an account. The official must have the national ID that the
 * provider reported, be in service and have no account yet.
 */
export const findOfficialToProvision = async ({db, keys}: Deps, {nationalId}: ProviderIdentity) =>
  nationalId === null
    ? undefined
    : findOfficialWithoutAccount(db, blindIndex(keys, nationalIdEncryptionPurpose, nationalId))

/**
 * Creates an account without roles for an official in the personnel register who signs on without an invitation, and
 * returns the match. Returns null for anyone else.
 */
export async function provisionAccountOnSignOn(
  deps: Deps,
  caller: Caller,
  provider: IdentityProvider,
  person: ProviderIdentity,
) {
  // An identity linked to a closed account gets no new account, whichever national ID the provider now reports.
  if (await findSignOnLinkBySubject(deps.db, hashProviderSubject(deps.keys, provider, person.subject))) return null
  const official = await findOfficialToProvision(deps, person)
  if (!official) return null
  const id = newId()
  const owner = {name: fullName(official), officialId: official.id}
  await transact(deps, buildNewlyAuthenticatedCaller(caller, {id, ...owner}), async (tx) => {
    const accountName = generateAccountName(official.email, await loadTakenAccountNames(tx.db))
    await insertAccountWithAuditEvent(tx, {...owner, accountName, lang: 'th'}, id)
  })
  return matchIdentityToAccount(deps, provider, person)
}

async function requireOpenAccount(db: Reader, accountId: string) {
  const account = await findOpenAccount(db, accountId)
  if (!account) throw conflict('signOn.fault.stale')
  return account
}

/** Signs in a user whom the provider has authenticated, and links the identity to the account on first use. */
export async function signInWithProvider(
  deps: Deps,
  caller: Caller,
  provider: IdentityProvider,
  match: SignOnMatch,
  browser: BrowserInfo,
) {
  return transact(
    deps,
    buildNewlyAuthenticatedCaller(caller, await requireOpenAccount(deps.db, match.accountId)),
    async (tx) => {
      const owner = await requireOpenAccount(tx.db, match.accountId)
      if (match.next === 'link') await linkIdentity(deps, tx, provider, match)
      tx.record({type: 'identity.sign-in.vouched', subject: 'SignIn', subjectId: owner.id})
      return startSession(deps, tx, owner, browser)
    },
  )
}

/**
 * Verifies the account's password, then links the provider identity and signs in. Wrong passwords are rate-limited as
 * on the sign-in page.
 */
export const linkIdentityWithPassword = (
  deps: Deps,
  caller: Caller,
  provider: IdentityProvider,
  match: SignOnMatch,
  typed: {accountName: string; password: string},
  browser: BrowserInfo,
): Promise<SignInResult> =>
  signIn(deps, caller, typed, browser, async (tx, {id}) => {
    if (id !== match.accountId) throw invalidField('accountName', 'signOn.proof.other')
    await linkIdentity(deps, tx, provider, match)
  })

async function linkIdentity(
  deps: Deps,
  tx: Tx,
  provider: IdentityProvider,
  {next, ...match}: SignOnMatch,
): Promise<void> {
  const proven = next === 'prove'
  const issuerHash = hashProviderIssuer(deps.keys, provider)
  await replaceSignOnLink(tx.db, {...match, id: newId(), issuerHash, proven: Number(proven), linkedAt: tx.now}).catch(
    (error) => {
      throw isDuplicateKeyError(error) ? conflict('signOn.fault.stale') : error
    },
  )
  const {accountId, foundBy} = match
  const {name} = provider
  // Record a different event type if the identity was linked without the account's password. Access control for
  // confidential case files (dockets) treats that event like a password reset, as a sign that someone else may now
  // control the account.
  const type = proven ? 'identity.account.sign-on-proven' : 'identity.account.sign-on-linked'
  tx.record({type, subject: 'Account', subjectId: accountId, after: {provider: name, foundBy}})
  const t = translator((await requireOpenAccount(tx.db, accountId)).lang)
  const subject = t('signOn.mail.subject', {name})
  const text = t('signOn.mail.text', {name, at: tx.now})
  await queueMail(tx, deps, {to: {accountId}, subject, text})
}

/**
 * Unlinks the account from the identity provider and records the event. Returns false if the account was not linked.
 */
export async function unlinkIdentity(tx: Tx, accountId: string): Promise<boolean> {
  if (!(await endSignOnLinks(tx.db, accountId))) return false
  tx.record({type: 'identity.account.sign-on-ended', subject: 'Account', subjectId: accountId})
  return true
}

/**
 * Unlinks the provider identity of accounts whose password was reset or that were linked to another personnel file,
 * because they may now have a different owner.
 */
export async function unlinkIdentitiesOnOwnerChange(tx: Tx, events: readonly RecordedEvent[]): Promise<void> {
  for (const {type, subjectId} of events) {
    if (!/^identity\.account\.(link-used|tied)$/.test(type) || !(await unlinkIdentity(tx, subjectId))) continue
    // End the account's sessions only after a `tied` event. After `link-used`, the password setup link has already
    // ended the old sessions, and the owner's new session must stay open.
    if (type.endsWith('tied')) await endAccountSessions(tx.db, subjectId)
    await tx.flush()
  }
}

/**
 * An account can be linked to the single sign-on provider without its Mukda password being entered. If such an account
 * has since received a role or mandate, this removes the link and ends its sessions.
 */
export async function unlinkUnverifiedSignOnOfRoleHolders(tx: Tx): Promise<void> {
  for (const {accountId} of await listRoleHoldersLinkedWithoutPassword(tx.db)) {
    await unlinkIdentity(tx, accountId)
    await endAccountSessions(tx.db, accountId)
  }
  await tx.flush()
}
