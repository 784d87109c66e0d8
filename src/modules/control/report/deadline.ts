import type {Deps} from '#core'
import {loadRuleDeadlines} from '#modules/compliance'
import {type Day, fiscalYearEnd} from '#thai'
import {controlRuleIds} from '../control.ts'

/** Returns a function that gives the legal deadline for sending a fiscal year's control report. */
export async function loadReportDeadlines(deps: Deps): Promise<(fiscalYear: number) => Day | null> {
  const {dueOn} = await loadRuleDeadlines(deps, deps.db, {report: controlRuleIds.report})
  return (year) => dueOn('report', {fiscalYearEndsOn: fiscalYearEnd(year), filedOn: null})
}
