// Moves an engagement to its next state: never skipping one, never past a closed gate, and never on a day before the
// previous step.

import type {Deps, Work} from '#core'
import {conflict, invalidField, Refusal} from '#lib'
import {keepIssued} from '#services/documents'
import type {Day} from '#thai'
import {agencies} from '../agencies.ts'
import {issueFindings} from '../finding/draft/draft.actions.ts'
import {dropEditionsIn} from '../finding/edition/edition.actions.ts'
import {distributions} from '../report/distribution.store.ts'
import {draftReportLetter} from '../report/draft-letter.page.ts'
import {engagementFor, keepStep} from './engagement.actions.ts'
import {engagements} from './engagement.store.ts'
import {type Block, nextState, pathOf, stepDays} from './engagement.ts'
import {blocksBefore} from './gates.ts'
import {noticeLetter} from './notice.page.ts'
import {readEngagementFile} from './read-engagement.ts'
import type {EngagementState, EngagementTable} from './tables.ts'

/** One sentence with the first reason. The page of the engagement lists all of them. */
const blocked = (blocks: Block[]): Refusal => {
  const [first] = blocks
  return new Refusal('conflict', {
    key: 'engagement.problem.blocked',
    values: {count: blocks.length, first: first?.message.key ?? '', ...first?.message.values},
  })
}

/**
 * Takes the step on a day, together with the other changes that belong to it.
 * @throws Refusal invalid at `onDay`: in the future, or before the last step; conflict: not the next state, or a gate
 * prevents it
 */
export async function comeInto(
  work: Work,
  engagement: EngagementTable,
  to: EngagementState,
  onDay: Day,
  changes: Partial<EngagementTable> = {},
  more: {letter?: string} = {},
): Promise<void> {
  if (nextState(engagement) !== to) throw conflict('engagement.problem.notNext')
  if (onDay > work.today) throw invalidField('onDay', 'audit.problem.notYet')
  // independence is checked for the day the work starts, which may be the day of this very step
  const starting = {...engagement, startedOn: changes.startedOn ?? engagement.startedOn}
  const file = await readEngagementFile(work.db, starting, work.today)
  // an engagement that was recorded afterwards has the dates of the events, not of the typing
  const last = lastDay(engagement)
  if (last !== null && onDay < last) throw invalidField('onDay', 'engagement.problem.beforeLastStep', {day: last})
  const blocks = blocksBefore(to, file, work.today)
  if (blocks.length > 0) throw blocked(blocks)
  await keepStep(work, engagement.id, to, onDay, null)
  await engagements.change(work, engagement, {...changes, state: to}, to, {after: {day: onDay, ...more}})
}

/**
 * The report came back without a decision. The engagement returns to its previous state and the frozen facts are
 * released. The step is kept, with the reason for the return.
 */
export async function comeBack(work: Work, engagement: EngagementTable, words: string | null): Promise<void> {
  if (engagement.state !== 'final-report') throw conflict('engagement.problem.notNext')
  const to = pathOf(engagement)[pathOf(engagement).indexOf('final-report') - 1] ?? engagement.state
  await keepStep(work, engagement.id, to, work.today, words)
  const changes = {state: to, reportSubmittedOn: null, atReport: null}
  await engagements.change(work, engagement, changes, 'report-returned', words === null ? {} : {reason: words})
}

/** The latest day on which anything happened in it. */
export const lastDay = (of: EngagementTable): Day | null =>
  stepDays
    .map((name) => of[name])
    .filter((day) => day !== null)
    .sort()
    .at(-1) ?? null

/**
 * Cancels an engagement before its report, with a reason. All work is kept.
 * @throws Refusal conflict: its report has gone up or is decided
 */
export async function cancelEngagement(
  work: Work,
  id: string,
  {reason, version}: {reason: string; version: number},
): Promise<void> {
  const row = await engagementFor(work, id, 'lead', version)
  if (row.reportSubmittedOn !== null) throw conflict('engagement.problem.reported')
  await dropEditionsIn(work, row, reason)
  await keepStep(work, id, 'cancelled', work.today, reason)
  const changes = {state: 'cancelled', cancelledOn: work.today, cancelReason: reason} as const
  await engagements.change(work, row, changes, 'cancelled', {after: {day: work.today}, reason})
}

type Step = {onDay: Day; version: number}

/** Records the letter that notifies the agency, and adds it to the distribution list. */
export async function issueNotice(
  work: Work,
  deps: Deps,
  id: string,
  {onDay, letter, version}: Step & {letter: string},
): Promise<void> {
  const row = await engagementFor(work, id, 'lead', version)
  await comeInto(work, row, 'notified', onDay, {notifiedOn: onDay, noticeLetter: letter})
  await keepSent(work, row, 'notice', letter, onDay)
  await keepIssued(work, deps, noticeLetter, id, {on: onDay})
}

export async function startFieldwork(work: Work, id: string, {onDay, version}: Step): Promise<void> {
  const row = await engagementFor(work, id, 'lead', version)
  await comeInto(work, row, 'fieldwork', onDay, {startedOn: onDay})
}

/** Ends fieldwork. The report is now due within two months (internal audit rule of the Ministry of Finance). */
export async function endFieldwork(work: Work, id: string, {onDay, version}: Step): Promise<void> {
  const row = await engagementFor(work, id, 'lead', version)
  await comeInto(work, row, 'draft-report', onDay, {fieldworkEndedOn: onDay})
}

/**
 * Sends the draft report to the agency, which can see the findings from now on.
 * @throws Refusal invalid at `responseDueOn`
 */
export async function issueDraft(
  work: Work,
  deps: Deps,
  id: string,
  {onDay, letter, responseDueOn, version}: Step & {letter: string; responseDueOn: Day},
): Promise<void> {
  const row = await engagementFor(work, id, 'lead', version)
  if (responseDueOn < onDay) throw invalidField('responseDueOn', 'engagement.problem.dueBeforeIssue')
  await comeInto(work, row, 'response', onDay, {draftIssuedOn: onDay, responseDueOn}, {letter})
  await issueFindings(work, row, onDay)
  await keepSent(work, row, 'draft-report', letter, onDay)
  await keepIssued(work, deps, draftReportLetter, id, {on: onDay})
}

export async function closeEngagement(work: Work, id: string, {onDay, version}: Step): Promise<void> {
  const row = await engagementFor(work, id, 'lead', version)
  await comeInto(work, row, 'closed', onDay, {closedOn: onDay})
}

const keepSent = async (work: Work, {id, agencyId}: EngagementTable, paper: string, letter: string, sentOn: Day) =>
  distributions.insert(work, {
    engagementId: id,
    paper,
    recipient: (await agencies(work.db, work.ability)).find((each) => each.id === agencyId)?.name ?? '',
    letter,
    sentOn,
    way: 'letter',
  })
