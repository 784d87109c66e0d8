import {can} from '#core'
import type {MendContext, ResolvingForm} from '#core/rules'
import {paperEntryForm} from '../../paper-entry-form.ts'
import {approvalRefs} from '../../paper-refs.ts'
import {annualReportOfYear} from './annual-report.store.ts'
import {annualReportPath, annualReportsPath, missingOf} from './annual-report.ts'

const subject = 'AnnualAuditReport'

/** Finds the next step of a year's report, or the form that corrects the date on which the governor noted it. */
export async function annualReportForm(
  fiscalYear: number,
  {deps: {db}, caller, unitId}: MendContext,
): Promise<ResolvingForm> {
  const report = await annualReportOfYear(db, unitId ?? '', fiscalYear)
  if (!report) return `${annualReportsPath}/new?year=${fiscalYear}`
  const {id, state, notedOn} = report
  const path = annualReportPath(id)
  const forHead = {isAllowed: can(caller.ability, 'propose', subject, {id, unitId}), role: 'chief-auditor'} as const
  if (state === 'draft' && notedOn === null)
    return missingOf(report).length > 0 ? `${path}/edit` : {href: `${path}/proposal`, ...forHead}
  const correction = await paperEntryForm(db, {subject, id}, 'annual-report-noted')
  return {href: correction ?? (await approvalRefs(db, subject, id))[0]?.href ?? path, ...forHead}
}
