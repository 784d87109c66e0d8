// The secretary's page during a meeting: who is there, which item is open, and a button for each thing that can happen.

import {can} from '#core'
import {bangkokDateTime} from '#thai'
import {callout, confirmButton, formModel, type PageViewerContextWithActor, pageHead} from '#web'
import {agendaItemPath, agendaItemSubject} from '../agenda/agenda-item.ts'
import {isRecusalActive} from '../agenda/recusal.ts'
import {formatWithheldItemsNote} from '../agenda/withheld-item.ts'
import {committeeRequirementsOn} from '../committee/committee-kind.ts'
import {buildOneClickButton} from '../meeting/instant-button.ts'
import {isMeetingOver, meetingPath, meetingRoomPath} from '../meeting/meeting.ts'
import type {LiveMeeting} from '../meeting/meeting-file.ts'
import {meetingCrumbs} from '../meeting/meeting-reading.ts'
import {meetingBadge} from '../meeting/meetings.page.ts'
import {
  agendaItemBadge,
  describeItemOutcome,
  findPendingMinutesConfirmationPath,
  pickQuorumCounts,
} from '../meeting/now.page.ts'
import type {Seat} from '../meeting/seat.store.ts'
import {isPastMeetingUnrecorded, proceedingsPath} from '../proceedings/proceedings.ts'
import type {AgendaItemTable, MeetingReplyTable, MinutesTable} from '../tables.ts'
import {
  attendanceOfFinishedMeeting,
  calculateRoomQuorum,
  findOpenItemPresider,
  isDeferredAtMeetingEnd,
  isStillPresent,
  listAbsentSeats,
  listParticipants,
} from './sitting.ts'

/**
 * The data for the secretary's live page. `unconfirmed` lists the earlier minutes that items of this meeting were to
 * confirm.
 */
type RoomPageData = {
  sitting: LiveMeeting
  replies: readonly MeetingReplyTable[]
  unconfirmed: readonly MinutesTable[]
  restricted: ReadonlySet<string>
}

/**
 * Returns the current agenda item, whose text and buttons the page shows. An item that is secret or has recusals is
 * returned only once the secretary has started its discussion.
 */
export const findDisplayedItem = ({items, currentId}: LiveMeeting, restricted: ReadonlySet<string>) =>
  items.find(({id, state}) => id === currentId && (state === 'open' || !restricted.has(id)))

