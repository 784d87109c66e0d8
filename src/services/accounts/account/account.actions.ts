import {type Alert, isDuplicateKeyError, type Reader, type Tx} from '#core'
import {conflict, invalid, invalidField, newId, orNotFound, type Problem} from '#lib'
import type {Lang} from '#thai'
import {revokePasswordLinks} from '../link/account-link.store.ts'
import {findOfficialsByName} from '../official/name-search.store.ts'
import {personById} from '../official/person.store.ts'
import {listRoleHolderIds} from '../role-grant/role-grant.store.ts'
import {toRoleMessages} from '../role-grant/role-grant.ts'
import {listUnexpiredRoles} from '../second-person/second-person.store.ts'
import {buildAccessGainAlert, buildRoleRemovalAlert} from '../second-person/second-person.ts'
import {endAccountSessions} from '../session/session.store.ts'
import {accountById, findVisibleAccount, insertAccount, updateAccountRow, updateOwnAccount} from './account.store.ts'

type NewAccountInput = {accountName: string; name: string; officialId: string | null; lang: Lang}

/**
 * Creates an account without a password and returns its ID. `createPasswordLink` lets its owner set one.
 * @throws Refusal invalid if the username is taken, or the official is unknown or already has an account; forbidden
 */
export async function createAccount(tx: Tx, input: NewAccountInput, id: string = newId()): Promise<string> {
  tx.require('create', 'Account', {id, ...input})
  await assertOfficialAvailable(tx, input.officialId)
  const name = (await findOfficialName(tx.db, input.officialId)) ?? input.name
  return insertAccountWithAuditEvent(tx, {...input, name}, id, {alerts: input.officialId !== null})
}

const findOfficialName = async (db: Reader, officialId: string | null) =>
  officialId === null ? undefined : (await personById(db, officialId))?.name

/** Stores a new account with its audit event. The caller must check the permission. */
export async function insertAccountWithAuditEvent(
  tx: Tx,
  input: NewAccountInput,
  id: string = newId(),
  {alerts = false} = {},
): Promise<string> {
  const account = {id, ...input, accessVersion: 1, createdAt: tx.now, version: 1}
  await insertWithUniqueName(tx, {...account, passwordHash: null, lastSignInAt: null, closedAt: null})
  const {accountName, name, officialId} = input
  tx.record({
    type: 'identity.account.created',
    subject: 'Account',
    subjectId: id,
    after: {accountName, name, officialId},
    alert: alerts ? await buildOfficialLinkAlert(tx, id, officialId) : undefined,
  })
  return id
}

/**
 * Builds the alert that tells oversight officers that an account was linked to an official's personnel file, or
 * unlinked from it. Both can widen access. Linking lets the user read that file. Unlinking removes the restrictions
 * that keep the user out of cases about themselves.
 */
export async function buildOfficialLinkAlert(tx: Tx, id: string, officialId: string | null): Promise<Alert> {
  const person = officialId === null ? null : await personById(tx.db, officialId)
  if (!person) return buildAccessGainAlert(tx, id, 'identity.alert.untied')
  return buildAccessGainAlert(tx, id, 'identity.alert.tied', {name: person.name, unit: person.unit})
}

async function alertIfRoles(tx: Tx, id: string, key: string, values: Alert['values'] = {}) {
  const roles = toRoleMessages(await listUnexpiredRoles(tx.db, id, tx.today))
  return roles.length > 0 ? buildAccessGainAlert(tx, id, key, {roles, ...values}) : undefined
}

async function insertWithUniqueName(tx: Tx, account: Parameters<typeof insertAccount>[1]): Promise<void> {
  try {
    await insertAccount(tx.db, account)
  } catch (error) {
    if (!isDuplicateKeyError(error)) throw error
    throw invalidField('accountName', 'identity.account.nameTaken')
  }
}

export async function validateAccountOfficial(
  db: Reader,
  officialId: string,
  field = 'officialId',
): Promise<Problem[]> {
  const person = await personById(db, officialId)
  if (!person) return [{field, message: {key: 'identity.account.personUnknown'}}]
  const name = person.accountName
  return name === null ? [] : [{field, message: {key: 'identity.account.personTaken', values: {name}}}]
}

async function assertOfficialAvailable(tx: Tx, officialId: string | null): Promise<void> {
  const problems = officialId === null ? [] : await validateAccountOfficial(tx.db, officialId)
  if (problems.length > 0) throw invalid(problems)
}

const requireVisibleAccount = async (tx: Tx, id: string) => {
  return orNotFound(await findVisibleAccount(tx.db, tx.ability, id))
}

