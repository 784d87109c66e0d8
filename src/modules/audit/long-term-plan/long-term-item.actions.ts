import type {Work} from '#core'
import {invalid, invalidField} from '#lib'
import {agencies} from '../agencies.ts'
import type {LongTermAuditPlanTable} from '../tables.ts'
import {visibleAuditable} from '../universe/auditable.store.ts'
import {agencyProblems} from '../universe/subject-choice.ts'
import {longTermPlanFor} from './long-term-audit-plan.actions.ts'
import {type LongTermItemInput, yearsOf} from './long-term-audit-plan.ts'
import {items, itemsOf} from './long-term-item.store.ts'

/**
 * The agency must be open and not the audit unit itself, but an earlier choice may stay. The years must be those of the
 * plan.
 */
async function check(
  work: Work,
  plan: LongTermAuditPlanTable,
  {agencyId, auditableId, years}: LongTermItemInput,
  was: string | null,
) {
  const within = yearsOf(plan)
  if (years.some((year) => !within.includes(year))) throw invalidField('years', 'form.choiceUnknown')
  const thing = auditableId === null ? undefined : await visibleAuditable(work.db, work.ability, auditableId)
  if (auditableId !== null && thing?.unitId !== plan.unitId) throw invalidField('auditableId', 'form.choiceUnknown')
  const problems = agencyProblems(thing, agencyId)
  if (problems.length > 0) throw invalid(problems)
  if (agencyId === was) return
  const agency = (await agencies(work.db, work.ability)).find(({id}) => id === agencyId)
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
export async function addLongTermItem(work: Work, planId: string, input: LongTermItemInput): Promise<string> {
  const plan = await longTermPlanFor(work, planId, 'draft')
  await check(work, plan, input, null)
  const position = Math.max(0, ...(await itemsOf(work.db, planId)).map((item) => item.position)) + 1
  return items.add(work, {planId, position, ...columnsOf(input)}, 'item-added', {unitId: plan.unitId})
}

/** An item of a draft, locked. @throws Refusal not-found, forbidden; conflict: no draft, or changed since */
async function itemOf(work: Work, planId: string, id: string, version: number | null) {
  const plan = await longTermPlanFor(work, planId, 'draft')
  return {plan, row: await items.locked(work, id, version, {planId})}
}

export async function changeLongTermItem(
  work: Work,
  planId: string,
  id: string,
  {version, ...input}: LongTermItemInput & {version: number},
): Promise<void> {
  const {plan, row} = await itemOf(work, planId, id, version)
  await check(work, plan, input, row.agencyId)
  await items.change(work, row, columnsOf(input), 'item-changed', {unitId: plan.unitId})
}

export async function removeLongTermItem(work: Work, planId: string, id: string): Promise<void> {
  const {plan, row} = await itemOf(work, planId, id, null)
  await items.remove(work, row, 'item-removed', {unitId: plan.unitId})
}
