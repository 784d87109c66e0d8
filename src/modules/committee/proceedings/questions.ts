// The warnings that the secretary must confirm before the proceedings are saved. A breach of procedure is recorded as
// it happened, so it causes a warning and not an error.
import {type Reader, type Translate, translator} from '#core'
import type {Message} from '#lib'
import {type Day, isSameNormalisedText} from '#thai'
import {listAgendaItemParties} from '../agenda/agenda-item.store.ts'
import {isRecusalActive} from '../agenda/recusal.ts'
import {findInterestConflicts} from '../agenda/recusal-detection.ts'
import {pickQuorumCounts} from '../meeting/now.page.ts'
import {defaultResolutionText, listVoteWarningsToConfirm} from '../resolution/resolution.page.ts'
import {listResolutionTasks} from '../resolution/resolution.store.ts'
import type {ProceedingsInput} from './proceedings.fields.ts'
import type {Proceedings} from './proceedings.store.ts'
import {hasResolution, wasItemConsidered} from './proceedings.ts'
import {recordedAttendanceTimes} from './recorded-values.ts'
import {type InterpretedProceedingsItem, interpretProceedingsForm} from './stated-meeting.ts'

type Source = {db: Reader; today: Day; t: Translate}

const question = (name: string, values: Message['values'] = {}): Message => ({
  key: `proceedings.question.${name}`,
  values,
})

const nameOf = ({seats}: Proceedings, memberId: string) => seats.find(({id}) => id === memberId)?.name ?? ''

/**
 * Finds the members who took part in an agenda item although they were recused from it, or although the personnel
 * records show a conflict of interest.
 */
async function findConflictedParticipants(
  source: Source,
  {recusals}: Proceedings,
  {item, participants}: InterpretedProceedingsItem,
) {
  const conflicts = await findInterestConflicts(source, participants, await listAgendaItemParties(source.db, [item.id]))
  return participants.filter(({id}) => {
    const own = recusals.filter(({itemId, memberId}) => itemId === item.id && memberId === id)
    return own.length > 0 ? own.some(isRecusalActive) : conflicts.some(({memberId}) => memberId === id)
  })
}

async function itemQuestions(
  source: Source,
  proceedings: Proceedings,
  stated: InterpretedProceedingsItem,
): Promise<Message[]> {
  const {item, statement, quorum, participants, vote} = stated
  const {outcome} = statement
  const resolution = proceedings.resolutions.find(({itemId}) => itemId === item.id)
  const questions: Message[] = []
  if (resolution && !hasResolution(outcome))
    questions.push(question('resolutionRemoved', {tasks: (await listResolutionTasks(source.db, resolution.id)).length}))
  const shownText = resolution?.text ?? defaultResolutionText(item, translator('th'))
  if (!hasResolution(outcome) && statement.text !== null && !isSameNormalisedText(statement.text, shownText))
    questions.push(question('textUnused'))
  if (outcome === 'withdrawn') questions.push(question('withdrawn'))
  if (!wasItemConsidered(outcome)) return questions
  if (!quorum.holds && outcome !== 'unfinished')
    questions.push({key: 'room.quorumShort', values: pickQuorumCounts(quorum)})
  for (const {name} of await findConflictedParticipants(source, proceedings, stated))
    questions.push(question('interested', {name}))
  const dissents = proceedings.ballots.filter(
    ({resolutionId, reason}) => resolutionId === resolution?.id && reason !== null,
  )
  for (const {memberId, choice} of hasResolution(outcome) ? dissents : []) {
    const statedChoice = vote.choices.find(({key}) => key === memberId)?.choice ?? choice
    if (vote.way === 'assent' || statedChoice !== choice || !participants.some(({id}) => id === memberId))
      questions.push(question('dissentRemoved', {name: nameOf(proceedings, memberId)}))
  }
  const isWordingKnown =
    resolution &&
    isSameNormalisedText(resolution.text, vote.text) &&
    isSameNormalisedText(resolution.instead, vote.instead)
  return hasResolution(outcome) && !isWordingKnown
    ? [...questions, ...listVoteWarningsToConfirm(vote, participants)]
    : questions
}

export async function listProceedingsWarningsToConfirm(
  source: Source,
  proceedings: Proceedings,
  input: ProceedingsInput,
) {
  const {meeting, quorum, hasFailed, items} = interpretProceedingsForm(proceedings, input)
  const questions =
    meeting && !quorum.holds ? [question(hasFailed ? 'failed' : 'noQuorum', pickQuorumCounts(quorum))] : []
  for (const {key, attendance, arrived, left, firstItem, lastItem} of input.members) {
    const isPartial = attendance !== 'absent' && ((arrived !== null && !firstItem) || (left !== null && !lastItem))
    const isAtEveryItem = items.every(
      ({statement, participants}) => !wasItemConsidered(statement.outcome) || participants.some(({id}) => id === key),
    )
    const {arrived: wasArrived, left: wasLeft} = recordedAttendanceTimes(proceedings, key)
    if (isPartial && isAtEveryItem && !hasFailed && (arrived !== wasArrived || left !== wasLeft))
      questions.push(question('missedNothing', {name: nameOf(proceedings, key)}))
  }
  for (const stated of items) {
    const number = proceedings.numbers.get(stated.item.id) ?? ''
    for (const {key, values} of await itemQuestions(source, proceedings, stated))
      questions.push(question('aboutItem', {number, text: source.t(key, values)}))
  }
  return questions
}
