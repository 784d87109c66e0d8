import {type Caller, can, type Tx} from '#core'
import {conflict, forbidden} from '#lib'
import type {Day} from '#thai'
import {agendaItemSubject} from '../agenda/agenda-item.ts'
import {
  type AgendaItemWithMeeting,
  findMembersUserMayActFor,
  isItemOpenToMembers,
  lockMeetingAndLoadVisibleItem,
} from '../agenda/item-members.ts'
import {resolveRepresentedMember} from '../committee/acting-member.ts'
import {isMeetingFromPaper} from '../meeting/meeting.ts'
import type {AgendaItemTable} from '../tables.ts'
import {itemQuestions} from './question.store.ts'
import type {QuestionTable} from './question.ts'

type Item = Pick<AgendaItemTable, 'id' | 'meetingId'>
type QuestionCaller = Pick<Caller, 'ability' | 'actor'>

/**
 * Whether questions can be added to an agenda item. Members ask in advance, but the secretary may enter a written
 * question even after the meeting.
 */
export const itemAcceptsQuestions = (of: AgendaItemWithMeeting, isSecretary: boolean): boolean =>
  isSecretary ? of.item.toldOn !== null && !isMeetingFromPaper(of.row) : isItemOpenToMembers(of)

export const isOwnQuestion = ({accountId}: QuestionTable, {actor}: QuestionCaller): boolean =>
  accountId !== null && accountId === actor.accountId

/**
 * Whether the user may withdraw a question. Members may withdraw their own until it is answered, and the secretary may
 * remove any that was entered by mistake.
 */
export const canWithdrawQuestion = (question: QuestionTable, item: AgendaItemTable, reader: QuestionCaller): boolean =>
  can(reader.ability, 'edit', agendaItemSubject, item) || (isOwnQuestion(question, reader) && question.answer === null)

const memberEventPayload = ({unitId}: AgendaItemTable, name: string) => ({unitId, after: {name}})

type NewQuestion = {text: string; memberId: string | null; askedOn: Day | null}

/**
 * Records a member's question about an agenda item.
 * @returns the ID of the question
 * @throws Refusal not-found, forbidden; conflict: the item no longer accepts questions; invalid at `memberId`
 */
export async function askQuestion(tx: Tx, on: Item, {text, memberId, askedOn}: NewQuestion): Promise<string> {
  const {row, item} = await lockMeetingAndLoadVisibleItem(tx, on)
  const acting = await findMembersUserMayActFor(tx.db, tx, {row, item})
  const {name, accountId} = resolveRepresentedMember(acting, memberId)
  if (!itemAcceptsQuestions({row, item}, acting?.isSecretary ?? false)) throw conflict('itemQuestion.problem.closed')
  const question = {itemId: item.id, memberName: name, accountId, askedOn: askedOn ?? tx.today, text}
  return itemQuestions.add(tx, question, 'question-asked', memberEventPayload(item, name))
}

type Answer = {answer: string | null; answeredOn: Day; version: number}

/**
 * Records or corrects the answer to a question. An empty answer withdraws the previous one. A changed answer becomes
 * unread for the member.
 */
export async function answerQuestion(tx: Tx, on: Item, id: string, {answer, answeredOn, version}: Answer) {
  const {item} = await lockMeetingAndLoadVisibleItem(tx, on)
  tx.require('edit', agendaItemSubject, item)
  const question = await itemQuestions.locked(tx, id, version, {itemId: item.id})
  const changes = {
    answer,
    answeredOn: answer === null ? null : answeredOn,
    answeredByName: answer === null ? null : tx.actor.name,
    seenAt: answer === question.answer ? question.seenAt : null,
  }
  const verb = question.answer === null ? 'question-answered' : 'answer-corrected'
  await itemQuestions.change(tx, question, changes, verb, memberEventPayload(item, question.memberName))
}

/**
 * Marks an answer as read, which removes it from the member's Today page.
 * @throws Refusal forbidden; conflict: the answer was corrected meanwhile
 */
export async function acknowledgeAnswer(tx: Tx, on: Item, id: string, version: number): Promise<void> {
  const {item} = await lockMeetingAndLoadVisibleItem(tx, on)
  const question = await itemQuestions.locked(tx, id, null, {itemId: item.id})
  if (!isOwnQuestion(question, tx)) throw forbidden()
  if (question.seenAt !== null) return
  if (question.answer === null || question.version !== version) throw conflict('itemQuestion.problem.changed')
  await itemQuestions.change(
    tx,
    question,
    {seenAt: tx.now},
    'answer-read',
    memberEventPayload(item, question.memberName),
  )
}

/**
 * Deletes a question about an agenda item.
 * @throws Refusal not-found, forbidden; conflict: the question has been answered
 */
export async function withdrawQuestion(tx: Tx, on: Item, id: string): Promise<void> {
  const {item} = await lockMeetingAndLoadVisibleItem(tx, on)
  const question = await itemQuestions.locked(tx, id, null, {itemId: item.id})
  if (!canWithdrawQuestion(question, item, tx))
    throw isOwnQuestion(question, tx) ? conflict('itemQuestion.problem.answered') : forbidden()
  await itemQuestions.remove(tx, question, 'question-withdrawn', memberEventPayload(item, question.memberName))
}
