import {assertUnchanged, can, type Deps, type Tx} from '#core'
import {conflict, invalid, invalidField, notFound, orNotFound, Refusal} from '#lib'
import {type Ended, isBeingCorrected, propose, type Routing} from '#services/approvals'
import {agencies} from '../../agencies.ts'
import {changesOf} from '../../approval.ts'
import {toItems} from '../../set-up.ts'
import type {LongTermAuditPlanTable} from '../../tables.ts'
import {auditUnits} from '../auditor/auditor.store.ts'
import {visibleAuditable} from '../universe/auditable.store.ts'
import {agencyProblems} from '../universe/subject-choice.ts'
import type {LongTermItemInput, LongTermPlanInput} from './long-term-audit-plan.fields.ts'
import {lockedLongTermPlans, longTermPlans, supersedeLongTermPlans} from './long-term-audit-plan.store.ts'
import {
  inForceFrom,
  itemYears,
  longTermMatter,
  longTermPlanPath,
  overlappingPlan,
  type Span,
  whyNotProposed,
  yearsOf,
} from './long-term-audit-plan.ts'
import {items, itemsOf} from './long-term-item.store.ts'

const draftOf = (unitId: string, {fromYear, toYear, strategy}: LongTermPlanInput, plans: LongTermAuditPlanTable[]) => ({
  unitId,
  fromYear,
  toYear,
  edition: nextEdition(plans, fromYear),
  strategy,
  state: 'draft' as const,
})

const nextEdition = (plans: LongTermAuditPlanTable[], fromYear: number): number =>
  Math.max(0, ...plans.filter((plan) => plan.fromYear === fromYear).map(({edition}) => edition)) + 1

const takenBy = ({fromYear, toYear, state}: LongTermAuditPlanTable) => ({
  key: 'audit.longTerm.problem.yearsTaken',
  values: {from: fromYear, to: toYear, state},
})

/**
 * Creates a plan as a draft.
 * @throws Refusal not-found, forbidden; invalid at `fromYear`: another plan covers some of these years
 */
export async function draftLongTermPlan(tx: Tx, unitId: string, input: LongTermPlanInput): Promise<string> {
  const unit = (await auditUnits(tx.db)).find(({id}) => id === unitId)
  if (!unit || !can(tx.ability, 'read', 'AuditUnit', unit)) throw notFound()
  tx.require('draft', 'LongTermAuditPlan', {unitId})
  const plans = await lockedLongTermPlans(tx.db, unitId)
  const taken = overlappingPlan(plans, input, [])
  if (taken) throw invalidField('fromYear', takenBy(taken).key, takenBy(taken).values)
  return longTermPlans.add(tx, 'draft', draftOf(unitId, input, plans), 'drafted')
}

/**
 * Locks a draft long-term plan and checks the permission for `action`.
 * @throws Refusal not-found, forbidden; conflict: the plan is not a draft, or has changed meanwhile
 */
export async function longTermPlanFor(
  tx: Tx,
  id: string,
  action: 'draft' | 'propose',
  version: number | null = null,
): Promise<LongTermAuditPlanTable> {
  const row = await longTermPlans.lockForUpdate(tx, id, action, null)
  if (row.state !== 'draft' && !isBeingCorrected(tx, id)) throw conflict('audit.problem.notADraft')
  if (version !== null) assertUnchanged(row, version)
  return row
}

/**
 * Changes the years and strategy of a draft long-term plan.
 * @throws Refusal invalid at `fromYear` or `toYear`: another plan covers these years, or an item is planned outside
 * them
 */
export async function editLongTermPlan(tx: Tx, id: string, input: LongTermPlanInput & {version: number}) {
  const seen = orNotFound(await longTermPlans.one(tx.db, tx.ability, id))
  const plans = await lockedLongTermPlans(tx.db, seen.unitId)
  const row = await longTermPlanFor(tx, id, 'draft', input.version)
  const {fromYear, toYear, strategy} = input
  const inForce = inForceFrom(plans, row.fromYear)
  if (inForce && fromYear !== row.fromYear)
    throw invalidField('fromYear', 'audit.longTerm.problem.sameStart', {year: row.fromYear})
  const taken = overlappingPlan(plans, input, inForce ? [id, inForce.id] : [id])
  if (taken) throw invalidField(inForce ? 'toYear' : 'fromYear', takenBy(taken).key, takenBy(taken).values)
  await assertItemsFit(tx, id, input)
  const edition = fromYear === row.fromYear ? row.edition : nextEdition(plans, fromYear)
  await longTermPlans.change(tx, row, {fromYear, toYear, strategy, edition}, 'edited')
}

