// Records an external assessment from the report that its assessors sent.
import type {Deps, ReasonOnlyInput, Tx} from '#core'
import {conflict, invalidField, type Problem, pluckIds} from '#lib'
import {invalidateAllAbilities} from '#services/accounts'
import {withdrawReturnedRequest} from '#services/approvals'
import {attachUploads, filesOfRecord} from '#services/files'
import {removeScans} from '#services/signatures'
import {type Day, fiscalYearOf} from '#thai'
import {buildFieldError} from '#web/fields'
import {listAssessmentImprovements} from '../improvement/improvement.store.ts'
import {removeRecommendations, saveRecommendationRows} from '../improvement/recommendation.actions.ts'
import {validateRecommendations} from '../improvement/recommendation.fields.ts'
import {loadUnitStandardsEdition} from '../standard/edition-choice.store.ts'
import {findStandardsEdition} from '../standard/standard.ts'
import {addAssessment, completeAssessment, discardAssessment} from './assessment.actions.ts'
import {type ReceivedAssessorReportInput, validateConclusionDates} from './assessment.fields.ts'
import {assessments, listUnitAssessments} from './assessment.store.ts'
import {assessmentSubject, canRecordAssessorReport, isAssessmentCompleted, mayWithdrawReport} from './assessment.ts'
import {findExternalAssessmentKind} from './external-kind.ts'
import {hasPracticeScoreRows} from './practice-score.store.ts'
import type {QualityAssessmentTable} from './tables.ts'

export function validateReceivedReport(
  input: Partial<ReceivedAssessorReportInput>,
  today: Day,
  stored?: QualityAssessmentTable,
): Problem[] {
  const {edition} = input
  return [
    ...validateConclusionDates(input, today, stored),
    ...(edition && !findStandardsEdition(edition) ? [buildFieldError('edition', 'form.choiceUnknown')] : []),
    ...validateRecommendations(input.recommendations),
  ]
}

export function assertCanRecordAssessorReport(row: QualityAssessmentTable): void {
  if (!canRecordAssessorReport(row)) throw conflict('assessment.problem.state')
}

/** Completes the unfinished assessment of the report's kind and year, or else adds an assessment. Returns its id. */
export async function addReceivedReport(
  tx: Tx,
  deps: Deps,
  unitId: string,
  input: ReceivedAssessorReportInput,
): Promise<string> {
  const {kind, form, completedOn} = input
  const fiscalYear = input.year ?? fiscalYearOf(completedOn)
  const begun = (await listUnitAssessments(tx.db, unitId)).find(
    (row) => row.kind === kind && row.fiscalYear === fiscalYear && !isAssessmentCompleted(row),
  )
  const {edition} = await loadUnitStandardsEdition(tx.db, unitId, completedOn)
  const row = {unitId, kind, form, fiscalYear, edition, onPaper: 1, startsOn: completedOn, state: 'preparing'} as const
  const id = begun?.id ?? (await addAssessment(tx, 'edit', row, 'report-received'))
  await saveReceivedReport(tx, deps, {id, version: begun?.version ?? 1}, input)
  return id
}

/** Records or corrects the report of an existing assessment. @throws Refusal forbidden; conflict; invalid */
export async function saveReceivedReport(
  tx: Tx,
  deps: Deps,
  {id, version}: {id: string; version: number},
  input: ReceivedAssessorReportInput,
): Promise<void> {
  const row = await assessments.lockForUpdate(tx, id, 'edit', version)
  assertCanRecordAssessorReport(row)
  const {kind, form, assessorNames, verdict, statedScore, summary, completedOn, reason} = input
  const fiscalYear = input.year ?? fiscalYearOf(completedOn)
  const others = (await listUnitAssessments(tx.db, row.unitId)).filter((each) => each.id !== id)
  if (others.some((each) => each.kind === kind && each.fiscalYear === fiscalYear))
    throw invalidField('year', 'assessment.problem.there', {year: fiscalYear})
  if (row.sentOn && row.state === 'reported' && !input.reportedOn) throw invalidField('reportedOn', 'form.required')
  const result = {
    kind,
    form,
    fiscalYear,
    assessorNames,
    verdict,
    verdictReason: null,
    verdictByName: null,
    statedScore,
    summary,
    edition: await chooseEdition(tx, row, input),
    coversAllStandards: Number(input.coversAllStandards),
    assessorsConfirmed: Number(input.assessorsConfirmed),
  }
  await saveRecommendationRows(tx, {...row, ...result}, input.recommendations)
  const event = {after: {kind: findExternalAssessmentKind(kind)?.name.th}, ...(reason && {reason})}
  await completeAssessment(tx, deps, row, {result, dates: input, listsAllRecommendations: true, event})
  await removeScans(tx, assessmentSubject, id, input)
  await attachUploads(tx, input.files, {subject: assessmentSubject, subjectId: id, unitId: row.unitId})
}

/**
 * Chooses the edition of the standards to record with a report received from external assessors. If the assessment
 * already has score rows in Mukda, its edition is not changed, because those scores become valid again if the report is
 * withdrawn.
 */
async function chooseEdition(tx: Tx, row: QualityAssessmentTable, {edition, completedOn}: ReceivedAssessorReportInput) {
  if (!(await hasPracticeScoreRows(tx.db, row.id)))
    return edition ?? (await loadUnitStandardsEdition(tx.db, row.unitId, completedOn)).edition
  if (edition && edition !== row.edition) throw invalidField('edition', 'assessment.problem.otherEdition')
  return row.edition
}

const noResult = {
  assessorNames: null,
  verdict: null,
  statedScore: null,
  summary: null,
  coversAllStandards: null,
  assessorsConfirmed: null,
  completedOn: null,
  improvementPlanOn: null,
  reportedOn: null,
}

/** Withdraws a report with its scans and recommendations. An assessment that was prepared in Mukda stays, unfinished. */
export const receivedReportWithdrawal = assessments.withdrawal({
  action: 'edit',
  guard(_db, row) {
    if (!mayWithdrawReport(row)) throw conflict('assessment.problem.state')
  },
  async apply(tx, row, {reason}: ReasonOnlyInput) {
    const {id} = row
    await removeRecommendations(
      tx,
      (await listAssessmentImprovements(tx.db, id)).filter(({isListed}) => isListed),
      reason,
    )
    await removeScans(tx, assessmentSubject, id, {
      wrongScans: pluckIds(await filesOfRecord(tx.db, assessmentSubject, id)),
      reason,
    })
    await withdrawReturnedRequest(tx, assessmentSubject, id)
    const state = (await hasPracticeScoreRows(tx.db, id)) ? 'scoring' : 'preparing'
    await assessments.change(tx, row, {...noResult, state}, 'report-withdrawn', {reason})
    await invalidateAllAbilities(tx)
    if (row.dueOn === null) await discardAssessment(tx, id, {reason, version: row.version + 1})
  },
})
