import {type History, historyModel} from '#services/history'
import {linePath} from '#services/notifications'
import {formatDay} from '#thai'
import {callout, fact, type PageReader, type Panel, type PersonalReader, stagesOf} from '#web'
import {agendaOf} from '../agenda/agenda.page.ts'
import type {ChangesNotice} from '../agenda/agenda-change.page.ts'
import {changeMessage, changePath} from '../agenda/agenda-change.ts'
import {itemPath} from '../agenda/agenda-item.ts'
import {copiesNotice} from '../agenda/item-copy.page.ts'
import type {CopyOut} from '../agenda/item-copy.store.ts'
import {goToPageForm} from '../agenda/pack-page.ts'
import {kindOn} from '../committee/committee-kind.ts'
import {minutesPath} from '../minutes/minutes.ts'
import {packPath} from '../pack/pack.ts'
import {hasProceedings, isTypedLater, proceedingsPath} from '../proceedings/proceedings.ts'
import type {MeetingReplyTable, MeetingTable, MinutesTable} from '../tables.ts'
import {isFromPaper, isOver, lastNoticeDay, lastRecallDay, meetingPath, meetingsPath, roomPath} from './meeting.ts'
import type {MeetingFile} from './meeting-file.ts'
import {mayEdit, meetingCrumbs, meetingName} from './meeting-reading.ts'
import {meetingBadge} from './meetings.page.ts'
import {nowOf} from './now.page.ts'
import {press} from './press.ts'
import type {Seat} from './seat.store.ts'

/** The stages of a meeting, from its preparation to its confirmed minutes. */
const path = ['draft', 'called', 'open', 'ended', 'confirmed']

/**
 * Builds the progress indicator of a meeting.
 * @param minutes null unless the user may read the minutes
 */
function meetingStages(
  {state, noticeSentOn, heldOn}: Pick<MeetingTable, 'state' | 'noticeSentOn' | 'heldOn'>,
  minutes: MinutesTable | null,
  {lang, t}: PageReader,
) {
  const days: Record<string, string | null | undefined> = {
    called: noticeSentOn,
    open: heldOn,
    confirmed: minutes?.confirmedOn,
  }
  return stagesOf(path, minutes?.state === 'confirmed' ? 'confirmed' : state, (stage) => {
    const day = days[stage]
    return {label: t(`meeting.stage.${stage}`), on: day ? formatDay(day, lang, 'short') : null}
  })
}

type MeetingPageData = {
  file: MeetingFile
  /** The meeting's minutes, or null until the meeting is over and the user may read them. */
  minutes: MinutesTable | null
  /** Earlier minutes that items of this meeting were to confirm. */
  unconfirmed: readonly MinutesTable[]
  /** Copies of secret papers that were not returned after the meeting. */
  out: readonly CopyOut[]
  /** Links to earlier minutes that are missing from the meeting pack. */
  unsent: {text: string; href: string}[]
  unseen: ChangesNotice
  panels: Panel[]
  history: History
}

const answerTones = {attends: 'good', cannot: 'attention', substitute: 'info'} as const

export function meetingPage(
  {file, minutes, unconfirmed, out, unsent, unseen, panels, history}: MeetingPageData,
  reader: PersonalReader,
) {
  const {row, seats, replies, changes} = file
  const {t} = reader
  const {accountId} = reader.actor
  const canEdit = mayEdit(row, reader)
  const path = meetingPath(row.id)
  const own = seats.find((seat) => accountId !== null && seat.accountId === accountId)
  const isCalled = row.state === 'called'
  const isPast = isFromPaper(row)
  const wasInRoom = row.state === 'ended' && !isPast
  const came = new Set(file.stays.map(({memberId}) => memberId))
  // After the meeting, only reasons for absence can still be recorded.
  const asksFor = ({id, counts}: Seat) => canEdit && counts && (isCalled || (wasInRoom && !came.has(id)))
  const asks = {address: path, label: isCalled ? 'meeting.reply.record' : 'meeting.reply.recordAbsence'}
  const begins = canEdit && wasInRoom && minutes === null
  const first = firstItemToRead(file)
  // Before the meeting, the main action of a member is to read the agenda.
  const readAction = first && isCalled && !canEdit ? {href: itemPath(first), label: t('pack.read'), icon: 'eye'} : null
  const crumbs = meetingCrumbs(row, t)
  return {
    title: meetingName(row, t),
    crumbs: crumbs.map((crumb, at) => (at === crumbs.length - 1 ? {...crumb, href: null} : crumb)),
    badge: meetingBadge(row, t),
    lead: isPast
      ? t('pastMeeting.when', {day: row.heldOn})
      : t('meeting.when', {day: row.heldOn, hour: row.startsAt, place: row.place ?? t('meeting.online')}),
    stages: isPast ? null : meetingStages(row, minutes, reader),
    notices: [
      ...noticesOf(file, canEdit, reader),
      ...(unsent.length > 0 ? [{tone: 'attention', title: null, text: null, items: unsent}] : []),
      ...(begins ? [callout('info', t('minutes.begin.what'))] : []),
      ...(out.length > 0 ? [copiesNotice(out, t)] : []),
    ],
    main: minutes
      ? {href: minutesPath(row.id), label: t('minutes.link'), icon: 'file'}
      : canEdit
        ? mainAction(row, path, reader)
        : readAction,
    begin: begins ? press({action: minutesPath(row.id), label: t('minutes.begin.title'), main: true}, t) : null,
    menu: isPast ? pastMenu(path, canEdit, t) : menuOf(row, path, canEdit, minutes?.state !== 'confirmed', reader),
    now: row.state === 'open' ? nowOf(file, reader) : null,
    reply: own?.counts && isCalled ? replyOf(own, replies, row, readAction === null, t) : null,
    changes: changes.map((change) => {
      const {key, values} = changeMessage(change)
      return {what: t(key, values), href: changePath(change), at: change.recordedAt}
    }),
    unseen,
    reading: first && !isPast ? {first: itemPath(first), pack: packPath(row.id), isMain: readAction !== null} : null,
    goToPage: goToPageForm(row.id, file.pageLabels),
    agenda: agendaOf(file, unconfirmed, canEdit, reader),
    facts: factsOf(file, reader),
    members: seats.map((seat) => memberOf(seat, replies, asksFor(seat) ? asks : null, t)),
    panels,
    ...historyModel(history),
  }
}

