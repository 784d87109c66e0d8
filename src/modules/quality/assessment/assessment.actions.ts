import {type Action, can, type Deps, type ExtraEventFields, insertOrRejectDuplicate, type NewRow, type Tx} from '#core'
import {conflict, invalidField} from '#lib'
import {invalidateAllAbilities} from '#services/accounts'
import {withdrawReturnedRequest} from '#services/approvals'
import {logBackdatedActionForAuditors} from '#services/late-entries'
import type {SignatureHandler} from '#services/signatures'
import {fiscalYearOf, type Lang} from '#thai'
import {removeAssessorsAndSample} from '../assessor/selection.actions.ts'
import {cycleSteps, deleteCycleSteps} from '../cycle/cycle.store.ts'
import {buildPreparationSteps} from '../cycle/cycle.ts'
import {listAssessmentImprovements} from '../improvement/improvement.store.ts'
import {findLatestImprovementPlanDate, isImprovementActive, isImprovementPlanned} from '../improvement/improvement.ts'
import {
  removeRecommendations,
  saveRecommendationRows,
  saveRecommendationsFromScores,
} from '../improvement/recommendation.actions.ts'
import {loadUnitStandardsEdition} from '../standard/edition-choice.store.ts'
import {requireStandardsEdition} from '../standard/standard.ts'
import type {
  AssessmentConclusionInput,
  ConclusionDates,
  DiscardAssessmentInput,
  NewExternalAssessment,
} from './assessment.fields.ts'
import {assessments, latestSelfAssessment} from './assessment.store.ts'
import {
  acceptsOverallVerdict,
  assessmentSubject,
  assessmentsPath,
  canAmendAssessment,
  canReopenAssessment,
  hasUnitHadChanceToRespond,
  isAssessmentCompleted,
  isAssessmentReportUnsubmitted,
  isBeingAmended,
  isFromExternalAssessorReport,
  isOpenForScoring,
  isPriorYearAssessmentOnPaper,
  isSelfAssessment,
  selfAssessmentKind,
} from './assessment.ts'
import {findExternalAssessmentKind} from './external-kind.ts'
import {deleteScores, practiceScores, scoresOfAssessments} from './practice-score.store.ts'
import {calculateAssessmentResult, findMissingPracticeScoreField, listEditionPractices} from './practice-score.ts'
import type {PracticeScoreTable, QualityAssessmentTable} from './tables.ts'

/**
 * Inserts an assessment.
 * @throws Refusal forbidden; invalid at `year` when that year already has an assessment of this type
 */
export const addAssessment = (
  tx: Tx,
  action: Action<'QualityAssessment'>,
  row: NewRow<'qualityAssessment'>,
  verb: string,
  more?: ExtraEventFields,
) =>
  insertOrRejectDuplicate({execute: () => assessments.add(tx, action, row, verb, more)}, () =>
    invalidField('year', 'assessment.problem.there', {year: row.fiscalYear}),
  )

async function readStartingEdition(tx: Tx, unitId: string, startsOn: string): Promise<string> {
  if (startsOn > tx.today) throw invalidField('startsOn', 'assessment.problem.future')
  return (await loadUnitStandardsEdition(tx.db, unitId, startsOn)).edition
}

/**
 * Begins the audit unit's self-assessment under the standards in force.
 * @throws Refusal invalid at `year` when the year already has a self-assessment, or has not begun
 */
export async function beginSelfAssessment(tx: Tx, unitId: string, year: number, startsOn = tx.today): Promise<string> {
  tx.require('prepare', 'QualityAssessment', {unitId})
  if (year > fiscalYearOf(tx.today)) throw invalidField('year', 'assessment.problem.notBegun')
  const by = await readStartingEdition(tx, unitId, startsOn)
  const row = {
    unitId,
    kind: selfAssessmentKind,
    fiscalYear: year,
    edition: by,
    onPaper: 0,
    startsOn,
    state: 'scoring',
  } as const
  const id = await addAssessment(tx, 'prepare', row, 'begun')
  await addPractices(tx, {...row, id})
  return id
}

/**
 * Creates an external assessment and schedules its preparation steps backwards from the due date. An assessment of a
 * past year has already taken place, so it skips preparation and its results can be entered at once.
 * @throws Refusal invalid at `year` or `dueOn`
 */
export async function prepareExternalAssessment(
  tx: Tx,
  unitId: string,
  {kind, form, year, dueOn}: NewExternalAssessment,
  stepsLang: Lang = 'th',
): Promise<string> {
  tx.require('edit', 'QualityAssessment', {unitId})
  const over = year < fiscalYearOf(tx.today)
  if (dueOn >= tx.today && over) throw invalidField('dueOn', 'assessment.problem.yearOver')
  const known = findExternalAssessmentKind(kind)
  const startsOn = over ? dueOn : tx.today
  const row = {
    unitId,
    kind,
    form,
    fiscalYear: year,
    edition: await readStartingEdition(tx, unitId, startsOn),
    onPaper: over || known?.onPaper ? 1 : 0,
    startsOn,
    dueOn,
    state: over ? 'scoring' : 'preparing',
  } as const
  const id = await addAssessment(tx, 'edit', row, 'prepared', {after: {kind: known?.name.th}})
  if (over) await addPractices(tx, {...row, id})
  else await cycleSteps.insertAll(tx, buildPreparationSteps({...row, id}, dueOn, stepsLang))
  return id
}

