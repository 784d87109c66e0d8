import {type Caller, canSome, type Deps} from '#core'
import {literalMessage} from '#services/briefing'
import {buildSummaryTask, type Task} from '#services/tasks'
import {addDays, fiscalYearOf} from '#thai'
import {engagementPath} from '../../fieldwork/engagement/engagement.ts'
import {listEngagementsLedByAuditor} from '../../tasks/tasks.store.ts'
import {listAuditorSlotsStartingBy} from './schedule.store.ts'
import {scheduleYearPath} from './slot.ts'

/** An auditor's start page shows scheduled audit work this many days before the work begins. */
const daysAhead = 14

/**
 * Builds an auditor's reminders about scheduled audit work: work that starts soon, and work whose scheduled start has
 * passed although the engagement has not been started.
 */
export async function loadAuditScheduleTasks({db, clock}: Deps, {actor, ability}: Caller): Promise<Task[]> {
  if (!canSome(ability, 'work', 'Engagement')) return []
  if (actor.officialId === null) return []
  const today = clock.today()
  const slots = await listAuditorSlotsStartingBy(db, ability, actor.officialId, addDays(today, daysAhead))
  const soon = slots.filter(({fromDay}) => fromDay > today)
  const begun = slots.filter(({fromDay, startedOn}) => fromDay <= today && startedOn === null)
  const late = [...new Set(begun.map((row) => row.engagementId))]
  // Engagements that the auditor leads already have their own task, so they need no second notification.
  const led =
    late.length > 0 ? await listEngagementsLedByAuditor({db, ability, officialId: actor.officialId, today}) : []
  const isNamed = late.every((id) => led.some((engagement) => engagement.id === id && engagement.leads))
  const year = fiscalYearOf(today)
  const lateHref =
    late.length === 1 && late[0]
      ? engagementPath(late[0])
      : scheduleYearPath(year) + (begun.every(({fiscalYear}) => fiscalYear < year) ? '#earlier' : '')
  return [
    ...buildSummaryTask('schedule.tile.late', late.length, lateHref, {
      dueOn: begun[0]?.fromDay ?? null,
      items: late.flatMap((id) => {
        const slot = begun.find(({engagementId}) => engagementId === id)
        return slot ? {about: literalMessage(slot.title), form: engagementPath(id), dueOn: slot.fromDay} : []
      }),
      hasCalendarEntry: true,
      ...(isNamed && {notice: 'none'}),
    }),
    // Grouped by fiscal year, because in late September the upcoming slots can be in two years' schedules.
    ...[...Map.groupBy(soon, ({fromDay}) => fiscalYearOf(fromDay))].flatMap(([each, some]) =>
      buildSummaryTask('schedule.tile.soon', some.length, scheduleYearPath(each), {
        label: {key: 'schedule.tile.soon', values: {days: daysAhead}},
        ...(each !== year && {about: {key: 'list.ofYear', values: {year: each}}}),
        tone: 'info',
      }),
    ),
  ]
}
