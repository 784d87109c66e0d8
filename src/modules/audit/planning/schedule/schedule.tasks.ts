import {canSome} from '#core'
import {literalMessage} from '#services/briefing'
import {audienceWithPermission, buildSummaryTask, defineTaskSource} from '#services/tasks'
import {fiscalYearOf} from '#thai'
import {engagementPath} from '../../fieldwork/engagement/engagement.ts'
import {listBegunAuditorSlots} from './schedule.store.ts'
import {scheduleYearPath} from './slot.ts'

/**
 * Reminds a team member of engagements that have not been started although the member's scheduled days have begun. The
 * lead is left out, because the lead's own task already has the start date.
 */
export const lateStartTasks = defineTaskSource(
  audienceWithPermission('work', 'Engagement'),
  async (deps, {actor, ability}) => {
    const {officialId} = actor
    if (officialId === null || !canSome(ability, 'work', 'Engagement')) return []
    const today = deps.clock.today()
    const begun = (await listBegunAuditorSlots(deps.db, ability, {officialId, today})).filter(
      ({startedOn, leads}) => startedOn === null && !Number(leads),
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
  },
)
