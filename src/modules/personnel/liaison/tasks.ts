import {type Caller, can, canSome, type Deps} from '#core'
import {sumCounts} from '#lib'
import {literalMessage} from '#services/briefing'
import {
  audienceWithPermission,
  buildSummaryTask,
  defineDeadlineSource,
  loadTaskItems,
  summariseAsOneLine,
  type Task,
} from '#services/tasks'
import {formatOrderNumber} from '../order/order.ts'
import {countDifferences} from './comparison.store.ts'
import {countOrdersAwaitingDataEntry} from './keying.store.ts'
import {listUnansweredCommissionLetters} from './letter.store.ts'
import {
  commissionLetterPath,
  commissionLettersPath,
  differencesExternalEntryPath,
  externalEntryPath,
  orderExternalEntryPath,
} from './liaison.ts'

export async function externalEntryTasks({db}: Deps, {ability}: Caller): Promise<Task[]> {
  const [orders, differences] = await Promise.all([
    canSome(ability, 'draft', 'Order') ? countOrdersAwaitingDataEntry(db, ability) : null,
    canSome(ability, 'edit', 'Comparison') ? countDifferences(db, ability, {state: 'toKey'}) : [],
  ])
  const toKey = sumCounts(differences.map(({count}) => count))
  const orderCount = orders?.count ?? 0
  const named = await loadTaskItems(orderCount, async () =>
    ((await orders?.loadPage(0, orderCount)) ?? []).map((order) => ({
      about: literalMessage([formatOrderNumber(order), order.subject].filter(Boolean).join(' · ')),
      form: orderExternalEntryPath(order.id),
    })),
  )
  return [
    ...buildSummaryTask('liaison.tile.orders', orderCount, externalEntryPath, named),
    ...buildSummaryTask('liaison.tile.differences', toKey, differencesExternalEntryPath),
  ]
}

export const commissionLetterDeadlines = defineDeadlineSource(audienceWithPermission('edit', 'CommissionLetter'), {
  list: ({db}) => listUnansweredCommissionLetters(db),
  toTasks: (_, {ability}, open) =>
    open
      .filter((letter) => can(ability, 'edit', 'CommissionLetter', letter))
      .map(({id, number, title, dueOn}) => ({
        label: {key: 'commissionLetter.task'},
        about: {key: 'commissionLetter.taskAbout', values: {number, title}},
        href: commissionLetterPath(id),
        form: `${commissionLetterPath(id)}/answer`,
        isAboutPublic: true,
        dueOn,
      })),
  summariseOverdue: (_, {ability}, overdue) =>
    summariseAsOneLine(
      'commissionLetter.unanswered',
      commissionLettersPath,
      overdue.filter((letter) => can(ability, 'read', 'CommissionLetter', letter)).length,
    ),
})