export function roomPage(
  {sitting, replies, unconfirmed, restricted}: RoomPageData,
  reader: PageViewerContextWithActor,
) {
  const {t} = reader
  const {row, items, recusals} = sitting
  const open = items.find(({state}) => state === 'open') ?? null
  const ownRecusals = open ? recusals.filter(({itemId}) => itemId === open.id) : []
  const then = attendanceOfFinishedMeeting(sitting, row)
  const quorum = calculateRoomQuorum(then?.room ?? sitting, ownRecusals)
  const participants = listParticipants(then?.room ?? sitting, ownRecusals)
  const presider = findOpenItemPresider(participants, open, row)
  const running = row.state === 'called' || row.state === 'open'
  const isEarly = row.state === 'called' && row.heldOn > reader.today
  const current = findDisplayedItem(sitting, restricted)
  const mayOpen = (item: AgendaItemTable) =>
    row.state === 'open' && !open && item.state === 'waiting' && mayEditItem(item, reader)
  return {
    ...pageHead(t('room.title'), ...meetingCrumbs(row, t)),
    address: meetingRoomPath(row.id),
    running,
    badge: meetingBadge(row, t),
    lead: t('room.lead', {number: row.number, year: row.year, committee: row.committeeName}),
    quorum: callout(
      quorum.holds ? 'good' : 'attention',
      then
        ? t(quorum.holds ? 'room.quorumHeld' : 'room.quorumFailed', {
            ...pickQuorumCounts(quorum),
            hour: formatClockTime(then.at),
          })
        : t(quorum.holds ? 'room.quorumHolds' : 'room.quorumShort', pickQuorumCounts(quorum)),
      presider
        ? t('room.presides', {name: presider.name})
        : participants.length > 0
          ? t('room.problem.noPresider')
          : null,
    ),
    choose:
      running && !presider && participants.length > 0
        ? participants.map((seat) => choosePresiderButton(row.id, seat, t))
        : [],
    members: sitting.seats.map((seat) => buildMemberRow(sitting, replies, seat, open, running && !isEarly, reader)),
    early: isEarly ? callout('info', t('memberActs.early', {day: row.heldOn})) : null,
    proceedings: isPastMeetingUnrecorded(row, reader.today) ? proceedingsNotice(row.id, t) : null,
    begin: row.state === 'called' && !isEarly ? startMeetingButtons(row.id, quorum.holds, t) : null,
    add: running ? `${meetingPath(row.id)}/items/new?part=5&from=room` : null,
    projector: running ? `${meetingPath(row.id)}/projector` : null,
    rollCall: running && !isEarly && listAbsentSeats(sitting).length > 0 ? `${meetingPath(row.id)}/roll-call` : null,
    current: current && mayEditItem(current, reader) ? buildCurrentItem(sitting, current, reader) : null,
    withheld: formatWithheldItemsNote(sitting.withheld, t),
    items: items
      .filter(({state}) => state !== 'withdrawn')
      .map((item) => ({
        href: agendaItemPath(item),
        place: sitting.numbers.get(item.id) ?? '',
        // A secret item's title is hidden, because other people can see this screen throughout the meeting.
        title: item.secrecy === 'open' ? item.title : t('agenda.enclosed'),
        badge: agendaItemBadge(item.state, t),
        outcome: describeItemOutcome(sitting, item.id, t),
        confirm: findPendingMinutesConfirmationPath(sitting, item, unconfirmed),
        noted: mayOpen(item) && item !== current && !restricted.has(item.id) ? closeItemButton(item, 'noted', t) : null,
        open: mayOpen(item)
          ? buildOneClickButton({action: `${agendaItemPath(item)}/opening`, label: t('room.openItem')}, t)
          : null,
      })),
    end: row.state === 'open' ? endMeetingButton(sitting, t) : null,
  }
}

const proceedingsNotice = (id: string, t: PageViewerContextWithActor['t']) => ({
  ...callout('info', t('proceedings.insteadOfRoom')),
  items: [{text: t('proceedings.title'), href: proceedingsPath(id)}],
})

/**
 * Whether the user may edit this item. A chair who stands in for the secretary may edit only the items that concern the
 * secretary.
 */
const mayEditItem = (item: AgendaItemTable, {ability}: PageViewerContextWithActor) =>
  can(ability, 'edit', agendaItemSubject, item)

const closeItemButton = (item: AgendaItemTable, as: 'noted' | 'deferred', t: PageViewerContextWithActor['t']) =>
  buildOneClickButton(
    {
      action: `${agendaItemPath(item)}/closing`,
      label: t(as === 'noted' ? 'room.noted' : 'room.deferred'),
      hidden: {as},
    },
    t,
  )

const choosePresiderButton = (id: string, {id: memberId, name}: Seat, t: PageViewerContextWithActor['t']) =>
  buildOneClickButton({action: `${meetingPath(id)}/presider`, label: t('room.choose', {name}), hidden: {memberId}}, t)

const startMeetingButtons = (id: string, holds: boolean, t: PageViewerContextWithActor['t']) => ({
  open: holds
    ? buildOneClickButton({action: `${meetingPath(id)}/opening`, label: t('room.open'), main: true}, t)
    : null,
  fail: holds
    ? null
    : confirmButton(
        {
          action: `${meetingPath(id)}/failure`,
          label: t('room.fail.label'),
          what: t('room.fail.what'),
          follows: [t('room.fail.follows')],
        },
        t,
      ),
})

function endMeetingButton({row, items}: LiveMeeting, t: PageViewerContextWithActor['t']) {
  const left = items.filter(isDeferredAtMeetingEnd).length
  return confirmButton(
    {
      action: `${meetingPath(row.id)}/ending`,
      label: t('room.end.label'),
      what: t('room.end.what'),
      follows: left > 0 ? [t('room.end.left', {count: left})] : [],
    },
    t,
  )
}

/** Formats a timestamp as a time without a date, since everything happens on the day of the meeting. */
const formatClockTime = (instant: string): string => bangkokDateTime(instant).slice(-5)

