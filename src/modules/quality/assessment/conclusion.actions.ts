import type {Tx} from '#core'
import {conflict, invalid, invalidField} from '#lib'
import {planImprovements} from '../improvement/improvement-plan.actions.ts'
import {edition} from '../standard/standard.ts'
import type {ConclusionText} from './assessment.fields.ts'
import {assessments} from './assessment.store.ts'
import {isHeard, isOfPast, isOpen, isSelf, mayReopen} from './assessment.ts'
import {scoresOfAssessments} from './practice-score.store.ts'
import {concluded, lackOf} from './practice-score.ts'

/**
 * Concludes by the scale's own rule, and turns the gaps into the improvement plan. @throws Refusal conflict when a
 * practice lacks something, the unit was not heard, or no score counts
 */
export async function concludeAssessment(
  tx: Tx,
  id: string,
  {summary, completedOn, improvementPlanOn, reportedOn, version}: ConclusionText,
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
  if (rows.some((each) => lackOf(each, scale, row.onPaper === 0))) throw conflict('assessment.problem.incomplete')
  const result = concluded(rows, scale)
  if (!result) throw conflict('assessment.problem.nothingCounts')
  const planned = await planImprovements(tx, row, rows)
  const changes = {
    state: reportedOn === null ? 'concluded' : 'reported',
    reportedOn,
    conclusion: result.band.name,
    summary,
    completedOn,
    improvementPlanOn: improvementPlanOn ?? (planned ? tx.today : null),
  } as const
  await assessments.change(tx, row, changes, 'concluded', {after: {conclusion: result.band.th}})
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
  await assessments.change(tx, row, open, 'reopened')
}
