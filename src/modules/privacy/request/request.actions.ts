import {type Ability, can, type Deps, type NewRow, type Reader, type Tx} from '#core'
import {conflict, forbidden, invalid, invalidField, notFound} from '#lib'
import {acceptedFiles} from '#lib/file-kinds'
import {officialsCalled} from '#modules/personnel'
import {archiveIssued} from '#services/documents'
import {attachAll} from '#services/files'
import {removeScans} from '#services/from-paper'
import {type Day, fullName, numberKey} from '#thai'
import {field, type Input} from '#web'
import {optionalNumberText, problemAt} from '#web/fields'
import {answerDeadline, ownProvince} from '../law.ts'
import {answerTemplate} from './request.paper.ts'
import {lockOfficial, requests, requestsUnderWay} from './request.store.ts'
import {hasCopy, type RequestTable, requestKinds, requestSubject} from './request.ts'


export const notAhead = (name: string, day: Day | undefined, today: Day) =>
  day && day > today ? [problemAt(name, 'privacy.ahead')] : []

export const letterFields = {
  kind: field.radios(requestKinds, 'dataRequest.kind'),
  from: field.radios(['official', 'public'], 'dataRequest.from'),
  applicant: field.text(240),
  postNumber: field.parsedBy(field.text(60, {optional: true, help: true, width: 'short'}), optionalNumberText(60)),
  contact: field.textarea(500, {rows: 2}),
  identifiedBy: field.text(240, {help: true}),
  words: field.textarea(4000),
  receivedOn: field.actDay(),
  files: field.files({accept: acceptedFiles()}),
}
type Letter = Input<typeof letterFields>

export const answerFields = {
  state: field.radios(['granted', 'refused'], 'dataRequest.state'),
  answer: field.textarea(8000, {optional: true, help: true}),
  answeredOn: field.actDay(),
  letter: field.text(120, {optional: true, help: true}),
  files: field.files({accept: acceptedFiles()}),
}
type Answer = Input<typeof answerFields>

/**
 * Validates the answer to a request. The answer text is optional only when an official is granted a copy that Mukda
 * generates.
 */
export const checkAnswer = ({state, answer, answeredOn}: Partial<Answer>, row: RequestTable, today: Day) => [
  ...(state && answer === null && (state === 'refused' || row.kind !== 'see' || !row.officialId)
    ? [problemAt('answer', `dataRequest.problem.${state}`)]
    : []),
  ...notAhead('answeredOn', answeredOn, today),
  ...(answeredOn && answeredOn < row.receivedOn
    ? [problemAt('answeredOn', 'privacy.notBefore', {day: row.receivedOn})]
    : []),
]

const dueFrom = async ({db}: Tx, deps: Deps, receivedOn: Day, kind: string) =>
  (await answerDeadline(deps, db))(receivedOn, kind)

const receive = async (tx: Tx, deps: Deps, input: Omit<NewRow<'dataRequest'>, 'dueOn' | 'state'>) =>
  requests.add(tx, null, {...input, dueOn: await dueFrom(tx, deps, input.receivedOn, input.kind), state: 'waiting'})

/**
 * Submits an official's request about their own data.
 * @throws Refusal forbidden; conflict: the official already has an unanswered request of this type
 */
export async function askAboutOwnData(
  tx: Tx,
  deps: Deps,
  kind: RequestTable['kind'],
  text: string | null,
): Promise<string> {
  const {officialId} = tx.actor
  if (officialId === null) throw forbidden()
  const applicant = fullName(await lockOfficial(tx.db, officialId))
  const his = (await requestsUnderWay(tx.db, tx.ability)).filter((row) => row.officialId === officialId)
  if (his.some((row) => row.kind === kind && row.state === 'waiting')) throw conflict('dataRequest.problem.waiting')
  const params = {kind, channel: 'page', officialId, applicant, words: text, receivedOn: tx.today} as const
  return receive(tx, deps, {...params, unitId: await ownProvince(tx.db)})
}

/**
 * Finds the official who sent a request by letter. The ID is null if the sender is a member of the public, or if a
 * field has already failed validation.
 */
export async function officialMeant(db: Reader, unitId: string, {from, applicant, postNumber}: Partial<Letter>) {
  if (from !== 'official' || applicant === undefined || postNumber === undefined)
    return {officialId: null, problems: []}
  const called = (await officialsCalled(db, unitId, [applicant])).get(applicant) ?? []
  const [one, other] = called.filter(
    ({positionNumber}) => postNumber === null || numberKey(positionNumber ?? '') === numberKey(postNumber),
  )
  if (one && !other) return {officialId: one.id, problems: []}
  const problem = one
    ? problemAt('postNumber', 'dataRequest.problem.namesakes')
    : problemAt('applicant', 'dataRequest.problem.nobody')
  return {officialId: null, problems: [problem]}
}