function buildMemberRow(
  sitting: LiveMeeting,
  replies: readonly MeetingReplyTable[],
  seat: Seat,
  open: AgendaItemTable | null,
  running: boolean,
  reader: PageViewerContextWithActor,
) {
  const {t} = reader
  const {row, stays, recusals} = sitting
  const own = stays.filter(({memberId}) => memberId === seat.id)
  const now = own.find(isStillPresent)
  const out =
    open && recusals.some((each) => each.itemId === open.id && each.memberId === seat.id && isRecusalActive(each))
  const reply = replies.find(({memberId}) => memberId === seat.id)
  const substitute = (now ?? own.findLast((stay) => stay.substitute !== null))?.substitute
  const path = meetingPath(row.id)
  const hidden = {memberId: seat.id}
  return {
    id: seat.id,
    name: seat.name,
    capacity: t(`committee.capacity.${seat.capacity}`),
    substitute: substitute ? t('room.substituted', {name: substitute}) : null,
    badge: out
      ? {tone: 'attention', label: t('room.out')}
      : now
        ? {tone: 'good', label: t('room.there')}
        : isMeetingOver(row)
          ? {tone: own.length > 0 ? 'good' : 'neutral', label: t(own.length > 0 ? 'room.came' : 'room.stayedAway')}
          : {tone: 'neutral', label: t(reply ? `room.reply.${reply.answer}` : 'room.notThere')},
    times: own.map(({arrivedAt, leftAt}) =>
      leftAt === null
        ? t('room.since', {hour: formatClockTime(arrivedAt)})
        : t('room.fromTo', {from: formatClockTime(arrivedAt), to: formatClockTime(leftAt)}),
    ),
    arrive:
      running && !now ? buildOneClickButton({action: `${path}/arrivals`, label: t('room.arrive'), hidden}, t) : null,
    joinOnline:
      running && !now && row.electronic === 1
        ? buildOneClickButton(
            {action: `${path}/arrivals`, label: t('room.joinOnline'), hidden: {...hidden, online: 'yes'}},
            t,
          )
        : null,
    depart:
      running && now ? buildOneClickButton({action: `${path}/departures`, label: t('room.depart'), hidden}, t) : null,
    substitutes:
      running && !now && committeeRequirementsOn(row.committeeKind, row.heldOn).substitutes
        ? `${path}/substitutes?member=${seat.id}`
        : null,
  }
}

function buildCurrentItem(sitting: LiveMeeting, item: AgendaItemTable, {t}: PageViewerContextWithActor) {
  const path = agendaItemPath(item)
  const out = sitting.recusals
    .filter((each) => each.itemId === item.id && isRecusalActive(each))
    .map(({memberId, ground}) => ({
      name: sitting.seats.find(({id}) => id === memberId)?.name ?? '',
      ground: t(`meeting.ground.${ground}`),
    }))
  return {
    href: path,
    place: sitting.numbers.get(item.id) ?? '',
    title: item.title,
    since: item.openedAt === null ? t('room.upNext') : t('room.since', {hour: formatClockTime(item.openedAt)}),
    proposal: item.proposal,
    out,
    recuse: `${path}/recusals`,
    vote: `${path}/resolution`,
    noted: closeItemButton(item, 'noted', t),
    deferred: closeItemButton(item, 'deferred', t),
    putBack:
      item.state === 'open'
        ? buildOneClickButton({action: `${path}/opening/removal`, label: t('room.putBack')}, t)
        : null,
    notes: buildNotesForm(item, t),
  }
}

/**
 * Builds the form for an item's discussion notes. They are autosaved, and the button saves them in a browser without
 * JavaScript.
 */
const buildNotesForm = (item: AgendaItemTable, t: PageViewerContextWithActor['t']) => ({
  action: `${agendaItemPath(item)}/discussion`,
  version: item.version,
  kept: item.discussion === null ? null : t('room.notesKept'),
  form: formModel(
    {
      fields: [
        {name: 'discussion', kind: 'textarea', label: 'room.notes', help: 'room.notesHelp', optional: true, rows: 8},
      ],
      submission: null,
    },
    {discussion: item.discussion ?? ''},
    [],
    t,
  ),
})
