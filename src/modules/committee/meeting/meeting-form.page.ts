import type {Translate} from '#core'
import {type Day, formatDay} from '#thai'
import {type FieldDefinition, type FormState, formPage} from '#web'
import {kindOn} from '../committee/committee-kind.ts'
import type {MeetingReplyTable} from '../tables.ts'
import type {CommitteeRef, MeetingRow} from './meeting.store.ts'
import {answers, electronicControls, lastNoticeDay, lastRecallDay, meetingPath, meetingsPath} from './meeting.ts'
import {type MeetingReader, meetingCrumbs} from './meeting-reading.ts'
import type {Seat} from './seat.store.ts'

const field = (name: string) => `meeting.field.${name}`

const hourAndPlace: FieldDefinition[] = [
  {name: 'startsAt', kind: 'text', label: field('startsAt'), help: field('startsAtHelp'), width: 'short', max: 20},
  {name: 'place', kind: 'text', label: field('place'), help: field('placeHelp'), optional: true, max: 240},
]

const urgentReason: FieldDefinition = {
  name: 'urgentReason',
  kind: 'textarea',
  label: field('urgentReason'),
  help: field('urgentReasonHelp'),
  optional: true,
  max: 2000,
}

const placeFields = (t: Translate): FieldDefinition[] => [
  {name: 'heldOn', kind: 'date', label: field('heldOn')},
  ...hourAndPlace,
  {name: 'electronic', kind: 'checkbox', label: field('electronic'), help: field('electronicHelp')},
  {
    name: 'controls',
    kind: 'checkboxes',
    label: field('controls'),
    help: field('controlsHelp'),
    optional: true,
    options: electronicControls.map((value) => ({value, label: t(`meeting.control.${value}`)})),
  },
]

const numberField: FieldDefinition = {
  name: 'number',
  kind: 'number',
  label: field('number'),
  help: field('numberHelp'),
  optional: true,
}

type New = {committees: CommitteeRef[]; chosen: string | null; number: number | null; recall: MeetingRow | null}

export function newMeetingForm(
  {committees, chosen, number, recall}: New,
  formState: FormState,
  {t, lang}: MeetingReader,
) {
  const last = recall ? lastRecallDay(recall.heldOn, kindOn(recall.committeeKind, recall.heldOn)) : null
  return formPage(
    {
      title: t(recall ? 'meeting.recall.title' : 'meeting.new.title'),
      lead: last ? t('meeting.recall.lead', {last}) : t('meeting.new.lead'),
      verb: t('meeting.new.submit'),
      above: [{label: t('meeting.many'), href: meetingsPath}],
      action: meetingsPath,
      back: recall ? meetingPath(recall.id) : meetingsPath,
      hidden: recall ? [{name: 'recallOf', value: recall.id}] : [],
    },
    [
      {
        name: 'committeeId',
        kind: 'select',
        label: field('committee'),
        options: committees.map(({id, name}) => ({value: id, label: name})),
      },
      numberField,
      ...placeFields(t),
    ],
    formState,
    t,
    {
      committeeId: chosen ?? '',
      number: number === null ? '' : String(number),
      startsAt: '09:30',
      heldOn: last ? formatDay(last, lang, 'numeric') : '',
      place: recall?.place ?? '',
    },
  )
}

const above = (row: MeetingRow, t: Translate) => meetingCrumbs(row, t)

export const editMeetingForm = (row: MeetingRow, formState: FormState, {t, lang}: MeetingReader) =>
  formPage(
    {
      title: t('meeting.edit.title'),
      lead: t('meeting.edit.lead'),
      verb: t('meeting.edit.submit'),
      above: above(row, t),
      action: `${meetingPath(row.id)}/edit`,
      back: meetingPath(row.id),
      version: row.version,
    },
    [numberField, ...placeFields(t)],
    formState,
    t,
    {
      number: String(row.number),
      heldOn: formatDay(row.heldOn, lang, 'numeric'),
      startsAt: row.startsAt,
      place: row.place ?? '',
      electronic: row.electronic === 1 ? 'yes' : '',
      controls: row.electronicControls === null ? [] : (JSON.parse(row.electronicControls) as string[]),
    },
  )

