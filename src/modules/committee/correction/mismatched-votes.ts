import {type Deps, type Reader, system} from '#core'
import {idsOf, orNotFound} from '#lib'
import {visibleMeeting} from '../meeting/meeting.store.ts'
import {readSitting} from '../meeting/meeting-file.ts'
import {ballotsOfMany} from '../minutes/minutes.store.ts'
import {tookPart} from '../room/sitting.ts'

/**
 * Finds the items whose votes do not match the attendance. Returns only IDs and numbers, because the user may be
 * recused from some items.
 */
export async function mismatchedVotes(deps: Deps, db: Reader, meetingId: string) {
  const ability = await deps.abilityOf(system, db)
  const row = orNotFound(await visibleMeeting(db, ability, meetingId))
  const sitting = await readSitting({db}, row, {ability})
  const resolutionIds = idsOf(sitting.resolutions)
  const ballots = await ballotsOfMany(db, resolutionIds)
  const items = sitting.items.filter((item) => {
    const vote = sitting.resolutions.find(({itemId}) => itemId === item.id)
    const there = tookPart(sitting, item, sitting.recusals).map(({id}) => id)
    const hasAbsentVoter = ballots.some((it) => it.resolutionId === vote?.id && !there.includes(it.memberId))
    return vote && (vote.present !== there.length || hasAbsentVoter)
  })
  return {ids: idsOf(items), numbers: items.map(({id}) => sitting.numbers.get(id)).join(', ')}
}
