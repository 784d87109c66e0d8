// A follow-up item, in part 3 of the agenda (เรื่องสืบเนื่อง, matters arising), reports the progress of a resolution's
// tasks or the answer to an oversight letter.
import {hash} from 'node:crypto'
import {translator} from '#core'
import {readJson} from '#lib'
import {buildNormalisedSearchText, type Day} from '#thai'
import {agendaItemSubject, agendaSecrecyLevels} from '../agenda/agenda-item.ts'
import {groupResolutionTasks, oversightLetterSubject, truncateToOneLine} from '../assignment/assignment.ts'
import {meetingSubject} from '../meeting/meeting.ts'
import {addresseeName, formatHandwrittenChangesNote} from '../oversight/letter.page.ts'
import type {LetterWithDocument} from '../oversight/letter.ts'
import {formatResolutionText, type ResolutionWording} from '../resolution/resolution-wording.ts'
import type {AgendaItemTable, ResolutionTaskTable} from '../tables.ts'

/** The record types that a follow-up item can report on: a decided agenda item, or an oversight letter. */
export const followUpSourceSubjects = [agendaItemSubject, oversightLetterSubject]

export const isFollowUpAgendaItem = ({sourceSubject}: Pick<AgendaItemTable, 'sourceSubject'>): boolean =>
  followUpSourceSubjects.includes(sourceSubject ?? '')

const nonConfidentialSources = [...followUpSourceSubjects, meetingSubject, 'Finding', 'Agreement', 'Order']

/**
 * Whether an agenda item was created from a confidential record, in which case its text must not be copied elsewhere.
 * For example, a complaint case or public petition restricts who may read its agenda item, and may later hide or
 * destroy the text. Every record type not listed in `nonConfidentialSources` is treated as confidential.
 */
export const hasConfidentialSource = ({sourceSubject}: Pick<AgendaItemTable, 'sourceSubject'>): boolean =>
  sourceSubject !== null && !nonConfidentialSources.includes(sourceSubject)

const classes: readonly string[] = agendaSecrecyLevels

export const hasLowerSecrecyLevel = (one: string, other: string): boolean =>
  classes.indexOf(one) < classes.indexOf(other)

const thai = (key: string, values: Record<string, string | number> = {}) =>
  translator('th')(`matterArising.${key}`, values)

const opening = 'เรื่องเดิม: '
const closing = 'สรุปผลการติดตาม: '
const generatedBlock = new RegExp(`^${opening}[^]*^${closing}[^\\r\\n]*`, 'm')

const toOneLine = (text: string): string => truncateToOneLine(text, Number.POSITIVE_INFINITY)

const buildBackground = (lines: readonly string[], summary: string): string =>
  `${opening}${lines.join('\n')}\n${closing}${summary}`

/** Ignores the spacing, which the item's form may change. */
const hashLine = (line: string): string => hash('sha256', buildNormalisedSearchText(line)).slice(0, 12)

/** Returns the value of `generatedLines`, by which these lines are later told from the secretary's own. */
export const hashGeneratedLines = (generated: string): string => JSON.stringify(generated.split('\n').map(hashLine))

/**
 * Updates the generated lines in the background text of a follow-up agenda item. The secretary's text around them stays
 * in place, and lines that the secretary inserted or reworded move below them. If the secretary has replaced all of
 * them, or the records say nothing new, nothing changes.
 */
export function replaceGeneratedBackground(
  {background, generatedLines = null}: Pick<AgendaItemTable, 'background' | 'generatedLines'>,
  generated: string,
): string | null {
  if (background === null || generatedLines === hashGeneratedLines(generated)) return background
  const known = generatedLines === null ? null : new Set(readJson<string[]>(generatedLines))
  return background.replace(generatedBlock, (block) => {
    const typed = block.split(/\r?\n/).filter((line) => known && line.trim() !== '' && !known.has(hashLine(line)))
    return [generated, ...typed].join('\n')
  })
}

/**
 * Formats a due date. It counts as overdue if it falls before the meeting date, so that the text is still true at the
 * meeting.
 */
const dueText = (dueOn: Day | null, meetsOn: Day): string =>
  dueOn === null ? '' : ` ${thai(dueOn < meetsOn ? 'dueBefore' : 'due', {day: dueOn})}`

function resultText({doneOn, outcome, answeredOn}: ResolutionTaskTable): string {
  const answer = toOneLine(outcome ?? '')
  if (doneOn) return thai('done', {day: doneOn, answer})
  return outcome && answeredOn ? thai('underway', {day: answeredOn, answer}) : thai('noReport')
}

/** Formats each task with its results. Owners with the same answer, or with no answer, share one line. */
function taskLines(tasks: readonly ResolutionTaskTable[], meetsOn: Day, text: string): string[] {
  return groupResolutionTasks(tasks).flatMap(({who, what, dueOn, rows}) => {
    const due = rows.every(({doneOn}) => doneOn) ? '' : dueText(dueOn, meetsOn)
    const results = [...Map.groupBy(rows, resultText)].map(([result, some]) =>
      some.length === rows.length ? result : `${some.map((row) => row.who).join(', ')} – ${result}`,
    )
    return [`${thai('task', {who, what: what === text ? thai('asResolved') : what})}${due}`, ...results]
  })
}

export type ResolutionToFollowUp = {
  item: AgendaItemTable
  /** The item's number on its original agenda, such as `4.2`. */
  itemNumber: string
  meeting: {number: number; year: number; heldOn: Day}
  resolution: ResolutionWording
  tasks: readonly ResolutionTaskTable[]
}

export const formatFollowUpItemTitle = ({sourceSubject, title}: AgendaItemTable): string =>
  sourceSubject === agendaItemSubject ? title : truncateToOneLine(thai('title', {title}), 240)

export function buildResolutionFollowUpText(
  {item, itemNumber, meeting, resolution, tasks}: ResolutionToFollowUp,
  meetsOn: Day,
) {
  const where = {number: meeting.number, year: meeting.year, day: meeting.heldOn, item: itemNumber}
  const done = tasks.filter(({doneOn}) => doneOn !== null).length
  const summary = thai('summary', {done, all: tasks.length})
  if (hasConfidentialSource(item))
    return {title: thai('discreetTitle', where), background: buildBackground([thai('discreet', where)], summary)}
  const text = toOneLine(formatResolutionText(resolution, translator('th')))
  const lines = taskLines(tasks, meetsOn, resolution.text)
  return {
    title: formatFollowUpItemTitle(item),
    background: buildBackground([thai('resolved', {...where, text}), ...lines], summary),
  }
}

export type LetterToFollowUp = LetterWithDocument & {projectName: string; agency: string}

export function buildLetterFollowUpText(row: LetterToFollowUp, meetsOn: Day) {
  const {letter, projectName: project, answeredOn} = row
  const to = addresseeName(row, row, translator('th'))
  const caveat = formatHandwrittenChangesNote(row, translator('th'))
  const lines = [
    thai('sent', {letter, to, day: row.sentOn, text: toOneLine(row.text)}),
    ...(caveat ? [toOneLine(caveat)] : []),
    ...(answeredOn ? [thai('answer', {answer: toOneLine(row.answer ?? '')})] : []),
  ]
  const summary = answeredOn ? thai('answered', {day: answeredOn}) : thai('noAnswer') + dueText(row.dueOn, meetsOn)
  return {
    title: truncateToOneLine(thai('letterTitle', {letter, project}), 240),
    background: buildBackground(lines, summary),
  }
}
