import {type Ability, type Caller, can, canSome, type Deps, type Reader} from '#core'
import {orderPath} from '#modules/personnel'
import type {Task} from '#services/tasks'
import {selectLinesToAmend} from './amendment/amendment.store.ts'
import {listFirstUnissuedOrderPerStatus, salaryRoundEntity, unissuedOrders} from './round/round.store.ts'
import {amendmentsPath, isEmployeeRound, roundPath} from './round/round.ts'
import type {SalaryRoundTable} from './tables.ts'

/**
 * Returns the URL of the form for HR's next task in a salary round. An open round gets no URL, because its next task
 * depends on each official's data, which is not loaded here. If several orders are waiting, the URL is that of one
 * order, whose form also processes the others.
 */
async function nextForm(db: Reader, ability: Ability, {id, state}: SalaryRoundTable): Promise<Pick<Task, 'form'>> {
  if (state === 'open') return {}
  const [order, ...others] = await listFirstUnissuedOrderPerStatus(db, id)
  if (!order) return state === 'ordered' ? {form: `${roundPath(id)}/notification`} : {}
  if (others.length > 0 || order.state === 'proposed' || !can(ability, 'draft', 'Order', order)) return {}
  return {form: `${orderPath(order.id)}/${order.state === 'draft' ? 'proposal' : 'issue'}`}
}

/**
 * Lists HR's salary tasks. A round remains a task until its orders are issued, its percentages are published and its
 * list is sent to the paying office.
 */
export async function salaryTasks({db}: Deps, {ability}: Caller): Promise<Task[]> {
  if (!canSome(ability, 'edit', 'SalaryRound')) return []
  const underWay = await salaryRoundEntity
    .all(db, ability)
    .where((where) =>
      where.or([
        where('publishedOn', 'is', null),
        where('sentToPayerOn', 'is', null),
        where('id', 'in', unissuedOrders(db)),
      ]),
    )
    .execute()
  const flagged = await selectLinesToAmend(db)
    .select('id')
    .where('roundId', 'in', salaryRoundEntity.all(db, ability).clearSelect().select('id'))
    .execute()
  const about = {key: 'salaryLine.toAmend.count', values: {count: flagged.length}}
  const toAmend = flagged.length > 0 ? [{label: {key: 'salaryLine.toAmend.task'}, about, href: amendmentsPath}] : []
  const ofRounds = underWay.map(async (round) => ({
    label: {key: `salaryRound.task.${round.publishedOn && round.sentToPayerOn ? 'settled' : round.state}`},
    about: {
      key: `salaryRound.${isEmployeeRound(round) ? 'nameOfEmployees' : 'name'}`,
      values: {day: round.effectiveOn},
    },
    href: roundPath(round.id),
    ...(await nextForm(db, ability, round)),
  }))
  return [...toAmend, ...(await Promise.all(ofRounds))]
}