/** Records a request that came by letter. @throws Refusal forbidden, invalid */
export async function recordRequest(tx: Tx, deps: Deps, letter: Letter) {
  const unitId = await ownProvince(tx.db)
  tx.require('record', requestSubject, {unitId})
  const {officialId, problems} = await officialMeant(tx.db, unitId, letter)
  if (problems.length > 0) throw invalid(problems)
  const {from: _, postNumber: __, files, ...input} = letter
  const id = await receive(tx, deps, {...input, unitId, officialId, channel: 'letter'})
  await attachAll(tx, files, {subject: requestSubject, subjectId: id, unitId, sealWith: deps.keys})
  return id
}

type WrongScans = {wrongScans: string[]; reason: string}

/**
 * Corrects the receipt date of a request made by letter, and removes wrongly attached scans.
 * @throws Refusal not-found, forbidden, conflict
 */
export const receiptCorrection = requests.correction({
  action: 'redate',
  version: 'none',
  async apply(tx, row, {receivedOn, wrongScans, reason}: WrongScans & {receivedOn: Day}, {deps}) {
    if (row.destroyedOn) throw notFound()
    if (row.answeredOn && row.answeredOn < receivedOn)
      throw invalidField('receivedOn', 'dataRequest.problem.afterAnswer', {day: row.answeredOn})
    await removeScans(tx, requestSubject, row.id, {wrongScans, reason})
    if (receivedOn === row.receivedOn) return
    const days = {receivedOn, dueOn: await dueFrom(tx, deps, receivedOn, row.kind)}
    await requests.change(tx, row, days, 'redated', {after: {reason}})
  },
})

/**
 * Records the answer to a request and archives the answer letter.
 * @throws Refusal not-found, forbidden, conflict
 */
export async function answerRequest(tx: Tx, deps: Deps, id: string, {files, ...input}: Answer) {
  const row = await requests.lockForUpdate(tx, id, 'answer', null)
  if (row.state !== 'waiting') throw conflict('dataRequest.problem.answered')
  await requests.change(tx, row, input, 'answered')
  await attachAll(tx, files, {subject: requestSubject, subjectId: id, unitId: row.unitId, sealWith: deps.keys})
  await archiveIssued(tx, deps, answerTemplate, id, {on: input.answeredOn})
}

/**
 * Records in the audit trail that a copy of personal data was downloaded. A user who downloads it on the official's
 * behalf is also recorded as having viewed the personnel file.
 * @throws Refusal not-found, forbidden, conflict
 */
export async function noteCopy(tx: Tx, id: string) {
  const row = await requests.lockForUpdate(tx, id, 'copy', null)
  if (row.officialId === null || !hasCopy(row, tx.today)) throw conflict('dataRequest.problem.noCopy')
  if (row.copiedOn) requests.tell(tx, row, 'exported')
  else await requests.change(tx, row, {copiedOn: tx.today}, 'exported')
  if (tx.actor.officialId !== row.officialId) {
    const {unitId} = await lockOfficial(tx.db, row.officialId)
    tx.record({type: 'personnel.official.viewed', subject: 'OfficialFile', subjectId: row.officialId, unitId})
  }
  return {...row, officialId: row.officialId}
}

/**
 * Whether the user may withdraw a request or its answer. An answer requires the permission to answer, a request by
 * letter requires the permission to correct its receipt, and an online request can be withdrawn only by its applicant.
 */
export function mayWithdraw(ability: Ability, row: RequestTable): boolean {
  if (row.destroyedOn || row.state === 'withdrawn') return false
  return can(ability, row.answeredOn ? 'answer' : row.channel === 'letter' ? 'redate' : 'ask', requestSubject, row)
}

/** Withdraws the answer if there is one, otherwise the request. The record that a copy was downloaded is kept. */
export const requestWithdrawal = requests.withdrawal({
  action: 'know',
  async apply(tx, row, {wrongScans, reason}: WrongScans) {
    if (!mayWithdraw(tx.ability, row)) throw forbidden()
    // The attachments belong to the office, so an applicant who withdraws a request cannot remove them.
    if (wrongScans.length > 0) tx.require('answer', requestSubject, row)
    await removeScans(tx, requestSubject, row.id, {wrongScans, reason})
    if (!row.answeredOn) return requests.change(tx, row, {state: 'withdrawn'}, 'withdrawn', {reason})
    const unanswered = {state: 'waiting', answer: null, answeredOn: null, letter: null} as const
    await requests.change(tx, row, unanswered, 'answer-withdrawn', {reason})
  },
})
