// Moves an engagement to its next state: never skipping one, never past a closed gate, and never on a day before the
// previous step.

import type {Deps, NewEvent, Reasoned, Tx} from '#core'
import {conflict, invalidField, Refusal} from '#lib'
import {archiveIssued, attachOriginal, type OriginalInput} from '#services/documents'
import {withdrawMarks} from '#services/from-paper'
import type {Day} from '#thai'
import {agencies} from '../../agencies.ts'
import {issueFindings, unissueFindings} from '../../follow-up/finding/draft/draft.actions.ts'
import {dropEditionsIn} from '../../follow-up/finding/edition/edition.actions.ts'
import {dropsOf, engagementsOfLineages} from '../../planning/plan/carry-over.store.ts'
import type {PlanEditionTable} from '../../planning/plan/tables.ts'
import {draftReportLetter} from '../report/draft-letter.page.ts'
import {distributions, distributionsOf} from '../report/report.store.ts'
import {engagementRecord} from './authorship.ts'
import {clearedFrom, stateByDays} from './correction.ts'
import {engagementFor, recordStep, requireUnopened} from './engagement.actions.ts'
import {engagements} from './engagement.store.ts'
import {type Block, nextState, pathOf, planLineageOf, stepDays} from './engagement.ts'
import {blocksBefore} from './gates.ts'
import {newDaysKind, newDaysLetter, notifiedDays} from './new-days.paper.ts'
import {noticeLetter} from './notice.page.ts'
import {readEngagementFile} from './read-engagement.ts'
import type {EngagementState, EngagementTable} from './tables.ts'

/** One sentence with the first reason. The page of the engagement lists all of them. */
export const blocked = (blocks: Block[]): Refusal => {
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
  tx: Tx,
  engagement: EngagementTable,
  to: EngagementState,
  onDay: Day,
  changes: Partial<EngagementTable> = {},
  more: {letter?: string} = {},
): Promise<void> {
  if (nextState(engagement) !== to) throw conflict('engagement.problem.notNext')
  if (onDay > tx.today) throw invalidField('onDay', 'audit.problem.notYet')
  // independence is checked for the day the work starts, which may be the day of this very step
  const starting = {...engagement, startedOn: changes.startedOn ?? engagement.startedOn}
  const file = await readEngagementFile(tx.db, starting, tx.today)
  // an engagement that was recorded afterwards has the dates of the events, not of the typing
  const last = lastStepDay(engagement)
  if (last !== null && onDay < last) throw invalidField('onDay', 'engagement.problem.beforeLastStep', {day: last})
  const blocks = blocksBefore(to, file, tx.today)
  if (blocks.length > 0) throw blocked(blocks)
  await recordStep(tx, engagement.id, to, onDay, null)
  await engagements.change(tx, engagement, {...changes, state: to}, to, {after: {day: onDay, ...more}})
}

/**
 * The report came back without a decision. The engagement returns to its previous state and the frozen facts are
 * released. The step is kept, with the reason for the return.
 */
export async function comeBack(tx: Tx, engagement: EngagementTable, onDay: Day, text: string | null): Promise<void> {
  if (engagement.state !== 'final-report') throw conflict('engagement.problem.notNext')
  const to = pathOf(engagement)[pathOf(engagement).indexOf('final-report') - 1] ?? engagement.state
  await recordStep(tx, engagement.id, to, onDay, text)
  const changes = {state: to, reportSubmittedOn: null, atReport: null}
  await engagements.change(tx, engagement, changes, 'report-returned', text === null ? {} : {reason: text})
}

