import {type RecordTimeline, toHistoryViewModel} from '#services/history'
import {lineChatMessagePath} from '#services/notifications'
import {formatDay} from '#thai'
import {
  buildStageProgress,
  callout,
  fact,
  type PageViewerContext,
  type PageViewerContextWithActor,
  type Panel,
} from '#web'
import {buildAgendaSections} from '../agenda/agenda.page.ts'
import type {AgendaChangesNotice} from '../agenda/agenda-change.page.ts'
import {agendaChangeMessage, changedAgendaItemPath} from '../agenda/agenda-change.ts'
import {agendaItemPath} from '../agenda/agenda-item.ts'
import {buildUnreturnedCopiesNotice} from '../agenda/item-copy.page.ts'
import type {UnreturnedCopy} from '../agenda/item-copy.store.ts'
import {buildGoToPageForm} from '../agenda/pack-page.ts'
import {committeeRequirementsOn} from '../committee/committee-kind.ts'
import {minutesPath} from '../minutes/minutes.ts'
import {packPath} from '../pack/pack.ts'
import {canRecordProceedings, isPastMeetingUnrecorded, proceedingsPath} from '../proceedings/proceedings.ts'
import type {MeetingReplyTable, MeetingTable, MinutesTable} from '../tables.ts'
import {buildOneClickButton} from './instant-button.ts'
import {
  calculateMeetingNoticeDeadline,
  isMeetingFromPaper,
  isMeetingOver,
  lastReconveningDate,
  meetingPath,
  meetingRoomPath,
  meetingsPath,
} from './meeting.ts'
import type {FullMeetingData} from './meeting-file.ts'
import {canEditMeeting, formatMeetingName, meetingCrumbs} from './meeting-reading.ts'
import {meetingBadge} from './meetings.page.ts'
import {buildLiveMeetingStatus} from './now.page.ts'
import type {Seat} from './seat.store.ts'

/** The stages of a meeting, from its preparation to its confirmed minutes. */
const stageSequence = ['draft', 'called', 'open', 'ended', 'confirmed']

/**
 * Builds the progress indicator of a meeting.
 * @param minutes null unless the user may read the minutes
 */
function meetingStages(
  {state, noticeSentOn, heldOn}: Pick<MeetingTable, 'state' | 'noticeSentOn' | 'heldOn'>,
  minutes: MinutesTable | null,
  {lang, t}: PageViewerContext,
) {
  const days: Record<string, string | null | undefined> = {
    called: noticeSentOn,
    open: heldOn,
    confirmed: minutes?.confirmedOn,
  }
  return buildStageProgress(stageSequence, minutes?.state === 'confirmed' ? 'confirmed' : state, (stage) => {
    const day = days[stage]
    return {label: t(`meeting.stage.${stage}`), on: day ? formatDay(day, lang, 'short') : null}
  })
}

type MeetingPageData = {
  file: FullMeetingData
  /** The meeting's minutes, or null until the meeting is over and the user may read them. */
  minutes: MinutesTable | null
  /** The minutes of earlier meetings whose confirmation was on this meeting's agenda. */
  unconfirmed: readonly MinutesTable[]
  /** The printed copies of secret documents that members have not handed back since the meeting. */
  out: readonly UnreturnedCopy[]
  /** Links to earlier minutes that are missing from the meeting pack. */
  unsent: {text: string; href: string}[]
  unseen: AgendaChangesNotice
  panels: Panel[]
  history: RecordTimeline
}

const answerTones = {attends: 'good', cannot: 'attention', substitute: 'info'} as const

