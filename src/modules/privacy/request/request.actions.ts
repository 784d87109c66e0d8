import {type Ability, can, type Deps, type NewRow, type Reader, type Tx} from '#core'
import {conflict, forbidden, invalid, notFound} from '#lib'
import {buildAcceptAttribute} from '#lib/file-kinds'
import {findOfficialsByName} from '#modules/personnel'
import {archiveIssuedDocument} from '#services/documents'
import {attachUploads} from '#services/files'
import {optionalSignerField, removeScans} from '#services/signatures'
import {type Day, fullName, toIdentifierComparisonKey} from '#thai'
import {field, type Input} from '#web'
import {buildFieldError, optionalIdentifierNumber} from '#web/fields'
import {loadDataRequestDueDateCalculator, requireOwnProvinceId} from '../law.ts'
import {requestDateOrder} from './request.invariants.ts'
import {dataRequestAnswerLetterTemplate} from './request.paper.ts'
import {dataRequests, listOpenDataRequests, lockOfficial} from './request.store.ts'
import {isDataCopyDownloadable, type RequestTable, requestKinds, requestSubject} from './request.ts'

export const validateDateNotInFuture = (name: string, day: Day | undefined, today: Day) =>
  day && day > today ? [buildFieldError(name, 'privacy.ahead')] : []

export const dataRequestLetterFields = {
  kind: field.radios(requestKinds, 'dataRequest.kind'),
  from: field.radios(['official', 'public'], 'dataRequest.from'),
  applicant: field.text(240),
  postNumber: field.withSchema(
    field.text(60, {optional: true, help: true, width: 'short'}),
    optionalIdentifierNumber(60),
  ),
  contact: field.textarea(500, {rows: 2}),
  identifiedBy: field.text(240, {help: true}),
  words: field.textarea(4000),
  receivedOn: field.actDay(),
  files: field.files({accept: buildAcceptAttribute()}),
}
type Letter = Input<typeof dataRequestLetterFields>

export const dataRequestAnswerFields = {
  state: field.radios(['granted', 'refused'], 'dataRequest.state'),
  answer: field.textarea(8000, {optional: true, help: true}),
  answeredOn: field.actDay(),
  letter: field.text(120, {optional: true, help: true}),
  signer: optionalSignerField,
  files: field.files({accept: buildAcceptAttribute()}),
}
type Answer = Omit<Input<typeof dataRequestAnswerFields>, 'signer'> & {signer?: string | null}

/**
 * Validates the office's answer to a personal data request. An explanation is required, unless the office grants an
 * official's request to see their data. Mukda generates that copy itself.
 */
export const validateDataRequestAnswer = (
  {state, answer, answeredOn}: Partial<Answer>,
  row: RequestTable,
  today: Day,
) => [
  ...(state && answer === null && (state === 'refused' || row.kind !== 'see' || !row.officialId)
    ? [buildFieldError('answer', `dataRequest.problem.${state}`)]
    : []),
  ...validateDateNotInFuture('answeredOn', answeredOn, today),
  ...(answeredOn ? requestDateOrder.listProblems(today, {...row, answeredOn}, row) : []),
]

const calculateDueDate = async ({db}: Tx, deps: Deps, receivedOn: Day, kind: string) =>
  (await loadDataRequestDueDateCalculator(deps, db))(receivedOn, kind)

const insertDataRequest = async (tx: Tx, deps: Deps, input: Omit<NewRow<'dataRequest'>, 'dueOn' | 'state'>) =>
  dataRequests.add(tx, null, {
    ...input,
    dueOn: await calculateDueDate(tx, deps, input.receivedOn, input.kind),
    state: 'waiting',
  })

/**
 * Submits an official's request about their own data.
 * @throws Refusal forbidden; conflict: the official already has an unanswered request of this type
 */
export async function submitOwnDataRequest(
  tx: Tx,
  deps: Deps,
  kind: RequestTable['kind'],
  text: string | null,
): Promise<string> {
  const {officialId} = tx.actor
  if (officialId === null) throw forbidden()
  const applicant = fullName(await lockOfficial(tx.db, officialId))
  const ownRequests = (await listOpenDataRequests(tx.db, tx.ability)).filter((row) => row.officialId === officialId)
  if (ownRequests.some((row) => row.kind === kind && row.state === 'waiting'))
    throw conflict('dataRequest.problem.waiting')
  const params = {kind, channel: 'page', officialId, applicant, words: text, receivedOn: tx.today} as const
  return insertDataRequest(tx, deps, {...params, unitId: await requireOwnProvinceId(tx.db)})
}

/**
 * Finds the official who sent a request by letter. The ID is null if the sender is a member of the public, or if a
 * field has already failed validation.
 */
export async function findApplicantOfficial(
  db: Reader,
  unitId: string,
  {from, applicant, postNumber}: Partial<Letter>,
) {
  if (from !== 'official' || applicant === undefined || postNumber === undefined)
    return {officialId: null, problems: []}
  const called = (await findOfficialsByName(db, unitId, [applicant])).get(applicant) ?? []
  const [one, other] = called.filter(
    ({positionNumber}) =>
      postNumber === null || toIdentifierComparisonKey(positionNumber ?? '') === toIdentifierComparisonKey(postNumber),
  )
  if (one && !other) return {officialId: one.id, problems: []}
  const problem = one
    ? buildFieldError('postNumber', 'dataRequest.problem.namesakes')
    : buildFieldError('applicant', 'dataRequest.problem.nobody')
  return {officialId: null, problems: [problem]}
}

