// The example unit's report for a past year.

import type {Deps} from '#core'
import {auditUnits} from '#modules/audit'
import {
  beginAnnualReport,
  proposeAnnualReport,
  writeAnnualReport,
} from '#modules/audit/follow-up/annual-report/annual-report.actions.ts'
import {sign} from '#services/approvals'
import {addDays, fiscalYearStart} from '#thai'
import {actingOn} from '../acting.ts'
import type {Deed} from './engagement-deeds.ts'
import {annualReportText as text} from './texts/index.ts'
import {torts} from './torts.ts'

/**
 * Returns the steps that write, submit and note the annual report. Returns no steps if their dates are still in the
 * future.
 */
export function annualReport(deps: Deps, year: number): Deed[] {
  const sent = addDays(fiscalYearStart(year + 1), 40)
  const decided = addDays(sent, 6)
  if (decided > deps.clock.today()) return []
  let approvalRequestId = ''
  const propose = () =>
    actingOn(deps, sent)('chief-auditor', async (tx, then) => {
      const [unit] = await auditUnits(tx.db)
      const id = await beginAnnualReport(tx, unit?.id ?? '', year)
      await writeAnnualReport(tx, id, {...text, version: 1})
      approvalRequestId = await proposeAnnualReport(tx, then, id, {route: 'governor', note: null})
    })
  const note = () =>
    actingOn(deps, decided)('governor', (tx, then) =>
      sign(tx, then, approvalRequestId, {outcome: 'note', words: null, returnTo: null, version: 1}),
    )
  return [
    // The proposal freezes the figures, so the tort cases must be up to date before it.
    {on: sent, does: () => torts(deps, sent)},
    {on: sent, does: propose},
    {on: decided, does: note},
  ]
}
