// Selects the assessors of an assessment, and grants their accounts access to that assessment for a limited period.

import type {Reader, ReasonOnlyInput, Tx} from '#core'
import {conflict, invalid, invalidField, type Problem} from '#lib'
import {findOpenAccountId, reconcileRecordGrants} from '#services/accounts'
import {addMonths, addYears, type Day} from '#thai'
import {buildFieldError} from '#web/fields'
import {assessments} from '../assessment/assessment.store.ts'
import {isAssessmentCompleted, isAssessmentReportUnsubmitted, isSelfAssessment} from '../assessment/assessment.ts'
import type {QualityAssessmentTable} from '../assessment/tables.ts'
import {deleteSample} from '../sample/engagement-sample.store.ts'
import type {AssessorSelectionInput} from './assessor.actions.ts'
import {assessors, assessorsById, loadAssessorConflicts} from './assessor.store.ts'
import {assessorSelectionState, maxAssessorAccessMonths} from './assessor.ts'
import {
  accountOfAssessor,
  assessorSelections,
  deleteAssessorSelections,
  listAssessmentSelections,
  selectionsOfAssessor,
} from './selection.store.ts'
import {isAssessmentAuthor, isAssessorOmittedFromReport, listAssessorIneligibilityReasons} from './selection.ts'
import type {AssessmentAssessorTable, AssessorTable} from './tables.ts'

/**
 * An external assessment whose assessors the actor may choose. @throws Refusal not-found; forbidden; conflict for a
 * self-assessment
 */
async function lockExternalAssessment(tx: Tx, id: string): Promise<QualityAssessmentTable> {
  const row = await assessments.lockForUpdate(tx, id, 'edit', null)
  if (isSelfAssessment(row)) throw conflict('assessor.problem.selfAssessment')
  return row
}

/**
 * Selects an assessor from the register. An assessor with an account gets access to the assessment and its sampled
 * engagements for the stated period.
 * @returns the id of the selection
 * @throws Refusal invalid at the fields concerned: the assessor has a conflict of interest, lacks a qualification or is
 * already selected, or the account does not exist
 */
export async function selectAssessor(tx: Tx, id: string, input: AssessorSelectionInput): Promise<string> {
  const assessment = await lockExternalAssessment(tx, id)
  if (isAssessmentCompleted(assessment)) throw conflict('assessor.problem.completed')
  const assessor = await assessors.one(tx.db, tx.ability, input.assessorId)
  if (!assessor || assessor.unitId !== assessment.unitId) throw invalidField('assessorId', 'form.choiceUnknown')
  const account = await findAssessorAccount(tx, assessment, input)
  const declaredOn = input.declaredOn ?? assessor.declaredOn
  const problems = [
    ...(await validateSelection(tx, assessment, {...assessor, declaredOn}, input)),
    ...(await validateDeclaration(tx, {...input, assessmentId: id, declaredOn})),
    ...account.problems,
  ]
  if (problems.length > 0) throw invalid(problems)
  const {accountName: _, fromDay, toDay, role, reason} = input
  const {id: assessorId, unitId, name, office} = assessor
  const part = {assessmentId: id, assessorId, unitId, role, reason, accountId: account.id, fromDay, toDay, declaredOn}
  const selectionId = await assessorSelections.add(tx, part, 'assessor-selected', {
    after: {assessor: name, office},
    reason,
  })
  await syncAssessorAccess(tx, part, reason)
  return selectionId
}