/** Returns the first item with a text, an enclosure or minutes. If all items are bare headings, returns the first. */
function firstItemToRead({items, files, minutesLinks}: MeetingFile) {
  const current = items.filter(({state}) => state !== 'withdrawn')
  const withContent = current.find(
    ({id, proposal, background}) =>
      proposal || background || minutesLinks.has(id) || files.some(({itemId}) => itemId === id),
  )
  return withContent ?? current[0]
}

function factsOf({row}: MeetingFile, {t}: PersonalReader) {
  const day = (of: string | null) => (of === null ? null : t('meeting.onDay', {day: of}))
  return [
    fact(
      t('meeting.field.heldOn'),
      t(row.startsAt ? 'meeting.atHour' : 'meeting.onDay', {day: row.heldOn, hour: row.startsAt}),
    ),
    fact(t('meeting.field.place'), row.place, {note: row.electronic === 1 ? t('meeting.online') : null}),
    ...(row.link && !isOver(row) ? [fact(t('meeting.field.link'), t('meeting.join'), {href: row.link})] : []),
    ...(isFromPaper(row) ? [] : [fact(t('meeting.field.sentOn'), day(row.noticeSentOn), {note: row.noticeLetter})]),
    ...(row.urgentReason ? [fact(t('meeting.field.urgentReason'), row.urgentReason)] : []),
  ]
}

function noticesOf({row}: MeetingFile, canEdit: boolean, {today, t}: PersonalReader) {
  const law = kindOn(row.committeeKind, row.heldOn)
  const notice = (tone: string, title: string, text: string | null) => callout(tone, title, text)
  if (row.secret) return [notice('info', t('pastMeeting.field.secret'), t('pastMeeting.form.secrecy.lead'))]
  if (row.state === 'draft' && canEdit) {
    const last = lastNoticeDay(row.heldOn, law)
    const late = today > last
    return [
      notice(
        late ? 'attention' : 'info',
        t(late ? 'meeting.noticeOver' : 'meeting.noticeBy', {last, days: law.noticeDays}),
        null,
      ),
    ]
  }
  if (row.state === 'failed')
    return [
      notice(
        'attention',
        t('meeting.failed'),
        t('meeting.recallBy', {last: lastRecallDay(row.heldOn, law), days: law.recallDays}),
      ),
    ]
  if (row.state === 'called' && row.postponedFrom !== null)
    return [notice('info', t('meeting.postponedFrom', {day: row.postponedFrom}), row.postponeReason)]
  if (row.state === 'cancelled') return [notice('info', t('meeting.cancelled'), row.endedReason)]
  return []
}

/** Returns the page's main button, which leads to the secretary's next step. */
function mainAction(row: MeetingFile['row'], path: string, {today, t}: PersonalReader) {
  const {id, state} = row
  if (isFromPaper(row))
    return {href: `${path}/resolutions/new`, label: t('pastMeeting.form.resolution.title'), icon: 'plus'}
  if (state === 'draft') return {href: `${path}/notice`, label: t('meeting.notice.title'), icon: 'mail'}
  if (isTypedLater(row, today)) return {href: proceedingsPath(id), label: t('proceedings.title'), icon: 'pencil'}
  if (state === 'called' || state === 'open') return {href: roomPath(id), label: t('room.enter'), icon: 'people'}
  if (state === 'failed')
    return {href: `${meetingsPath}/new?recall=${id}`, label: t('meeting.recall.title'), icon: 'calendar'}
  return null
}

