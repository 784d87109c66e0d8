// The form fields and actions of the letter that gives notice of a resolution.

import {assertVersionUnchanged, type Deps, type ReasonOnlyInput, type Tx} from '#core'
import {conflict, newId, notFound, orNotFound} from '#lib'
import {listRecordDeliveries} from '#services/dispatch'
import {
  archiveSignedDocument,
  chooseDocumentSigner,
  listStatableSigners,
  resetLetterFields,
  signedOriginalFields,
} from '#services/documents'
import type {ProposalAnswers} from '#services/proposed-texts'
import {type Day, isSameNormalisedText} from '#thai'
import {field, type Input} from '#web'
import {buildFieldError, optionalText} from '#web/fields'
import {meetings} from '../meeting/meeting.store.ts'
import {getSignerPosition, loadPossibleSigners} from './letter-signer.ts'
import {resolutionSubject} from './resolution.ts'
import {resolutionLetterTemplate} from './resolution-letter.page.ts'
import {
  findResolutionForLetter,
  listResolutionLetters,
  type ResolutionForLetter,
  resolutionLetters,
} from './resolution-letter.store.ts'
import {saveLetterText} from './resolution-letter.texts.ts'

export const resolutionLetterFields = {
  concerned: field.hidden(optionalText(255)),
  addressee: field.text(255, {help: 'resolutionLetter.field.addresseeHelp'}),
  text: field.textarea(20_000, {help: 'resolutionLetter.field.textHelp', rows: 6}),
  enclosure: field.text(2000, {optional: true}),
  letter: field.text(120, {help: 'resolutionLetter.field.letterHelp', optional: true}),
  sentOn: field.actDay({optional: true}),
  ...signedOriginalFields,
  reason: field.textarea(2000, {help: 'resolutionLetter.field.reasonHelp', optional: true, rows: 2}),
}
type LetterInput = Input<typeof resolutionLetterFields>

/** Validates a letter's number and date, which must be entered together when the letter is sent. */
export const validateResolutionLetter = ({letter, sentOn, scan, signerChanges}: Partial<LetterInput>) => [
  ...(letter === null && (sentOn || scan || signerChanges)
    ? [buildFieldError('letter', 'resolutionLetter.problem.noNumber')]
    : []),
  ...(letter && sentOn === null ? [buildFieldError('sentOn', 'resolutionLetter.problem.noDay')] : []),
]

/**
 * Locks a resolution, so that two users cannot change its notification letters at the same time.
 * @throws Refusal not-found, forbidden
 */
async function lockEditableResolution(tx: Tx, id: string): Promise<ResolutionForLetter> {
  const row = orNotFound(await findResolutionForLetter(tx.db, tx.ability, id))
  tx.require('edit', resolutionSubject, row)
  await meetings.locked(tx, row.meetingId, null)
  return row
}

/**
 * Stores who signs a letter, and returns the position that the letter then bears. Without a choice, a stored letter keeps
 * its position, and a new letter gets the usual signer's.
 * @throws Refusal invalid if the chosen person may not sign on the letter's date
 */
async function chooseSigner(
  tx: Tx,
  deps: Deps,
  resolution: ResolutionForLetter,
  letter: {id: string; signer?: string; sentOn: Day | null},
  signerId: string | null,
): Promise<string> {
  const signing = await loadPossibleSigners(deps, tx.db, resolution, letter)
  if (!signerId) return letter.signer ?? getSignerPosition(signing.signers[0])
  const address = {kind: resolutionLetterTemplate.name, subjectId: letter.id}
  const signers = await listStatableSigners(signing, signing.signers, tx.today)
  return getSignerPosition(await chooseDocumentSigner(tx, address, {...signing, signers}, signerId))
}

/** Drafts a letter, or records one that was already sent. */
export async function addResolutionLetter(
  tx: Tx,
  deps: Deps,
  resolutionId: string,
  {reason: _, signer, scan, signerChanges, ...input}: LetterInput,
): Promise<void> {
  const resolution = await lockEditableResolution(tx, resolutionId)
  const {unitId} = resolution
  const id = newId()
  const position = await chooseSigner(tx, deps, resolution, {id, sentOn: input.sentOn}, signer)
  await resolutionLetters.add(tx, {...input, signer: position, resolutionId}, 'letter-written', {unitId}, id)
  await saveLetterText(tx, deps, await resolutionLetters.locked(tx, id, null), input.text)
  await archiveIfSent(tx, deps, {id, resolutionId, unitId}, {...input, signer, scan, signerChanges})
}

/**
 * Corrects a letter, or adds its number and date when it is sent. @throws Refusal conflict: somebody else has changed
 * it
 */
export async function changeResolutionLetter(
  tx: Tx,
  deps: Deps,
  resolutionId: string,
  id: string,
  {version, reason, signer, scan, signerChanges, ...input}: LetterInput & {version: number},
  answers: ProposalAnswers,
): Promise<void> {
  const resolution = await lockEditableResolution(tx, resolutionId)
  const {unitId} = resolution
  const row = (await listResolutionLetters(tx.db, resolutionId)).find((each) => each.id === id)
  if (!row) throw notFound()
  assertVersionUnchanged(row, version)
  const position = await chooseSigner(tx, deps, resolution, {...row, sentOn: input.sentOn}, signer)
  const text = await saveLetterText(tx, deps, row, input.text, answers)
  await resolutionLetters.change(tx, row, {...input, text, signer: position}, 'letter-changed', {
    unitId,
    ...(reason && {reason}),
  })
  const address = {kind: resolutionLetterTemplate.name, subjectId: id}
  if (input.addressee !== row.addressee) await resetLetterFields(tx, address, ['to'])
  if (input.enclosure !== row.enclosure) await resetLetterFields(tx, address, ['enclosed'])
  const isSamePaper = row.sentOn !== null && isSameNormalisedText(row.text, input.text)
  await archiveIfSent(
    tx,
    deps,
    {id, resolutionId, unitId},
    {...input, reason, signer, scan, signerChanges, isSamePaper},
  )
}

/** Removes a letter that was entered by mistake. @throws Refusal conflict: it was mailed, so it did go out */
export const resolutionLetterWithdrawal = resolutionLetters.withdrawal({
  parent: lockEditableResolution,
  async apply(tx, row, {reason}: ReasonOnlyInput, {parent: {unitId}}) {
    const mails = await listRecordDeliveries(tx.db, {subject: resolutionSubject, id: row.resolutionId})
    if (mails.some(({paper, state}) => paper === row.id && state !== 'failed'))
      throw conflict('resolutionLetter.problem.mailed')
    await resolutionLetters.remove(tx, row, 'letter-removed', {unitId, reason})
  },
})

type SendingDetails = Pick<LetterInput, 'sentOn' | 'signer' | 'scan' | 'signerChanges'> & {
  reason?: string | null
  isSamePaper?: boolean
}
type LetterIds = {id: string; resolutionId: string; unitId: string}

/** Archives a letter if it has a sending date. A later change is archived as a new version, with its reason. */
async function archiveIfSent(
  tx: Tx,
  deps: Deps,
  {id, resolutionId, unitId}: LetterIds,
  sent: SendingDetails,
): Promise<void> {
  if (sent.sentOn === null) return
  const issued = {
    subjectId: id,
    record: {subject: resolutionSubject, subjectId: resolutionId, unitId},
    on: sent.sentOn,
    reason: sent.reason ?? null,
    isSamePaper: sent.isSamePaper ?? false,
  }
  await archiveSignedDocument(tx, deps, resolutionLetterTemplate, issued, sent)
}
