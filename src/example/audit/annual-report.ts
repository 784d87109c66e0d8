// The example unit's report for a past year.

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
import {addDays, fiscalYearStart} from '#thai'
import {createBackdatedRunner} from '../acting.ts'
import type {DatedStep} from './engagement-scenario.ts'
import {annualReportText as text} from './texts/index.ts'
import {seedTortCases} from './torts.ts'

/**
 * Returns the steps that write, submit and note the annual report. Returns no steps if their dates are still in the
 * future.
 */
export function annualReportSteps(deps: Deps, year: number): DatedStep[] {
  const sent = addDays(fiscalYearStart(year + 1), 40)
  const decided = addDays(sent, 6)
  if (decided > deps.clock.today()) return []
  let approvalRequestId = ''
  const propose = () =>
    createBackdatedRunner(deps, sent)('chief-auditor', async (tx, then) => {
      const [unit] = await listOpenAuditUnits(tx.db)
      const id = await createDraftAnnualReport(tx, unit?.id ?? '', year)
      // The auditors add their own assessment to the facts that Mukda proposes.
      const proposed = await resolveAnnualReport(then, tx.db, await annualReports.locked(tx, id, null))
      const texts = writtenAnnualReportParts.map((part) => [
        part,
        [proposed[part], text[part]].filter(Boolean).join('\n'),
      ])
      await saveAnnualReportText(tx, then, id, {...Object.fromEntries(texts), version: 1})
      approvalRequestId = await proposeAnnualReport(tx, then, id, {route: 'governor', note: null})
    })
  const note = () =>
    createBackdatedRunner(deps, decided)('governor', (tx, then) =>
      signApprovalRequest(tx, then, approvalRequestId, {outcome: 'note', words: null, returnTo: null, version: 1}),
    )
  return [
    // Submitting the annual report freezes its statistics. The tort liability cases that it counts must therefore be
    // seeded first.
    {on: sent, does: () => seedTortCases(deps, sent)},
    {on: sent, does: propose},
    {on: decided, does: note},
  ]
}
