// Sends a document by mail. A document marked secret is never sent, whatever its module offers.

import {type Caller, type Deps, type Tx, translator} from '#core'
import {
  addMs,
  conflict,
  idPattern,
  invalid,
  isMailAddress,
  notFound,
  type Problem,
  pastedAddresses,
  Refusal,
} from '#lib'
import {actorOfAccount} from '#services/accounts'
import {entryForMail} from '#services/calendar'
import {planJob} from '#services/jobs'
import {addressesOf, hasMail, mailLink, queueMail, stopMail} from '#services/mail'
import {attachmentsOf, mailable} from './attachment-plan.ts'
import {type AttachmentCache, convertEnclosures} from './attachments.ts'
import {type Delivery, deliveriesOf, insertDispatch, settle} from './dispatch.store.ts'
import {type Content, followJob, type Of, type Outgoing} from './dispatch.ts'
import {dispatchingOf, outgoingOf} from './outgoing.ts'

const thai = translator('th')
const mostTyped = 30

/**
 * Loads a record's document that the caller may email.
 * @throws Refusal not-found if it is not issued or the caller may not send it; conflict if it is confidential or can no
 * longer be sent
 */
export async function documentToSend(deps: Deps, caller: Caller, of: Of, name: string): Promise<Outgoing> {
  const documents = hasMail(deps) && idPattern.test(of.id) ? await outgoingOf(deps, caller, of) : []
  const paper = documents.find((each) => each.name === name)
  if (!paper) throw notFound()
  if (paper.secret) throw conflict('dispatch.secret')
  if (paper.over) throw conflict('dispatch.over')
  return paper
}

/** A version stamp of what the sender saw: the edition, and how often the document had been sent. */
export const standOf = ({name, label, edition}: Outgoing, links: readonly Delivery[]): string =>
  `${label} ${edition} ${links.filter(({paper}) => paper === name).length}`

type DispatchInput = {accounts: string[]; addresses: string | null; stand: string | null}
type Addressee = {name: string; address: string; accountId: string | null; content: Content}

/** Makes the PDFs for `sendByMail` before its transaction begins. Refusals are left to that transaction. */
export async function preparePdfs(
  deps: Deps,
  caller: Caller,
  of: Of,
  name: string,
  input: DispatchInput,
): Promise<AttachmentCache> {
  const command = deps.config.libreOffice
  if (!command) return new Map()
  try {
    const addressees = await addresseesOf(deps, await documentToSend(deps, caller, of, name), input)
    const enclosures = addressees.flatMap(({content}) => content.enclosures)
    return await convertEnclosures(deps, command, enclosures)
  } catch (error) {
    if (error instanceof Refusal) return new Map()
    throw error
  }
}

/**
 * Queues an email with the document for each recipient and records the dispatches.
 * @throws Refusal as `requireSendableDocument` does; conflict if the document was changed or sent in the meantime;
 * invalid
 */
export async function sendByMail(
  tx: Tx,
  all: Deps,
  of: Of,
  name: string,
  input: DispatchInput,
  cache: AttachmentCache,
): Promise<Outgoing> {
  const deps = {...all, db: tx.db}
  await (await dispatchingOf(deps, of.subject))?.lock?.(tx, of.id)
  const paper = await documentToSend(deps, tx.caller, of, name)
  const stand = standOf(paper, await deliveriesOf(tx.db, of))
  const addressees = await addresseesOf(deps, paper, input)
  if (input.stand !== null && input.stand !== stand) throw conflict('dispatch.problem.meanwhile')
  const {label, edition, unitId} = paper
  for (const {name: recipient, address, accountId, content} of addressees) {
    const attachments = await attachmentsOf(deps, content, cache)
    const urgency = content.enclosures[0]?.urgency
    const from = deps.config.mail?.from.address ?? 'mukda@localhost'
    const entry = content.entry && (await entryForMail(deps, content.entry, {from, to: address}))
    const id = await queueMail(tx, deps, {
      to: accountId ? {accountId} : {address},
      subject: urgency ? `${urgency} ${content.subject}` : content.subject,
      text: textOf(deps, content, attachments.length, accountId !== null, tx.actor.name),
      attachments,
      ...(entry && {calendar: {method: entry.method, text: entry.content}}),
      once: `dispatch ${of.id} ${name} ${stand}`,
      about: of,
      secret: content.discreet ?? false,
    })
    if (id === null) throw conflict('dispatch.problem.meanwhile')
    const by = {senderId: tx.actor.accountId ?? '', recordedAt: tx.now, recordedByName: tx.actor.name}
    const what = {subject: of.subject, subjectId: of.id, unitId, href: paper.back, paper: name, label, edition}
    await insertDispatch(tx.db, {id, ...what, recipient, accountId, state: 'waiting', ...by})
  }
  const after = {mailedPaper: label, edition, mailedTo: addressees.map((each) => each.name)}
  tx.record({type: 'dispatch.mail.queued', subject: of.subject, subjectId: of.id, unitId, after})
  await planJob(tx.db, {kind: followJob, slot: followJob, runAt: addMs(tx.now, 5000)})
  return paper
}

