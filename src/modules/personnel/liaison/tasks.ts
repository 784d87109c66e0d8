import {type Caller, canSome, type Deps} from '#core'
import {sum} from '#lib'
import {asText} from '#services/briefing'
import {countTask, readItems, type Task} from '#services/tasks'
import {writtenOrder} from '../order/order.ts'
import {countDifferences} from './comparison.store.ts'
import {cachedOrdersToKey} from './keying.store.ts'
import {lettersToAnswer} from './letter.store.ts'
import {keyingOfDifferences, keyingOfOrder, keyingPath, letterPath} from './liaison.ts'

export async function keyingTasks({db}: Deps, {ability}: Caller): Promise<Task[]> {
  const [orders, differences] = await Promise.all([
    canSome(ability, 'draft', 'Order') ? cachedOrdersToKey(db, ability) : [],
    canSome(ability, 'edit', 'Comparison') ? countDifferences(db, ability, {state: 'toKey'}) : [],
  ])
  const toKey = sum(differences.map(({count}) => count))
  const named = await readItems(orders.length, async () =>
    orders
      .toSorted((one, other) => one.effectiveOn.localeCompare(other.effectiveOn) || one.id.localeCompare(other.id))
      .map((order) => ({
        about: asText([writtenOrder(order), order.subject].filter(Boolean).join(' · ')),
        form: keyingOfOrder(order.id),
      })),
  )
  return [
    ...countTask('liaison.tile.orders', orders.length, keyingPath, named),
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
