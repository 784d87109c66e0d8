import {type Caller, canSome, type Deps} from '#core'
import type {Tile} from '#services/tasks'
import {addDays, fiscalYearOf} from '#thai'
import {engagementPath} from '../engagement/engagement.ts'
import {ownSlots} from './schedule.store.ts'
import {scheduleOf} from './slot.ts'

/** How many days before its first day a slot appears on the start page. */
const daysAhead = 14

/** An auditor's own slots that begin soon, and those that have begun although the engagement has not. */
export async function scheduleTiles({db, clock}: Deps, {actor, ability}: Caller): Promise<Tile[]> {
  if (actor.officialId === null || !canSome(ability, 'work', 'Engagement')) return []
  const today = clock.today()
  const slots = await ownSlots(db, ability, actor.officialId, addDays(today, daysAhead))
  const soon = slots.filter(({fromDay}) => fromDay > today)
  const late = [
    ...new Set(
      slots.filter(({fromDay, startedOn}) => fromDay <= today && startedOn === null).map((row) => row.engagementId),
    ),
  ]
  const year = scheduleOf(fiscalYearOf(today))
  return [
    ...(late.length > 0
      ? [
          {
            label: {key: 'schedule.tile.late'},
            count: late.length,
            href: late.length === 1 && late[0] ? engagementPath(late[0]) : year,
            tone: 'due' as const,
          },
        ]
      : []),
    ...(soon.length > 0
      ? [
          {
            label: {key: 'schedule.tile.soon', values: {days: daysAhead}},
            count: soon.length,
            href: scheduleOf(fiscalYearOf(soon[0]?.fromDay ?? today)),
            tone: 'info' as const,
          },
        ]
      : []),
  ]
}
