// The example unit's reports for past years.

import type {Deps} from '#core'
import {listOpenAuditUnits} from '#modules/audit'
import {
  createDraftAnnualReport,
  proposeAnnualReport,
  saveAnnualReportText,
} from '#modules/audit/follow-up/annual-report/annual-report.actions.ts'
import {annualReports} from '#modules/audit/follow-up/annual-report/annual-report.store.ts'
import {resolveAnnualReport} from '#modules/audit/follow-up/annual-report/annual-report.texts.ts'
import {writtenAnnualReportParts} from '#modules/audit/follow-up/annual-report/annual-report.ts'
import {signApprovalRequest} from '#services/approvals'
import {addDays, type Day, fiscalYearOf, fiscalYearStart} from '#thai'
import {createBackdatedRunner} from '../acting.ts'
import {annualReportText as text} from './texts/index.ts'

/** Lists the last two fiscal years with the dates of their reports, unless those dates are still in the future. */
export const listAnnualReportDates = (today: Day) =>
  [2, 1]
    .map((ago) => {
      const year = fiscalYearOf(today) - ago
      const sent = addDays(fiscalYearStart(year + 1), 40)
      return {year, sent, decided: addDays(sent, 6)}
    })
    .filter(({decided}) => decided <= today)

/** A report freezes its figures when it is submitted, so the audits, findings and quality records must be seeded first. */
export async function seedAnnualReports(deps: Deps): Promise<void> {
  for (const {year, sent, decided} of listAnnualReportDates(deps.clock.today())) {
    const requestId = await createBackdatedRunner(deps, sent)('chief-auditor', async (tx, then) => {
      const [unit] = await listOpenAuditUnits(tx.db)
      const id = await createDraftAnnualReport(tx, unit?.id ?? '', year)
      // The auditors add their own assessment to the facts that Mukda proposes.
      const proposed = await resolveAnnualReport(then, tx.db, await annualReports.locked(tx, id, null))
      const texts = writtenAnnualReportParts.map((part) => [
        part,
        [proposed[part], text[part]].filter(Boolean).join('\n'),
      ])
      await saveAnnualReportText(tx, then, id, {...Object.fromEntries(texts), version: 1})
      return proposeAnnualReport(tx, then, id, {route: 'governor', note: null})
    })
    await createBackdatedRunner(deps, decided)('governor', (tx, then) =>
      signApprovalRequest(tx, then, requestId, {outcome: 'note', words: null, returnTo: null, version: 1}),
    )
  }
}
