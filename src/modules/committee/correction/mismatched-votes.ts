import {type Deps, type Reader, systemActor} from '#core'
import {orNotFound, pluckIds} from '#lib'
import {visibleMeeting} from '../meeting/meeting.store.ts'
import {loadLiveMeeting} from '../meeting/meeting-file.ts'
import {listBallotsOfResolutions} from '../minutes/minutes.store.ts'
import {listClosedItemParticipants} from '../room/sitting.ts'

/**
 * Finds the items whose votes do not match the attendance. Returns only IDs and numbers, because the user may be
 * recused from some items.
 */
export async function findMismatchedVotes(deps: Deps, db: Reader, meetingId: string) {
  const ability = await deps.abilityOf(systemActor, db)
  const row = orNotFound(await visibleMeeting(db, ability, meetingId))
  const sitting = await loadLiveMeeting({db}, row, {ability})
  const resolutionIds = pluckIds(sitting.resolutions)
  const ballots = await listBallotsOfResolutions(db, resolutionIds)
  const items = sitting.items.filter((item) => {
    const vote = sitting.resolutions.find(({itemId}) => itemId === item.id)
    const participantIds = listClosedItemParticipants(sitting, item, sitting.recusals).map(({id}) => id)
    const hasAbsentVoter = ballots.some((it) => it.resolutionId === vote?.id && !participantIds.includes(it.memberId))
    return vote && (vote.present !== participantIds.length || hasAbsentVoter)
  })
  return {ids: pluckIds(items), numbers: items.map(({id}) => sitting.numbers.get(id)).join(', ')}
}
