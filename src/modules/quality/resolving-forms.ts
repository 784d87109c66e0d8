// The forms that resolve the results of quality assessments. A plain path belongs to the head of the audit unit.
import {can} from '#core'
import type {MendContext, ResolvingForm} from '#core/rules'
import {findActFor} from '#modules/compliance'
import {decisionPath} from '#services/approvals'
import {fiscalYearOf} from '#thai'
import {
  assessmentPath,
  assessmentSubject,
  assessmentsPath,
  externalPath,
  isBeforeReport,
  isCompleted,
  isFromReport,
  isHeard,
  isOfPast,
  isOpen,
  isReportedOnPaper,
  isSelf,
  receivedReportPath,
  reportAct,
} from './assessment/assessment.ts'
import {assessorPath, assessorsPath, teamPath} from './assessor/assessor.ts'
import {improvementPath} from './improvement/improvement.ts'
import {type AssessmentProgress, assessmentProgress, teamProgress} from './resolving-forms.store.ts'

const readProgress = ({deps, unitId}: MendContext) => assessmentProgress(deps.db, unitId ?? '')

const datesPath = (id: string) => `${assessmentPath(id)}/dates`

/** A received report that the governor has in Mukda is recalled or amended on the assessment's page first. */
const reportCorrectionPath = (id: string, row: Pick<AssessmentProgress, 'state' | 'decisionId'>) =>
  isBeforeReport(row) || isReportedOnPaper(row) ? receivedReportPath(id) : assessmentPath(id)

/** The next step towards a conclusion. The steps that are only a button are on the assessment's page. */
function conclusionForm(row: AssessmentProgress, {deps, caller}: MendContext): ResolvingForm {
  const path = assessmentPath(row.id)
  if (isFromReport(row)) return reportCorrectionPath(row.id, row)
  if (!isOpen(row)) return path
  const role = isSelf(row) || row.onPaper === 1 ? 'chief-auditor' : 'external-assessor'
  if (row.unscoredId && !isOfPast(row, deps.clock.today()))
    return {href: `${path}/scores`, isAllowed: can(caller.ability, 'score', assessmentSubject, row), role}
  const href = isHeard(row) ? `${path}/conclusion` : path
  return {href, isAllowed: can(caller.ability, 'conclude', assessmentSubject, row), role}
}

function selfAssessmentStep(rows: AssessmentProgress[], year: number, context: MendContext): ResolvingForm {
  const {deps, caller, unitId} = context
  const row = rows.find((each) => isSelf(each) && each.fiscalYear === year)
  if (row) return isCompleted(row) ? datesPath(row.id) : conclusionForm(row, context)
  if (year > fiscalYearOf(deps.clock.today())) return assessmentsPath
  return {
    href: `${assessmentsPath}/new?year=${year}`,
    isAllowed: can(caller.ability, 'prepare', assessmentSubject, {unitId}),
  }
}

export const selfAssessmentForm = async (year: number, context: MendContext): Promise<ResolvingForm> =>
  selfAssessmentStep(await readProgress(context), year, context)

export async function qualityReportForm(year: number, context: MendContext): Promise<ResolvingForm> {
  const rows = await readProgress(context)
  const reported = findActFor(
    rows.map((row) => ({...row, ...reportAct(row)})),
    year,
  )
  if (reported) return reported.decisionId ? decisionPath(reported.decisionId) : datesPath(reported.id)
  const ofYear = rows.filter(({fiscalYear}) => fiscalYear === year)
  const requestId = ofYear.find((row) => row.requestId)?.requestId
  if (requestId) return `${decisionPath(requestId)}/paper`
  const concluded = ofYear.find(({state}) => state === 'concluded')
  return concluded ? `${assessmentPath(concluded.id)}/proposal` : selfAssessmentStep(rows, year, context)
}

/** The key of a cycle's occurrence is the date from which the cycle counts. */
export async function externalCycleForm(context: MendContext): Promise<ResolvingForm> {
  const rows = (await readProgress(context)).filter((row) => !isSelf(row))
  const late = context.isPast && rows.find(({completedOn}) => completedOn !== null && completedOn > context.occurrence)
  if (late) return datesPath(late.id)
  const running = rows.find((row) => !isCompleted(row))
  if (running?.onPaper && running.unscoredId) return receivedReportPath(running.id)
  return running ? conclusionForm(running, context) : `${externalPath}/new`
}

const teamFactNames = ['assessorsIndependent', 'assessorsQualified', 'teamHoldsCia', 'asked']

export async function externalAssessmentForm(id: string, fact: string, context: MendContext): Promise<ResolvingForm> {
  if (teamFactNames.includes(fact)) return teamForm(id, fact, context)
  const row = (await readProgress(context)).find((each) => each.id === id)
  if (!row) return assessmentsPath
  if (fact !== 'improvementPlanOn' || !isCompleted(row)) return conclusionForm(row, context)
  return row.unplannedId && !context.isPast ? `${improvementPath(row.unplannedId)}/plan` : datesPath(id)
}

/** With several assessors, the team's page shows which of them is unfit and has the forms for each. */
async function teamForm(id: string, fact: string, {deps}: MendContext): Promise<string> {
  const rows = await teamProgress(deps.db, id)
  const team = rows.filter(({partId}) => partId !== null)
  const sole = team.length === 1 ? team[0] : undefined
  const undeclared = team.find(({declaredOn}) => declaredOn === null)
  if (undeclared) return `${teamPath(id)}/${undeclared.partId}/declaration`
  if (rows[0] && isFromReport(rows[0]) && team.length === 0) return reportCorrectionPath(id, rows[0])
  if (rows[0]?.completedOn) return sole?.assessorId ? `${assessorPath(sole.assessorId)}/edit` : teamPath(id)
  if (team.length === 0 || fact === 'teamHoldsCia' || fact === 'asked')
    return rows.some(({assessorId, partId}) => assessorId && !partId) ? `${teamPath(id)}/new` : `${assessorsPath}/new`
  return sole ? `${teamPath(id)}/${sole.partId}/end` : teamPath(id)
}
