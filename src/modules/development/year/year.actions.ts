import {insertOrRejectDuplicate, type Tx} from '#core'
import {conflict} from '#lib'
import {field, type Input} from '#web'
import {type DevelopmentYearKey, findDevelopmentYear, readDevelopmentPlanApprovals} from './year.store.ts'
import {assertDevelopmentYearOpen, developmentYearSubject, developmentYears} from './year.ts'

export const developmentYearFields = {
  aims: field.textarea(8000, {rows: 6}),
  budget: field.money({zero: true}),
  staffBudget: field.money({}, {help: 'development.help', optional: true}),
  approvedOn: field.actDay({optional: true}),
}

/** Writes the aims and the budget of a year. @throws Refusal forbidden, conflict */
export async function saveDevelopmentYear(
  tx: Tx,
  year: DevelopmentYearKey,
  input: Input<typeof developmentYearFields>,
  version: number,
): Promise<void> {
  tx.require('edit', developmentYearSubject, year)
  await assertDevelopmentYearOpen(tx.db, year)
  if ((await readDevelopmentPlanApprovals(tx.db, year)).open) throw conflict('development.problem.proposed')
  const existing = await findDevelopmentYear(tx.db, year)
  const locked = existing && (await developmentYears.locked(tx, existing.id, version))
  const execute = () => developmentYears.put(tx, locked, {...year, ...input}, 'planned')
  await insertOrRejectDuplicate({execute}, () => conflict('refusal.changed'))
}
