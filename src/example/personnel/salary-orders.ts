// Seeds the personnel records that the example salary round needs: declarations that leave records are complete, and
// the approval and issue of the round's orders.

import type {Deps} from '#core'
import {findFiscalHalfYear} from '#modules/personnel/leave/leave.ts'
import {declareLeaveRecordsComplete} from '#modules/personnel/leave/totals.actions.ts'
import {applyOrder} from '#modules/personnel/order/effect/effect.actions.ts'
import {orders} from '#modules/personnel/order/order.store.ts'
import {issueOrder, proposeOrder} from '#modules/personnel/order/proposal.actions.ts'
import {loadUnitDirectoryOnDate} from '#modules/personnel/unit/unit-directory.ts'
import {signApprovalRequest} from '#services/approvals'
import {addMonths, type Day} from '#thai'
import {createBackdatedRunner} from '../acting.ts'
import {governorName} from '../people.ts'

/** Declares every agency's leave records complete for the half-year before `day`. */
export async function declareAllLeaveRecordsComplete(deps: Deps, day: Day): Promise<void> {
  const {from} = findFiscalHalfYear(addMonths(day, -1))
  // Users cannot declare their own leave records complete. Two HR users therefore make the declaration, so that each
  // covers the other.
  for (const account of ['hr-head', 'hr-officer'])
    await createBackdatedRunner(deps, day)(account, async (tx) => {
      for (const unitId of new Set([...(await loadUnitDirectoryOnDate(tx.db)).values()].map(({officeId}) => officeId)))
        await declareLeaveRecordsComplete(tx, from, {unitId, withdraw: false})
    })
}

export async function approveAndIssueOrders(deps: Deps, day: Day, ids: string[]): Promise<void> {
  const [id = ''] = ids
  const as = createBackdatedRunner(deps, day)
  const decisionId = await as('hr-head', (tx, then) =>
    proposeOrder(tx, then, id, {route: 'governor', note: null, together: true}),
  )
  await as('governor', (tx, then) =>
    signApprovalRequest(tx, then, decisionId, {outcome: 'approve', words: null, returnTo: null, version: 1}),
  )
  await as('hr-head', async (tx, then) => {
    const governor = 'ผู้ว่าราชการจังหวัดมุกดาหาร'
    const {version} = await orders.locked(tx, id, null)
    const signed = {orderedOn: day, signedByName: governorName, signedByPost: governor}
    await issueOrder(tx, then, id, {manner: 'next', number: null, reason: null, ...signed, version, together: true})
    for (const each of ids) await applyOrder(tx, each)
  })
}
