// Finds the form in which a user can fix a breach of a compliance rule on salary increases.

import {can} from '#core'
import type {FormToFixBreach, FormToFixBreachContext} from '#core/rules'
import {loadAppraisalRoundsEndingOn} from '#modules/performance'
import {findFormForNextOrderStep, orderPath} from '#modules/personnel'
import {loadSalaryLaw} from '../law.ts'
import {listSalaryPoolsWithTotals} from '../round/read-round.ts'
import {roundById} from '../round/round.store.ts'
import {
  poolPath,
  type RoundKey,
  roundOptionValue,
  roundPath,
  salaryLinePath,
  salaryRoundDates,
  salaryTablesPath,
} from '../round/round.ts'
import {findSalaryTableOn} from '../table/salary-table.store.ts'
import type {SalaryRoundTable} from '../tables.ts'

/**
 * Finds the form that resolves a salary line's compliance result: the amendment form or, if an order is already
 * drafted, the page that updates or issues that order.
 */
export async function findFormToFixSalaryLineBreach(
  id: string,
  _fact: string,
  context: FormToFixBreachContext,
): Promise<FormToFixBreach> {
  const {deps, caller} = context
  const line = await deps.db
    .selectFrom('salaryLine as line')
    .innerJoin('salaryRound as round', 'round.id', 'line.roundId')
    .leftJoin('salaryLine as draft', (join) =>
      join
        .onRef('draft.roundId', '=', 'line.roundId')
        .onRef('draft.officialId', '=', 'line.officialId')
        .on('draft.state', '=', 'drafted'),
    )
    .select(['line.state', 'line.officialId', 'line.unitId', 'round.unitId as provinceId', 'draft.orderId'])
    .where('line.id', '=', id)
    .executeTakeFirst()
  if (!line) return null
  const {orderId} = line
  if (orderId && line.state !== 'drafted') return findFormForNextOrderStep(orderId, context)
  const {ability} = caller
  return {
    href: orderId ? `${orderPath(orderId)}#differences` : `${salaryLinePath(id)}/amendment`,
    isAllowed:
      can(ability, 'edit', 'SalaryLine', line) && can(ability, 'edit', 'SalaryRound', {unitId: line.provinceId}),
  }
}

/**
 * Finds the form for fixing a salary round that is over budget. It takes the budget pool that spends the largest share
 * of its payroll, and links to amending the highest increase in that pool's latest order. That order is usually the
 * cause, because only a later amendment or addition can exceed the budget.
 */
async function budgetForm(
  round: SalaryRoundTable,
  fact: string,
  context: FormToFixBreachContext,
): Promise<FormToFixBreach> {
  const {deps} = context
  const pools = await listSalaryPoolsWithTotals(deps.db, round.id, await loadSalaryLaw(deps, deps.db, round))
  const [pool] = pools
    .filter(({totals}) => totals.payroll > 0)
    .sort((one, other) => other.totals.used / other.totals.payroll - one.totals.used / one.totals.payroll)
  const line = await deps.db
    .selectFrom('salaryLine')
    .select('id')
    .where('poolId', '=', pool?.id ?? '')
    .where('state', '=', 'ordered')
    .where('percent', '>', 0)
    .orderBy('orderId', 'desc')
    .orderBy('percent', 'desc')
    .orderBy('id')
    .executeTakeFirst()
  if (line) return findFormToFixSalaryLineBreach(line.id, fact, context)
  return pool && round.state === 'open' ? poolPath(round.id, pool.id) : `${roundPath(round.id)}/reopening`
}

export async function findFormToFixSalaryRoundBreach(
  id: string,
  fact: string,
  context: FormToFixBreachContext,
): Promise<FormToFixBreach> {
  const {deps, occurrence} = context
  const path = roundPath(id)
  const round = await roundById(deps.db, id)
  if (!round) return null
  if (fact === 'budgetPercentUsed') return budgetForm(round, fact, context)
  if (!round.orderedOn) return findFormToFixSalaryOrderBreach(round, context)
  const letters = `${path}/letters?ordersOf=${occurrence || round.orderedOn}`
  if (occurrence || fact !== 'resultsPublishedOn') return letters
  if (round.publishedOn === null) return `${path}/publication`
  const {main} = await loadAppraisalRoundsEndingOn(deps.db, round.unitId, round.staffKind, salaryRoundDates(round).to)
  const appraisal = main?.toldOn && !main.destroyedOn ? main : undefined
  if (appraisal && !appraisal.namesPublishedOn) return `${appraisal.href}/honours`
  // The salary results were published late. While notification letters are unsent, link to the form for those. After
  // that, link to the form that corrects the later of two publications: the increase percentages, or the names of the
  // top-rated officials.
  if (!context.isPast) return letters
  return appraisal?.namesPublishedOn && appraisal.namesPublishedOn > round.publishedOn
    ? `${appraisal.href}/honours`
    : `${path}/publication`
}

/** Returns the next step towards the first order of a round. No form changes the date of an issued order. */
export async function findFormToFixSalaryOrderBreach(
  {staffKind, effectiveOn}: RoundKey,
  context: FormToFixBreachContext,
): Promise<FormToFixBreach> {
  const {deps, unitId} = context
  const rows = await deps.db
    .selectFrom('salaryRound as round')
    .leftJoin('personnelOrder', 'personnelOrder.salaryRoundId', 'round.id')
    .select(['round.id', 'round.state', 'round.screenedOn'])
    .select(['personnelOrder.id as orderId', 'personnelOrder.state as orderState'])
    .where('round.unitId', '=', unitId ?? '')
    .where('round.staffKind', '=', staffKind)
    .where('round.effectiveOn', '=', effectiveOn)
    .orderBy('personnelOrder.orderedOn')
    .orderBy('personnelOrder.id')
    .execute()
  const [round] = rows
  const beginning = `${roundPath('new')}?round=${roundOptionValue({staffKind, effectiveOn})}`
  if (!round)
    return (await findSalaryTableOn(deps.db, unitId ?? '', effectiveOn)) ? beginning : `${salaryTablesPath}/new`
  for (const state of orderStates) {
    const orderId = rows.find(({orderState}) => orderState === state)?.orderId
    if (orderId) return findFormForNextOrderStep(orderId, context)
  }
  if (round.state !== 'open') return `${roundPath(round.id)}/reopening`
  // If the screening committee has not yet reviewed the salary round, link to the round's page. That page lists the
  // unresolved questions and the forms that answer them.
  return round.screenedOn ? `${roundPath(round.id)}/orders` : `${roundPath(round.id)}#next`
}

/** The states of an order, the most advanced state first. */
const orderStates = ['applied', 'in-force', 'approved', 'proposed', 'draft']