/** Records a request that came by letter. @throws Refusal forbidden, invalid */
export async function recordDataRequest(tx: Tx, deps: Deps, letter: Letter) {
  const unitId = await requireOwnProvinceId(tx.db)
  tx.require('record', requestSubject, {unitId})
  const {officialId, problems} = await findApplicantOfficial(tx.db, unitId, letter)
  if (problems.length > 0) throw invalid(problems)
  const {from: _, postNumber: __, files, ...input} = letter
  const id = await insertDataRequest(tx, deps, {...input, unitId, officialId, channel: 'letter'})
  await attachUploads(tx, files, {subject: requestSubject, subjectId: id, unitId, sealWith: deps.keys})
  return id
}

type WrongScans = {wrongScans: string[]; reason: string}

/**
 * Corrects the receipt date of a request made by letter, and removes wrongly attached scans.
 * @throws Refusal not-found, forbidden, conflict
 */
export const dataRequestReceiptCorrection = dataRequests.correction({
  action: 'redate',
  version: 'none',
  async apply(tx, row, {receivedOn, wrongScans, reason}: WrongScans & {receivedOn: Day}, {deps}) {
    if (row.destroyedOn) throw notFound()
    await removeScans(tx, requestSubject, row.id, {wrongScans, reason})
    if (receivedOn === row.receivedOn) return
    const days = {receivedOn, dueOn: await calculateDueDate(tx, deps, receivedOn, row.kind)}
    await dataRequests.change(tx, row, days, 'redated', {after: {reason}})
  },
})

/**
 * Records the answer to a request and archives the answer letter.
 * @throws Refusal not-found, forbidden, conflict
 */
export async function answerDataRequest(tx: Tx, deps: Deps, id: string, {files, signer, ...input}: Answer) {
  const row = await dataRequests.lockForUpdate(tx, id, 'answer', null)
  if (row.state !== 'waiting') throw conflict('dataRequest.problem.answered')
  await dataRequests.change(tx, row, input, 'answered')
  await attachUploads(tx, files, {subject: requestSubject, subjectId: id, unitId: row.unitId, sealWith: deps.keys})
  await archiveIssuedDocument(tx, deps, dataRequestAnswerLetterTemplate, id, {on: input.answeredOn, signerId: signer})
}

/**
 * Records in the audit trail that a copy of personal data was downloaded. A user who downloads it on the official's
 * behalf is also recorded as having viewed the personnel file.
 * @throws Refusal not-found, forbidden, conflict
 */
export async function recordCopyDownload(tx: Tx, id: string) {
  const row = await dataRequests.lockForUpdate(tx, id, 'copy', null)
  if (row.officialId === null || !isDataCopyDownloadable(row, tx.today)) throw conflict('dataRequest.problem.noCopy')
  if (row.copiedOn) dataRequests.tell(tx, row, 'exported')
  else await dataRequests.change(tx, row, {copiedOn: tx.today}, 'exported')
  if (tx.actor.officialId !== row.officialId) {
    const {unitId} = await lockOfficial(tx.db, row.officialId)
    tx.record({type: 'personnel.official.viewed', subject: 'OfficialFile', subjectId: row.officialId, unitId})
  }
  return {...row, officialId: row.officialId}
}

/**
 * Whether the user may withdraw a personal data request, or its answer if it has one. Withdrawing an answer needs the
 * permission to answer. Withdrawing a request that came by letter needs the permission to correct its receipt date. A
 * request made online can be withdrawn only by the applicant.
 */
export function canWithdrawDataRequest(ability: Ability, row: RequestTable): boolean {
  if (row.destroyedOn || row.state === 'withdrawn') return false
  return can(ability, row.answeredOn ? 'answer' : row.channel === 'letter' ? 'redate' : 'ask', requestSubject, row)
}

/**
 * Withdraws the office's answer to a personal data request, or the request itself if it is unanswered. If a copy of the
 * data was downloaded, the record of that download is kept.
 */
export const dataRequestWithdrawal = dataRequests.withdrawal({
  action: 'know',
  async apply(tx, row, {wrongScans, reason}: WrongScans) {
    if (!canWithdrawDataRequest(tx.ability, row)) throw forbidden()
    // The attachments belong to the office, so an applicant who withdraws a request cannot remove them.
    if (wrongScans.length > 0) tx.require('answer', requestSubject, row)
    await removeScans(tx, requestSubject, row.id, {wrongScans, reason})
    if (!row.answeredOn) return dataRequests.change(tx, row, {state: 'withdrawn'}, 'withdrawn', {reason})
    const unanswered = {state: 'waiting', answer: null, answeredOn: null, letter: null} as const
    await dataRequests.change(tx, row, unanswered, 'answer-withdrawn', {reason})
  },
})
