import {can} from '#core'
import type {MendContext, ResolvingForm} from '#core/rules'
import {findSignatureCorrection, findSignatureForm} from '#services/approvals'
import {paperEntryForm} from '../../paper-entry-form.ts'
import {annualReportOfYear} from './annual-report.store.ts'
import {annualReportPath, annualReportsPath, missingOf} from './annual-report.ts'

const subject = 'AnnualAuditReport'

/** Finds the next step of a year's report, or the form that corrects the date on which the governor noted it. */
export async function annualReportForm(fiscalYear: number, context: MendContext): Promise<ResolvingForm> {
  const {deps, caller, unitId} = context
  const report = await annualReportOfYear(deps.db, unitId ?? '', fiscalYear)
  if (!report) return `${annualReportsPath}/new?year=${fiscalYear}`
  const {id, state, notedOn} = report
  const path = annualReportPath(id)
  const forHead = {isAllowed: can(caller.ability, 'propose', subject, {id, unitId}), role: 'chief-auditor'} as const
  if (state === 'draft' && notedOn === null)
    return missingOf(report).length > 0 ? `${path}/edit` : {href: `${path}/proposal`, ...forHead}
  if (notedOn === null) return findSignatureForm(subject, id, context)
  const correction = await paperEntryForm(deps.db, {subject, id}, 'annual-report-noted')
  return correction ? {href: correction, ...forHead} : findSignatureCorrection(subject, id, context)
}
