// The workflow of a year's PMQA self-assessment, from the organisation profile to the assessor's score and its report
// in the province's performance agreement.
import {can, type Deps, type Tx, translator} from '#core'
import {conflict, invalidField, notFound} from '#lib'
import {reportYearlyResult} from '#modules/performance'
import {
  type ApprovalResult,
  type ApprovalSubmissionInput,
  correctPriorPaperApproval,
  createApprovalSigningPolicyLoader,
  type paperApprovalFields,
  resolveSubmissionDate,
  submitForApproval,
  withdrawRequest,
} from '#services/approvals'
import {recordSignature, type SignatureHandler, withdrawPaperEntries} from '#services/signatures'
import type {Day} from '#thai'
import type {Input} from '#web'
import {duties, dutyById} from '../duty.store.ts'
import {dutySubject} from '../duty.ts'
import {assignDutyItems, finishDutyItem, requireOpenDutyYear} from '../item/item.actions.ts'
import {calculatePmqaScores} from './evaluation.ts'
import {countStaffByLevel, loadPmqaYear, pmqaAssessments} from './pmqa.store.ts'
import {type PmqaProfile, type PmqaStage, pmqaDocumentType} from './pmqa.ts'
import {formatPmqaScore, maxPmqaScore, type PmqaLevel} from './score.ts'
import type {ManualPmqaTotals} from './score-basis.ts'

const thai = translator('th')

/** The stages at which each step can be taken. */
const stagesByStep = {
  profile: ['profile', 'drafting'],
  owners: ['profile', 'drafting'],
  score: ['drafting', 'reviewed', 'approved', 'submitted', 'assessed', 'plan-running'],
  review: ['drafting'],
  'from-paper': ['drafting'],
  correction: ['submitted', 'assessed', 'plan-running'],
  amendment: ['reviewed', 'approved', 'submitted'],
  submission: ['approved', 'submitted'],
  assessor: ['submitted', 'assessed', 'plan-running'],
  indicator: ['approved', 'submitted', 'assessed', 'plan-running'],
} satisfies Record<string, PmqaStage[]>
export type PmqaStep = keyof typeof stagesByStep

export const isPmqaStepAllowed = (step: PmqaStep, stage: PmqaStage): boolean =>
  (stagesByStep[step] as PmqaStage[]).includes(stage)

/**
 * Locks the year's PMQA (public management quality) duty record, which also serves as the lock for its self-assessment.
 * @throws Refusal conflict if `step` is not allowed at the assessment's current stage, or if the assessment has changed
 * since `version`
 */
async function lockForUpdate(tx: Tx, dutyId: string, step: PmqaStep, version: number | null) {
  const duty = requireOpenDutyYear(await duties.lockForUpdate(tx, dutyId, 'edit', null))
  if (duty.kind !== 'pmqa') throw notFound()
  const pmqaYear = await loadPmqaYear(tx.db, duty)
  if (!isPmqaStepAllowed(step, pmqaYear.stage)) throw conflict('pmqa.problem.otherStage')
  if (version !== null && (pmqaYear.assessment?.version ?? 0) !== version) throw conflict('refusal.changed')
  return pmqaYear
}

async function lockExistingAssessment(...args: Parameters<typeof lockForUpdate>) {
  const pmqaYear = await lockForUpdate(...args)
  if (!pmqaYear.assessment) throw conflict('pmqa.problem.otherStage')
  return {...pmqaYear, row: pmqaYear.assessment}
}

export async function savePmqaProfile(tx: Tx, dutyId: string, version: number | null, profile: PmqaProfile) {
  const {duty, assessment} = await lockForUpdate(tx, dutyId, 'profile', version)
  const staff = JSON.stringify(await countStaffByLevel(tx.db, duty.unitId))
  const row = {...profile, dutyId, unitId: duty.unitId, staff, state: 'drafting', profileUpdatedOn: tx.today} as const
  await pmqaAssessments.put(tx, assessment, row, 'pmqa-profiled')
}

/** Assigns all items of each PMQA category to an owner. `owners` maps category numbers to account IDs. */
export async function assignPmqaCategories(tx: Tx, dutyId: string, owners: ReadonlyMap<number, string>) {
  const {asked} = await lockForUpdate(tx, dutyId, 'owners', null)
  for (const [number, ownerId] of owners) {
    const ids = asked.flatMap(({item, category}) => (category === number ? [item.id] : []))
    await assignDutyItems(tx, dutyId, ids, ownerId)
  }
}

/**
 * Freezes the scores as the working group reviewed them, and submits them to the governor. `earlier` records an
 * approval already signed on paper.
 * @returns the approval request's ID
 */
