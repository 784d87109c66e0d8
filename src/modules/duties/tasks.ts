// The deadlines of duty items. Owners see their open items, and the year's editors see the items that are late or have no
// owner.
import {can, canSome} from '#core'
import {literalMessage} from '#services/briefing'
import type {DeadlineList, Task} from '#services/tasks'
import {dutyItemPath, dutyItemSubject} from './duty.ts'
import {listOpenDutyItems, type OpenDutyItem} from './item/summary.store.ts'
import {isDutyItemOverdue, isDutyItemUnowned} from './item/summary.ts'
import {lateDutyItemsPath} from './tabs.ts'

const buildOwnerTask = ({id, code, title, kind, fiscalYear, dueOn}: OpenDutyItem): Task => ({
  label: {key: 'dutyItem.task', values: {code}},
  groupLabel: {key: 'dutyItem.tasks', values: {kind}},
  about: {key: 'dutyItem.taskOf', values: {title, kind, year: fiscalYear}},
  href: dutyItemPath(id),
  dueOn,
})

const buildEditorTask = (key: string, {id, code, title, kind, fiscalYear, dueOn}: OpenDutyItem): Task => ({
  label: {key},
  about: {key: 'dutyItem.taskOf', values: {title: `${code} ${title}`, kind, year: fiscalYear}},
  href: dutyItemPath(id),
  dueOn,
})

export const dutyItemDeadlines: DeadlineList<OpenDutyItem> = {
  list: ({db}) => listOpenDutyItems(db),

  toTasks({clock}, {actor, ability}, open) {
    const today = clock.today()
    const isEditor = canSome(ability, 'edit', dutyItemSubject)
    return open.flatMap((item) => {
      if (item.ownerId === actor.accountId && can(ability, 'answer', dutyItemSubject, item)) return buildOwnerTask(item)
      const key = isDutyItemOverdue(item, today) ? 'duty.tile' : isDutyItemUnowned(item) && 'duty.assignTask'
      return key && isEditor && can(ability, 'edit', dutyItemSubject, item) ? buildEditorTask(key, item) : []
    })
  },

  summariseOverdue(_deps, {ability}, overdue) {
    const lines = overdue
      .filter((item) => can(ability, 'read', dutyItemSubject, item))
      .map(({id, code, title, dueOn}) => ({
        text: literalMessage(`${code} ${title}`),
        note: {key: 'monday.day', values: {day: dueOn}},
        href: dutyItemPath(id),
      }))
    return [{count: lines.length, list: 'monday.list.duties', href: lateDutyItemsPath, lines}]
  },
}