export function meetingPage(
  {file, minutes, unconfirmed, out, unsent, unseen, panels, history}: MeetingPageData,
  reader: PageViewerContextWithActor,
) {
  const {row, seats, replies, changes} = file
  const {t} = reader
  const {accountId} = reader.actor
  const canEdit = canEditMeeting(row, reader)
  const path = meetingPath(row.id)
  const own = seats.find((seat) => accountId !== null && seat.accountId === accountId)
  const isCalled = row.state === 'called'
  const isPast = isMeetingFromPaper(row)
  const wasInRoom = row.state === 'ended' && !isPast
  const came = new Set(file.stays.map(({memberId}) => memberId))
  // After the meeting, only reasons for absence can still be recorded.
  const canRecordReply = ({id, counts}: Seat) => canEdit && counts && (isCalled || (wasInRoom && !came.has(id)))
  const replyLink = {address: path, label: isCalled ? 'meeting.reply.record' : 'meeting.reply.recordAbsence'}
  const begins = canEdit && wasInRoom && minutes === null
  const first = firstItemToRead(file)
  // Before the meeting, the main action of a member is to read the agenda.
  const readAction =
    first && isCalled && !canEdit ? {href: agendaItemPath(first), label: t('pack.read'), icon: 'eye'} : null
  const crumbs = meetingCrumbs(row, t)
  const agenda = buildAgendaSections(file, unconfirmed, canEdit, reader)
  return {
    title: formatMeetingName(row, t),
    crumbs: crumbs.map((crumb, at) => (at === crumbs.length - 1 ? {...crumb, href: null} : crumb)),
    badge: meetingBadge(row, t),
    lead: isPast
      ? t('pastMeeting.when', {day: row.heldOn})
      : t('meeting.when', {day: row.heldOn, hour: row.startsAt, place: row.place ?? t('meeting.online')}),
    stages: isPast ? null : meetingStages(row, minutes, reader),
    notices: [
      ...buildNotices(file, canEdit, reader),
      ...(unsent.length > 0 ? [{tone: 'attention', title: null, text: null, items: unsent}] : []),
      ...(begins ? [callout('info', t('minutes.begin.what'))] : []),
      ...(out.length > 0 ? [buildUnreturnedCopiesNotice(out, t)] : []),
    ],
    main: minutes
      ? {href: minutesPath(row.id), label: t('minutes.link'), icon: 'file'}
      : canEdit
        ? mainAction(row, path, reader)
        : readAction,
    begin: begins
      ? buildOneClickButton({action: minutesPath(row.id), label: t('minutes.begin.title'), main: true}, t)
      : null,
    menu: isPast
      ? buildPaperMeetingMenu(path, canEdit, t)
      : buildMenu(row, path, canEdit, minutes?.state !== 'confirmed', reader),
    now: row.state === 'open' ? buildLiveMeetingStatus(file, reader) : null,
    reply: own?.counts && isCalled ? buildReplyButtons(own, replies, row, readAction === null, t) : null,
    changes: changes.map((change) => {
      const {key, values} = agendaChangeMessage(change)
      return {what: t(key, values), href: changedAgendaItemPath(change), at: change.recordedAt}
    }),
    unseen,
    reading:
      first && !isPast ? {first: agendaItemPath(first), pack: packPath(row.id), isMain: readAction !== null} : null,
    goToPage: buildGoToPageForm(row.id, file.pageLabels),
    agenda,
    hasAgenda: agenda.some(({isShown}) => isShown),
    facts: buildMeetingDetails(file, reader),
    members: seats.map((seat) => buildMemberRow(seat, replies, canRecordReply(seat) ? replyLink : null, t)),
    panels,
    showsBookkeeping: canEdit,
    ...toHistoryViewModel(history),
  }
}

/**
 * Returns the first agenda item that has something to read: text, an enclosure, or minutes to confirm. If every item
 * has only a title, returns the first item.
 */
function firstItemToRead({items, files, minutesLinks}: FullMeetingData) {
  const current = items.filter(({state}) => state !== 'withdrawn')
  const withContent = current.find(
    ({id, proposal, background, annex}) =>
      proposal || background || annex || minutesLinks.has(id) || files.some(({itemId}) => itemId === id),
  )
  return withContent ?? current[0]
}

function buildMeetingDetails({row}: FullMeetingData, {t}: PageViewerContextWithActor) {
  const day = (of: string | null) => (of === null ? null : t('meeting.onDay', {day: of}))
  return [
    fact(
      t('meeting.field.heldOn'),
      t(row.startsAt ? 'meeting.atHour' : 'meeting.onDay', {day: row.heldOn, hour: row.startsAt}),
    ),
    fact(t('meeting.field.place'), row.place, {note: row.electronic === 1 ? t('meeting.online') : null}),
    ...(row.link && !isMeetingOver(row) ? [fact(t('meeting.field.link'), t('meeting.join'), {href: row.link})] : []),
    ...(isMeetingFromPaper(row)
      ? []
      : [fact(t('meeting.field.sentOn'), day(row.noticeSentOn), {note: row.noticeLetter})]),
    ...(row.urgentReason ? [fact(t('meeting.field.urgentReason'), row.urgentReason)] : []),
  ]
}

function buildNotices({row}: FullMeetingData, canEdit: boolean, {today, t}: PageViewerContextWithActor) {
  const law = committeeRequirementsOn(row.committeeKind, row.heldOn)
  const notice = (tone: string, title: string, text: string | null) => callout(tone, title, text)
  if (row.secret) return [notice('info', t('pastMeeting.field.secret'), t('pastMeeting.form.secrecy.lead'))]
  if (row.state === 'draft' && canEdit) {
    const last = calculateMeetingNoticeDeadline(row.heldOn, law)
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
        t('meeting.recallBy', {last: lastReconveningDate(row.heldOn, law), days: law.recallDays}),
      ),
    ]
  if (row.state === 'called' && row.postponedFrom !== null)
    return [notice('info', t('meeting.postponedFrom', {day: row.postponedFrom}), row.postponeReason)]
  if (row.state === 'cancelled') return [notice('info', t('meeting.cancelled'), row.endedReason)]
  return []
}

