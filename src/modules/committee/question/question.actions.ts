import {type Caller, can, type Tx} from '#core'
import {conflict, forbidden} from '#lib'
import type {Day} from '#thai'
import {itemSubject} from '../agenda/agenda-item.ts'
import {actingOn, isAhead, type OnAgenda, readableItem} from '../agenda/item-members.ts'
import {memberActing} from '../committee/acting-member.ts'
import {isFromPaper} from '../meeting/meeting.ts'
import type {AgendaItemTable} from '../tables.ts'
import {questions} from './question.store.ts'
import type {QuestionTable} from './question.ts'

type Item = Pick<AgendaItemTable, 'id' | 'meetingId'>
type Reading = Pick<Caller, 'ability' | 'actor'>

/**
 * Whether questions can be added to an agenda item. Members ask in advance, but the secretary may enter a written
 * question even after the meeting.
 */
export const takesQuestions = (of: OnAgenda, isSecretary: boolean): boolean =>
  isSecretary ? of.item.toldOn !== null && !isFromPaper(of.row) : isAhead(of)

export const isOwn = ({accountId}: QuestionTable, {actor}: Reading): boolean =>
  accountId !== null && accountId === actor.accountId

/**
 * Whether the user may withdraw a question. Members may withdraw their own until it is answered, and the secretary may
 * remove any that was entered by mistake.
 */
export const mayWithdraw = (question: QuestionTable, item: AgendaItemTable, reader: Reading): boolean =>
  can(reader.ability, 'edit', itemSubject, item) || (isOwn(question, reader) && question.answer === null)

const naming = ({unitId}: AgendaItemTable, name: string) => ({unitId, after: {name}})

type NewQuestion = {text: string; memberId: string | null; askedOn: Day | null}

/**
 * Records a member's question about an agenda item.
 * @returns the ID of the question
 * @throws Refusal not-found, forbidden; conflict: the item no longer accepts questions; invalid at `memberId`
 */
export async function askQuestion(tx: Tx, on: Item, {text, memberId, askedOn}: NewQuestion): Promise<string> {
  const {row, item} = await readableItem(tx, on)
  const acting = await actingOn(tx.db, tx, {row, item})
  const {name, accountId} = memberActing(acting, memberId)
  if (!takesQuestions({row, item}, acting?.isSecretary ?? false)) throw conflict('itemQuestion.problem.closed')
  const question = {itemId: item.id, memberName: name, accountId, askedOn: askedOn ?? tx.today, text}
  return questions.add(tx, question, 'question-asked', naming(item, name))
}

type Answer = {answer: string | null; answeredOn: Day; version: number}

/**
 * Records or corrects the answer to a question. An empty answer withdraws the previous one. A changed answer becomes
 * unread for the member.
 */
export async function answerQuestion(tx: Tx, on: Item, id: string, {answer, answeredOn, version}: Answer) {
  const {item} = await readableItem(tx, on)
  tx.require('edit', itemSubject, item)
  const question = await questions.locked(tx, id, version, {itemId: item.id})
  const changes = {
    answer,
    answeredOn: answer === null ? null : answeredOn,
    answeredByName: answer === null ? null : tx.actor.name,
    seenAt: answer === question.answer ? question.seenAt : null,
  }
  const verb = question.answer === null ? 'question-answered' : 'answer-corrected'
  await questions.change(tx, question, changes, verb, naming(item, question.memberName))
}

/**
 * Marks an answer as read, which removes it from the member's Today page.
 * @throws Refusal forbidden; conflict: the answer was corrected meanwhile
 */
export async function acknowledgeAnswer(tx: Tx, on: Item, id: string, version: number): Promise<void> {
  const {item} = await readableItem(tx, on)
  const question = await questions.locked(tx, id, null, {itemId: item.id})
  if (!isOwn(question, tx)) throw forbidden()
  if (question.seenAt !== null) return
  if (question.answer === null || question.version !== version) throw conflict('itemQuestion.problem.changed')
  await questions.change(tx, question, {seenAt: tx.now}, 'answer-read', naming(item, question.memberName))
}

/**
 * Deletes a question about an agenda item.
 * @throws Refusal not-found, forbidden; conflict: the question has been answered
 */
export async function withdrawQuestion(tx: Tx, on: Item, id: string): Promise<void> {
  const {item} = await readableItem(tx, on)
  const question = await questions.locked(tx, id, null, {itemId: item.id})
  if (!mayWithdraw(question, item, tx))
    throw isOwn(question, tx) ? conflict('itemQuestion.problem.answered') : forbidden()
  await questions.remove(tx, question, 'question-withdrawn', naming(item, question.memberName))
}