/** Changes the displayed name of an account. `version` is the one the person saw. */
export async function renameAccount(tx: Tx, id: string, {name, version}: {name: string; version: number}) {
  const account = await requireVisibleAccount(tx, id)
  tx.require('change', 'Account', account)
  if (!(await updateAccountRow(tx.db, {id, version}, {name})))
    throw conflict('refusal.changed', {theirs: {name: account.name, version: account.version}})
  const was = {before: {name: account.name}, after: {name}}
  const alert = name === account.name ? undefined : await alertIfRoles(tx, id, 'identity.alert.renamed', was.before)
  tx.record({type: 'identity.account.renamed', subject: 'Account', subjectId: id, ...was, alert})
}

/**
 * Whether an unlinked head of HR is being linked to the only file that bears the account's name. The head of HR reads
 * that file already, and the link only adds the restrictions on one's own file, so it needs no alert.
 */
async function isHrHeadsOwnFile(
  tx: Tx,
  account: {id: string; name: string; officialId: string | null},
  nameInFile: string,
) {
  if (account.officialId !== null || !(await listRoleHolderIds(tx.db, 'hr-head', tx.today)).includes(account.id))
    return false
  const files = (await findOfficialsByName(tx.db, null, [account.name])).get(account.name) ?? []
  return files.length === 1 && files[0]?.name === nameInFile
}

/** Links an account to an official, whose name it takes, or unlinks it if `officialId` is null. */
export async function linkAccountToOfficial(
  tx: Tx,
  id: string,
  {officialId}: {officialId: string | null},
): Promise<void> {
  const account = await requireVisibleAccount(tx, id)
  tx.require('tie', 'Account', account)
  if (account.officialId === officialId) return
  await assertOfficialAvailable(tx, officialId)
  const name = (await findOfficialName(tx.db, officialId)) ?? account.name
  const isQuiet = officialId !== null && (await isHrHeadsOwnFile(tx, account, name))
  // Build the alert first, so that it uses the account's previous name, which the oversight officers know.
  const alert = isQuiet ? undefined : await buildOfficialLinkAlert(tx, id, officialId)
  if (!(await updateAccountRow(tx.db, account, {officialId, name}))) throw conflict('refusal.changed')
  const isRenamed = name !== account.name
  const was = {
    before: {officialId: account.officialId, ...(isRenamed && {name: account.name})},
    after: {officialId, ...(isRenamed && {name})},
  }
  tx.record({type: 'identity.account.tied', subject: 'Account', subjectId: id, ...was, alert})
}

type Closure = {reason: string; orderNumber?: string | null}

/** Closes an account. Its sessions and password setup links stop working immediately. */
export async function closeAccount(tx: Tx, id: string, {reason, orderNumber}: Closure): Promise<void> {
  const account = await requireVisibleAccount(tx, id)
  tx.require('close', 'Account', account)
  if (account.closedAt !== null) throw conflict('identity.account.closedAlready')
  const alert = await buildRoleRemovalAlert(tx, id, await listUnexpiredRoles(tx.db, id, tx.today), orderNumber)
  if (!(await updateAccountRow(tx.db, account, {closedAt: tx.now, closedOn: tx.today})))
    throw conflict('refusal.changed')
  await endAccountSessions(tx.db, id)
  await revokePasswordLinks(tx.db, id, tx.now)
  tx.record({
    type: 'identity.account.closed',
    subject: 'Account',
    subjectId: id,
    after: {closedOn: tx.today},
    reason,
    alert,
  })
}

/** Reopens an account, with the roles it still has and its old password. */
export async function reopenAccount(tx: Tx, id: string): Promise<void> {
  const account = await requireVisibleAccount(tx, id)
  tx.require('reopen', 'Account', account)
  if (account.closedAt === null) throw conflict('identity.account.openAlready')
  if (!(await updateAccountRow(tx.db, account, {closedAt: null, closedOn: null}))) throw conflict('refusal.changed')
  const alert = await alertIfRoles(tx, id, 'identity.alert.reopened')
  tx.record({type: 'identity.account.reopened', subject: 'Account', subjectId: id, after: {closedOn: null}, alert})
}

/** Sets the language the owner has chosen. */
export async function setAccountLanguage(tx: Tx, id: string, lang: Lang): Promise<void> {
  const account = orNotFound(await accountById(tx.db, id))
  tx.require('settle', 'Account', account)
  if (account.lang === lang) return
  await updateOwnAccount(tx.db, id, {lang})
  const was = {before: {lang: account.lang}, after: {lang}}
  tx.record({type: 'identity.account.language-chosen', subject: 'Account', subjectId: id, ...was})
}