/** The latest day on which anything happened in it. */
export const lastStepDay = (of: EngagementTable): Day | null =>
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
  tx: Tx,
  id: string,
  {reason, version}: {reason: string; version: number},
): Promise<void> {
  const row = await engagementFor(tx, id, 'lead', version)
  if (row.reportSubmittedOn !== null) throw conflict('engagement.problem.reported')
  await dropEditionsIn(tx, row, reason)
  await recordStep(tx, id, 'cancelled', tx.today, reason)
  const changes = {state: 'cancelled', cancelledOn: tx.today, cancelReason: reason} as const
  const alert: NonNullable<NewEvent['alert']> =
    row.planId === null
      ? {key: 'auditPaper.alert.specialCancelled', values: {number: `${row.number}/${row.fiscalYear}`}}
      : {key: 'auditPaper.alert.cancelled', values: {title: row.title}}
  await engagements.change(tx, row, changes, 'cancelled', {after: {day: tx.today}, reason, alert})
}

/** Cancels what an edition drops, as it is approved. One whose fieldwork has ended meanwhile still owes its report. */
export async function cancelDropped(tx: Tx, edition: PlanEditionTable): Promise<void> {
  for (const {lineageId, reason} of await dropsOf(tx.db, edition.id)) {
    const [found] = await engagementsOfLineages(tx.db, edition.unitId, [lineageId])
    const row = found && (await engagements.locked(tx, found.id, null))
    if (!row || row.cancelledOn || row.fieldworkEndedOn || row.reportSubmittedOn) continue
    const days = [edition.approvedOn ?? tx.today, ...stepDays.flatMap((step) => row[step] ?? [])]
    const day = days.reduce((a, b) => (a > b ? a : b))
    await recordStep(tx, row.id, 'cancelled', day, reason)
    const changes = {state: 'cancelled', cancelledOn: day, cancelReason: reason} as const
    await engagements.change(tx, row, changes, 'cancelled', {after: {day}, reason})
  }
}

/**
 * Withdraws the last step, which was taken by mistake. The work that was done stays.
 * @throws Refusal conflict: not such a step, work rests on it, or its item of the plan was opened again
 */
export const lastStepWithdrawal = engagements.withdrawal({
  action: 'lead',
  guard(_, {state}) {
    if (!(state in clearedFrom)) throw conflict('auditCorrection.problem.noStep')
  },
  async apply(tx, row, {reason}: Reasoned) {
    const {id} = row
    const cleared = clearedFrom[row.state]!
    if (row.state === 'cancelled') await requireUnopened(tx, row.unitId, planLineageOf(row))
    const {papers, findings, small} = await readEngagementFile(tx.db, row, tx.today)
    if ('startedOn' in cleared) {
      if (papers.length > 0 || findings.some(({state}) => state !== 'withdrawn'))
        throw conflict('auditCorrection.problem.worked')
      await withdrawMarks(tx, {subject: 'Engagement', id}, reason)
    }
    if ('notifiedOn' in cleared) {
      if (small.request.some(({more: withdrawnReason}) => withdrawnReason === null))
        throw conflict('auditCorrection.problem.requested')
      for (const entry of await distributionsOf(tx.db, id))
        await distributions.remove(tx, entry, 'distribution-withdrawn', {unitId: row.unitId, reason})
    }
    const changes = {...cleared, state: stateByDays({...row, ...cleared})}
    if ('draftIssuedOn' in cleared) {
      await unissueFindings(tx, id, reason)
      for (const entry of await distributionsOf(tx.db, id))
        if (entry.paper === 'draft-report')
          await distributions.remove(tx, entry, 'distribution-withdrawn', {unitId: row.unitId, reason})
      changes.draftWithdrawnOn = tx.today
    }
    await engagements.change(tx, row, changes, 'step-withdrawn', {reason})
  },
})

type Step = {onDay: Day; version: number}

/** Records the letter that notifies the agency, and adds it to the distribution list. */
export async function issueNotice(
  tx: Tx,
  deps: Deps,
  id: string,
  {onDay, letter, version, ...original}: Step & OriginalInput & {letter: string},
): Promise<void> {
  const row = await engagementFor(tx, id, 'lead', version)
  await comeInto(tx, row, 'notified', onDay, {notifiedOn: onDay, noticeLetter: letter})
  await recordSent(tx, row, 'notice', letter, onDay)
  await archiveIssued(tx, deps, noticeLetter, id, {on: onDay})
  await attachOriginal(tx, deps, {kind: noticeLetter.name, subjectId: id, record: engagementRecord(row)}, original)
}

