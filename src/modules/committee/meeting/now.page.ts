// The live page of a meeting, for members who follow the meeting on their own screens.
import {type PageViewerContextWithActor, pageHead} from '#web'
import {agendaItemPath, agendaItemTones} from '../agenda/agenda-item.ts'
import {minutesPath} from '../minutes/minutes.ts'
import {proceedingsPath} from '../proceedings/proceedings.ts'
import {formatVoteCount, hasVoteCount} from '../resolution/resolution-wording.ts'
import {calculateRoomQuorum} from '../room/sitting.ts'
import type {AgendaItemTable, MinutesTable} from '../tables.ts'
import {meetingPath} from './meeting.ts'
import type {LiveMeeting} from './meeting-file.ts'
import {meetingCrumbs} from './meeting-reading.ts'
import {meetingBadge} from './meetings.page.ts'

export const agendaItemBadge = (state: keyof typeof agendaItemTones, t: PageViewerContextWithActor['t']) => ({
  tone: agendaItemTones[state],
  label: t(`agenda.state.${state}`),
})

/** Returns a sentence that says how an agenda item was decided, or null if it has no resolution. */
export function describeItemOutcome(
  {resolutions}: Pick<LiveMeeting, 'resolutions'>,
  itemId: string,
  t: PageViewerContextWithActor['t'],
) {
  const found = resolutions.find((each) => each.itemId === itemId)
  if (!found) return null
  return hasVoteCount(found) ? formatVoteCount(found, t) : t(`resolution.outcome.${found.way}`)
}

/**
 * An agenda item can ask the meeting to confirm an earlier meeting's minutes. If that resolution passed but the minutes
 * are not yet marked as confirmed, returns the path of the next step: sending or correcting them. Otherwise returns
 * null.
 */
export function findPendingMinutesConfirmationPath(
  {resolutions}: Pick<LiveMeeting, 'resolutions'>,
  {id, sourceId}: AgendaItemTable,
  unconfirmed: readonly MinutesTable[],
): string | null {
  const carried = resolutions.some((each) => each.itemId === id && each.carried === 1)
  const minutes = carried ? unconfirmed.find(({meetingId}) => meetingId === sourceId) : undefined
  if (!minutes) return null
  return minutes.state === 'sent' ? proceedingsPath(minutes.meetingId) : minutesPath(minutes.meetingId)
}

export function buildLiveMeetingStatus(sitting: LiveMeeting, {t}: PageViewerContextWithActor) {
  const {row, items, numbers, recusals} = sitting
  const open = items.find(({state}) => state === 'open')
  const current = items.find(({id}) => id === sitting.currentId)
  // A user who cannot see the open item gets no quorum count, because the count would reveal other members' recusals.
  const isWithheld = sitting.isItemOpen && !open
  const waits = isWithheld
    ? t('room.withoutYou', {number: numbers.get(sitting.currentId ?? '') ?? ''})
    : t('room.betweenItems')
  const quorum = calculateRoomQuorum(sitting, open ? recusals.filter(({itemId}) => itemId === open.id) : [])
  const last = items
    .filter(({state, closedAt}) => closedAt !== null && (state === 'decided' || state === 'noted'))
    .sort((a, b) => ((a.closedAt ?? '') < (b.closedAt ?? '') ? 1 : -1))[0]
  const itemRow = (item: (typeof items)[number]) => ({
    href: agendaItemPath(item),
    place: numbers.get(item.id) ?? '',
    title: item.title,
  })
  return {
    address: `${meetingPath(row.id)}/now`,
    goesOn: row.state === 'open',
    badge: meetingBadge(row, t),
    open: open ? itemRow(open) : null,
    current: current ? itemRow(current) : null,
    waits: row.state === 'open' && !current ? waits : null,
    quorum:
      row.state === 'open' && !isWithheld
        ? t(quorum.holds ? 'room.quorumHolds' : 'room.quorumShort', pickQuorumCounts(quorum))
        : null,
    last: last
      ? {...itemRow(last), outcome: describeItemOutcome(sitting, last.id, t) ?? t(`agenda.state.${last.state}`)}
      : null,
  }
}

export const pickQuorumCounts = ({entitled, present, needed}: ReturnType<typeof calculateRoomQuorum>) => ({
  entitled,
  present,
  needed,
})

export function liveMeetingPage(sitting: LiveMeeting, reader: PageViewerContextWithActor) {
  return {
    ...pageHead(reader.t('room.now'), ...meetingCrumbs(sitting.row, reader.t)),
    now: buildLiveMeetingStatus(sitting, reader),
  }
}