export function noticeFormPage(row: MeetingRow, today: Day, formState: FormState, {t, lang}: MeetingReader) {
  const law = kindOn(row.committeeKind, row.heldOn)
  return formPage(
    {
      title: t('meeting.notice.title'),
      lead: t('meeting.notice.lead', {days: law.noticeDays, last: lastNoticeDay(row.heldOn, law)}),
      verb: t('meeting.notice.submit'),
      above: above(row, t),
      action: `${meetingPath(row.id)}/notice`,
      back: meetingPath(row.id),
      version: row.version,
    },
    [
      {name: 'letter', kind: 'text', label: field('letter'), help: field('letterHelp'), max: 120},
      {name: 'sentOn', kind: 'date', label: field('sentOn')},
      {name: 'announcedBefore', kind: 'checkbox', label: field('announcedBefore')},
      urgentReason,
      ...(row.recallOf === null || law.decidesDisputes
        ? []
        : [
            {
              name: 'recallStated',
              kind: 'checkbox',
              label: field('recallStated'),
              help: field('recallStatedHelp'),
            } as const,
          ]),
    ],
    formState,
    t,
    {sentOn: formatDay(today, lang, 'numeric')},
  )
}

export function postponementFormPage(row: MeetingRow, today: Day, formState: FormState, {t, lang}: MeetingReader) {
  const {noticeDays: days} = kindOn(row.committeeKind, row.heldOn)
  return formPage(
    {
      title: t('meeting.postpone.title'),
      lead: t('meeting.postpone.lead', {days}),
      verb: t('meeting.postpone.submit'),
      above: above(row, t),
      action: `${meetingPath(row.id)}/postponement`,
      back: meetingPath(row.id),
      version: row.version,
    },
    [
      {name: 'heldOn', kind: 'date', label: field('postponedTo')},
      ...hourAndPlace,
      {name: 'reason', kind: 'textarea', label: field('postponeReason'), max: 2000},
      {name: 'letter', kind: 'text', label: field('postponeLetter'), max: 120},
      {name: 'sentOn', kind: 'date', label: field('postponeSentOn')},
      urgentReason,
    ],
    formState,
    t,
    {startsAt: row.startsAt, place: row.place ?? '', sentOn: formatDay(today, lang, 'numeric')},
  )
}

type Reply = {row: MeetingRow; seat: Seat; reply: MeetingReplyTable | null; own: boolean}

export function replyFormPage({row, seat, reply, own}: Reply, formState: FormState, {t}: MeetingReader) {
  const {substitutes} = kindOn(row.committeeKind, row.heldOn)
  return formPage(
    {
      title: t('meeting.reply.title'),
      lead: own
        ? t('meeting.reply.own', {day: row.heldOn, hour: row.startsAt})
        : t('meeting.reply.lead', {name: seat.name}),
      verb: t('meeting.reply.submit'),
      above: above(row, t),
      action: `${meetingPath(row.id)}/members/${seat.id}/reply`,
      back: meetingPath(row.id),
    },
    [
      {
        name: 'answer',
        kind: 'radios',
        label: field('answer'),
        options: answers
          .filter((value) => value !== 'substitute' || substitutes)
          .map((value) => ({value, label: t(`meeting.answer.${value}`)})),
      },
      {name: 'reason', kind: 'textarea', label: field('reason'), help: field('reasonHelp'), optional: true, max: 2000},
      ...(substitutes
        ? [{name: 'substitute', kind: 'text', label: field('substitute'), optional: true, max: 240} as const]
        : []),
    ],
    formState,
    t,
    {answer: reply?.answer ?? '', reason: reply?.reason ?? '', substitute: reply?.substitute ?? ''},
  )
}

export const cancelFormPage = (row: MeetingRow, formState: FormState, {t}: MeetingReader) =>
  formPage(
    {
      title: t('meeting.cancel.title'),
      lead: t('meeting.cancel.lead'),
      verb: t('meeting.cancel.submit'),
      above: above(row, t),
      action: `${meetingPath(row.id)}/cancellation`,
      back: meetingPath(row.id),
      version: row.version,
      grave: true,
    },
    [{name: 'reason', kind: 'textarea', label: field('cancelReason'), max: 2000}],
    formState,
    t,
  )
