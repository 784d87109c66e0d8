import {can} from '#core'
import type {FormToFixBreach, FormToFixBreachContext} from '#core/rules'
import {findFormToCorrectSignature, findPendingSignatureForm} from '#services/approvals'
import {findPaperEntryFormPath} from '../../paper-entry-form.ts'
import {findAnnualReportByYear} from './annual-report.store.ts'
import {resolveAnnualReport} from './annual-report.texts.ts'
import {annualReportPath, annualReportsPath, missingAnnualReportParts} from './annual-report.ts'

const subject = 'AnnualAuditReport'

/**
 * Finds the form that fixes a compliance problem with a fiscal year's annual report. This is the report's next workflow
 * form or, if the governor has already acknowledged the report, the form that corrects the date of acknowledgement.
 */
export async function findFormToFixAnnualReportBreach(
  fiscalYear: number,
  context: FormToFixBreachContext,
): Promise<FormToFixBreach> {
  const {deps, caller, unitId} = context
  const report = await findAnnualReportByYear(deps.db, unitId ?? '', fiscalYear)
  if (!report) return `${annualReportsPath}/new?year=${fiscalYear}`
  const {id, state, notedOn} = report
  const path = annualReportPath(id)
  const forHead = {isAllowed: can(caller.ability, 'propose', subject, {id, unitId}), role: 'chief-auditor'} as const
  if (state === 'draft' && notedOn === null)
    return missingAnnualReportParts(await resolveAnnualReport(deps, deps.db, report)).length > 0
      ? `${path}/edit`
      : {href: `${path}/proposal`, ...forHead}
  if (notedOn === null) return findPendingSignatureForm(subject, id, context)
  const correction = await findPaperEntryFormPath(deps.db, {subject, id}, 'annual-report-noted')
  return correction ? {href: correction, ...forHead} : findFormToCorrectSignature(subject, id, context)
}
