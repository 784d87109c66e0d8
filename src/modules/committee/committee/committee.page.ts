import {can} from '#core'
import {readJson} from '#lib'
import {type RecordTimeline, toHistoryViewModel} from '#services/history'
import {addDays, type Day, formatDay} from '#thai'
import {callout, fact, formModel, type PageViewerContext, type Panel, pageHead} from '#web'
import type {CommitteeMemberTable} from '../tables.ts'
import {committeePath, committeesPath, seatReplacementPath} from './committee.ts'
import {committeeKindName} from './committee-kind.ts'
import type {SeatWithHolder} from './member.store.ts'
import {deriveSeatAppointmentType, isSeatOccupiedOn} from './member.ts'
import type {CommitteeDetails} from './read-committee.ts'
import type {SeatCount, SeatWarning} from './seat-status.ts'

/** The date for which the page shows the members. `typed` is the user's input, and `problem` its validation error. */
export type CommitteeAsOfParams = {
  day: Day
  typed: string
  problem: {key: string; values?: Record<string, string | number>} | null
}

type PageExtras = {
  asked: CommitteeAsOfParams
  office: string | null
  panels: Panel[]
  history: RecordTimeline
}

/** Builds the page of a committee, `/committees/:id`, as of today or another date. */
export function committeePage(
  read: CommitteeDetails,
  {asked: params, office, panels, history}: PageExtras,
  reader: PageViewerContext,
) {
  const {row, kind, seats, members, counts, warnings} = read
  const {ability, lang, today, t} = reader
  const path = committeePath(row.id)
  const isNow = params.day === today
  const keeps = can(ability, 'edit', 'Committee', row) && row.closedOn === null && isNow
  const past = seats.filter((seat) => !isSeatOccupiedOn(seat, params.day) && seat.fromDay <= params.day)
  const followed = new Set(seats.map(({replacesId}) => replacesId))
  const coming = seats.filter((seat) => seat.fromDay > params.day)
  return {
    ...pageHead(row.name, {label: t('committee.many'), href: committeesPath}),
    lead: t('committee.lead', {
      kind: committeeKindName(row.kind, lang),
      count: members.filter(({counted}) => counted).length,
    }),
    status: row.closedOn === null ? null : {tone: 'neutral', label: t('committee.closed')},
    add: keeps ? `${path}/members/new` : null,
    seatAll: keeps && members.length === 0 ? `${path}/members/all` : null,
    planMeeting: keeps ? `/meetings/new?committee=${row.id}` : null,
    menu: keeps
      ? [
          {label: t('committee.form.change.title'), href: `${path}/change`, icon: 'pencil'},
          ...(members.length > 0
            ? [{label: t('committee.form.seating.title'), href: `${path}/members/all`, icon: 'people'}]
            : []),
          {label: t('committee.form.import.title'), href: `${path}/members/import`, icon: 'people'},
          {label: t('pastMeeting.form.import.title'), href: `${path}/resolutions/import`, icon: 'file'},
          {label: t('committee.form.closure.title'), href: `${path}/closure`, icon: 'circle-minus'},
        ]
      : row.closedOn !== null && can(ability, 'edit', 'Committee', row)
        ? [{label: t('committee.form.reopening.title'), href: `${path}/reopening`, icon: 'history'}]
        : [],
    past: isNow ? null : {day: params.day, back: path},
    warnings:
      isNow && row.closedOn === null
        ? warnings.map((warning) => buildWarningCallout(warning, keeps ? path : null, reader))
        : [],
    groups: counts.map((count) => buildCapacityGroup(count, keeps ? path : null, reader)),
    members: members.map((member) => buildMemberRow(member, read, keeps ? path : null, reader)),
    law: {
      citation: kind.citation.instrument ?? t('committee.law.office'),
      certainty: kind.citation.certainty === 'office' ? null : t(`rules.certainty.${kind.citation.certainty}`),
      said: describeTermRules(read, params.day, reader),
    },
    coming: coming.map((seat) => buildInactiveMemberRow(seat, keeps ? path : null, false, reader)),
    former: past
      .sort((a, b) => (b.endedOn ?? '').localeCompare(a.endedOn ?? ''))
      .map((seat) => buildInactiveMemberRow(seat, keeps ? path : null, !followed.has(seat.id), reader)),
    facts: [
      fact(t('committee.kind'), committeeKindName(row.kind, lang)),
      fact(t('committee.unitId'), office),
      fact(t('committee.establishedOn'), row.establishedOn && formatDay(row.establishedOn, lang, 'long'), {
        note: row.letter,
      }),
      ...(row.closedOn
        ? [fact(t('committee.closedOn'), formatDay(row.closedOn, lang, 'long'), {note: row.closedReason})]
        : []),
    ],
    asOf: {
      action: path,
      form: formModel(
        {fields: [{name: 'on', kind: 'date', label: 'committee.asOf'}], submission: null},
        {on: isNow || params.problem ? params.typed : formatDay(params.day, lang, 'numeric')},
        params.problem ? [{field: 'on', message: params.problem}] : [],
        t,
      ),
    },
    panels: isNow ? panels : [],
    ...toHistoryViewModel(history),
  }
}

/** Describes the legal requirements for the committee's terms, renewals and vacancies. */
function describeTermRules({kind: {termYears}, law}: CommitteeDetails, day: Day, {t}: PageViewerContext): string[] {
  return [
    ...(termYears === null ? [] : [t('committee.law.term', {years: termYears})]),
    ...(law ? [t('committee.law.renewal', {days: law.number('renewDays', day)})] : []),
    ...(law
      ? [t('committee.law.vacancy', {days: law.number('vacancyDays', day), left: law.number('daysLeft', day)})]
      : []),
  ]
}

