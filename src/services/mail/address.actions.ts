// Changes an account's email address. Only the owner can do so, by requesting a confirmation link and opening it while
// signed in.

import {type Deps, type Translate, type Tx, translator} from '#core'
import {addMs, conflict, dayMs, hashToken, invalidField, maskMailAddress, newToken, orNotFound, Refusal} from '#lib'
import {
  findMailAccount,
  insertAddressRequest,
  invalidateAddressRequests,
  listAddressRequestsSince,
  loadMailAddresses,
  lockAccount,
  saveMailAddress,
} from './address.store.ts'
import {deleteMailForRecords, queueMail} from './mail.store.ts'
import {buildAbsoluteMailUrl} from './mail.ts'
import {retryUnsentMail} from './undelivered.store.ts'

const linksPerDay = 5
export const mailConfirmationPath = '/account/mail/confirmation'
export const confirmationMailTopic = (accountId: string) => ({subject: 'MailConfirmation', id: accountId})

/** The pending address change whose confirmation link can still be used. */
export const findPendingAddressChange = async (
  db: Parameters<typeof listAddressRequestsSince>[0],
  accountId: string,
  now: string,
) =>
  (await listAddressRequestsSince(db, accountId, addMs(now, -dayMs))).find(({tokenHash}) => tokenHash !== null) ?? null

/**
 * Returns the pending address change that a confirmation token belongs to.
 * @throws Refusal conflict if the token is used, replaced, expired or another account's
 */
export async function requireAddressChangeByToken(
  db: Parameters<typeof listAddressRequestsSince>[0],
  accountId: string,
  now: string,
  token: string,
) {
  const request = await findPendingAddressChange(db, accountId, now)
  if (request?.tokenHash !== hashToken(token)) throw conflict('mail.link.gone')
  return request
}

async function lockOwnAccount(tx: Tx) {
  const id = tx.actor.accountId ?? ''
  await lockAccount(tx.db, id)
  const account = orNotFound(await findMailAccount(tx.db, id))
  tx.require('settle', 'Account', account)
  return {...account, address: (await loadMailAddresses(tx.db, [id])).get(id) ?? null, t: translator(account.lang)}
}

type OwnAccount = Awaited<ReturnType<typeof lockOwnAccount>>

const buildMailText = (t: Translate, name: string, values: Record<string, string>) => ({
  subject: t(`mail.letter.${name}.subject`),
  text: t(`mail.letter.${name}.text`, values),
})

async function cancelAddressChange(tx: Tx, accountId: string): Promise<void> {
  await invalidateAddressRequests(tx.db, accountId)
  await deleteMailForRecords(tx.db, confirmationMailTopic(accountId).subject, [accountId])
}

/**
 * Sends a confirmation link to a new email address. Email goes to the current address until the link is used.
 * @throws Refusal invalid; too-many
 */
export async function requestAddressChange(tx: Tx, deps: Deps, address: string): Promise<void> {
  const {id, address: present, t} = await lockOwnAccount(tx)
  if (address === present) throw invalidField('email', 'mail.problem.same')
  const recent = await listAddressRequestsSince(tx.db, id, addMs(tx.now, -dayMs))
  if (recent.length >= linksPerDay) {
    const at = addMs(recent[0]?.askedAt ?? tx.now, dayMs)
    throw new Refusal('too-many', {key: 'mail.problem.tooOften', values: {most: linksPerDay, at}})
  }
  const token = newToken()
  await cancelAddressChange(tx, id)
  await insertAddressRequest(tx.db, {accountId: id, address, tokenHash: hashToken(token), askedAt: tx.now})
  // The mail names nobody, because the address may be mistyped.
  const labels = buildMailText(t, 'confirm', {
    link: buildAbsoluteMailUrl(deps, `${mailConfirmationPath}?token=${token}`),
  })
  await queueMail(tx, deps, {
    to: {accountId: id, address},
    about: confirmationMailTopic(id),
    until: addMs(tx.now, dayMs),
    ...labels,
  })
  tx.record({type: 'identity.account.mail-asked', subject: 'Account', subjectId: id, after: {email: address}})
}

export async function confirmMailAddress(tx: Tx, deps: Deps, token: string): Promise<void> {
  const account = await lockOwnAccount(tx)
  const {address} = await requireAddressChangeByToken(tx.db, account.id, tx.now, token)
  await applyAddressChange(tx, deps, account, address)
  await retryUnsentMail(tx.db, tx.now, account.id)
}

/** Removes the account's email address and cancels any unused confirmation link. */
export const removeMailAddress = async (tx: Tx, deps: Deps) =>
  applyAddressChange(tx, deps, await lockOwnAccount(tx), null)

async function applyAddressChange(
  tx: Tx,
  deps: Deps,
  {id, address: old, t}: OwnAccount,
  address: string | null,
): Promise<void> {
  await cancelAddressChange(tx, id)
  await saveMailAddress(tx.db, id, address, tx.now)
  const type = `identity.account.mail-${address ? 'confirmed' : 'removed'}`
  tx.record({type, subject: 'Account', subjectId: id, before: {email: old}, after: {email: address}})
  if (!old) return
  const values = {
    at: tx.now,
    address: maskMailAddress(address ?? old),
    link: buildAbsoluteMailUrl(deps, '/account/mail'),
  }
  // The notice is queued for the old address, not for the account, so that closing the account does not stop it.
  await queueMail(tx, deps, {to: {address: old}, ...buildMailText(t, address ? 'changed' : 'removed', values)})
}
