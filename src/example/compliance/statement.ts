import type {Deps} from '#core'
import {beginEdition, proposeEdition} from '#modules/compliance/statement/edition.actions.ts'
import {sign} from '#services/approvals'
import {fiscalYearOf} from '#thai'
import {actingOn} from '../acting.ts'

/** The head of HR prepares last year's statement of compliance, and the governor signs it. */
export async function signLastStatement(deps: Deps): Promise<void> {
  const today = deps.clock.today()
  const as = actingOn(deps, today)
  const id = await as('hr-head', (tx) => beginEdition(tx, fiscalYearOf(today) - 1, null))
  const request = await as('hr-head', (tx) => proposeEdition(tx, deps, id, {route: 'governor', note: null}))
  await as('governor', (tx) => sign(tx, deps, request, {outcome: 'approve', words: null, returnTo: null, version: 1}))
}
