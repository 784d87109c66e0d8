import {insertOrRefuse, type Tx} from '#core'
import {conflict} from '#lib'
import {field, type Input} from '#web'
import {readPlanRequests, type Year, yearPlanOf} from './year.store.ts'
import {assertOpen, yearSubject, years} from './year.ts'

export const yearFields = {
  aims: field.textarea(8000, {rows: 6}),
  budget: field.money({zero: true}),
  staffBudget: field.money({}, {help: 'development.help', optional: true}),
  approvedOn: field.actDay({optional: true}),
}

/** Writes the aims and the budget of a year. @throws Refusal forbidden, conflict */
export async function planYear(tx: Tx, year: Year, input: Input<typeof yearFields>, version: number): Promise<void> {
  tx.require('edit', yearSubject, year)
  await assertOpen(tx.db, year)
  if ((await readPlanRequests(tx.db, year)).open) throw conflict('development.problem.proposed')
  const there = await yearPlanOf(tx.db, year)
  const locked = there && (await years.locked(tx, there.id, version))
  const execute = () => years.put(tx, locked, {...year, ...input}, 'planned')
  await insertOrRefuse({execute}, () => conflict('refusal.changed'))
}
