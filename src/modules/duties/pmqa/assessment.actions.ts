// The way of a year's self-assessment, from its profile to the assessor's score and the province's agreement.
import {can, type Deps, type Tx, translator} from '#core'
import {conflict, invalidField, notFound} from '#lib'
import {reportYearlyResult} from '#modules/performance'
import {
  type approvalFields,
  approvalPower,
  correctEarlierApproval,
  type Ended,
  proposalDay,
  propose,
  type Routing,
  withdrawRequest,
} from '#services/approvals'
import {markFromPaper, type PaperAct, withdrawMarks} from '#services/from-paper'
import type {Day} from '#thai'
import type {Input} from '#web'
import {duties, dutyById} from '../duty.store.ts'
import {dutySubject} from '../duty.ts'
import {assignItems, finishItem, whileOpen} from '../item/item.actions.ts'
import {assessments, staffOf, standingNow} from './pmqa.store.ts'
import {type Profile, pmqaMatter, type Stage} from './pmqa.ts'
import {formatScore, highestScore, type Level} from './score.ts'
import {scoresOf} from './standing.ts'

const thai = translator('th')

/** The stages at which each step can be taken. */
const takenAt = {
  profile: ['profile', 'drafting'],
  owners: ['profile', 'drafting'],
  review: ['drafting'],
  'from-paper': ['drafting'],
  correction: ['submitted', 'assessed', 'plan-running'],
  amendment: ['reviewed', 'approved', 'submitted'],
  submission: ['approved', 'submitted'],
  assessor: ['submitted', 'assessed', 'plan-running'],
  indicator: ['approved', 'submitted', 'assessed', 'plan-running'],
} satisfies Record<string, Stage[]>
export type Step = keyof typeof takenAt

export const canTake = (step: Step, stage: Stage): boolean => (takenAt[step] as Stage[]).includes(stage)

/** The year's lock stands for its assessment too. @throws Refusal */
async function lockForUpdate(tx: Tx, dutyId: string, step: Step, version: number | null) {
  const duty = whileOpen(await duties.lockForUpdate(tx, dutyId, 'edit', null))
  if (duty.kind !== 'pmqa') throw notFound()
  const standing = await standingNow(tx.db, duty)
  if (!canTake(step, standing.stage)) throw conflict('pmqa.problem.otherStage')
  if (version !== null && (standing.assessment?.version ?? 0) !== version) throw conflict('refusal.changed')
  return standing
}

async function begun(...args: Parameters<typeof lockForUpdate>) {
  const standing = await lockForUpdate(...args)
  if (!standing.assessment) throw conflict('pmqa.problem.otherStage')
  return {...standing, row: standing.assessment}
}

export async function writeProfile(tx: Tx, dutyId: string, version: number | null, profile: Profile) {
  const {duty, assessment} = await lockForUpdate(tx, dutyId, 'profile', version)
  const staff = JSON.stringify(await staffOf(tx.db, duty.unitId))
  const row = {...profile, dutyId, unitId: duty.unitId, staff, state: 'drafting', profileUpdatedOn: tx.today} as const
  await assessments.put(tx, assessment, row, 'pmqa-profiled')
}

/** `owners`: accounts by the number of a category. */
export async function handOutCategories(tx: Tx, dutyId: string, owners: ReadonlyMap<number, string>) {
  const {asked} = await lockForUpdate(tx, dutyId, 'owners', null)
  for (const [number, ownerId] of owners) {
    const ids = asked.flatMap(({item, category}) => (category === number ? [item.id] : []))
    await assignItems(tx, dutyId, ids, ownerId)
  }
}

function assertBetween(tx: Tx, field: string, day: Day, earliest: Day | null): void {
  if (day > tx.today) throw invalidField(field, 'pmqa.problem.dayAhead')
  if (earliest && day < earliest) throw invalidField(field, 'pmqa.problem.dayEarly', {day: earliest})
}

/**
 * Fixes the scores as the working group reviewed them, and sends them to the governor, unless he has signed them
 * `earlier`. @returns the paper's id
 */
export async function review(
  tx: Tx,
  deps: Deps,
  dutyId: string,
  version: number | null,
  input: Omit<Routing, 'route'>,
  earlier?: Input<typeof approvalFields>,
) {
  const {row, marks, own, asked, wrong} = await begun(tx, dutyId, 'review', version)
  if (wrong.length > 0) throw invalidField('', 'pmqa.wrongList', {places: wrong.join(', ')})
  for (const {item, complete} of asked) if (complete && item.state === 'open') await finishItem(tx, item.id)
  const reviewed = {
    state: 'reviewed',
    reviewedOn: earlier ? null : proposalDay(tx, input),
    marks: JSON.stringify(marks),
  } as const
  await assessments.change(tx, row, reviewed, 'pmqa-reviewed', {after: {overall: formatScore(own.overall)}})
  if (earlier) await markFromPaper(tx, deps, 'pmqa-approved', {subjectId: dutyId, unitId: row.unitId}, earlier)
  return propose(tx, deps, {matter: pmqaMatter, subjectId: dutyId, ...input, route: null, earlier})
}

/** The review bears the date of the proposal, so a correction of that date moves the review too. */
export async function redateReview(tx: Tx, dutyId: string, reviewedOn: Day): Promise<void> {
  const {assessment: row} = await standingNow(tx.db, await duties.locked(tx, dutyId, null))
  if (!row) throw notFound()
  await assessments.change(tx, row, {reviewedOn}, 'pmqa-reviewed')
}

const draftAgain = {state: 'drafting', reviewedOn: null, marks: null, approvedOn: null, submittedOn: null} as const