const pastMenu = (path: string, canEdit: boolean, t: PersonalReader['t']) =>
  canEdit
    ? [
        {label: t('pastMeeting.form.place.title'), href: `${path}/place`, icon: 'pencil'},
        {label: t('pastMeeting.form.secrecy.title'), href: `${path}/secrecy`, icon: 'lock'},
        {label: t('pastMeeting.form.withdrawal.title'), href: `${path}/withdrawal`, icon: 'close'},
      ]
    : []

function menuOf(
  row: MeetingFile['row'],
  path: string,
  canEdit: boolean,
  corrects: boolean,
  {today, t}: PersonalReader,
) {
  const {id, state, heldOn, electronic} = row
  const entry = (label: string, href: string, icon: string) => ({label: t(label), href, icon})
  return [
    ...(canEdit && state !== 'cancelled' ? [entry('meeting.printInvitation', `${path}/invitation`, 'printer')] : []),
    entry('meeting.print', `${path}/print`, 'printer'),
    entry('pack.printNotes', `${path}/notes`, 'printer'),
    ...(canEdit && !isOver({state}) ? [entry('pack.form.paper.title', `${path}/pack/paper`, 'printer')] : []),
    ...(canEdit && state !== 'cancelled' ? [entry('meeting.printAttendance', `${path}/attendance`, 'printer')] : []),
    ...(canEdit && state === 'draft' ? [entry('meeting.edit.title', `${path}/edit`, 'pencil')] : []),
    ...(canEdit && state === 'ended' ? [entry('room.look', `${path}/room`, 'people')] : []),
    ...(canEdit && corrects && hasProceedings(row, today) && !isTypedLater(row, today)
      ? [entry(state === 'ended' ? 'proceedings.correct' : 'proceedings.title', proceedingsPath(id), 'pencil')]
      : []),
    ...(canEdit && corrects && state !== 'draft' ? [entry('correction.number.title', `${path}/number`, 'pencil')] : []),
    ...(canEdit && !corrects && electronic === 1
      ? [entry('correction.controls.title', `${path}/controls`, 'pencil')]
      : []),
    ...(canEdit && (state === 'failed' || state === 'cancelled')
      ? [entry('correction.reopening.title', `${path}/reopening`, 'history')]
      : []),
    ...(canEdit && state === 'called' ? [entry('notice.line.other', linePath('meeting', path, heldOn), 'link')] : []),
    ...(canEdit && state === 'called' ? [entry('meeting.correction.title', `${path}/correction`, 'pencil')] : []),
    ...(canEdit && state === 'called' ? [entry('meeting.postpone.title', `${path}/postponement`, 'calendar')] : []),
    ...(canEdit && (state === 'draft' || state === 'called')
      ? [entry('meeting.cancel.title', `${path}/cancellation`, 'close')]
      : []),
  ]
}

/**
 * Builds a member's reply buttons. Accepting takes one click, and each other answer opens the form with that answer
 * selected.
 */
function replyOf(
  seat: Seat,
  replies: readonly MeetingReplyTable[],
  row: MeetingFile['row'],
  isMain: boolean,
  t: PersonalReader['t'],
) {
  const reply = replies.find(({memberId}) => memberId === seat.id)
  const action = `${meetingPath(row.id)}/members/${seat.id}/reply`
  const absences = kindOn(row.committeeKind, row.heldOn).substitutes ? ['cannot', 'substitute'] : ['cannot']
  return {
    title: reply ? t(`meeting.said.${reply.answer}`) : t('meeting.reply.asked', {day: row.heldOn, hour: row.startsAt}),
    tone: reply ? answerTones[reply.answer] : 'attention',
    attends:
      reply?.answer === 'attends'
        ? null
        : press({action, label: t('meeting.answer.attends'), hidden: {answer: 'attends'}, main: isMain}, t),
    other: action,
    absences: absences.map((answer) => ({label: t(`meeting.answer.${answer}`), href: `${action}?answer=${answer}`})),
  }
}

type Asks = {address: string; label: string}

function memberOf(seat: Seat, replies: readonly MeetingReplyTable[], asks: Asks | null, t: PersonalReader['t']) {
  const reply = replies.find(({memberId}) => memberId === seat.id)
  return {
    name: seat.name,
    capacity: t(`committee.capacity.${seat.capacity}`),
    badge: reply ? {tone: answerTones[reply.answer], label: t(`meeting.answer.${reply.answer}`)} : null,
    note: reply?.substitute ?? reply?.reason ?? null,
    answer: asks ? {href: `${asks.address}/members/${seat.id}/reply`, label: t(asks.label)} : null,
  }
}
