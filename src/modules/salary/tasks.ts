import {type Caller, canSome, type Deps} from '#core'
import type {Task} from '#services/tasks'
import {rounds} from './round/round.store.ts'
import {isOfEmployees, roundPath} from './round/round.ts'

/** A round waits for HR until its percentages are published and the payer has his list. */
export async function salaryTasks({db}: Deps, {ability}: Caller): Promise<Task[]> {
  if (!canSome(ability, 'edit', 'SalaryRound')) return []
  const underWay = await rounds
    .all(db, ability)
    .where((where) => where.or([where('publishedOn', 'is', null), where('sentToPayerOn', 'is', null)]))
    .execute()
  return underWay.map((round) => ({
    label: {key: `salaryRound.task.${round.state}`},
    about: {key: `salaryRound.${isOfEmployees(round) ? 'nameOfEmployees' : 'name'}`, values: {day: round.effectiveOn}},
    href: roundPath(round.id),
    dueOn: null,
  }))
}
