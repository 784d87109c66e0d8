// The internal control tasks on the Today page, for agencies, the secretary and the auditors.

import {can, type Deps} from '#core'
import {type DeadlineWording, dutyPeriodId, listRuleDeadlines} from '#modules/compliance'
import {buildOverdueByAgencyBriefing} from '#services/briefing'
import type {DeadlineList, Task, TaskLoader} from '#services/tasks'
import {type Day, fiscalYearStart} from '#thai'
import {listAssessmentsWithWithdrawnFindings, listPendingAssessments} from './assessment/assessment.store.ts'
import {
  assessmentPath,
  assessmentSubject,
  controlPath,
  controlRuleIds,
  reportPath,
  reportSubject,
  reviewSubject,
  riskPlanPath,
  riskPlanSubject,
} from './control.ts'
import {listDraftRiskPlans} from './plan/plan.store.ts'
import {hasPlanYearBegun} from './plan/plan.ts'
import {listUnsentReports} from './report/report.store.ts'
import type {ReportTable, RiskPlanTable} from './tables.ts'

const buildTask = (step: string, name: string, values: Record<string, string | number>, href: string): Task => ({
  label: {key: `control.task.${step}`},
  about: {key: `control.name.${name}`, values},
  href,
  isAboutPublic: true,
  ...(step === 'returned' && {notice: step}),
})

const buildReportTask = ({id, fiscalYear}: ReportTable, step: string) =>
  buildTask(step, 'report', {fiscalYear}, reportPath(id))

const buildPlanTask = ({id, fiscalYear}: RiskPlanTable, step: string) =>
  buildTask(step, 'plan', {fiscalYear}, riskPlanPath(id))

/** Words the report's deadline for the secretary, who also watches it while the auditors or the governor have the report. */
export const wordReportDeadline = (report: ReportTable): DeadlineWording =>
  buildReportTask(report, report.state === 'merged' ? 'awaitsReview' : report.state)

export function wordRiskPlanDeadline(plan: RiskPlanTable, today: Day): DeadlineWording {
  if (plan.approvedOn === null) return buildPlanTask(plan, plan.state === 'draft' ? 'plan' : 'proposed')
  if (!hasPlanYearBegun(plan, today)) return null
  return buildPlanTask(plan, plan.state === 'reporting' ? 'proposed' : 'results')
}

export const assessmentDeadlines: DeadlineList<Awaited<ReturnType<typeof listPendingAssessments>>[number]> = {
  list: ({db}) => listPendingAssessments(db),

  toTasks: (_deps, {ability}, open) =>
    open
      .filter((assessment) => can(ability, 'write', assessmentSubject, assessment))
      .map(({id, state, agency, fiscalYear, dueOn}) => ({
        ...buildTask(state, 'assessment', {agency, fiscalYear}, assessmentPath(id)),
        dueOn,
      })),

  summariseOverdue(_deps, {ability}, overdue) {
    const agencies = overdue
      .filter((assessment) => can(ability, 'read', assessmentSubject, assessment))
      .map(({id, agency}) => ({agency, count: 1, href: assessmentPath(id)}))
    return [buildOverdueByAgencyBriefing('monday.list.assessments', controlPath, agencies)]
  },
}

/** Tells an agency that a row's finding was withdrawn. The task names no finding, because its reader may not see it. */
export const withdrawnFindingTasks: TaskLoader = async ({db}, {ability}) =>
  (await listAssessmentsWithWithdrawnFindings(db))
    .filter((assessment) => can(ability, 'write', assessmentSubject, assessment))
    .map(({id, agency, fiscalYear}) => buildTask('withdrawn', 'assessment', {agency, fiscalYear}, assessmentPath(id)))

/** Returns a function that finds the open deadline of a year's report or plan under a rule. */
async function loadYearDeadlineLookup(deps: Deps, ruleId: string) {
  const deadlines = await listRuleDeadlines(deps, [ruleId])
  return ({unitId, fiscalYear}: ReportTable | RiskPlanTable) =>
    deadlines.find(({subjectId}) => subjectId === dutyPeriodId(unitId, fiscalYearStart(fiscalYear)))
}

/** Lists the reports that await the auditors' review, and the secretary's steps that have no deadline, as in an amendment. */
export const reportTasks: TaskLoader = async (deps, {ability}) => {
  const reports = (await listUnsentReports(deps.db)).filter((report) =>
    report.state === 'merged'
      ? can(ability, 'write', reviewSubject, report)
      : can(ability, 'edit', reportSubject, report),
  )
  if (reports.length === 0) return []
  const findDeadline = await loadYearDeadlineLookup(deps, controlRuleIds.report)
  return reports.flatMap((report) => {
    const dueOn = findDeadline(report)?.dueOn ?? null
    return report.state === 'merged' || dueOn === null ? {...buildReportTask(report, report.state), dueOn} : []
  })
}

/** Lists the draft plans whose approval has no deadline, such as the revision of an approved plan. */
export const planTasks: TaskLoader = async (deps, {ability}) => {
  const drafts = (await listDraftRiskPlans(deps.db)).filter((plan) => can(ability, 'edit', riskPlanSubject, plan))
  if (drafts.length === 0) return []
  const findDeadline = await loadYearDeadlineLookup(deps, controlRuleIds.plan)
  return drafts.filter((plan) => plan.approvedOn || !findDeadline(plan)).map((plan) => buildPlanTask(plan, 'plan'))
}