/**
 * Creates an empty score row for each practice (assessed requirement) in the assessment's edition of the standards. If
 * `known` has an earlier row for the same practice code, its texts are copied, but not its score.
 */
async function addPractices(
  tx: Tx,
  {id, unitId, edition: by}: Pick<QualityAssessmentTable, 'id' | 'unitId' | 'edition'>,
  known = new Map<string, PracticeScoreTable>(),
) {
  const rows = listEditionPractices(requireStandardsEdition(by)).map(({standard, practice}) => {
    const {reason = null, evidence = null, gap = null, remedy = null} = known.get(practice.code) ?? {}
    const of = {assessmentId: id, unitId, standard: standard.code, practice: practice.code}
    return {...of, reason, evidence, gap, remedy}
  })
  await practiceScores.insertAll(tx, rows)
}

/**
 * Starts an external assessment under the standards in force on `startsOn`. Assessors who validate a self-assessment
 * start with the unit's texts, and enter their own scores.
 * @throws Refusal conflict when the assessment has already started, or there is no self-assessment to validate
 */
export async function startAssessment(tx: Tx, id: string, startsOn = tx.today): Promise<void> {
  const row = await assessments.lockForUpdate(tx, id, 'edit', null)
  if (row.state !== 'preparing') throw conflict('assessment.problem.state')
  const started = {edition: await readStartingEdition(tx, row.unitId, startsOn), startsOn, state: 'scoring' as const}
  const own =
    row.form === 'validated-self-assessment' ? await loadSelfAssessmentScores(tx, row, started.edition) : undefined
  await addPractices(tx, {...row, ...started}, own)
  await assessments.change(tx, row, started, 'started')
}

async function loadSelfAssessmentScores(tx: Tx, {unitId}: QualityAssessmentTable, by: string) {
  const latest = await latestSelfAssessment(tx.db, unitId, by)
  if (!latest)
    throw conflict('assessment.problem.nothingToValidate', {remedy: {label: 'assessment.many', href: assessmentsPath}})
  return new Map((await scoresOfAssessments(tx.db, [latest.id])).map((each) => [each.practice, each]))
}

/**
 * Switches an open assessment to the edition of the standards that is now in force. The texts of practices that exist
 * in both editions are kept; everything else is deleted.
 * @throws Refusal conflict when the assessment is not being scored, or there is no other edition
 */
export async function adoptCurrentStandardsEdition(tx: Tx, id: string, version: number): Promise<void> {
  const row = await assessments.lockForUpdate(tx, id, 'edit', version)
  const next = await loadUnitStandardsEdition(tx.db, row.unitId, tx.today)
  if (!isOpenForScoring(row) || isAssessmentCompleted(row) || next.edition === row.edition)
    throw conflict('assessment.problem.state')
  const rows = await scoresOfAssessments(tx.db, [id])
  const there = new Set(listEditionPractices(next).map(({practice}) => practice.code))
  const gone = rows.filter(({practice}) => !there.has(practice))
  const known = new Map(rows.map((each) => [each.practice, each]))
  await deleteScores(tx.db, id)
  await addPractices(tx, {...row, edition: next.edition}, known)
  const practices = gone.map(({practice}) => practice).join(', ')
  await assessments.change(tx, row, {edition: next.edition}, 'edition-changed', {before: {practices}})
}

/**
 * Deletes an assessment that was begun by mistake or called off; the reason stays in the trail. @throws Refusal
 * conflict when it is concluded or reported
 */
export async function discardAssessment(tx: Tx, id: string, {reason, version}: DiscardAssessmentInput): Promise<void> {
  const row = await assessments.lockForUpdate(tx, id, 'edit', version)
  if (!isAssessmentReportUnsubmitted(row) || isAssessmentCompleted(row)) throw conflict('assessment.problem.reported')
  await removeRecommendations(tx, await listAssessmentImprovements(tx.db, id), reason)
  await removeAssessorsAndSample(tx, row, reason)
  await deleteScores(tx.db, id)
  await deleteCycleSteps(tx.db, id)
  await assessments.remove(tx, row, 'given-up', {reason})
}

export const assessmentCompletionOnPaperHandler: SignatureHandler = {
  label: 'assessment.completedAct',
  subject: assessmentSubject,
}

/**
 * Concludes an assessment with the stated verdict, and turns its gaps into the improvement plan.
 * @throws Refusal conflict when a practice is incomplete, the audit unit has not answered the draft, or no practice has
 * a numeric score
 */
