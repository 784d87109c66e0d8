import {can} from '#core'
import {type RecordTimeline, toHistoryViewModel} from '#services/history'
import {formatDay} from '#thai'
import {callout, confirmButton, fact, type PageViewerContextWithActor, pageHead} from '#web'
import {buildOneClickButton} from '../meeting/instant-button.ts'
import type {MeetingRow} from '../meeting/meeting.store.ts'
import {meetingPath, meetingsPath} from '../meeting/meeting.ts'
import {canEditMeeting, formatMeetingName, meetingCrumbs} from '../meeting/meeting-reading.ts'
import {proceedingsItemPath, proceedingsPath} from '../proceedings/proceedings.ts'
import type {MeetingTable, MinutesTable} from '../tables.ts'
import type {MinutesComment} from './minutes.store.ts'
import {
  findNonStandardTerms,
  minutesCompletionPath,
  minutesPath,
  minutesSubject,
  minutesTones,
  noCorrectionsRemark,
} from './minutes.ts'
import type {MinutesDocument, MinutesItem, RedactedMinutes} from './minutes-document.ts'

export type MinutesPageData = {
  meeting: MeetingRow
  minutes: MinutesTable
  document: RedactedMinutes
  comments: MinutesComment[]
  /** Whether a later meeting was held that could have confirmed the minutes. */
  confirmable: boolean
  /** Whether a later meeting has resolved to confirm the minutes. */
  isAdopted: boolean
  next: MeetingTable | null
  mismatched: {ids: string[]; numbers: string} | null
  /** The last update of the minutes since they were sent. */
  update: {day: string; isNoted: boolean} | null
  history: RecordTimeline
}

export function minutesPage(read: MinutesPageData, reader: PageViewerContextWithActor) {
  const {meeting, minutes, document, comments, history} = read
  const {t, ability} = reader
  const path = minutesPath(meeting.id)
  const canEdit = canEditMeeting(meeting, reader) && minutes.state !== 'confirmed'
  const confirmed = minutes.state === 'confirmed'
  const remarks = can(ability, 'comment', minutesSubject, minutes)
  return {
    ...pageHead(t('minutes.one'), ...meetingCrumbs(meeting, t)),
    lead: formatMeetingName(meeting, t),
    badge: {tone: minutesTones[minutes.state], label: t(`minutes.state.${minutes.state}`)},
    print: `${path}/print`,
    edit: canEdit ? `${path}/edit` : null,
    send:
      canEdit && minutes.state === 'draft'
        ? confirmButton({action: `${path}/sending`, label: t('minutes.send.title'), what: t('minutes.send.what')}, t)
        : null,
    correct: canEdit && minutes.state === 'sent' && read.isAdopted ? proceedingsPath(meeting.id) : null,
    confirm: canEdit && minutes.state === 'sent' && read.confirmable ? `${path}/confirmation` : null,
    remark: remarks ? `${path}/remarks` : null,
    agree:
      remarks && !comments.some(({accountId}) => accountId === reader.actor.accountId)
        ? buildOneClickButton(
            {action: `${path}/remarks`, label: t('minutes.remark.none'), hidden: {text: noCorrectionsRemark}},
            t,
          )
        : null,
    update: read.update && {
      text: t('minutes.update.text', {day: read.update.day}),
      note:
        canEdit && !read.update.isNoted
          ? buildOneClickButton({action: `${path}/update-note`, label: t('minutes.update.note')}, t)
          : null,
    },
    notices: canEdit
      ? [...voteNotices(read, t), ...awaitingMeetingNotices(read, t), ...wordingNotices(document, t)]
      : canEditMeeting(meeting, reader)
        ? [callout('info', null, t('minutes.problem.confirmed'))]
        : [],
    document: {...document, parts: document.parts.map((part) => buildAgendaPart(part, canEdit ? meeting.id : null, t))},
    remarks: comments.map((comment) => ({
      by: comment.memberName,
      about: listMinutesItems(document).find(({itemId}) => itemId === comment.itemId)?.title ?? null,
      text: comment.text,
      at: comment.recordedAt,
      answer: comment.answer,
      correct: canEdit && comment.answer !== null ? `${path}/remarks/${comment.id}/answer` : null,
      withdraw:
        remarks && comment.accountId === reader.actor.accountId ? `${path}/remarks/${comment.id}/withdrawal` : null,
      reply:
        canEdit && comment.answer === null && comment.text !== noCorrectionsRemark
          ? `${path}/remarks/${comment.id}/answer`
          : null,
    })),
    facts: [
      fact(t('minutes.field.sentOn'), formatOptionalDate(minutes.sentOn, reader)),
      fact(t('minutes.field.confirmedOn'), formatOptionalDate(minutes.confirmedOn, reader), {
        note: confirmed ? (minutes.corrections ?? t('minutes.noCorrections')) : null,
      }),
      ...(minutes.documentHash ? [fact(t('minutes.field.hash'), minutes.documentHash.slice(0, 16))] : []),
      fact(t('minutes.field.completedOn'), formatOptionalDate(minutes.completedOn, reader), {
        href: can(ability, 'edit', minutesSubject, minutes) ? minutesCompletionPath(meeting.id) : null,
      }),
    ],
    showsBookkeeping: canEditMeeting(meeting, reader),
    ...toHistoryViewModel(history),
  }
}