export async function submitPmqaReview(
  tx: Tx,
  deps: Deps,
  dutyId: string,
  version: number | null,
  input: Omit<ApprovalSubmissionInput, 'route'>,
  earlier?: Input<typeof paperApprovalFields>,
) {
  const {row, marks, basis, own, asked, wrong} = await lockExistingAssessment(tx, dutyId, 'review', version)
  if (wrong.length > 0) throw invalidField('', 'pmqa.wrongList', {places: wrong.join(', ')})
  for (const {item, complete} of asked) if (complete && item.state === 'open') await finishDutyItem(tx, item.id)
  const reviewed = {
    state: 'reviewed',
    reviewedOn: earlier ? null : resolveSubmissionDate(tx, input),
    marks: JSON.stringify({...marks, basis, ownTotals: row.ownTotals}),
  } as const
  await pmqaAssessments.change(
    tx,
    row,
    reviewed,
    'pmqa-reviewed',
    own ? {after: {overall: formatPmqaScore(own.overall)}} : {},
  )
  const signed =
    earlier && (await recordSignature(tx, deps, 'pmqa-approved', {subjectId: dutyId, unitId: row.unitId}, earlier))
  return submitForApproval(tx, deps, {
    matter: pmqaDocumentType,
    subjectId: dutyId,
    ...input,
    route: null,
    earlier: signed,
  })
}

/**
 * Changes the date of the working group's PMQA review. The review date must equal the date of the approval request, so
 * this is called when that request's date is corrected.
 */
export async function updatePmqaReviewDate(tx: Tx, dutyId: string, reviewedOn: Day): Promise<void> {
  const {assessment: row} = await loadPmqaYear(tx.db, await duties.locked(tx, dutyId, null))
  if (!row) throw notFound()
  await pmqaAssessments.change(tx, row, {reviewedOn}, 'pmqa-reviewed')
}

const draftResetColumns = {
  state: 'drafting',
  reviewedOn: null,
  marks: null,
  approvedOn: null,
  submittedOn: null,
} as const

export async function applyPmqaDecision(
  tx: Tx,
  dutyId: string,
  {state, on, words: text}: ApprovalResult,
): Promise<void> {
  const {assessment: row} = await loadPmqaYear(tx.db, await duties.locked(tx, dutyId, null))
  if (!row) throw notFound()
  if (state === 'approved') await pmqaAssessments.change(tx, row, {state, approvedOn: on}, 'pmqa-approved')
  else await pmqaAssessments.change(tx, row, draftResetColumns, 'pmqa-returned', text ? {reason: text} : {})
}

/** Returns the assessment to drafting for an amendment. The approved document remains as an earlier edition. */
export async function amendPmqaAssessment(
  tx: Tx,
  dutyId: string,
  version: number | null,
  reason: string,
): Promise<void> {
  const {row} = await lockExistingAssessment(tx, dutyId, 'amendment', version)
  await withdrawPaperEntries(tx, {subject: dutySubject, id: dutyId}, reason)
  await withdrawRequest(tx, dutySubject, dutyId)
  const firstSubmittedOn = row.firstSubmittedOn ?? row.submittedOn
  await pmqaAssessments.change(tx, row, {...draftResetColumns, firstSubmittedOn}, 'pmqa-amended', {reason})
}

export async function recordPmqaSubmission(tx: Tx, dutyId: string, version: number | null, submittedOn: Day) {
  const {row} = await lockExistingAssessment(tx, dutyId, 'submission', version)
  await pmqaAssessments.change(tx, row, {state: 'submitted', submittedOn}, 'pmqa-submitted')
}

/**
 * Records, corrects or removes the self-assessment score that a user copied from the online system of the Office of the
 * Public Sector Development Commission (ก.พ.ร.). Documents that are already signed do not change.
 */
export async function recordPmqaSelfAssessedScore(
  tx: Tx,
  dutyId: string,
  version: number | null,
  totals: ManualPmqaTotals | null,
) {
  const {row} = await lockExistingAssessment(tx, dutyId, 'score', version)
  await pmqaAssessments.change(tx, row, {ownTotals: totals && JSON.stringify(totals)}, 'pmqa-scored')
}

/**
 * The assessor's result. `scores` maps item codes to scores in hundredths, and an omitted item keeps the office's own
 * score.
 */
type AssessorResultInput = {
  assessedOn: Day
  assessorNote: string | null
  scores: Record<string, number>
  totals?: ManualPmqaTotals | null
}

