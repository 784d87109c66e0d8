// Emails a document. A document marked secret is never sent, even if its module lists it among the outgoing documents.

import type {Caller, Deps, Tx} from '#core'
import {
  addMs,
  conflict,
  idPattern,
  invalid,
  isMailAddress,
  notFound,
  type Problem,
  parsePastedAddresses,
  Refusal,
} from '#lib'
import {findAccountActor} from '#services/accounts'
import {buildIcsInvitation} from '#services/calendar'
import {scheduleJob} from '#services/jobs'
import {cancelQueuedMail, isMailEnabled, loadMailAddresses, queueMail} from '#services/mail'
import {buildMailAttachments, removeSecretEnclosures} from './attachment-plan.ts'
import {type AttachmentCache, convertEnclosures} from './attachments.ts'
import {buildCoverNote, getMailFromAddress, loadSenderContact} from './cover-note.ts'
import {type Delivery, insertDispatch, listRecordDeliveries, updateDispatchStatus} from './dispatch.store.ts'
import {type DispatchContent, type DispatchRecordRef, dispatchTrackingJob, type OutgoingDocument} from './dispatch.ts'
import {listOutgoingDocuments, loadDispatchSource} from './outgoing.ts'

const maxEnteredAddresses = 30

/**
 * Loads a record's document that the caller may email.
 * @throws Refusal not-found if it is not issued or the caller may not send it; conflict if it is confidential or can no
 * longer be sent
 */
export async function requireSendableDocument(
  deps: Deps,
  caller: Caller,
  of: DispatchRecordRef,
  name: string,
): Promise<OutgoingDocument> {
  const documents = isMailEnabled(deps) && idPattern.test(of.id) ? await listOutgoingDocuments(deps, caller, of) : []
  const paper = documents.find((each) => each.name === name)
  if (!paper) throw notFound()
  if (paper.secret) throw conflict('dispatch.secret')
  if (paper.over) throw conflict('dispatch.over')
  return paper
}

/**
 * Builds a string that changes whenever a document is reissued or emailed. The send form submits it, so that the server
 * can detect whether either has happened since the form was opened.
 */
export const buildDispatchConcurrencyToken = (
  {name, label, edition}: OutgoingDocument,
  deliveries: readonly Delivery[],
): string => `${label} ${edition} ${deliveries.filter(({paper}) => paper === name).length}`

type DispatchInput = {accounts: string[]; addresses: string | null; stand: string | null}
type Addressee = {name: string; address: string; accountId: string | null; content: DispatchContent}

/**
 * Converts an email's attachments to PDF before `sendDocumentByMail` opens its transaction. A permission or validation
 * error is ignored here, because `sendDocumentByMail` will report it.
 */
