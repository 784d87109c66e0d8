import type {Deps} from '#core'
import {beginStatementEdition, proposeStatementEdition} from '#modules/compliance/statement/edition.actions.ts'
import {signApprovalRequest} from '#services/approvals'
import {fiscalYearOf} from '#thai'
import {createBackdatedRunner} from '../acting.ts'

/** The head of HR prepares last year's statement of compliance, and the governor signs it. */
export async function seedSignedComplianceStatement(deps: Deps): Promise<void> {
  const today = deps.clock.today()
  const as = createBackdatedRunner(deps, today)
  const id = await as('hr-head', (tx) => beginStatementEdition(tx, fiscalYearOf(today) - 1, null))
  const request = await as('hr-head', (tx) => proposeStatementEdition(tx, deps, id, {route: 'governor', note: null}))
  await as('governor', (tx) =>
    signApprovalRequest(tx, deps, request, {outcome: 'approve', words: null, returnTo: null, version: 1}),
  )
}