export async function recordPmqaAssessorResult(
  tx: Tx,
  dutyId: string,
  version: number | null,
  input: AssessorResultInput,
) {
  const {row, marks, computed} = await lockExistingAssessment(tx, dutyId, 'assessor', version)
  const {scores, totals = null, ...details} = input
  const changes = {
    ...details,
    state: 'assessed',
    assessorScores: JSON.stringify(scores),
    assessorTotals: totals && JSON.stringify(totals),
  } as const
  const result = totals ?? (computed && calculatePmqaScores(marks, scores))
  await pmqaAssessments.change(
    tx,
    row,
    changes,
    'pmqa-assessed',
    result ? {after: {overall: formatPmqaScore(result.overall)}} : {},
  )
}

/**
 * Returns the range of targets that identifies a performance indicator as measured in PMQA points. Only such an
 * indicator can receive the PMQA score. Targets must exceed 100, which rules out indicators measured in percent.
 */
export const pmqaTargetRange = (levels: readonly PmqaLevel[]) => ({above: 100, most: maxPmqaScore(levels) / 100})

/** Reports the official PMQA score as the yearly result of an indicator in the province's performance agreement. */
export async function recordPmqaScoreAsIndicatorResult(
  tx: Tx,
  dutyId: string,
  version: number | null,
  indicatorId: string,
) {
  const {row, duty, marks, official, assessed} = await lockExistingAssessment(tx, dutyId, 'indicator', version)
  if (!official) throw conflict('pmqa.problem.noScore')
  const overall = formatPmqaScore(official.overall)
  const ownSource = official.origin === 'typed' ? 'pmqa.source.typed' : 'pmqa.source.own'
  const note = thai(assessed ? 'pmqa.source.assessor' : ownSource, {year: duty.fiscalYear})
  const result = {hundredths: official.overall, note}
  const indicator = await reportYearlyResult(tx, {...duty, ...pmqaTargetRange(marks.levels)}, indicatorId, result)
  await pmqaAssessments.change(tx, row, {indicatorId}, 'pmqa-reported', {after: {indicator, overall}})
}

async function lockAssessment(tx: Tx, dutyId: string) {
  const {assessment} = await loadPmqaYear(tx.db, requireOpenDutyYear(await duties.locked(tx, dutyId, null)))
  if (!assessment) throw notFound()
  return assessment
}

/**
 * Sets an approved PMQA self-assessment back to `reviewed` when its approval request is reopened. This is refused if
 * the approver had returned the assessment. Its scores may have changed since, so it needs a new review.
 */
export async function reopenPmqaApproval(tx: Tx, dutyId: string): Promise<void> {
  const row = await lockAssessment(tx, dutyId)
  if (row.state !== 'approved') throw conflict('decision.problem.tookEffect')
  await pmqaAssessments.change(tx, row, {state: 'reviewed', approvedOn: null}, 'pmqa-corrected')
}

/**
 * Handles a PMQA approval that was signed on paper and entered later. There is no `withdraw` handler, because users
 * withdraw the approval by amending the assessment.
 */
export const pmqaApprovalOnPaperHandler: SignatureHandler = {
  label: 'pmqa.stage.approved',
  subject: dutySubject,
  power: createApprovalSigningPolicyLoader(pmqaDocumentType),
  mayKeep: async (db, ability, {subjectId}) => can(ability, 'edit', dutySubject, await dutyById(db, subjectId)),
  async correct(tx, entry, facts, deps) {
    const row = await lockAssessment(tx, entry.subjectId)
    await pmqaAssessments.change(tx, row, {approvedOn: facts.doneOn}, 'pmqa-corrected')
    await correctPriorPaperApproval(tx, deps, entry, facts)
  },
}

type DateCorrectionInput = {
  firstSubmittedOn: Day | null
  submittedOn: Day | null
  assessedOn: Day | null
  reason: string
}

/**
 * Corrects the submission and assessment dates. A null date undoes that step, except that a null `firstSubmittedOn`
 * keeps the stored date.
 */
export async function correctPmqaDates(tx: Tx, dutyId: string, version: number, input: DateCorrectionInput) {
  const {submittedOn, assessedOn, reason} = input
  const {row} = await lockExistingAssessment(tx, dutyId, 'correction', version)
  const firstSubmittedOn = input.firstSubmittedOn ?? row.firstSubmittedOn
  const unassessed = {
    state: submittedOn ? 'submitted' : 'approved',
    assessorNote: null,
    assessorScores: null,
    assessorTotals: null,
  } as const
  await pmqaAssessments.change(
    tx,
    row,
    {submittedOn, assessedOn, firstSubmittedOn, ...(!assessedOn && unassessed)},
    'pmqa-corrected',
    {
      reason,
    },
  )
}
