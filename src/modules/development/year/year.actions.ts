import {z} from 'zod'
import {insertOrRefuse, type Tx} from '#core'
import {conflict} from '#lib'
import {baht, optionalBaht, readForm, requiredText} from '#web/fields'
import {type Body, version} from '../requested-year.ts'
import {type Year, yearPlanOf} from './year.store.ts'
import {assertOpen, yearSubject, years} from './year.ts'

const form = z.object({aims: requiredText(8000), budget: baht({zero: true}), staffBudget: optionalBaht(), version})

/** Writes the aims and the budget of a year. @throws Refusal forbidden, invalid, conflict */
export async function planYear(tx: Tx, year: Year, body: Body): Promise<void> {
  tx.require('edit', yearSubject, year)
  const {version: seen, ...input} = readForm(form, body)
  await assertOpen(tx.db, year)
  const there = await yearPlanOf(tx.db, year)
  const held = there && (await years.locked(tx, there.id, seen))
  const execute = () => years.put(tx, held, {...year, ...input}, 'planned')
  await insertOrRefuse({execute}, () => conflict('refusal.changed'))
}