/**
 * The people who hold one role on the committee, such as expert, with the number that the law requires in that role.
 */
function buildCapacityGroup(count: SeatCount, keeps: string | null, {t}: PageViewerContext) {
  const {capacity, least, most, have, state} = count
  const wanted =
    most === null
      ? t('committee.wanted.least', {least})
      : least === most
        ? t('committee.wanted.exactly', {least})
        : t('committee.wanted.between', {least, most})
  const missing = state === 'short' ? least - have : have - (most ?? have)
  return {
    capacity,
    title: t(`committee.capacity.${capacity}`),
    wanted,
    badge: {
      tone: state === 'full' ? 'good' : 'attention',
      label: t(`committee.seats.${state}`, {count: missing, have}),
    },
    add: keeps && (most === null || have < most) ? `${keeps}/members/new?capacity=${capacity}` : null,
  }
}

function buildMemberRow(
  member: SeatWithHolder,
  {seats}: CommitteeDetails,
  keeps: string | null,
  {today, t}: PageViewerContext,
) {
  const seat = seats.find(({id}) => id === member.id) as CommitteeMemberTable
  const fields = seat.fields === null ? [] : readJson(seat.fields)
  const own = keeps ? `${keeps}/members/${seat.id}` : null
  const isOver = seat.toDay !== null && seat.toDay < today
  return {
    id: seat.id,
    capacity: t(`committee.capacity.${member.capacity}`),
    name: member.name ?? t('committee.postVacant'),
    vacant: member.name === null,
    post: member.post,
    notes: [
      ...(member.acting ? [t('committee.acting')] : []),
      ...(member.standIn ? [t('committee.standIn', {name: member.standIn.name})] : []),
      ...(seat.office === 'inspector' ? [t('committee.inspector')] : []),
      ...(fields.length > 0 ? [fields.map((field) => t(`committee.field.${field}`)).join(', ')] : []),
      ...(seat.ministry ? [seat.ministry] : []),
      ...(seat.localExecutive === 1 ? [t('committee.isExecutive')] : []),
      ...(seat.letter ? [seat.letter] : []),
    ],
    isByPost: deriveSeatAppointmentType(seat).way === 'post',
    fromDay: seat.fromDay,
    toDay: seat.toDay,
    heldOver: isOver ? {tone: 'attention', label: t('committee.heldOver')} : null,
    menu: own && {
      label: t('committee.memberMenu', {name: member.name ?? seat.name}),
      items: [
        {label: t('committee.form.memberChange.title'), href: `${own}/change`, icon: 'pencil'},
        // No renewal is offered for a seat without a term, such as an ex officio seat.
        ...(seat.toDay === null
          ? []
          : [{label: t('committee.form.renewal.title'), href: `${own}/renewal`, icon: 'history'}]),
        {label: t('committee.form.end.title'), href: `${own}/end`, icon: 'circle-minus'},
        ...(seat.endedReason === null
          ? []
          : [{label: t('committee.form.resumption.title'), href: `${own}/resumption`, icon: 'history'}]),
        {label: t('committee.form.withdrawal.title'), href: `${own}/withdrawal`, icon: 'close'},
      ],
    },
  }
}

/**
 * Builds the table row of a former or future committee member. `keeps` is the committee's URL path, used for the edit
 * links, or null if the user may not edit. `isVacant` means that the member has left and has no successor.
 */
const buildInactiveMemberRow = (
  seat: CommitteeMemberTable & {hasDeparted?: true; isSucceeded?: true},
  keeps: string | null,
  isVacant: boolean,
  {t}: PageViewerContext,
) => ({
  name: seat.name,
  capacity: t(`committee.capacity.${seat.capacity}`),
  fromDay: seat.fromDay,
  lastDay: seat.endedOn === null ? null : addDays(seat.endedOn, -1),
  reason: seat.hasDeparted ? t('committee.departed') : seat.endedReason,
  end: keeps && isVacant ? `${keeps}/members/${seat.id}/end` : null,
  renew: keeps && seat.isSucceeded && seat.endedReason === null ? `${keeps}/members/${seat.id}/renewal` : null,
  resume:
    keeps && isVacant && !seat.hasDeparted && seat.endedReason !== null
      ? `${keeps}/members/${seat.id}/resumption`
      : null,
  withdraw: keeps && `${keeps}/members/${seat.id}/withdrawal`,
})

/** Builds the warning about a vacancy or an ending term, with its deadline and, for a vacancy, a link to fill it. */
function buildWarningCallout(warning: SeatWarning, keeps: string | null, {today, t}: PageViewerContext) {
  const tone = warning.dueOn !== null && warning.dueOn < today ? 'danger' : 'attention'
  const until = warning.dueOn === null ? '' : t('committee.warning.until', {day: warning.dueOn})
  if (warning.about !== 'vacancy') {
    const text = t(`committee.warning.${warning.about}`, {count: warning.seats.length, on: warning.on})
    return callout(tone, null, `${text} ${until}`.trim())
  }
  const {seat, since, optional} = warning
  const values = {name: seat.name, capacity: t(`committee.capacity.${seat.capacity}`), since}
  const text = t(`committee.warning.${optional ? 'vacancyOptional' : 'vacancy'}`, values)
  return {
    tone,
    title: null,
    text: `${text} ${until}`.trim(),
    items: keeps ? [{text: t('committee.warning.fill'), href: seatReplacementPath(keeps, seat)}] : [],
  }
}
