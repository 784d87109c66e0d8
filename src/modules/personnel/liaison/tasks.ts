import {type Caller, canSome, type Deps} from '#core'
import {sum} from '#lib'
import {countTask, type Task} from '#services/tasks'
import {countDifferences} from './comparison.store.ts'
import {countOrdersToKey} from './keying.store.ts'
import {lettersToAnswer} from './letter.store.ts'
import {keyingOfDifferences, keyingPath, letterPath} from './liaison.ts'

export async function keyingTasks({db}: Deps, {ability}: Caller): Promise<Task[]> {
  const [orders, differences] = await Promise.all([
    canSome(ability, 'draft', 'Order') ? countOrdersToKey(db, ability) : 0,
    canSome(ability, 'edit', 'Comparison') ? countDifferences(db, ability, {state: 'toKey'}) : [],
  ])
  const toKey = sum(differences.map(({count}) => count))
  return [
    ...countTask('liaison.tile.orders', orders, keyingPath),
    ...countTask('liaison.tile.differences', toKey, keyingOfDifferences),
  ]
}

export async function letterTasks({db}: Deps, {ability}: Caller): Promise<Task[]> {
  if (!canSome(ability, 'edit', 'CommissionLetter')) return []
  const rows = await lettersToAnswer(db, ability)
  return rows.map(({id, number, title, dueOn}) => ({
    label: {key: 'commissionLetter.task'},
    about: {key: 'commissionLetter.taskAbout', values: {number, title}},
    href: letterPath(id),
    form: `${letterPath(id)}/answer`,
    isAboutPublic: true,
    dueOn,
  }))
}
