import {type Caller, type Deps, listEnabledModules} from '#core'
import {buildSummaryTask, type TaskLoader} from '#services/tasks'
import {listReceivedReminders} from './reminder.store.ts'
import {firstRecentReminderDay, remindersPath} from './reminder.ts'

/** Lists the latest reminder of each record that the person still has to act on, newest first. */
export async function listOpenReminders(deps: Deps, person: Pick<Caller, 'actor' | 'ability'>) {
  const {db} = deps
  const today = deps.clock.today()
  const received = await listReceivedReminders(db, person.actor.accountId ?? '', firstRecentReminderDay(today))
  const byKind = [...Map.groupBy(received, ({kind}) => kind)].map(async ([name, reminders]) => {
    const kind = await listEnabledModules(deps, person)
      .find((module) => module.reminders?.[name])
      ?.reminders?.[name]?.()
    if (!kind) return []
    const latest = new Map(reminders.map((reminder) => [reminder.recordId, reminder]))
    const owed = await kind.listOwed({deps, db, today}, person, [...latest.keys()])
    return owed.map((record) => ({...latest.get(record.id)!, kind, record}))
  })
  return (await Promise.all(byKind)).flat().sort((one, other) => (one.id < other.id ? 1 : -1))
}

/** One row stands for all reminders. The records have their own tasks, so the navigation does not count this row. */
export const reminderTasks: TaskLoader = async (deps, caller) => {
  const open = await listOpenReminders(deps, caller)
  const [newest] = open
  if (!newest) return []
  return buildSummaryTask('reminder.task', open.length, remindersPath, {
    about: {key: 'reminder.from', values: {names: [...new Set(open.map(({senderName}) => senderName))].join(', ')}},
    kind: 'request',
    cameOn: newest.sentOn,
    latest: newest.id,
    notice: 'asked',
    isReminder: true,
    // Any of the records may be secret.
    unlisted: true,
  })
}
