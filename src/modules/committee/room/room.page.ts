// The secretary's page during a meeting: who is there, which item is open, and a button for each thing that can happen.

import {can} from '#core'
import {bangkokMinute} from '#thai'
import {callout, confirmButton, formModel, type PersonalReader, pageHead} from '#web'
import {itemPath, itemSubject} from '../agenda/agenda-item.ts'
import {isOut} from '../agenda/recusal.ts'
import {withheldIn} from '../agenda/withheld-item.ts'
import {kindOn} from '../committee/committee-kind.ts'
import {isOver, meetingPath, roomPath} from '../meeting/meeting.ts'
import type {Sitting} from '../meeting/meeting-file.ts'
import {meetingCrumbs} from '../meeting/meeting-reading.ts'
import {meetingBadge} from '../meeting/meetings.page.ts'
import {confirmationOf, itemBadge, outcomeOf, quorumValues} from '../meeting/now.page.ts'
import {press} from '../meeting/press.ts'
import type {Seat} from '../meeting/seat.store.ts'
import {isTypedLater, proceedingsPath} from '../proceedings/proceedings.ts'
import type {AgendaItemTable, MeetingReplyTable, MinutesTable} from '../tables.ts'
import {absentFrom, isThere, isUndecided, presiderOver, quorumIn, roomThen, takingPart} from './sitting.ts'

/**
 * The data for the secretary's live page. `unconfirmed` lists the earlier minutes that items of this meeting were to
 * confirm.
 */
type RoomPageData = {
  sitting: Sitting
  replies: readonly MeetingReplyTable[]
  unconfirmed: readonly MinutesTable[]
  restricted: ReadonlySet<string>
}

/**
 * Returns the current item, whose text and buttons the page shows. A restricted item is returned only after it has been
 * opened.
 */
export const itemAtHand = ({items, currentId}: Sitting, restricted: ReadonlySet<string>) =>
  items.find(({id, state}) => id === currentId && (state === 'open' || !restricted.has(id)))

export function roomPage({sitting, replies, unconfirmed, restricted}: RoomPageData, reader: PersonalReader) {
  const {t} = reader
  const {row, items, recusals} = sitting
  const open = items.find(({state}) => state === 'open') ?? null
  const ownRecusals = open ? recusals.filter(({itemId}) => itemId === open.id) : []
  const then = roomThen(sitting, row)
  const quorum = quorumIn(then?.room ?? sitting, ownRecusals)
  const there = takingPart(then?.room ?? sitting, ownRecusals)
  const presider = presiderOver(there, open, row)
  const running = row.state === 'called' || row.state === 'open'
  const isEarly = row.state === 'called' && row.heldOn > reader.today
  const current = itemAtHand(sitting, restricted)
  const mayOpen = (item: AgendaItemTable) =>
    row.state === 'open' && !open && item.state === 'waiting' && mayEditItem(item, reader)
  return {
    ...pageHead(t('room.title'), ...meetingCrumbs(row, t)),
    address: roomPath(row.id),
    running,
    badge: meetingBadge(row, t),
    lead: t('room.lead', {number: row.number, year: row.year, committee: row.committeeName}),
    quorum: callout(
      quorum.holds ? 'good' : 'attention',
      then
        ? t(quorum.holds ? 'room.quorumHeld' : 'room.quorumFailed', {...quorumValues(quorum), hour: hourOf(then.at)})
        : t(quorum.holds ? 'room.quorumHolds' : 'room.quorumShort', quorumValues(quorum)),
      presider ? t('room.presides', {name: presider.name}) : there.length > 0 ? t('room.problem.noPresider') : null,
    ),
    choose: running && !presider && there.length > 0 ? there.map((seat) => chooseOf(row.id, seat, t)) : [],
    members: sitting.seats.map((seat) => memberOf(sitting, replies, seat, open, running && !isEarly, reader)),
    early: isEarly ? callout('info', t('memberActs.early', {day: row.heldOn})) : null,
    proceedings: isTypedLater(row, reader.today) ? proceedingsNotice(row.id, t) : null,
    begin: row.state === 'called' && !isEarly ? beginOf(row.id, quorum.holds, t) : null,
    add: running ? `${meetingPath(row.id)}/items/new?part=5&from=room` : null,
    projector: running ? `${meetingPath(row.id)}/projector` : null,
    rollCall: running && !isEarly && absentFrom(sitting).length > 0 ? `${meetingPath(row.id)}/roll-call` : null,
    current: current && mayEditItem(current, reader) ? currentOf(sitting, current, reader) : null,
    withheld: withheldIn(sitting.withheld, t),
    items: items
      .filter(({state}) => state !== 'withdrawn')
      .map((item) => ({
        href: itemPath(item),
        place: sitting.numbers.get(item.id) ?? '',
        // A secret item's title is hidden, because other people can see this screen throughout the meeting.
        title: item.secrecy === 'open' ? item.title : t('agenda.enclosed'),
        badge: itemBadge(item.state, t),
        outcome: outcomeOf(sitting, item.id, t),
        confirm: confirmationOf(sitting, item, unconfirmed),
        noted: mayOpen(item) && item !== current && !restricted.has(item.id) ? closingOf(item, 'noted', t) : null,
        open: mayOpen(item) ? press({action: `${itemPath(item)}/opening`, label: t('room.openItem')}, t) : null,
      })),
    end: row.state === 'open' ? endOf(sitting, t) : null,
  }
}