/** Returns the page's main button, which leads to the secretary's next step. */
function mainAction(row: FullMeetingData['row'], path: string, {today, t}: PageViewerContextWithActor) {
  const {id, state} = row
  if (isMeetingFromPaper(row))
    return {href: `${path}/resolutions/new`, label: t('pastMeeting.form.resolution.title'), icon: 'plus'}
  if (state === 'draft') return {href: `${path}/notice`, label: t('meeting.notice.title'), icon: 'mail'}
  if (isPastMeetingUnrecorded(row, today))
    return {href: proceedingsPath(id), label: t('proceedings.title'), icon: 'pencil'}
  if (state === 'called' || state === 'open') return {href: meetingRoomPath(id), label: t('room.enter'), icon: 'people'}
  if (state === 'failed')
    return {href: `${meetingsPath}/new?recall=${id}`, label: t('meeting.recall.title'), icon: 'calendar'}
  return null
}

const buildPaperMeetingMenu = (path: string, canEdit: boolean, t: PageViewerContextWithActor['t']) =>
  canEdit
    ? [
        {label: t('pastMeeting.form.place.title'), href: `${path}/place`, icon: 'pencil'},
        {label: t('pastMeeting.form.secrecy.title'), href: `${path}/secrecy`, icon: 'lock'},
        {label: t('pastMeeting.form.withdrawal.title'), href: `${path}/withdrawal`, icon: 'close'},
      ]
    : []

function buildMenu(
  row: FullMeetingData['row'],
  path: string,
  canEdit: boolean,
  corrects: boolean,
  {today, t}: PageViewerContextWithActor,
) {
  const {id, state, heldOn, electronic} = row
  const entry = (label: string, href: string, icon: string) => ({label: t(label), href, icon})
  return [
    ...(canEdit && state !== 'cancelled' ? [entry('meeting.printInvitation', `${path}/invitation`, 'printer')] : []),
    entry('meeting.print', `${path}/print`, 'printer'),
    entry('pack.printNotes', `${path}/notes`, 'printer'),
    ...(canEdit && !isMeetingOver({state}) ? [entry('pack.form.paper.title', `${path}/pack/paper`, 'printer')] : []),
    ...(canEdit && state !== 'cancelled' ? [entry('meeting.printAttendance', `${path}/attendance`, 'printer')] : []),
    ...(canEdit && state === 'draft' ? [entry('meeting.edit.title', `${path}/edit`, 'pencil')] : []),
    ...(canEdit && state === 'ended' ? [entry('room.look', `${path}/room`, 'people')] : []),
    ...(canEdit && corrects && canRecordProceedings(row, today) && !isPastMeetingUnrecorded(row, today)
      ? [entry(state === 'ended' ? 'proceedings.correct' : 'proceedings.title', proceedingsPath(id), 'pencil')]
      : []),
    ...(canEdit && corrects && state !== 'draft' ? [entry('correction.number.title', `${path}/number`, 'pencil')] : []),
    ...(canEdit && !corrects && electronic === 1
      ? [entry('correction.controls.title', `${path}/controls`, 'pencil')]
      : []),
    ...(canEdit && (state === 'failed' || state === 'cancelled')
      ? [entry('correction.reopening.title', `${path}/reopening`, 'history')]
      : []),
    ...(canEdit && state === 'called'
      ? [entry('notice.line.other', lineChatMessagePath('meeting', path, heldOn), 'link')]
      : []),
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
function buildReplyButtons(
  seat: Seat,
  replies: readonly MeetingReplyTable[],
  row: FullMeetingData['row'],
  isMain: boolean,
  t: PageViewerContextWithActor['t'],
) {
  const reply = replies.find(({memberId}) => memberId === seat.id)
  const action = `${meetingPath(row.id)}/members/${seat.id}/reply`
  const absences = committeeRequirementsOn(row.committeeKind, row.heldOn).substitutes
    ? ['cannot', 'substitute']
    : ['cannot']
  return {
    title: reply ? t(`meeting.said.${reply.answer}`) : t('meeting.reply.asked', {day: row.heldOn, hour: row.startsAt}),
    tone: reply ? answerTones[reply.answer] : 'attention',
    attends:
      reply?.answer === 'attends'
        ? null
        : buildOneClickButton(
            {action, label: t('meeting.answer.attends'), hidden: {answer: 'attends'}, main: isMain},
            t,
          ),
    other: action,
    absences: absences.map((answer) => ({label: t(`meeting.answer.${answer}`), href: `${action}?answer=${answer}`})),
  }
}

type ReplyLink = {address: string; label: string}

function buildMemberRow(
  seat: Seat,
  replies: readonly MeetingReplyTable[],
  replyLink: ReplyLink | null,
  t: PageViewerContextWithActor['t'],
) {
  const reply = replies.find(({memberId}) => memberId === seat.id)
  return {
    name: seat.name,
    capacity: t(`committee.capacity.${seat.capacity}`),
    badge: reply ? {tone: answerTones[reply.answer], label: t(`meeting.answer.${reply.answer}`)} : null,
    note: reply?.substitute ?? reply?.reason ?? null,
    answer: replyLink ? {href: `${replyLink.address}/members/${seat.id}/reply`, label: t(replyLink.label)} : null,
  }
}
