// Changes an account's email address. Only the owner can do so, by requesting a confirmation link and opening it while
// signed in.

import {type Deps, type Translate, type Tx, translator} from '#core'
import {addMs, conflict, dayMs, hashToken, hinted, invalidField, newToken, orNotFound, Refusal} from '#lib'
import {addressesOf, addWish, endWishes, lockAccount, mailAccount, putAddress, wishesSince} from './address.store.ts'
import {forgetMailAbout, queueMail} from './mail.store.ts'
import {mailLink} from './mail.ts'
import {tryAgainFor} from './trouble.store.ts'

const linksPerDay = 5
export const confirmationPath = '/account/mail/confirmation'
export const aboutWish = (accountId: string) => ({subject: 'MailConfirmation', id: accountId})

/** The pending address change whose confirmation link can still be used. */
export const openWish = async (db: Parameters<typeof wishesSince>[0], accountId: string, now: string) =>
  (await wishesSince(db, accountId, addMs(now, -dayMs))).find(({tokenHash}) => tokenHash !== null) ?? null

/**
 * Returns the pending address change that a confirmation token belongs to.
 * @throws Refusal conflict if the token is used, replaced, expired or another account's
 */
export async function wishOfToken(
  db: Parameters<typeof wishesSince>[0],
  accountId: string,
  now: string,
  token: string,
) {
  const wish = await openWish(db, accountId, now)
  if (wish?.tokenHash !== hashToken(token)) throw conflict('mail.link.gone')
  return wish
}

async function own(tx: Tx) {
  const id = tx.actor.accountId ?? ''
  await lockAccount(tx.db, id)
  const account = orNotFound(await mailAccount(tx.db, id))
  tx.require('settle', 'Account', account)
  return {...account, address: (await addressesOf(tx.db, [id])).get(id) ?? null, t: translator(account.lang)}
}

type Own = Awaited<ReturnType<typeof own>>

const letter = (t: Translate, name: string, values: Record<string, string>) => ({
  subject: t(`mail.letter.${name}.subject`),
  text: t(`mail.letter.${name}.text`, values),
})

async function endWish(tx: Tx, accountId: string): Promise<void> {
  await endWishes(tx.db, accountId)
  await forgetMailAbout(tx.db, aboutWish(accountId).subject, [accountId])
}

/**
 * Sends a confirmation link to a new email address. Email goes to the current address until the link is used.
 * @throws Refusal invalid; too-many
 */
export async function askForAddress(tx: Tx, deps: Deps, address: string): Promise<void> {
  const {id, address: present, t} = await own(tx)
  if (address === present) throw invalidField('email', 'mail.problem.same')
  const recent = await wishesSince(tx.db, id, addMs(tx.now, -dayMs))
  if (recent.length >= linksPerDay) {
    const at = addMs(recent[0]?.askedAt ?? tx.now, dayMs)
    throw new Refusal('too-many', {key: 'mail.problem.tooOften', values: {most: linksPerDay, at}})
  }
  const token = newToken()
  await endWish(tx, id)
  await addWish(tx.db, {accountId: id, address, tokenHash: hashToken(token), askedAt: tx.now})
  // The mail names nobody, because the address may be mistyped.
  const labels = letter(t, 'confirm', {link: mailLink(deps, `${confirmationPath}?token=${token}`)})
  await queueMail(tx, deps, {
    to: {accountId: id, address},
    about: aboutWish(id),
    until: addMs(tx.now, dayMs),
    ...labels,
  })
  tx.record({type: 'identity.account.mail-asked', subject: 'Account', subjectId: id, after: {email: address}})
}

export async function confirmAddress(tx: Tx, deps: Deps, token: string): Promise<void> {
  const account = await own(tx)
  const {address} = await wishOfToken(tx.db, account.id, tx.now, token)
  await change(tx, deps, account, address)
  await tryAgainFor(tx.db, tx.now, account.id)
}

/** Removes the account's email address and cancels any unused confirmation link. */
export const removeAddress = async (tx: Tx, deps: Deps) => change(tx, deps, await own(tx), null)

async function change(tx: Tx, deps: Deps, {id, address: old, t}: Own, address: string | null): Promise<void> {
  await endWish(tx, id)
  await putAddress(tx.db, id, address, tx.now)
  const type = `identity.account.mail-${address ? 'confirmed' : 'removed'}`
  tx.record({type, subject: 'Account', subjectId: id, before: {email: old}, after: {email: address}})
  if (!old) return
  const values = {at: tx.now, address: hinted(address ?? old), link: mailLink(deps, '/account/mail')}
  // The notice is queued for the old address, not for the account, so that closing the account does not stop it.
  await queueMail(tx, deps, {to: {address: old}, ...letter(t, address ? 'changed' : 'removed', values)})
}
