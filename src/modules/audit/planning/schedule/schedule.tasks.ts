import {type Caller, canSome, type Deps} from '#core'
import {literalMessage} from '#services/briefing'
import {audienceWithPermission, buildSummaryTask, defineFigureSource, defineTaskSource} from '#services/tasks'
import {addDays, fiscalYearOf} from '#thai'
import {engagementPath} from '../../fieldwork/engagement/engagement.ts'
import {listAuditorSlotsStartingBy} from './schedule.store.ts'
import {scheduleYearPath} from './slot.ts'

/** Scheduled work is counted as starting soon this many days before it begins. */
const daysAhead = 14

const auditors = audienceWithPermission('work', 'Engagement')

async function listOwnSlots({db, clock}: Deps, caller: Caller) {
  const {officialId} = caller.actor
  const today = clock.today()
  if (officialId === null || !canSome(caller.ability, 'work', 'Engagement')) return []
  return listAuditorSlotsStartingBy(db, caller.ability, {officialId, today, until: addDays(today, daysAhead)})
}

/**
 * Reminds a team member of engagements that have not been started although the member's scheduled days have begun. The
 * lead is left out, because the lead's own task already has the start date.
 */
const lateStarts = defineTaskSource(auditors, async (deps, caller) => {
  const today = deps.clock.today()
  const begun = (await listOwnSlots(deps, caller)).filter(
    ({fromDay, startedOn, leads}) => fromDay <= today && startedOn === null && !Number(leads),
  )
  const late = [...Map.groupBy(begun, ({engagementId}) => engagementId).values()].map((slots) => slots[0]!)
  const [first] = late
  if (!first) return []
  const year = fiscalYearOf(today)
  const href =
    late.length === 1
      ? engagementPath(first.engagementId)
      : scheduleYearPath(year) + (late.every(({fiscalYear}) => fiscalYear < year) ? '#earlier' : '')
  return buildSummaryTask('schedule.tile.late', late.length, href, {
    dueOn: first.fromDay,
    items: late.map(({engagementId, title, fromDay}) => ({
      about: literalMessage(title),
      form: engagementPath(engagementId),
      dueOn: fromDay,
    })),
    hasCalendarEntry: true,
  })
})

/** Counts the slots that start soon, by fiscal year, because in late September they can be in two years' schedules. */
const upcomingSlots = defineFigureSource(auditors, async (deps, caller) => {
  const today = deps.clock.today()
  const soon = (await listOwnSlots(deps, caller)).filter(({fromDay}) => fromDay > today)
  return [...Map.groupBy(soon, ({fromDay}) => fiscalYearOf(fromDay))].flatMap(([year, slots]) =>
    buildSummaryTask('schedule.tile.soon', slots.length, scheduleYearPath(year), {
      label: {key: 'schedule.tile.soon', values: {days: daysAhead}},
      ...(year !== fiscalYearOf(today) && {about: {key: 'list.ofYear', values: {year}}}),
      tone: 'info',
    }),
  )
})

export const scheduleTaskSources = [lateStarts, upcomingSlots]
