// The tasks for duty items. Owners see their open items, and the year's editors see the items that are late or have no
// owner.
import {type Caller, can, canSome, type Deps} from '#core'
import {type BriefingContribution, literalMessage} from '#services/briefing'
import {buildSummaryTask, type Task, type TaskLoader} from '#services/tasks'
import {dutyItemPath, dutyItemSubject} from './duty.ts'
import {hasOpenDutyItems, listLateOrUnownedItems, listOpenItemsByAccount} from './item/summary.store.ts'
import {lateDutyItemsPath} from './tabs.ts'

export const dutyItemTasks: TaskLoader = async ({db}, {actor, ability}) => {
  if (!(await hasOpenDutyItems(db, {ownerId: actor.accountId}))) return []
  if (!can(ability, 'answer', dutyItemSubject, {ownerId: actor.accountId})) return []
  return (await listOpenItemsByAccount(db, {accountId: actor.accountId})).map(
    ({id, code, title, kind, fiscalYear, dueOn}) => ({
      label: {key: 'dutyItem.task', values: {code}},
      groupLabel: {key: 'dutyItem.tasks', values: {kind}},
      about: {key: 'dutyItem.taskOf', values: {title, kind, year: fiscalYear}},
      href: dutyItemPath(id),
      dueOn,
    }),
  )
}

export async function lateDutyItemTasks({db, clock}: Deps, {ability}: Caller): Promise<Task[]> {
  const today = clock.today()
  const items = await listLateOrUnownedItems(db, ability, 'edit', today)
  const dueOn = items.find((item) => item.dueOn !== null && item.dueOn < today)?.dueOn ?? null
  const named = items.map((item) => ({
    about: literalMessage(`${item.code} ${item.title}`),
    form: dutyItemPath(item.id),
    dueOn: item.dueOn !== null && item.dueOn < today ? item.dueOn : null,
  }))
  return buildSummaryTask('duty.tile', items.length, lateDutyItemsPath, {
    about: {key: 'duty.tileAbout'},
    dueOn,
    items: named,
  })
}

export async function lateDutiesBriefing({db, clock}: Deps, {ability}: Caller): Promise<BriefingContribution[]> {
  if (!canSome(ability, 'read', dutyItemSubject)) return []
  const today = clock.today()
  const items = (await listLateOrUnownedItems(db, ability, 'read', today))
    .filter(({dueOn}) => dueOn !== null && dueOn < today)
    .map(({id, code, title, dueOn}) => ({
      text: literalMessage(`${code} ${title}`),
      note: {key: 'monday.day', values: {day: dueOn ?? ''}},
      href: dutyItemPath(id),
    }))
  return [{part: 'late', count: items.length, list: 'monday.list.duties', href: lateDutyItemsPath, lines: items}]
}
