import {z} from 'zod'
import type {Deps, NewRow, Tx} from '#core'
import {conflict, forbidden} from '#lib'
import {acceptedFiles} from '#lib/file-kinds'
import {officialsCalled} from '#modules/personnel'
import {archiveIssued} from '#services/documents'
import {attachAll} from '#services/files'
import {type Day, fullName, numberKey} from '#thai'
import {field, type Input, type State, type Upload} from '#web'
import {choice, optionalNumberText, problemAt, readForm, requiredText, thaiDate, withCrossChecks} from '#web/fields'
import {answerDeadline, ownProvince} from '../law.ts'
import {answerPaper} from './request.paper.ts'
import {lockOfficial, requests, requestsUnderWay} from './request.store.ts'
import {hasCopy, type RequestTable, requestKinds, requestSubject} from './request.ts'

type Body = State['body']

const dueFrom = async ({db}: Tx, deps: Deps, receivedOn: Day) => (await answerDeadline(deps, db))(receivedOn)

const receive = async (tx: Tx, deps: Deps, input: Omit<NewRow<'dataRequest'>, 'dueOn' | 'state'>) =>
  requests.add(tx, null, {...input, dueOn: await dueFrom(tx, deps, input.receivedOn), state: 'waiting'})

export const notAhead = (name: string, day: Day | undefined, today: Day) =>
  day && day > today ? [problemAt(name, 'privacy.ahead')] : []

/** An official asks for his own data. @throws Refusal forbidden; conflict: he is waiting for an answer already */
export async function askToSee(tx: Tx, deps: Deps, words: string | null): Promise<string> {
  const {officialId} = tx.actor
  if (officialId === null) throw forbidden()
  const applicant = fullName(await lockOfficial(tx.db, officialId))
  const his = (await requestsUnderWay(tx.db, tx.ability)).filter((row) => row.officialId === officialId)
  if (his.some(({kind, state}) => kind === 'see' && state === 'waiting')) throw conflict('dataRequest.problem.waiting')
  const params = {kind: 'see', channel: 'page', officialId, applicant, words, receivedOn: tx.today} as const
  return receive(tx, deps, {...params, unitId: await ownProvince(tx.db)})
}

export const applicants = ['official', 'public'] as const

const sender = z.object({from: choice(applicants), applicant: requiredText(240), postNumber: optionalNumberText(60)})
const letter = sender.extend({
  kind: choice(requestKinds),
  contact: requiredText(500),
  identifiedBy: requiredText(240),
  words: requiredText(4000),
  receivedOn: thaiDate(),
})

async function officialMeant(tx: Tx, unitId: string, body: Body) {
  const input = sender.safeParse({...body}).data
  if (input?.from !== 'official') return {officialId: null, problems: []}
  const {applicant, postNumber} = input
  const called = (await officialsCalled(tx.db, unitId, [applicant])).get(applicant) ?? []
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
export async function recordRequest(tx: Tx, deps: Deps, body: Body, uploads: readonly Upload[] = []) {
  const unitId = await ownProvince(tx.db)
  tx.require('record', requestSubject, {unitId})
  const {officialId, problems} = await officialMeant(tx, unitId, body)
  const schema = withCrossChecks(letter, ({receivedOn}) => notAhead('receivedOn', receivedOn, tx.today))
  const {from: _, postNumber: __, ...input} = readForm(schema, body, problems)
  const id = await receive(tx, deps, {...input, unitId, officialId, channel: 'letter'})
  await attachAll(tx, uploads, {subject: requestSubject, subjectId: id, unitId, sealWith: deps.keys})
  return id
}

/** Puts right the day of a letter that still waits. @throws Refusal not-found, forbidden, conflict */
export async function correctReceipt(tx: Tx, deps: Deps, id: string, receivedOn: Day, reason: string): Promise<void> {
  const row = await requests.lockForUpdate(tx, id, 'redate', null)
  if (row.state !== 'waiting') throw conflict('dataRequest.problem.answered')
  const days = {receivedOn, dueOn: await dueFrom(tx, deps, receivedOn)}
  await requests.change(tx, row, days, 'redated', {after: {reason}})
}

export const answerFields = {
  state: field.radios(['granted', 'refused'], 'dataRequest.state'),
  answer: field.textarea(8000, {optional: true, help: true}),
  answeredOn: field.date(),
  letter: field.text(120, {optional: true}),
  files: field.files({accept: acceptedFiles()}),
}

type Answer = Input<typeof answerFields>

/** Only a copy that Mukda makes needs no words. */
export const checkAnswer = ({state, answer, answeredOn}: Partial<Answer>, row: RequestTable, today: Day) => [
  ...(state && answer === null && (state === 'refused' || row.kind === 'correct' || !row.officialId)
    ? [problemAt('answer', `dataRequest.problem.${state}`)]
    : []),
  ...notAhead('answeredOn', answeredOn, today),
  ...(answeredOn && answeredOn < row.receivedOn
    ? [problemAt('answeredOn', 'privacy.notBefore', {day: row.receivedOn})]
    : []),
]

/** @throws Refusal not-found, forbidden, conflict */
export async function answerRequest(tx: Tx, deps: Deps, id: string, {files, ...input}: Answer) {
  const row = await requests.lockForUpdate(tx, id, 'answer', null)
  if (row.state !== 'waiting') throw conflict('dataRequest.problem.answered')
  await requests.change(tx, row, input, 'answered')
  await attachAll(tx, files, {subject: requestSubject, subjectId: id, unitId: row.unitId, sealWith: deps.keys})
  await archiveIssued(tx, deps, answerPaper, id, {on: input.answeredOn})
}

/** The trail keeps each time that a copy is taken, and a bearer stands among those who read the file. @throws Refusal not-found, forbidden, conflict */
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