export async function decided(tx: Tx, dutyId: string, {state, on, words: text}: Ended): Promise<void> {
  const {assessment: row} = await standingNow(tx.db, await duties.locked(tx, dutyId, null))
  if (!row) throw notFound()
  if (state === 'approved') await assessments.change(tx, row, {state, approvedOn: on}, 'pmqa-approved')
  else await assessments.change(tx, row, draftAgain, 'pmqa-returned', text ? {reason: text} : {})
}

/** What was approved stays as an earlier edition. */
export async function amend(tx: Tx, dutyId: string, version: number | null, reason: string): Promise<void> {
  const {row} = await begun(tx, dutyId, 'amendment', version)
  await withdrawMarks(tx, {subject: dutySubject, id: dutyId}, reason)
  await withdrawRequest(tx, dutySubject, dutyId)
  const firstSubmittedOn = row.firstSubmittedOn ?? row.submittedOn
  await assessments.change(tx, row, {...draftAgain, firstSubmittedOn}, 'pmqa-amended', {reason})
}

export async function recordSubmission(tx: Tx, dutyId: string, version: number | null, submittedOn: Day) {
  const {row} = await begun(tx, dutyId, 'submission', version)
  assertBetween(tx, 'submittedOn', submittedOn, row.approvedOn)
  await assessments.change(tx, row, {state: 'submitted', submittedOn}, 'pmqa-submitted')
}

/** `scores`: hundredths by code. An item that is left out was confirmed as the office scored it. */
type Assessed = {assessedOn: Day; assessorNote: string | null; scores: Record<string, number>}

export async function recordAssessor(tx: Tx, dutyId: string, version: number | null, input: Assessed) {
  const {row, marks} = await begun(tx, dutyId, 'assessor', version)
  const {scores, ...details} = input
  assertBetween(tx, 'assessedOn', details.assessedOn, row.submittedOn)
  const changes = {...details, state: 'assessed', assessorScores: JSON.stringify(scores)} as const
  const overall = formatScore(scoresOf(marks, scores).overall)
  await assessments.change(tx, row, changes, 'pmqa-assessed', {after: {overall}})
}

/** The targets of an indicator that can be this score: not those of a percentage. */
export const scoreRange = (levels: readonly Level[]) => ({above: 100, most: highestScore(levels) / 100})

/** Reports the score that counts as the indicator's result for the year. */
export async function reportScore(tx: Tx, dutyId: string, version: number | null, indicatorId: string) {
  const {row, duty, marks, final, assessed} = await begun(tx, dutyId, 'indicator', version)
  const overall = formatScore(final.overall)
  const note = thai(assessed ? 'pmqa.source.assessor' : 'pmqa.source.own', {year: duty.fiscalYear})
  const result = {hundredths: final.overall, note}
  const indicator = await reportYearlyResult(tx, {...duty, ...scoreRange(marks.levels)}, indicatorId, result)
  await assessments.change(tx, row, {indicatorId}, 'pmqa-reported', {after: {indicator, overall}})
}

// Puts right the approval of a self-assessment, its submission and the assessor's result.

async function lockAssessment(tx: Tx, dutyId: string) {
  const {assessment} = await standingNow(tx.db, whileOpen(await duties.locked(tx, dutyId, null)))
  if (!assessment) throw notFound()
  return assessment
}

/** A paper that was returned is simply reviewed again, since its scores are open to change. */
export async function reopenApproval(tx: Tx, dutyId: string): Promise<void> {
  const row = await lockAssessment(tx, dutyId)
  if (row.state !== 'approved') throw conflict('decision.problem.tookEffect')
  await assessments.change(tx, row, {state: 'reviewed', approvedOn: null}, 'pmqa-corrected')
}

/** It is withdrawn by amending the assessment. */
export const pmqaApproved: PaperAct = {
  label: 'pmqa.stage.approved',
  subject: dutySubject,
  power: approvalPower(pmqaMatter),
  mayKeep: async (db, ability, {subjectId}) => can(ability, 'edit', dutySubject, await dutyById(db, subjectId)),
  async correct(tx, entry, facts, deps) {
    const row = await lockAssessment(tx, entry.subjectId)
    if (row.submittedOn && row.submittedOn < facts.doneOn)
      throw invalidField('doneOn', 'pmqa.problem.dayLate', {day: row.submittedOn})
    await assessments.change(tx, row, {approvedOn: facts.doneOn}, 'pmqa-corrected')
    await correctEarlierApproval(tx, deps, entry, facts)
  },
}

type Days = {firstSubmittedOn: Day | null; submittedOn: Day | null; assessedOn: Day | null; reason: string}

/** A day that is null takes its step back, except that the first submission then stays. */
export async function correctDays(tx: Tx, dutyId: string, version: number, input: Days) {
  const {submittedOn, assessedOn, reason} = input
  const {row} = await begun(tx, dutyId, 'correction', version)
  if (submittedOn) assertBetween(tx, 'submittedOn', submittedOn, row.approvedOn)
  else if (assessedOn) throw invalidField('submittedOn', 'form.required')
  if (assessedOn) assertBetween(tx, 'assessedOn', assessedOn, submittedOn)
  const firstSubmittedOn = input.firstSubmittedOn ?? row.firstSubmittedOn
  if (input.firstSubmittedOn) assertBetween(tx, 'firstSubmittedOn', input.firstSubmittedOn, null)
  const unassessed = {state: submittedOn ? 'submitted' : 'approved', assessorNote: null, assessorScores: null} as const
  await assessments.change(
    tx,
    row,
    {submittedOn, assessedOn, firstSubmittedOn, ...(!assessedOn && unassessed)},
    'pmqa-corrected',
    {
      reason,
    },
  )
}