/**
 * Loads one delivery of a document that the caller may send.
 * @throws Refusal not-found
 */
export async function ownDelivery(deps: Deps, caller: Caller, of: Of, id: string): Promise<Delivery> {
  const delivery = (await deliveriesOf(deps.db, of)).find((each) => each.id === id)
  if (!delivery || !(await outgoingOf(deps, caller, of)).some(({name}) => name === delivery.paper)) throw notFound()
  return delivery
}

/**
 * Cancels an unsent email that was addressed by mistake.
 * @throws Refusal not-found; conflict if it has already been sent
 */
export async function withdrawDispatch(tx: Tx, deps: Deps, {id, subject, subjectId}: Delivery, reason: string) {
  const delivery = await ownDelivery({...deps, db: tx.db}, tx.caller, {subject, id: subjectId}, id)
  const {state, mailState, unitId, label, edition, recipient} = delivery
  if (state === 'withdrawn') return
  if (mailState !== 'dropped' && !(await stopMail(tx, id))) throw conflict('dispatch.problem.left')
  if (!(await settle(tx.db, delivery, 'withdrawn'))) throw conflict('refusal.changed')
  const before = {mailedPaper: label, edition, mailedTo: [recipient]}
  tx.record({type: 'dispatch.mail.withdrawn', subject, subjectId, unitId, before, reason})
}

async function addresseesOf(deps: Deps, paper: Outgoing, {accounts, addresses}: DispatchInput): Promise<Addressee[]> {
  const problems: Problem[] = []
  const wrong = (field: string, key: string, values = {}) =>
    problems.push({field, message: {key: `dispatch.problem.${key}`, values}})
  const offered = new Map((await paper.recipients()).map(({accountId, name}) => [accountId, name]))
  const ticked = [...new Set(accounts)].filter((id) => offered.has(id))
  if (accounts.some((id) => !offered.has(id))) wrong('accounts', 'gone')
  const known = await addressesOf(deps.db, ticked)
  const found: Addressee[] = []
  for (const accountId of ticked) {
    const name = offered.get(accountId) ?? ''
    const address = known.get(accountId)
    const actor = await actorOfAccount(deps.db, accountId, deps.clock.today())
    const content = actor && mailable(await paper.contentFor(await deps.abilityOf(actor, deps.db)))
    if (content && address) found.push({name, address, accountId, content})
    else wrong('accounts', address ? 'mayNotRead' : 'noAddress', {name})
  }
  const typed = pastedAddresses(addresses ?? '')
  const bad = typed.filter((address) => !isMailAddress(address))
  if (typed.length > mostTyped) wrong('addresses', 'many', {most: mostTyped})
  else if (bad.length > 0) wrong('addresses', 'address', {typed: bad.map((each) => each.slice(0, 60)).join(', ')})
  else if (typed.length + accounts.length === 0) wrong('addresses', 'nobody')
  if (problems.length > 0) throw invalid(problems)
  const outside = typed.length > 0 ? mailable(await paper.contentFor(null)) : null
  for (const address of typed.map((each) => each.toLowerCase())) {
    if (!outside) throw conflict('dispatch.secret')
    if (!found.some((each) => each.address === address))
      found.push({name: address, address, accountId: null, content: outside})
  }
  return found
}

const textOf = (
  deps: Deps,
  {subject, text, href}: Content,
  attachmentCount: number,
  signsIn: boolean,
  sender: string,
): string =>
  [
    subject,
    text,
    attachmentCount > 0 && thai('dispatch.text.enclosed', {count: attachmentCount}),
    signsIn && href && `${thai('dispatch.text.open')}\n${mailLink(deps, href)}`,
    thai('dispatch.text.sender', {sender}),
  ]
    .filter(Boolean)
    .join('\n\n')