async function validateSelection(
  tx: Tx,
  assessment: QualityAssessmentTable,
  assessor: AssessorTable,
  {fromDay, toDay, role}: AssessorSelectionInput,
): Promise<Problem[]> {
  const wrong = (field: string, key: string, values?: Record<string, string | number>): Problem => ({
    field,
    message: {key: `assessor.problem.${key}`, ...(values ? {values} : {})},
  })
  const ties = (await loadAssessorConflicts(tx.db, assessment.unitId, [assessor], tx.today)).get(assessor.id) ?? []
  const problems: Problem[] = listAssessorIneligibilityReasons(assessment.kind, assessor, ties).map((message) => ({
    field: 'assessorId',
    message,
  }))
  const activeSelections = await listActiveSelections(tx.db, assessment.id, tx.today)
  if (activeSelections.some(({assessorId}) => assessorId === assessor.id)) problems.push(wrong('assessorId', 'there'))
  if (role === 'lead' && activeSelections.some((part) => part.role === 'lead'))
    problems.push(wrong('role', 'leadThere'))
  if (toDay < fromDay) problems.push({field: 'toDay', message: {key: 'audit.problem.endsBeforeItBegins'}})
  else if (toDay < tx.today && assessment.onPaper === 0) problems.push(wrong('toDay', 'overAlready'))
  else if (toDay > addMonths(fromDay, maxAssessorAccessMonths))
    problems.push(wrong('toDay', 'tooLong', {months: maxAssessorAccessMonths}))
  return problems
}

/**
 * Finds and validates the account that the administrator created for the assessor. An account that belongs to an
 * official is rejected.
 */
async function findAssessorAccount(
  tx: Tx,
  assessment: QualityAssessmentTable,
  {accountName}: AssessorSelectionInput,
): Promise<{id: string | null; problems: Problem[]}> {
  const refused = (key: string) => ({
    id: null,
    problems: [{field: 'accountName', message: {key: `assessor.problem.${key}`}}],
  })
  if (accountName === null) return assessment.onPaper === 1 ? {id: null, problems: []} : refused('accountNeeded')
  const id = await findOpenAccountId(tx.db, accountName.toLowerCase())
  const account = id === null ? undefined : await accountOfAssessor(tx.db, id)
  if (!account) return refused('noAccount')
  if (account.officialId !== null || account.id === tx.actor.accountId) return refused('accountFromHere')
  const others = (await listAssessmentSelections(tx.db, [assessment.id])).filter(
    ({accountId}) => accountId === account.id,
  )
  if (others.some((part) => ['on', 'to-come'].includes(assessorSelectionState(part, tx.today))))
    return refused('accountTaken')
  return {id: account.id, problems: []}
}

/**
 * Ends an assessor's participation and revokes their access. Everything that the assessor wrote is kept.
 * @throws Refusal conflict
 */
export async function endAssessorSelection(
  tx: Tx,
  id: string,
  partId: string,
  {reason, endedOn, version}: {reason: string; endedOn: string; version: number},
): Promise<void> {
  const {completedOn} = await lockExternalAssessment(tx, id)
  const part = await assessorSelections.locked(tx, partId, version, {assessmentId: id})
  if (part.endedOn !== null) throw conflict('refusal.changed')
  if (endedOn > tx.today) throw invalidField('endedOn', 'assessor.problem.notYet')
  const staysAuthor = completedOn !== null && endedOn >= completedOn ? 1 : part.staysAuthor
  const [assessor] = await assessorsById(tx.db, [part.assessorId])
  const after = {assessor: assessor?.name, office: assessor?.office}
  await assessorSelections.change(tx, part, {endedOn, staysAuthor, endReason: reason}, 'assessor-ended', {
    after,
    reason,
  })
  await syncAssessorAccess(tx, part, reason)
}

/**
 * Validates the date of a declaration of independence. A declaration counts for only one assessment, and may be at most
 * one year older than the assessor's start date.
 */
async function validateDeclaration(
  tx: Tx,
  {
    assessmentId,
    assessorId,
    fromDay,
    declaredOn,
  }: Pick<AssessmentAssessorTable, 'assessmentId' | 'assessorId' | 'fromDay' | 'declaredOn'>,
): Promise<Problem[]> {
  if (declaredOn === null) return []
  if (declaredOn > tx.today) return [buildFieldError('declaredOn', 'assessor.problem.notYet')]
  const isUsed = (await selectionsOfAssessor(tx.db, assessorId)).some(
    (part) => part.assessmentId !== assessmentId && part.declaredOn === declaredOn,
  )
  return isUsed || declaredOn < addYears(fromDay, -1)
    ? [buildFieldError('declaredOn', 'assessor.problem.oldDeclaration', {day: declaredOn})]
    : []
}

