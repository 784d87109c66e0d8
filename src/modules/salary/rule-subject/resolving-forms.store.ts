// Finds the forms that resolve the results of the salary rules.
import {can} from '#core'
import type {MendContext, ResolvingForm} from '#core/rules'
import {appraisalsEndingOn} from '#modules/performance'
import {orderPath} from '#modules/personnel'
import {roundById} from '../round/round.store.ts'
import {daysOf, linePath, type RoundKey, roundPath, roundsPath, tablesPath} from '../round/round.ts'
import {tableOn} from '../table/salary-table.store.ts'
import {notificationRule} from './letter-occurrences.ts'

/** An issued result is amended. If an order is already drafted, that order has to be updated or issued. */
export async function lineForm(id: string, _fact: string, {deps, caller}: MendContext): Promise<ResolvingForm> {
  const line = await deps.db
    .selectFrom('salaryLine as line')
    .innerJoin('salaryRound as round', 'round.id', 'line.roundId')
    .leftJoin('salaryLine as draft', (join) =>
      join
        .onRef('draft.roundId', '=', 'line.roundId')
        .onRef('draft.officialId', '=', 'line.officialId')
        .on('draft.state', '=', 'drafted'),
    )
    .select(['line.officialId', 'line.unitId', 'round.unitId as provinceId', 'draft.orderId'])
    .where('line.id', '=', id)
    .executeTakeFirst()
  if (!line) return roundsPath
  const {ability} = caller
  return {
    href: line.orderId ? orderPath(line.orderId) : `${linePath(id)}/amendment`,
    isAllowed:
      can(ability, 'edit', 'SalaryLine', line) && can(ability, 'edit', 'SalaryRound', {unitId: line.provinceId}),
  }
}

/** For a budget, HR chooses on the round's page whose increase to lower. */
export async function roundForm(id: string, fact: string, context: MendContext): Promise<ResolvingForm> {
  const {deps, ruleId, occurrence} = context
  const path = roundPath(id)
  const round = ruleId === notificationRule ? await roundById(deps.db, id) : undefined
  if (!round?.orderedOn) return path
  const letters = `${path}/letters?ordersOf=${occurrence || round.orderedOn}`
  if (occurrence || fact !== 'resultsPublishedOn') return letters
  if (round.publishedOn === null) return `${path}/publication`
  const {main} = await appraisalsEndingOn(deps.db, round.unitId, round.staffKind, daysOf(round).to)
  const appraisal = main?.toldOn && !main.destroyedOn ? main : undefined
  if (appraisal && !appraisal.namesPublishedOn) return `${appraisal.href}/honours`
  // The publication was late. Either letters are still owed, or only the later of its two dates can be corrected.
  if (!context.isPast) return letters
  return appraisal?.namesPublishedOn && appraisal.namesPublishedOn > round.publishedOn
    ? `${appraisal.href}/honours`
    : `${path}/publication`
}

/** Returns the next step towards the first order of a round, or that order once it is issued. */
export async function orderingForm({staffKind, effectiveOn}: RoundKey, {deps, unitId}: MendContext): Promise<string> {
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
  if (!round) return (await tableOn(deps.db, unitId ?? '', effectiveOn)) ? roundPath('new') : `${tablesPath}/new`
  for (const [state, step] of Object.entries(orderSteps)) {
    const orderId = rows.find(({orderState}) => orderState === state)?.orderId
    if (orderId) return `${orderPath(orderId)}${step}`
  }
  if (round.state !== 'open') return `${roundPath(round.id)}/reopening`
  // Before the screening, the round's page lists the open questions with their forms.
  return round.screenedOn ? `${roundPath(round.id)}/orders` : roundPath(round.id)
}

/** The next form for an order in each state, the most advanced state first. */
const orderSteps = {applied: '', 'in-force': '', approved: '/issue', proposed: '', draft: '/proposal'}
