// The item in part 3, เรื่องสืบเนื่อง, that tells how far the tasks of a resolution or the answer to a letter are.
import {translator} from '#core'
import type {Day} from '#thai'
import {itemSubject, secrecies} from '../agenda/agenda-item.ts'
import {groupedTasks, letterSubject, shortened} from '../assignment/assignment.ts'
import {meetingSubject} from '../meeting/meeting.ts'
import {addresseeName, signerCaveat} from '../oversight/letter.page.ts'
import type {LetterWithDocument} from '../oversight/letter.ts'
import {decidedIn, type Wording} from '../resolution/decided.ts'
import type {AgendaItemTable, ResolutionTaskTable} from '../tables.ts'

/** A follow-up's source is the item that was decided, or the letter. */
export const followedSubjects = [itemSubject, letterSubject]

export const isFollowUp = ({sourceSubject}: Pick<AgendaItemTable, 'sourceSubject'>): boolean =>
  followedSubjects.includes(sourceSubject ?? '')

const plainSources = [...followedSubjects, meetingSubject, 'Finding', 'Agreement', 'Order']

/**
 * Dockets and the public's matters bar people from their own items and hide or destroy what those say, so nothing of
 * them is copied. A source that is not listed as plain is treated the same.
 */
export const isDiscreet = ({sourceSubject}: Pick<AgendaItemTable, 'sourceSubject'>): boolean =>
  sourceSubject !== null && !plainSources.includes(sourceSubject)

const classes: readonly string[] = secrecies

export const isLessSecret = (one: string, other: string): boolean => classes.indexOf(one) < classes.indexOf(other)

const thai = (key: string, values: Record<string, string | number> = {}) =>
  translator('th')(`matterArising.${key}`, values)

const opening = 'เรื่องเดิม: '
const closing = 'สรุปผลการติดตาม: '
const drawnLines = new RegExp(`^${opening}[^]*^${closing}[^\\r\\n]*`, 'm')

/** The forms of an item take 20,000 characters, and the secretary needs room for his own. */
const mostLength = 15_000

const backgroundOf = (lines: readonly string[], summary: string): string =>
  `${opening}${lines.join('\n').slice(0, mostLength).toWellFormed()}\n${closing}${summary}`

/** Renews the drawn lines. What the secretary wrote around them, or in their place, stays. */
export const redrawn = (background: string | null, drawn: string): string | null =>
  background?.replace(drawnLines, () => drawn) ?? null

/** Late means before the day of the meeting, so that the words are still true when it is held. */
const dueText = (dueOn: Day | null, meetsOn: Day): string =>
  dueOn === null ? '' : ` ${thai(dueOn < meetsOn ? 'dueBefore' : 'due', {day: dueOn})}`

function resultText({doneOn, outcome, answeredOn}: ResolutionTaskTable, maxLength: number): string {
  const answer = shortened(outcome ?? '', maxLength)
  if (doneOn) return thai('done', {day: doneOn, answer})
  return outcome && answeredOn ? thai('underway', {day: answeredOn, answer}) : thai('noReport')
}

/** Each task once, with one line for all its owners who say the same, or nothing. */
function taskLines(tasks: readonly ResolutionTaskTable[], meetsOn: Day, text: string): string[] {
  // many answers share the room, so that the last is not cut off
  const maxLength = Math.min(1500, Math.ceil(6000 / tasks.filter(({outcome}) => outcome !== null).length))
  return groupedTasks(tasks).flatMap(({who, what, dueOn, rows}) => {
    const due = rows.every(({doneOn}) => doneOn) ? '' : dueText(dueOn, meetsOn)
    const results = [...Map.groupBy(rows, (row) => resultText(row, maxLength))].map(([result, some]) =>
      some.length === rows.length ? result : `${some.map((row) => row.who).join(', ')} – ${result}`,
    )
    return [`${thai('task', {who, what: what === text ? thai('asResolved') : what})}${due}`, ...results]
  })
}

export type Followed = {
  item: AgendaItemTable
  /** As on its agenda: `4.2`. */
  itemNumber: string
  meeting: {number: number; year: number; heldOn: Day}
  resolution: Wording
  tasks: readonly ResolutionTaskTable[]
}

export const followUpTitle = ({sourceSubject, title}: AgendaItemTable): string =>
  sourceSubject === itemSubject ? title : shortened(thai('title', {title}), 240)

export function resolutionWording({item, itemNumber, meeting, resolution, tasks}: Followed, meetsOn: Day) {
  const where = {number: meeting.number, year: meeting.year, day: meeting.heldOn, item: itemNumber}
  const done = tasks.filter(({doneOn}) => doneOn !== null).length
  const summary = thai('summary', {done, all: tasks.length})
  if (isDiscreet(item))
    return {title: thai('discreetTitle', where), background: backgroundOf([thai('discreet', where)], summary)}
  const text = shortened(decidedIn(resolution, translator('th')), 3000)
  const lines = taskLines(tasks, meetsOn, resolution.text)
  return {
    title: followUpTitle(item),
    background: backgroundOf([thai('resolved', {...where, text}), ...lines], summary),
  }
}

export type FollowedLetter = LetterWithDocument & {projectName: string; agency: string}

export function letterWording(row: FollowedLetter, meetsOn: Day) {
  const {letter, projectName: project, answeredOn} = row
  const to = addresseeName(row, row, translator('th'))
  const caveat = signerCaveat(row, translator('th'))
  const lines = [
    thai('sent', {letter, to, day: row.sentOn, text: shortened(row.text, 3000)}),
    ...(caveat ? [shortened(caveat, 3000)] : []),
    ...(answeredOn ? [thai('answer', {answer: shortened(row.answer ?? '', 3000)})] : []),
  ]
  const summary = answeredOn ? thai('answered', {day: answeredOn}) : thai('noAnswer') + dueText(row.dueOn, meetsOn)
  return {title: shortened(thai('letterTitle', {letter, project}), 240), background: backgroundOf(lines, summary)}
}