const formatOptionalDate = (day: string | null, {lang}: PageViewerContextWithActor) =>
  day === null ? null : formatDay(day, lang, 'long')

export const listMinutesItems = ({parts}: MinutesDocument): MinutesItem[] => parts.flatMap(({items}) => items)

function buildAgendaPart(
  {heading, items, withheld, withheldAfter}: RedactedMinutes['parts'][number],
  editedMeetingId: string | null,
  t: PageViewerContextWithActor['t'],
) {
  return {
    heading,
    withheldAfter,
    none: withheld ?? (items.length === 0 ? t('minutes.noItems') : null),
    items: items.map((item) => ({
      ...item,
      edit: editedMeetingId && proceedingsItemPath({id: item.itemId, meetingId: editedMeetingId}),
    })),
  }
}

function voteNotices({mismatched, document, meeting}: MinutesPageData, t: PageViewerContextWithActor['t']) {
  if (!mismatched?.numbers) return []
  const items = listMinutesItems(document)
    .filter(({itemId}) => mismatched.ids.includes(itemId))
    .map(({itemId, title}) => ({text: title, href: proceedingsItemPath({id: itemId, meetingId: meeting.id})}))
  return [{tone: 'attention', title: null, text: t('minutes.problem.mismatched', {numbers: mismatched.numbers}), items}]
}

/**
 * Builds the notice that sent minutes await a later meeting to confirm them, with a link to that meeting or to the form
 * that plans it.
 */
function awaitingMeetingNotices({minutes, confirmable, next}: MinutesPageData, t: PageViewerContextWithActor['t']) {
  if (minutes.state !== 'sent' || confirmable) return []
  const planned = next && {
    text: t('minutes.laterMeeting', {number: next.number, year: next.year, day: next.heldOn}),
    href: meetingPath(next.id),
  }
  const plan = {text: t('meeting.new.title'), href: `${meetingsPath}/new?committee=${minutes.committeeId}`}
  return [{tone: 'info', title: t('minutes.awaits.title'), text: t('minutes.awaits.text'), items: [planned ?? plan]}]
}

/** Suggests the terms of the Regulation on Correspondence where the minutes use other terms. */
function wordingNotices(document: MinutesDocument, t: PageViewerContextWithActor['t']) {
  const typed = listMinutesItems(document).flatMap(({paragraphs, resolution}) => [...paragraphs, ...resolution])
  const found = findNonStandardTerms([document.opening, document.closing, ...typed])
  if (found.length === 0) return []
  const items = found.map(({said, better}) => ({text: t('minutes.wording', {said, better}), href: null}))
  return [{tone: 'info', title: t('minutes.wordings'), text: null, items}]
}
