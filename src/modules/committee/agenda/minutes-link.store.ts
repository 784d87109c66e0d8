import {type Ability, type Reader, visible} from '#core'
import {isMeetingFromPaper, meetingPath, meetingSubject} from '../meeting/meeting.ts'
import {minutesPath, minutesSubject} from '../minutes/minutes.ts'
import type {AgendaItemTable} from '../tables.ts'

/**
 * Maps each item that confirms minutes to a link to those minutes. Minutes on paper link to their meeting's page, which
 * has the scan.
 */
export async function loadMinutesLinks(db: Reader, ability: Ability, items: readonly AgendaItemTable[]) {
  const confirming = items.filter(({sourceSubject}) => sourceSubject === meetingSubject)
  if (confirming.length === 0) return new Map<string, string>()
  const earlier = await db
    .selectFrom('meeting')
    .leftJoin('minutes', (on) =>
      on.onRef('minutes.meetingId', '=', 'meeting.id').on(visible(ability, 'read', minutesSubject, 'minutes')),
    )
    .select(['meeting.id', 'meeting.state', 'noticeSentOn', 'openedAt', 'minutes.id as minutesId'])
    .where(
      'meeting.id',
      'in',
      confirming.map(({sourceId}) => sourceId ?? ''),
    )
    .where(visible(ability, 'read', meetingSubject, 'meeting'))
    .execute()
  return new Map(
    confirming.flatMap(({id, sourceId}): [string, string][] => {
      const meeting = earlier.find((each) => each.id === sourceId)
      if (meeting?.minutesId) return [[id, minutesPath(meeting.id)]]
      return meeting && isMeetingFromPaper(meeting) ? [[id, meetingPath(meeting.id)]] : []
    }),
  )
}