/** Asserts that all items of the plan fall within its new range of years. */
async function assertItemsFit(tx: Tx, id: string, span: Span): Promise<void> {
  const years = new Set(yearsOf(span))
  const outside = (await itemsOf(tx.db, id)).flatMap((item) =>
    itemYears(item)
      .filter((year) => !years.has(year))
      .map((year) => ({year, what: item.what})),
  )
  const [first] = outside
  if (!first) return
  const field = first.year < span.fromYear ? 'fromYear' : 'toYear'
  throw invalidField(field, 'audit.longTerm.problem.itemsOutside', first)
}

/**
 * Creates the next edition as a draft with the same items. The current edition stays in force until the new one is
 * approved. A rejected edition can also be copied, so that its work is not lost.
 * @throws Refusal conflict: the edition is neither approved nor rejected, or another plan covers its years
 */
export async function nextLongTermEdition(tx: Tx, id: string): Promise<string> {
  const seen = orNotFound(await longTermPlans.one(tx.db, tx.ability, id))
  tx.require('draft', 'LongTermAuditPlan', seen)
  const plans = await lockedLongTermPlans(tx.db, seen.unitId)
  const from = plans.find((plan) => plan.id === id)
  if (!from || (from.state !== 'approved' && from.state !== 'rejected')) throw conflict('audit.longTerm.problem.noNext')
  const inForce = inForceFrom(plans, from.fromYear)
  const taken = overlappingPlan(plans, from, inForce ? [inForce.id] : [])
  if (taken) throw new Refusal('conflict', takenBy(taken))
  const copied = await itemsOf(tx.db, id)
  const next = draftOf(from.unitId, from, plans)
  const planId = await longTermPlans.add(tx, 'draft', next, 'edition-begun', {after: {copiedItems: copied.length}})
  await items.insertAll(
    tx,
    copied.map(({position, what, agencyId, auditableId, kind, years, why}) => ({
      planId,
      position,
      what,
      agencyId,
      auditableId,
      kind,
      years,
      why,
    })),
  )
  return planId
}

/**
 * Submits a long-term plan to the governor.
 * @throws Refusal conflict: the plan is not a draft, has no items, or has items of closed agencies
 */
export async function proposeLongTermPlan(tx: Tx, deps: Deps, id: string, input: Routing): Promise<string> {
  const row = await longTermPlanFor(tx, id, 'propose')
  const why = whyNotProposed(await itemsOf(tx.db, id))
  if (why) throw new Refusal('conflict', why, [], toItems(longTermPlanPath(id)))
  await longTermPlans.update(tx, row, {state: 'proposed'})
  const decisionId = await propose(tx, deps, {matter: longTermMatter, subjectId: id, ...input})
  longTermPlans.tell(tx, row, 'proposed', {after: {edition: row.edition}})
  return decisionId
}

export async function longTermPlanEnded(tx: Tx, id: string, ended: Ended): Promise<void> {
  const row = await longTermPlans.locked(tx, id, null)
  const payload = {after: {day: ended.on}, ...(ended.words && {reason: ended.words})}
  await longTermPlans.change(tx, row, changesOf(ended), ended.state, payload)
  if (ended.state === 'approved') await supersedeLongTermPlans(tx.db, row)
}

/**
 * Validates a long-term plan item. Its years must be within the plan. Its agency must be open and not the audit unit
 * itself, unless the agency is unchanged.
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
  const agency = (await agencies(tx.db)).find(({id}) => id === agencyId)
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

/**
 * Adds an item to a draft long-term plan.
 * @throws Refusal not-found, forbidden; conflict: the plan is not a draft; invalid at `agencyId` or `years`
 */
export async function addLongTermItem(tx: Tx, planId: string, input: LongTermItemInput): Promise<string> {
  const plan = await longTermPlanFor(tx, planId, 'draft')
  await check(tx, plan, input, null)
  const position = Math.max(0, ...(await itemsOf(tx.db, planId)).map((item) => item.position)) + 1
  return items.add(tx, {planId, position, ...columnsOf(input)}, 'item-added', {unitId: plan.unitId})
}

/**
 * Locks a draft long-term plan and one of its items.
 * @throws Refusal not-found, forbidden; conflict: the plan is not a draft, or the item has changed meanwhile
 */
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
