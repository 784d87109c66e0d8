// Finds the forms in which a user can fix a compliance rule violation concerning quality assessments. If a function
// returns only a URL path, without a role, the form is for the head of the audit unit.
import {can} from '#core'
import type {FormToFixBreach, FormToFixBreachContext} from '#core/rules'
import {findDutyCompletionForYear} from '#modules/compliance'
import {findFormToAdvanceApproval, findFormToCorrectSignature} from '#services/approvals'
import {fiscalYearOf} from '#thai'
import {
  assessmentPath,
  assessmentSubject,
  assessmentsPath,
  canAmendAssessment,
  canRecordAssessorReport,
  externalAssessmentsPath,
  getAssessmentReportDateAndYear,
  hasUnitHadChanceToRespond,
  isAssessmentCompleted,
  isFromExternalAssessorReport,
  isPriorYearAssessmentOnPaper,
  isSelfAssessment,
  receivedReportPath,
  wasReportedToGovernorOnPaper,
} from './assessment/assessment.ts'
import {assessorPath, assessorsPath, assessorTeamPath} from './assessor/assessor.ts'
import {readAssessorTeam} from './assessor/read-team.ts'
import {isAssessmentAuthor, listAssessorIneligibilityReasons} from './assessor/selection.ts'
import {improvementPath} from './improvement/improvement.ts'
import {type AssessmentProgress, listAssessmentsWithProgress, registeredAssessorIds} from './resolving-forms.store.ts'

const readProgress = ({deps, unitId}: FormToFixBreachContext) => listAssessmentsWithProgress(deps.db, unitId ?? '')

const datesPath = (id: string) => `${assessmentPath(id)}/dates`

/**
 * Finds the form that corrects a completed assessment's report. There is none while the report awaits the governor, or
 * if the assessors signed the result in Mukda.
 */
function reportCorrectionForm(row: AssessmentProgress): FormToFixBreach {
  if (canRecordAssessorReport(row)) return receivedReportPath(row.id)
  return canAmendAssessment(row) && (isFromExternalAssessorReport(row) || row.onPaper === 1)
    ? `${assessmentPath(row.id)}/revision`
    : null
}

/**
 * Finds the page where the user takes the next step to finish a quality assessment, such as starting or scoring it. For
 * a completed assessment, returns the form that corrects its report.
 */
function conclusionForm(row: AssessmentProgress, {deps, caller}: FormToFixBreachContext): FormToFixBreach {
  const path = assessmentPath(row.id)
  if (isAssessmentCompleted(row)) return reportCorrectionForm(row)
  if (row.state === 'preparing') return `${path}/start`
  if (row.state === 'answering') return `${path}#answers`
  const role = isSelfAssessment(row) || row.onPaper === 1 ? 'chief-auditor' : 'external-assessor'
  if (row.unscoredId && !isPriorYearAssessmentOnPaper(row, deps.clock.today()))
    return {href: `${path}/scores`, isAllowed: can(caller.ability, 'score', assessmentSubject, row), role}
  if (!hasUnitHadChanceToRespond(row)) return {waitsFor: 'assessor'}
  return {href: `${path}/conclusion`, isAllowed: can(caller.ability, 'conclude', assessmentSubject, row), role}
}

function selfAssessmentStep(
  rows: AssessmentProgress[],
  year: number,
  context: FormToFixBreachContext,
): FormToFixBreach {
  const {deps, caller, unitId} = context
  const row = rows.find((each) => isSelfAssessment(each) && each.fiscalYear === year)
  if (row) return isAssessmentCompleted(row) ? datesPath(row.id) : conclusionForm(row, context)
  if (year > fiscalYearOf(deps.clock.today())) return {waitsFor: 'period'}
  return {
    href: `${assessmentsPath}/new?year=${year}`,
    isAllowed: can(caller.ability, 'prepare', assessmentSubject, {unitId}),
  }
}

export const findFormToFixSelfAssessmentBreach = async (
  year: number,
  context: FormToFixBreachContext,
): Promise<FormToFixBreach> => selfAssessmentStep(await readProgress(context), year, context)

