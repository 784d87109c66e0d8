import type {Tx} from '#core'
import {invalid, invalidField} from '#lib'
import {agencies} from '../../agencies.ts'
import type {LongTermAuditPlanTable} from '../../tables.ts'
import {visibleAuditable} from '../universe/auditable.store.ts'
import {agencyProblems} from '../universe/subject-choice.ts'
import {longTermPlanFor} from './long-term-audit-plan.actions.ts'
import type {LongTermItemInput} from './long-term-audit-plan.fields.ts'
import {yearsOf} from './long-term-audit-plan.ts'
import {items, itemsOf} from './long-term-item.store.ts'

/**
 * The agency must be open and not the audit unit itself, but an earlier choice may stay. The years must be those of the
 * plan.
 */
async function check(
  tx: Tx,
  plan: LongTermAuditPlanTable,
  {agencyId, auditableId, years}: LongTermItemInput,
  was: string | null,
) {
  const within = yearsOf(plan)
  if (years.some((year) => !within.includes(year))) throw invalidField('years', 'form.choiceUnknown')
  const thing = auditableId === null ? undefined : await visibleAuditable(tx.db, tx.ability, auditableId)
  if (auditableId !== null && thing?.unitId !== plan.unitId) throw invalidField('auditableId', 'form.choiceUnknown')
  const problems = agencyProblems(thing, agencyId)
  if (problems.length > 0) throw invalid(problems)
  if (agencyId === was) return
  const agency = (await agencies(tx.db, tx.ability)).find(({id}) => id === agencyId)
  if (!agency || agencyId === plan.unitId) throw invalidField('agencyId', 'form.choiceUnknown')
  if (agency.closedOn !== null) throw invalidField('agencyId', 'audit.longTerm.problem.closedAgency')
}

const columnsOf = ({what, agencyId, auditableId, kind, years, why}: LongTermItemInput) => ({
  what,
  agencyId,
  auditableId,
  kind,
  years: JSON.stringify(years),
  why,
})

/** @throws Refusal not-found, forbidden; conflict: no draft; invalid at `agencyId` or `years` */
export async function addLongTermItem(tx: Tx, planId: string, input: LongTermItemInput): Promise<string> {
  const plan = await longTermPlanFor(tx, planId, 'draft')
  await check(tx, plan, input, null)
  const position = Math.max(0, ...(await itemsOf(tx.db, planId)).map((item) => item.position)) + 1
  return items.add(tx, {planId, position, ...columnsOf(input)}, 'item-added', {unitId: plan.unitId})
}

/** An item of a draft, locked. @throws Refusal not-found, forbidden; conflict: no draft, or changed since */
async function itemOf(tx: Tx, planId: string, id: string, version: number | null) {
  const plan = await longTermPlanFor(tx, planId, 'draft')
  return {plan, row: await items.locked(tx, id, version, {planId})}
}

export async function changeLongTermItem(
  tx: Tx,
  planId: string,
  id: string,
  {version, ...input}: LongTermItemInput & {version: number},
): Promise<void> {
  const {plan, row} = await itemOf(tx, planId, id, version)
  await check(tx, plan, input, row.agencyId)
  await items.change(tx, row, columnsOf(input), 'item-changed', {unitId: plan.unitId})
}

export const longTermItemWithdrawal = items.withdrawal({
  parent: (tx, id) => longTermPlanFor(tx, id, 'draft'),
  version: 'none',
  apply: (tx, row, _, {parent: {unitId}}) => items.remove(tx, row, 'item-removed', {unitId}),
})
