import {type Caller, canSome, type Deps} from '#core'
import type {Tile} from '#services/tasks'
import {addDays, fiscalYearOf} from '#thai'
import {engagementPath} from '../engagement/engagement.ts'
import {engagementsLed} from '../tasks/tasks.store.ts'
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
  const begun = slots.filter(({fromDay, startedOn}) => fromDay <= today && startedOn === null)
  const late = [...new Set(begun.map((row) => row.engagementId))]
  // an engagement that he leads is among his tasks already
  const led = late.length > 0 ? await engagementsLed({db, ability, officialId: actor.officialId, today}) : []
  const isNamed = late.every((id) => led.some((engagement) => engagement.id === id && engagement.leads))
  const year = scheduleOf(fiscalYearOf(today))
  return [
    ...(late.length > 0
      ? [
          {
            label: {key: 'schedule.tile.late'},
            count: late.length,
            href: late.length === 1 && late[0] ? engagementPath(late[0]) : year,
            tone: 'due' as const,
            dueOn: begun[0]?.fromDay ?? null,
            ...(isNamed && {notice: 'none' as const}),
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
