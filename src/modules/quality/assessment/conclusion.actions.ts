import {can, type Deps, type Tx} from '#core'
import {conflict, invalid, invalidField} from '#lib'
import {noteLateEntry, type PaperAct} from '#services/from-paper'
import {planImprovements} from '../improvement/improvement-plan.actions.ts'
import {edition, type Scale} from '../standard/standard.ts'
import type {ConclusionText} from './assessment.fields.ts'
import {assessments} from './assessment.store.ts'
import {
  assessmentSubject,
  isBeingAmended,
  isHeard,
  isOfPast,
  isOpen,
  isSelf,
  mayAmend,
  mayReopen,
  takesOverall,
} from './assessment.ts'
import {scoresOfAssessments} from './practice-score.store.ts'
import {concluded, lackOf} from './practice-score.ts'
import type {PracticeScoreTable, QualityAssessmentTable} from './tables.ts'

export const assessmentCompleted: PaperAct = {label: 'assessment.completedAct', subject: assessmentSubject}

/**
 * Concludes by the scale's own rule, and turns the gaps into the improvement plan. @throws Refusal conflict when a
 * practice lacks something, the unit was not heard, or no score counts
 */
export async function concludeAssessment(
  tx: Tx,
  deps: Deps,
  id: string,
  {overall, summary, completedOn, improvementPlanOn, reportedOn, version}: ConclusionText,
): Promise<void> {
  const row = await assessments.lockForUpdate(tx, id, 'conclude', version)
  if (!isOpen(row)) throw conflict('assessment.problem.notScoring')
  if (!isHeard(row)) throw conflict('assessment.problem.notHeard')
  const days = {completedOn, improvementPlanOn, reportedOn}
  const toCome = Object.entries(days).filter(([, day]) => day !== null && day > tx.today)
  if (toCome.length > 0) throw invalid(toCome.map(([field]) => ({field, message: {key: 'assessment.problem.future'}})))
  if (reportedOn !== null && !isOfPast(row, tx.today)) throw invalidField('reportedOn', 'assessment.problem.toPropose')
  const {scale} = edition(row.edition)
  const rows = await scoresOfAssessments(tx.db, [id])
  const isOverall = overall !== null && takesOverall(row, rows, tx.today)
  const band = isOverall ? bandNamed(overall, scale) : bandScored(row, rows, scale)
  const planned = !isOverall && (await planImprovements(tx, row, rows))
  const event = {after: {conclusion: band.th}}
  if (isBeingAmended(row))
    return assessments.change(tx, row, {state: 'concluded', conclusion: band.name, summary}, 'concluded', event)
  const changes = {
    state: reportedOn === null ? 'concluded' : 'reported',
    reportedOn,
    conclusion: band.name,
    summary,
    completedOn,
    improvementPlanOn: improvementPlanOn ?? (planned ? tx.today : null),
  } as const
  await assessments.change(tx, row, changes, 'concluded', event)
  if (completedOn)
    await noteLateEntry(tx, deps, 'quality-assessment-completed', {subjectId: id, unitId: row.unitId}, completedOn)
}

function bandNamed(overall: string, {conclusion}: Scale) {
  const band = conclusion.bands.find(({name}) => name === overall)
  if (!band) throw invalidField('overall', 'form.choiceUnknown')
  return band
}

function bandScored({onPaper}: QualityAssessmentTable, rows: readonly PracticeScoreTable[], scale: Scale) {
  if (rows.some((each) => lackOf(each, scale, onPaper === 0))) throw conflict('assessment.problem.incomplete')
  const result = concluded(rows, scale)
  if (!result) throw conflict('assessment.problem.nothingCounts')
  return result.band
}

/**
 * Reopens an assessment so that something in it can be corrected. @throws Refusal conflict when its state does not
 * allow it
 */
export async function reopenAssessment(tx: Tx, id: string): Promise<void> {
  const row = await assessments.lockForUpdate(tx, id, 'conclude', null)
  if (!mayReopen(row)) throw conflict('assessment.problem.state')
  const state = isSelf(row) || row.onPaper === 1 ? 'scoring' : 'finalising'
  const open = {state, conclusion: null, completedOn: null, reportedOn: null} as const
  await assessments.change(tx, row, isBeingAmended(row) ? {state} : open, 'reopened')
}

/**
 * Begins the amendment of a report that the governor has noted; his paper stays. What assessors from outside scored in
 * the program is reopened only by them. @throws Refusal conflict
 */
export async function amendAssessment(tx: Tx, id: string, reason: string, version: number): Promise<void> {
  const row = await assessments.lockForUpdate(tx, id, 'propose', version)
  if (!mayAmend(row)) throw conflict('assessment.problem.state')
  const state = can(tx.ability, 'conclude', assessmentSubject, row) ? 'scoring' : 'concluded'
  await assessments.change(tx, row, {state, document: null}, 'revised', {reason})
}