/** Records the letter with the days that the schedule has now. @throws Refusal conflict: the agency knows them */
export async function notifyNewDays(
  tx: Tx,
  deps: Deps,
  id: string,
  {onDay, letter, ...original}: OriginalInput & {onDay: Day; letter: string},
) {
  const row = await engagementFor(tx, id, 'lead', null)
  const days = await notifiedDays(tx.db, row)
  if (!days?.differs) throw conflict('engagement.newDays.same')
  const day = days.last?.sentOn ?? row.notifiedOn ?? onDay
  if (onDay > tx.today) throw invalidField('onDay', 'audit.problem.notYet')
  if (onDay < day) throw invalidField('onDay', 'engagement.problem.beforeLastStep', {day})
  await recordSent(tx, row, 'notice', letter, onDay)
  const entry = (await distributionsOf(tx.db, id)).at(-1)!
  const after = {issuedPaper: 'notice', recipients: [entry.recipient], sentOn: onDay, sendingWay: entry.way, letter}
  engagements.tell(tx, row, 'distributed', {after})
  await archiveIssued(tx, deps, newDaysLetter(entry), id, {on: onDay, isAnew: true})
  await attachOriginal(tx, deps, {kind: newDaysKind, subjectId: id, record: engagementRecord(row)}, original)
}

export async function startFieldwork(tx: Tx, id: string, {onDay, version}: Step): Promise<void> {
  const row = await engagementFor(tx, id, 'lead', version)
  await comeInto(tx, row, 'fieldwork', onDay, {startedOn: onDay})
}

/** Ends fieldwork. The report is now due within two months (internal audit rule of the Ministry of Finance). */
export async function endFieldwork(tx: Tx, id: string, {onDay, version}: Step): Promise<void> {
  const row = await engagementFor(tx, id, 'lead', version)
  await comeInto(tx, row, 'draft-report', onDay, {fieldworkEndedOn: onDay})
}

/**
 * Sends the draft report to the agency, which can see the findings from now on.
 * @throws Refusal invalid at `responseDueOn`
 */
export async function issueDraft(
  tx: Tx,
  deps: Deps,
  id: string,
  {onDay, letter, responseDueOn, version, ...original}: Step & OriginalInput & {letter: string; responseDueOn: Day},
): Promise<void> {
  const row = await engagementFor(tx, id, 'lead', version)
  if (responseDueOn < onDay) throw invalidField('responseDueOn', 'engagement.problem.dueBeforeIssue')
  await comeInto(tx, row, 'response', onDay, {draftIssuedOn: onDay, responseDueOn}, {letter})
  await issueFindings(tx, row, onDay)
  await recordSent(tx, row, 'draft-report', letter, onDay)
  await archiveIssued(tx, deps, draftReportLetter, id, {on: onDay})
  await attachOriginal(tx, deps, {kind: draftReportLetter.name, subjectId: id, record: engagementRecord(row)}, original)
}

export async function closeEngagement(tx: Tx, id: string, {onDay, version}: Step): Promise<void> {
  const row = await engagementFor(tx, id, 'lead', version)
  await comeInto(tx, row, 'closed', onDay, {closedOn: onDay})
}

export const recordSent = async (
  tx: Tx,
  {id, agencyId}: EngagementTable,
  documentKind: string,
  letter: string,
  sentOn: Day,
) =>
  distributions.insert(tx, {
    engagementId: id,
    paper: documentKind,
    recipient: (await agencies(tx.db)).find((each) => each.id === agencyId)?.name ?? '',
    letter,
    sentOn,
    way: 'letter',
  })