const proceedingsNotice = (id: string, t: PersonalReader['t']) => ({
  ...callout('info', t('proceedings.insteadOfRoom')),
  items: [{text: t('proceedings.title'), href: proceedingsPath(id)}],
})

/**
 * Whether the user may edit this item. A chair who stands in for the secretary may edit only the items that concern the
 * secretary.
 */
const mayEditItem = (item: AgendaItemTable, {ability}: PersonalReader) => can(ability, 'edit', itemSubject, item)

const closingOf = (item: AgendaItemTable, as: 'noted' | 'deferred', t: PersonalReader['t']) =>
  press(
    {action: `${itemPath(item)}/closing`, label: t(as === 'noted' ? 'room.noted' : 'room.deferred'), hidden: {as}},
    t,
  )

const chooseOf = (id: string, {id: memberId, name}: Seat, t: PersonalReader['t']) =>
  press({action: `${meetingPath(id)}/presider`, label: t('room.choose', {name}), hidden: {memberId}}, t)

const beginOf = (id: string, holds: boolean, t: PersonalReader['t']) => ({
  open: holds ? press({action: `${meetingPath(id)}/opening`, label: t('room.open'), main: true}, t) : null,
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

function endOf({row, items}: Sitting, t: PersonalReader['t']) {
  const left = items.filter(isUndecided).length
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
const hourOf = (instant: string): string => bangkokMinute(instant).slice(-5)

function memberOf(
  sitting: Sitting,
  replies: readonly MeetingReplyTable[],
  seat: Seat,
  open: AgendaItemTable | null,
  running: boolean,
  reader: PersonalReader,
) {
  const {t} = reader
  const {row, stays, recusals} = sitting
  const own = stays.filter(({memberId}) => memberId === seat.id)
  const now = own.find(isThere)
  const out = open && recusals.some((each) => each.itemId === open.id && each.memberId === seat.id && isOut(each))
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
        : isOver(row)
          ? {tone: own.length > 0 ? 'good' : 'neutral', label: t(own.length > 0 ? 'room.came' : 'room.stayedAway')}
          : {tone: 'neutral', label: t(reply ? `room.reply.${reply.answer}` : 'room.notThere')},
    times: own.map(({arrivedAt, leftAt}) =>
      leftAt === null
        ? t('room.since', {hour: hourOf(arrivedAt)})
        : t('room.fromTo', {from: hourOf(arrivedAt), to: hourOf(leftAt)}),
    ),
    arrive: running && !now ? press({action: `${path}/arrivals`, label: t('room.arrive'), hidden}, t) : null,
    joinOnline:
      running && !now && row.electronic === 1
        ? press({action: `${path}/arrivals`, label: t('room.joinOnline'), hidden: {...hidden, online: 'yes'}}, t)
        : null,
    depart: running && now ? press({action: `${path}/departures`, label: t('room.depart'), hidden}, t) : null,
    substitutes:
      running && !now && kindOn(row.committeeKind, row.heldOn).substitutes
        ? `${path}/substitutes?member=${seat.id}`
        : null,
  }
}

function currentOf(sitting: Sitting, item: AgendaItemTable, {t}: PersonalReader) {
  const path = itemPath(item)
  const out = sitting.recusals
    .filter((each) => each.itemId === item.id && isOut(each))
    .map(({memberId, ground}) => ({
      name: sitting.seats.find(({id}) => id === memberId)?.name ?? '',
      ground: t(`meeting.ground.${ground}`),
    }))
  return {
    href: path,
    place: sitting.numbers.get(item.id) ?? '',
    title: item.title,
    since: item.openedAt === null ? t('room.upNext') : t('room.since', {hour: hourOf(item.openedAt)}),
    proposal: item.proposal,
    out,
    recuse: `${path}/recusals`,
    vote: `${path}/resolution`,
    noted: closingOf(item, 'noted', t),
    deferred: closingOf(item, 'deferred', t),
    putBack: item.state === 'open' ? press({action: `${path}/opening/removal`, label: t('room.putBack')}, t) : null,
    notes: notesOf(item, t),
  }
}

/**
 * Builds the form for an item's discussion notes. They are autosaved, and the button saves them in a browser without
 * JavaScript.
 */
const notesOf = (item: AgendaItemTable, t: PersonalReader['t']) => ({
  action: `${itemPath(item)}/discussion`,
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