export async function convertMailAttachmentsToPdf(
  deps: Deps,
  caller: Caller,
  of: DispatchRecordRef,
  name: string,
  input: DispatchInput,
): Promise<AttachmentCache> {
  const command = deps.config.libreOffice
  if (!command) return new Map()
  try {
    const addressees = await resolveAddressees(deps, await requireSendableDocument(deps, caller, of, name), input)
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
export async function sendDocumentByMail(
  tx: Tx,
  all: Deps,
  of: DispatchRecordRef,
  name: string,
  input: DispatchInput,
  cache: AttachmentCache,
): Promise<OutgoingDocument> {
  const deps = {...all, db: tx.db}
  await (await loadDispatchSource(deps, of.subject))?.lock?.(tx, of.id)
  const paper = await requireSendableDocument(deps, tx.caller, of, name)
  const stand = buildDispatchConcurrencyToken(paper, await listRecordDeliveries(tx.db, of))
  const addressees = await resolveAddressees(deps, paper, input)
  if (input.stand !== null && input.stand !== stand) throw conflict('dispatch.problem.meanwhile')
  const {label, edition, unitId} = paper
  const contact = await loadSenderContact(deps, tx.actor)
  const from = getMailFromAddress(deps)
  for (const addressee of addressees) {
    const {name: recipient, address, accountId, content} = addressee
    const attachments = await buildMailAttachments(deps, content, cache)
    const entry = content.entry && (await buildIcsInvitation(deps, content.entry, {from, to: address}))
    const id = await queueMail(tx, deps, {
      to: accountId ? {accountId} : {address},
      ...buildCoverNote(deps, addressee, contact, attachments.length),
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
  await scheduleJob(tx.db, {kind: dispatchTrackingJob, slot: dispatchTrackingJob, runAt: addMs(tx.now, 5000)})
  return paper
}

/**
 * Loads one delivery of a document that the caller may send.
 * @throws Refusal not-found
 */
export async function requireDelivery(
  deps: Deps,
  caller: Caller,
  of: DispatchRecordRef,
  id: string,
): Promise<Delivery> {
  const delivery = (await listRecordDeliveries(deps.db, of)).find((each) => each.id === id)
  if (!delivery || !(await listOutgoingDocuments(deps, caller, of)).some(({name}) => name === delivery.paper))
    throw notFound()
  return delivery
}

/**
 * Cancels an unsent email that was addressed by mistake.
 * @throws Refusal not-found; conflict if it has already been sent
 */
export async function withdrawDispatch(tx: Tx, deps: Deps, {id, subject, subjectId}: Delivery, reason: string) {
  const delivery = await requireDelivery({...deps, db: tx.db}, tx.caller, {subject, id: subjectId}, id)
  const {state, mailState, unitId, label, edition, recipient} = delivery
  if (state === 'withdrawn') return
  if (mailState !== 'dropped' && !(await cancelQueuedMail(tx, id))) throw conflict('dispatch.problem.left')
  if (!(await updateDispatchStatus(tx.db, delivery, 'withdrawn'))) throw conflict('refusal.changed')
  const before = {mailedPaper: label, edition, mailedTo: [recipient]}
  tx.record({type: 'dispatch.mail.withdrawn', subject, subjectId, unitId, before, reason})
}

async function resolveAddressees(
  deps: Deps,
  paper: OutgoingDocument,
  {accounts, addresses}: DispatchInput,
): Promise<Addressee[]> {
  const problems: Problem[] = []
  const wrong = (field: string, key: string, values = {}) =>
    problems.push({field, message: {key: `dispatch.problem.${key}`, values}})
  const offered = new Map((await paper.recipients()).map(({accountId, name}) => [accountId, name]))
  const ticked = [...new Set(accounts)].filter((id) => offered.has(id))
  if (accounts.some((id) => !offered.has(id))) wrong('accounts', 'gone')
  const known = await loadMailAddresses(deps.db, ticked)
  const found: Addressee[] = []
  for (const accountId of ticked) {
    const name = offered.get(accountId) ?? ''
    const address = known.get(accountId)
    const actor = await findAccountActor(deps.db, accountId, deps.clock.today())
    const content = actor && removeSecretEnclosures(await paper.contentFor(await deps.abilityOf(actor, deps.db)))
    if (content && address) found.push({name, address, accountId, content})
    else wrong('accounts', address ? 'mayNotRead' : 'noAddress', {name})
  }
  const typed = parsePastedAddresses(addresses ?? '')
  const bad = typed.filter((address) => !isMailAddress(address))
  if (typed.length > maxEnteredAddresses) wrong('addresses', 'many', {most: maxEnteredAddresses})
  else if (bad.length > 0) wrong('addresses', 'address', {typed: bad.map((each) => each.slice(0, 60)).join(', ')})
  else if (typed.length + accounts.length === 0) wrong('addresses', 'nobody')
  if (problems.length > 0) throw invalid(problems)
  const outside = typed.length > 0 ? removeSecretEnclosures(await paper.contentFor(null)) : null
  for (const address of typed.map((each) => each.toLowerCase())) {
    if (!outside) throw conflict('dispatch.secret')
    if (!found.some((each) => each.address === address))
      found.push({name: address, address, accountId: null, content: outside})
  }
  return found
}
