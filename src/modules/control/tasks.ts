// The internal control tasks on the Today page, for agencies, the secretary and the auditors.

import {type Caller, can, canSome, type Deps} from '#core'
import {loadRuleDeadlines} from '#modules/compliance'
import type {Task} from '#services/tasks'
import {type Day, fiscalYearEnd, fiscalYearStart} from '#thai'
import {listPendingAssessments} from './assessment/assessment.store.ts'
import {assessmentPath, reportPath, reportSubject, reviewSubject, riskPlanPath, riskPlanSubject} from './control.ts'
import {riskPlans} from './plan/plan.store.ts'
import {hasPlanYearBegun} from './plan/plan.ts'
import {listReportsInStates} from './report/report.store.ts'
import {getReportFirstSentDate} from './report/report.ts'

/** Returns a function that gives the legal deadline for sending a fiscal year's control report. */
export async function loadReportDeadlines(deps: Deps): Promise<(fiscalYear: number) => Day | null> {
  const {dueOn} = await loadRuleDeadlines(deps, deps.db, {
    report: 'comptroller-general/internal-control-report-in-90-days',
  })
  return (year) => dueOn('report', {fiscalYearEndsOn: fiscalYearEnd(year), filedOn: null})
}

const task = (
  what: string,
  name: string,
  values: Record<string, string | number>,
  href: string,
  dueOn: Day | null,
) => ({
  label: {key: `control.task.${what}`},
  about: {key: `control.name.${name}`, values},
  href,
  dueOn,
  isAboutPublic: true,
  ...(what === 'returned' && {notice: 'returned' as const}),
})

export async function assessmentTasks({db}: Deps, {ability}: Caller): Promise<Task[]> {
  return (await listPendingAssessments(db, ability)).map(({id, state, agency, fiscalYear, dueOn}) =>
    task(state, 'assessment', {agency, fiscalYear}, assessmentPath(id), dueOn),
  )
}

export async function reportTasks(deps: Deps, {ability}: Caller): Promise<Task[]> {
  const reviews = canSome(ability, 'write', reviewSubject)
  const found = await listReportsInStates(deps.db, ability, reviews ? ['merged'] : ['collecting', 'reviewed', 'signed'])
  if (found.length === 0) return []
  const lastDay = await loadReportDeadlines(deps)
  return found
    .filter((it) => (reviews ? can(ability, 'write', reviewSubject, it) : can(ability, 'edit', reportSubject, it)))
    .map((report) => {
      const {id, state, fiscalYear} = report
      return task(
        state,
        'report',
        {fiscalYear},
        reportPath(id),
        getReportFirstSentDate(report) ? null : lastDay(fiscalYear),
      )
    })
}

export async function planTasks(deps: Deps, {ability}: Caller): Promise<Task[]> {
  const {db, clock} = deps
  if (!canSome(ability, 'edit', riskPlanSubject)) return []
  const found = await riskPlans.all(db, ability).where('state', 'in', ['draft', 'approved']).execute()
  if (found.length === 0) return []
  const law = await loadRuleDeadlines(deps, db, {plan: 'comptroller-general/risk-plan-yearly'})
  return found.flatMap((plan) => {
    const {id, state, fiscalYear, approvedOn, reportedOn} = plan
    const about = (what: string, dueOn: Day | null) => [task(what, 'plan', {fiscalYear}, riskPlanPath(id), dueOn)]
    const facts = {fiscalYearStartsOn: fiscalYearStart(fiscalYear), plannedOn: approvedOn}
    if (state === 'draft') return about('plan', approvedOn ? null : law.dueOn('plan', facts))
    return reportedOn || !hasPlanYearBegun(plan, clock.today()) ? [] : about('results', law.dueOn('plan', facts))
  })
}