export async function findFormToFixQualityReportBreach(
  year: number,
  context: FormToFixBreachContext,
): Promise<FormToFixBreach> {
  const rows = await readProgress(context)
  const reported = findDutyCompletionForYear(
    rows.map((row) => ({...row, ...getAssessmentReportDateAndYear(row)})),
    year,
  )
  if (reported && wasReportedToGovernorOnPaper(reported)) return datesPath(reported.id)
  // Offer the form that corrects the signature on the assessment report. Offer nothing if the report has been forwarded
  // or is being amended, because the signature cannot be withdrawn then.
  if (reported)
    return reported.sentOn || !canAmendAssessment(reported)
      ? null
      : findFormToCorrectSignature(assessmentSubject, reported.id, context)
  const ofYear = rows.filter(({fiscalYear}) => fiscalYear === year)
  const requestId = ofYear.find((row) => row.requestId)?.requestId
  if (requestId) return findFormToAdvanceApproval(requestId, context)
  const concluded = ofYear.find(({state}) => state === 'concluded')
  return concluded ? `${assessmentPath(concluded.id)}/proposal` : selfAssessmentStep(rows, year, context)
}

/**
 * Finds the form that resolves a five-year cycle's compliance result. `context.occurrence` is the cycle's start date.
 */
export async function findFormToFixAssessmentCycleBreach(context: FormToFixBreachContext): Promise<FormToFixBreach> {
  const rows = (await readProgress(context)).filter((row) => !isSelfAssessment(row))
  const late = context.isPast && rows.find(({completedOn}) => completedOn !== null && completedOn > context.occurrence)
  if (late) return datesPath(late.id)
  const running = rows.find((row) => !isAssessmentCompleted(row))
  if (running?.onPaper && running.unscoredId) return receivedReportPath(running.id)
  return running ? conclusionForm(running, context) : `${externalAssessmentsPath}/new`
}

const teamFactNames = ['assessorsIndependent', 'assessorsQualified', 'teamHoldsCia', 'asked']

export async function findFormToFixExternalAssessmentBreach(
  id: string,
  fact: string,
  context: FormToFixBreachContext,
): Promise<FormToFixBreach> {
  const row = (await readProgress(context)).find((each) => each.id === id)
  if (!row) return null
  if (teamFactNames.includes(fact)) return teamForm(row, context)
  if (fact !== 'improvementPlanOn' || !isAssessmentCompleted(row)) return conclusionForm(row, context)
  return row.unplannedId && !context.isPast ? `${improvementPath(row.unplannedId)}/plan` : datesPath(id)
}

/**
 * Finds the form for fixing an assessor team that fails a compliance rule. If an assessor is ineligible, the form is
 * about the first such assessor. Otherwise the team is too small or lacks a Certified Internal Auditor (CIA), so the
 * form adds an assessor.
 */
async function teamForm(
  row: AssessmentProgress,
  {deps: {db, clock}}: FormToFixBreachContext,
): Promise<FormToFixBreach> {
  const path = assessorTeamPath(row.id)
  const team = (await readAssessorTeam(db, row, clock.today())).filter(({part}) =>
    isAssessmentAuthor(part, row.completedOn),
  )
  const unfit = team.find(({assessor, ties}) => listAssessorIneligibilityReasons(row.kind, assessor, ties).length > 0)
  if (unfit?.part.declaredOn === null) return `${path}/${unfit.part.id}/declaration`
  if (isAssessmentCompleted(row) || unfit?.part.endedOn) {
    const author = unfit ?? team[0]
    return author ? `${assessorPath(author.assessor.id)}/edit` : reportCorrectionForm(row)
  }
  if (unfit) return `${path}/${unfit.part.id}/end`
  const hasCandidate = (await registeredAssessorIds(db, row.unitId)).some(({id}) =>
    team.every(({assessor}) => assessor.id !== id),
  )
  return hasCandidate ? `${path}/new` : `${assessorsPath}/new`
}
