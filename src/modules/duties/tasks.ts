// The tasks for duty items. Owners see their open items, and the year's editors see the items that are late or have no
// owner.
import {type Caller, canSome, type Deps} from '#core'
import {asText, type BriefingNews} from '#services/briefing'
import {countTask, type ReadTasks, type Task} from '#services/tasks'
import {itemPath, itemSubject} from './duty.ts'
import {hasOpenItems, lagging, openItemsOf} from './item/standing.store.ts'
import {latePath} from './tabs.ts'

export const itemTasks: ReadTasks = async ({db}, {actor}) => {
  if (!(await hasOpenItems(db, {ownerId: actor.accountId}))) return []
  return (await openItemsOf(db, {accountId: actor.accountId})).map(({id, code, title, kind, fiscalYear, dueOn}) => ({
    label: {key: 'dutyItem.task', values: {code}},
    groupLabel: {key: 'dutyItem.tasks', values: {kind}},
    about: {key: 'dutyItem.taskOf', values: {title, kind, year: fiscalYear}},
    href: itemPath(id),
    dueOn,
  }))
}

export async function laggingTasks({db, clock}: Deps, {ability}: Caller): Promise<Task[]> {
  const today = clock.today()
  const items = await lagging(db, ability, 'edit', today)
  const dueOn = items.find((item) => item.dueOn !== null && item.dueOn < today)?.dueOn ?? null
  const named = items.map((item) => ({
    about: asText(`${item.code} ${item.title}`),
    form: itemPath(item.id),
    dueOn: item.dueOn !== null && item.dueOn < today ? item.dueOn : null,
  }))
  return countTask('duty.tile', items.length, latePath, {about: {key: 'duty.tileAbout'}, dueOn, items: named})
}

export async function briefingNews({db, clock}: Deps, {ability}: Caller): Promise<BriefingNews[]> {
  if (!canSome(ability, 'read', itemSubject)) return []
  const today = clock.today()
  const items = (await lagging(db, ability, 'read', today))
    .filter(({dueOn}) => dueOn !== null && dueOn < today)
    .map(({id, code, title, dueOn}) => ({
      text: asText(`${code} ${title}`),
      note: {key: 'monday.day', values: {day: dueOn ?? ''}},
      href: itemPath(id),
    }))
  return [{part: 'late', count: items.length, list: 'monday.list.duties', href: latePath, lines: items}]
}