/** Records or corrects the date of an assessor's declaration for one assessment. */
export const assessorDeclarationDateCorrection = assessorSelections.correction({
  parent: lockExternalAssessment,
  async apply(tx, part, {declaredOn}: {declaredOn: string}) {
    const problems = await validateDeclaration(tx, {...part, declaredOn})
    if (problems.length > 0) throw invalid(problems)
    const [assessor] = await assessorsById(tx.db, [part.assessorId])
    await assessorSelections.change(tx, part, {declaredOn}, 'assessor-declared', {after: {assessor: assessor?.name}})
  },
})

/**
 * Restores or extends the access of an assessor who is an author of the report, for example for an amendment.
 * @throws Refusal conflict; invalid
 */
export const assessorAccessRenewal = assessorSelections.correction({
  parent: lockExternalAssessment,
  async apply(tx, part, {toDay, reason}: ReasonOnlyInput & {toDay: string}, {parent: assessment}) {
    if (part.accountId === null || !isAssessmentAuthor(part, assessment.completedOn))
      throw conflict('assessment.problem.state')
    const fromDay = part.fromDay > tx.today ? part.fromDay : tx.today
    if (toDay < fromDay) throw invalidField('toDay', 'audit.problem.endsBeforeItBegins')
    if (toDay > addMonths(fromDay, maxAssessorAccessMonths))
      throw invalidField('toDay', 'assessor.problem.tooLong', {months: maxAssessorAccessMonths})
    if ((await accountOfAssessor(tx.db, part.accountId))?.officialId) throw conflict('assessor.problem.accountFromHere')
    const [assessor] = await assessorsById(tx.db, [part.assessorId])
    await assessorSelections.change(tx, part, {toDay, endedOn: null, endReason: null}, 'access-renewed', {
      after: {assessor: assessor?.name},
      reason,
    })
    await syncAssessorAccess(tx, part, reason)
  },
})

/**
 * Removes a selection that was entered by mistake.
 * @throws Refusal conflict: a submitted report names the assessor
 */
export const assessorSelectionWithdrawal = assessorSelections.withdrawal({
  parent: lockExternalAssessment,
  async apply(tx, part, {reason}: ReasonOnlyInput, {parent: assessment}) {
    const [assessor] = await assessorsById(tx.db, [part.assessorId])
    const isOmitted = assessor && isAssessorOmittedFromReport(assessment, assessor)
    if (!isAssessmentReportUnsubmitted(assessment) && !isOmitted && isAssessmentAuthor(part, assessment.completedOn))
      throw conflict('assessor.problem.inReport')
    const before = {assessor: assessor?.name, office: assessor?.office}
    await assessorSelections.remove(tx, part, 'assessor-withdrawn', {before, reason})
    await syncAssessorAccess(tx, part, reason)
  },
})

/** Removes the assessors and the sample of a discarded assessment. */
export async function removeAssessorsAndSample(tx: Tx, {id}: QualityAssessmentTable, reason: string): Promise<void> {
  const parts = await listAssessmentSelections(tx.db, [id])
  await deleteAssessorSelections(tx.db, id)
  for (const part of parts) await syncAssessorAccess(tx, part, reason)
  await deleteSample(tx.db, id)
}

/** Gives an account access to an assessment for exactly the periods of its selections that have not been ended. */
async function syncAssessorAccess(
  tx: Tx,
  {accountId, assessmentId, unitId}: Pick<AssessmentAssessorTable, 'accountId' | 'assessmentId' | 'unitId'>,
  reason: string,
): Promise<void> {
  if (accountId === null) return
  const periods = (await listAssessmentSelections(tx.db, [assessmentId]))
    .filter((part) => part.accountId === accountId && part.endedOn === null)
    .map(({fromDay, toDay}) => ({accountId, fromDay, toDay}))
  const over = {role: 'external-assessor', scopeKind: 'quality-assessment', scopeId: assessmentId} as const
  await reconcileRecordGrants(tx, over, periods, {unitId, reason, accountId})
}

/** Lists the selections that are in force or have yet to begin. */
export const listActiveSelections = async (db: Reader, assessmentId: string, today: Day) =>
  (await listAssessmentSelections(db, [assessmentId])).filter((part) =>
    ['on', 'to-come'].includes(assessorSelectionState(part, today)),
  )
