// An engagement is opened with the values of its plan item, and follows the item when the plan is amended.

import {hasChangedFields, type Tx} from '#core'
import {listPlanItemAgencyIds} from '../../planning/plan/annual-audit-plan.ts'
import {listEngagementsByLineage} from '../../planning/plan/carry-over.store.ts'
import {listPlanEditionItems} from '../../planning/plan/plan-item.store.ts'
import type {PlanEditionTable} from '../../planning/plan/tables.ts'
import {addAuditedAgencies, removeAuditedAgencies} from '../agency/engagement-agency.actions.ts'
import {canChangeAgencies} from '../agency/engagement-agency.ts'
import {engagementObjectives, engagements, listEngagementObjectives} from './engagement.store.ts'
import {isEngagementClosedOrCancelled} from './engagement.ts'
import type {EngagementTable} from './tables.ts'

/**
 * Updates the engagements of a plan whose edition `to` takes the place of `from`. What the notice states stays once it
 * has been sent, and so do a title and an objective that somebody has reworded.
 */
export async function followPlanEdition(tx: Tx, from: PlanEditionTable, to: PlanEditionTable): Promise<void> {
  const former = new Map((await listPlanEditionItems(tx.db, from.id)).map((item) => [item.lineageId, item]))
  const items = new Map((await listPlanEditionItems(tx.db, to.id)).map((item) => [item.lineageId, item]))
  for (const found of await listEngagementsByLineage(tx.db, to.unitId, [...items.keys()])) {
    const was = former.get(found.planItemId ?? '')
    const item = items.get(found.planItemId ?? '')
    if (!was || !item || found.planId !== to.planId || isEngagementClosedOrCancelled(found)) continue
    const row = await engagements.locked(tx, found.id, null)
    const isUnsent = row.state === 'planned'
    const {what: title, kind, personDays, objective} = item
    const changes = {personDays, ...(isUnsent && {kind, ...(row.title === was.what && {title})})}
    if (hasChangedFields(row, changes)) await engagements.change(tx, row, changes, 'corrected')
    await followPlannedAgencies(tx, {...row, ...changes}, listPlanItemAgencyIds(was), listPlanItemAgencyIds(item))
    if (!isUnsent || objective === was.objective) continue
    const copied = (await listEngagementObjectives(tx.db, row.id)).find((each) => each.objective === was.objective)
    if (copied) await engagementObjectives.change(tx, copied, {objective}, 'objective-changed', {unitId: row.unitId})
  }
}

/** After the notice, a round still gains the agencies that the plan adds. No agency leaves it without a withdrawal. */
async function followPlannedAgencies(tx: Tx, row: EngagementTable, before: string[], after: string[]) {
  const added = after.filter((id) => !before.includes(id))
  const removed = before.filter((id) => !after.includes(id))
  const isUnsent = row.state === 'planned'
  if (isUnsent || (after.length > 1 && canChangeAgencies(row))) await addAuditedAgencies(tx, row, added)
  if (isUnsent) await removeAuditedAgencies(tx, row, removed)
}
