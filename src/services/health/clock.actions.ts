import {type Caller, can, type Deps, transact} from '#core'
import {forbidden, hasClockJumped, invalidField, newId, setTrustedTime} from '#lib'
import {bangkokDay, type Day} from '#thai'
import {storeTrustedTime} from './clock.store.ts'
import {evaluateSystemClock, findBuddhistEraClockProblem, getSystemAndTrustedTime} from './clock.ts'

/**
 * Accepts the system clock after a time jump. The user enters `day` from a calendar, so that a wrong clock is not
 * confirmed by a careless click.
 * @throws Refusal forbidden; invalid if `day` differs from the system date
 */
export async function confirmSystemDate(deps: Deps, caller: Caller, day: Day): Promise<void> {
  if (!can(caller.ability, 'confirm', 'Health', {})) throw forbidden()
  const {now, last} = getSystemAndTrustedTime()
  const era = findBuddhistEraClockProblem()
  if (era) throw invalidField('day', era.key, era.values)
  if (day !== bangkokDay(now)) throw invalidField('day', 'health.clock.otherDay', {now})
  if (!hasClockJumped()) return
  // Trust the new time first, so that the event is stamped with it.
  setTrustedTime(Date.parse(now))
  await transact(deps, caller, async (tx) => {
    await storeTrustedTime(tx.db, now)
    tx.record({
      type: 'health.clock.confirmed',
      subject: 'Health',
      subjectId: newId(),
      before: {day: bangkokDay(last)},
      after: {day},
      alert: {key: 'health.clock.alert', values: {now, last}},
    })
  }).finally(() => evaluateSystemClock(deps.db))
}