export async function concludeAssessment(
  tx: Tx,
  deps: Deps,
  id: string,
  {verdict, verdictReason, summary, recommendations, version, ...dates}: AssessmentConclusionInput,
): Promise<void> {
  const row = await assessments.lockForUpdate(tx, id, 'conclude', version)
  if (!isOpenForScoring(row)) throw conflict('assessment.problem.notScoring')
  if (!hasUnitHadChanceToRespond(row)) throw conflict('assessment.problem.notHeard')
  if (dates.reportedOn !== null && !isPriorYearAssessmentOnPaper(row, tx.today))
    throw invalidField('reportedOn', 'assessment.problem.toPropose')
  const rows = await scoresOfAssessments(tx.db, [id])
  const isOverall = verdict !== null && acceptsOverallVerdict(row, rows, tx.today)
  if (!isOverall) requireCompleteScores(row, rows)
  await saveRecommendationsFromScores(tx, row, rows)
  await saveRecommendationRows(tx, row, recommendations)
  const verdictByName = verdict && !isSelfAssessment(row) && row.onPaper === 0 ? tx.actor.name : null
  await completeAssessment(tx, deps, row, {
    result: {verdict, verdictReason, verdictByName, summary},
    dates,
    listsAllRecommendations: !isOverall,
  })
}

function requireCompleteScores(row: QualityAssessmentTable, rows: readonly PracticeScoreTable[]): void {
  const {scale} = requireStandardsEdition(row.edition)
  if (rows.some((each) => findMissingPracticeScoreField(each, scale, row.onPaper === 0)))
    throw conflict('assessment.problem.incomplete')
  if (!calculateAssessmentResult(rows, scale)) throw conflict('assessment.problem.nothingCounts')
}

type Completion = {
  result: Partial<QualityAssessmentTable>
  dates: ConclusionDates
  listsAllRecommendations: boolean
  event?: ExtraEventFields
}

/**
 * Marks an assessment as concluded and stores its result, which comes from scores entered in Mukda or from a report
 * received from external assessors. The caller must have locked the row. When an already reported assessment is being
 * amended, its original dates are not changed.
 */
export async function completeAssessment(
  tx: Tx,
  deps: Deps,
  row: QualityAssessmentTable,
  {result, dates, listsAllRecommendations, event}: Completion,
): Promise<void> {
  const stated = {...result, conclusion: null, state: 'concluded'} as const
  if (isBeingAmended(row)) return assessments.change(tx, row, stated, 'concluded', event)
  const {completedOn, reportedOn} = dates
  const actions = await listAssessmentImprovements(tx.db, row.id)
  const isPlanComplete = listsAllRecommendations && actions.filter(isImprovementActive).every(isImprovementPlanned)
  // Work out a default date for the improvement plan, used only if every action has been planned. A reopened assessment
  // keeps its existing plan date. Otherwise use the date on which the last action was planned, falling back to the
  // assessment's completion date.
  const plannedOn = actions.length > 0 ? (row.improvementPlanOn ?? findLatestImprovementPlanDate(actions)) : null
  const improvementPlanOn = dates.improvementPlanOn ?? (isPlanComplete ? (plannedOn ?? completedOn) : null)
  // The governor acknowledged the report on paper, so any recalled or returned approval request in Mukda is obsolete.
  if (reportedOn) await withdrawReturnedRequest(tx, assessmentSubject, row.id)
  const noted = reportedOn ? ({state: 'reported', decisionId: null} as const) : {}
  await assessments.change(
    tx,
    row,
    {...stated, ...noted, completedOn, reportedOn, improvementPlanOn},
    'concluded',
    event,
  )
  // External assessors may read the unit's earlier completed assessments. Completing this assessment therefore changes
  // their permissions, so the permission cache is cleared.
  if (!isSelfAssessment(row)) await invalidateAllAbilities(tx)
  if (completedOn && completedOn !== row.completedOn)
    await logBackdatedActionForAuditors(
      tx,
      deps,
      'quality-assessment-completed',
      {subjectId: row.id, unitId: row.unitId},
      completedOn,
    )
}

/**
 * Reopens an assessment so that something in it can be corrected. @throws Refusal conflict when its state does not
 * allow it
 */
export async function reopenAssessment(tx: Tx, id: string): Promise<void> {
  const row = await assessments.lockForUpdate(tx, id, 'conclude', null)
  if (!canReopenAssessment(row)) throw conflict('assessment.problem.state')
  const state = isSelfAssessment(row) || row.onPaper === 1 ? 'scoring' : 'finalising'
  const open = {state, conclusion: null, completedOn: null, reportedOn: null} as const
  await assessments.change(tx, row, isBeingAmended(row) ? {state} : open, 'reopened')
}

/**
 * Begins the amendment of a report that the governor has noted; the noted document is kept. Scores that external
 * assessors entered in Mukda can be reopened only by those assessors.
 * @throws Refusal conflict
 */
export async function amendAssessment(tx: Tx, id: string, reason: string, version: number): Promise<void> {
  const row = await assessments.lockForUpdate(tx, id, 'propose', version)
  if (!canAmendAssessment(row)) throw conflict('assessment.problem.state')
  const state =
    !isFromExternalAssessorReport(row) && can(tx.ability, 'conclude', assessmentSubject, row) ? 'scoring' : 'concluded'
  await assessments.change(tx, row, {state, document: null}, 'revised', {reason})
}
