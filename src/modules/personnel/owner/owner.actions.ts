import {can, type Tx} from '#core'
import {conflict, forbidden, idPattern, type Keys, orNotFound} from '#lib'
import {storeFile} from '#services/files'
import {type FormValues, field, type Input, type VersionedInput} from '#web'
import {entryDocumentField} from '../entry/entry.fields.ts'
import {entryDocumentTypes} from '../entry/entry-files.ts'
import {findEntryKind} from '../entry/entry-kind.ts'
import {lockVisibleOfficial} from '../official/official-file.store.ts'
import {correctionRequestableFields, diffRequestedChanges} from './correction-request.ts'
import {
  type CorrectionRequestRow,
  correctionRequests,
  findCorrectionRequest,
  findLatestFileCertification,
  personnelFileCertifications,
} from './owner.store.ts'

/** The explanation and attachment fields of a correction request, shown after the fields of the section concerned. */
export const correctionRequestFields = {
  request: field.textarea(4000, {label: 'entry.owner.request', help: 'entry.owner.requestHelp'}),
  document: entryDocumentField,
}

export const correctionAnswerFields = {
  outcome: field.radios(['accepted', 'refused'], 'entry.owner.verb', {label: 'entry.owner.outcome'}),
  answer: field.textarea(4000, {label: 'entry.owner.answer', help: 'entry.owner.answerHelp'}),
}

type RequestInput = Input<typeof correctionRequestFields>
type AnswerInput = VersionedInput<typeof correctionAnswerFields>

/**
 * Records an official's certification that the data they supplied for their file is correct today.
 * @throws Refusal `not-found` or `forbidden`
 */
export async function certifyFile(tx: Tx, officialId: string): Promise<void> {
  const row = orNotFound(await lockVisibleOfficial(tx.db, tx.ability, officialId))
  tx.require('certify', 'Official', row)
  const payload = {certifiedOn: tx.today, certifiedAt: tx.now, certifiedByName: tx.actor.name}
  await personnelFileCertifications.add(tx, {officialId, ...payload}, 'certified', {unitId: row.unitId})
}

/**
 * Withdraws the latest certification of a personnel file, so that the previous certification applies again.
 * @throws Refusal `not-found` or `forbidden`; `conflict` if it is not the latest
 */
export async function withdrawCertification(tx: Tx, officialId: string, id: string, reason: string): Promise<void> {
  const row = orNotFound(await lockVisibleOfficial(tx.db, tx.ability, officialId))
  tx.require('certify', 'Official', row)
  const last = await findLatestFileCertification(tx.db, officialId)
  if (last?.id !== id) throw conflict('refusal.changed')
  await personnelFileCertifications.remove(tx, last, 'certification-withdrawn', {
    unitId: row.unitId,
    before: {day: last.certifiedOn},
    reason,
  })
}

/**
 * The section of the personnel file that a correction request concerns, and the values that the request form initially
 * showed.
 */
type CorrectionTarget = {about: string; entryId: string | null; stood: FormValues}

/** A submitted correction request. `typed` holds the requested values, which are stored exactly as entered. */
type SubmittedRequest = RequestInput & {typed: FormValues; keys: Keys}

/**
 * Creates an official's request to correct their personnel file, with any attached evidence.
 * @returns the request's id
 * @throws Refusal `not-found`, `forbidden` or `invalid`
 */
export async function requestFileCorrection(
  tx: Tx,
  officialId: string,
  {about, entryId, stood}: CorrectionTarget,
  {typed, request, document, keys}: SubmittedRequest,
): Promise<string> {
  const row = orNotFound(await lockVisibleOfficial(tx.db, tx.ability, officialId))
  tx.require('ask', 'Official', row)
  const kind = findEntryKind(about)
  const fields = kind ? [...kind.fields.map(({name}) => name), 'validFrom', 'validTo'] : correctionRequestableFields
  const changes = diffRequestedChanges(fields, stood, typed)
  const {unitId} = row
  const id = await correctionRequests.add(
    tx,
    {
      officialId,
      about,
      entryId,
      request,
      asked: changes && JSON.stringify(changes),
      state: 'waiting',
      askedAt: tx.now,
      askedByName: tx.actor.name,
    },
    'asked',
    {unitId},
  )
  const subject = {subject: 'CorrectionRequest', subjectId: id, unitId}
  for (const {name, content} of document)
    await storeFile(tx, {...subject, name, content, kinds: entryDocumentTypes, sealWith: keys, field: 'document'})
  return id
}

/**
 * HR refuses a request with a reason, or says how it was solved in another way.
 * @throws Refusal not-found, forbidden, conflict
 */
export async function answerCorrectionRequest(
  tx: Tx,
  id: string,
  {outcome, answer, version}: AnswerInput,
): Promise<void> {
  const request = orNotFound(await findCorrectionRequest(tx.db, tx.ability, id))
  if (request.officialId === tx.actor.officialId) throw forbidden('official.file.ownFile')
  tx.require('answer', 'CorrectionRequest', {id: request.officialId, unitId: request.unitId})
  if (!(await saveAnswer(tx, {...request, version}, outcome, answer))) throw conflict('official.form.changedMeanwhile')
}

/**
 * Marks an official's correction request as accepted after HR has corrected the personnel file. If the request was
 * answered in the meantime, it is left unchanged and the correction is kept.
 * @returns True if this call accepted the request.
 */
export async function acceptRequestAfterCorrection(
  tx: Tx,
  officialId: string,
  {requestId, answer}: {requestId: string | undefined; answer: string},
): Promise<boolean> {
  const request = idPattern.test(requestId ?? '') && (await findCorrectionRequest(tx.db, tx.ability, requestId ?? ''))
  if (!request || request.officialId !== officialId) return false
  const isTheirs = can(tx.ability, 'answer', 'CorrectionRequest', {id: officialId, unitId: request.unitId})
  return isTheirs && saveAnswer(tx, request, 'accepted', answer)
}

async function saveAnswer(tx: Tx, request: CorrectionRequestRow, state: 'accepted' | 'refused', answer: string) {
  const row = await correctionRequests.locked(tx, request.id, null)
  if (row.state !== 'waiting' || row.version !== request.version) return false
  const answered = {state, answer, answeredAt: tx.now, answeredByName: tx.actor.name}
  const {unitId, about} = request
  await correctionRequests.change(tx, row, answered, state, {unitId, after: {requestAbout: about}})
  return true
}

export function assertCorrectionRequestAnswered({state}: Pick<CorrectionRequestRow, 'state'>): void {
  if (state === 'waiting') throw conflict('entry.owner.notAnswered')
}

/**
 * Sets an answered correction request back to pending. Corrections already made to the file remain.
 * @throws Refusal `not-found`, `forbidden` or `conflict`
 */
export async function reopenCorrectionRequest(tx: Tx, id: string, reason: string, version: number): Promise<void> {
  const request = orNotFound(await findCorrectionRequest(tx.db, tx.ability, id))
  const {officialId, unitId} = request
  tx.require('answer', 'CorrectionRequest', {id: officialId, unitId})
  const row = await correctionRequests.locked(tx, id, version)
  assertCorrectionRequestAnswered(row)
  const waiting = {state: 'waiting', answer: null, answeredAt: null, answeredByName: null} as const
  await correctionRequests.change(tx, row, waiting, 'reopened', {unitId, reason})
}
