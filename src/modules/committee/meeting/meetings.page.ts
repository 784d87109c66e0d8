import {canSome, type Translate} from '#core'
import {cacheFor} from '#lib'
import {daysBetween} from '#thai'
import {type PersonalReader, pageHead, pagerOf, withQuery} from '#web'
import {committeesPath} from '../committee/committee.ts'
import type {CommitteeRef, MeetingListRow} from './meeting.store.ts'
import {meetingPath, meetingsPath, meetingTones, pastMeetingPath} from './meeting.ts'

export const meetingBadge = ({state}: Pick<MeetingListRow, 'state'>, t: Translate) => ({
  tone: meetingTones[state],
  label: t(`meeting.state.${state}`),
})

type MeetingsParams = {committeeId: string | null; year: number | null; before: string | null}

export type ListRead = {
  asked: MeetingsParams
  rows: MeetingListRow[]
  more: boolean
  next: MeetingListRow[]
  committees: CommitteeRef[]
  years: number[]
}

const pathOf = ({committeeId, year, before}: Partial<MeetingsParams>) =>
  withQuery(meetingsPath, {committee: committeeId, year: year || null, before})

const cachedBadges = cacheFor<Translate, ReturnType<typeof meetingBadge>>(Object.keys(meetingTones).length)

export const placeText = (row: MeetingListRow, t: Translate): string =>
  row.place ?? t(row.electronic === 1 ? 'meeting.online' : 'pastMeeting.unrecorded')

const rowOf = (row: MeetingListRow, t: Translate) => ({
  id: row.id,
  href: meetingPath(row.id),
  name: t('meeting.number', {number: row.number, year: row.year}),
  committee: row.committeeName,
  heldOn: row.heldOn,
  startsAt: row.startsAt,
  place: placeText(row, t),
  badge: cachedBadges(t, row.state, () => meetingBadge(row, t)),
})

/** The coming meetings, followed by all meetings of the chosen committee and year, the latest first. */
export function meetingsPage({asked: params, rows, more, next, committees, years}: ListRead, reader: PersonalReader) {
  const {ability, today, t} = reader
  const {committeeId, year} = params
  const last = rows.at(-1)
  const plans = canSome(ability, 'edit', 'Committee') && committees.length > 0
  const tab = (label: string, href: string, current: boolean) => ({label, href, current})
  const firstPage = params.before ? pathOf({committeeId, year}) : null
  const nextPage = more && last ? pathOf({...params, before: `${last.heldOn} ${last.id}`}) : null
  return {
    ...pageHead(t('meeting.many')),
    lead: t('meeting.lead', {count: committees.length}),
    add: plans ? `${meetingsPath}/new${committeeId ? `?committee=${committeeId}` : ''}` : null,
    addPast: plans ? withQuery(pastMeetingPath, {committee: committeeId}) : null,
    coming: next.map((row) => ({
      ...rowOf(row, t),
      days: row.heldOn === today ? t('meeting.today') : t('meeting.inDays', {count: daysBetween(today, row.heldOn)}),
    })),
    committeesLabel: t('meeting.field.committee'),
    yearsLabel: t('meeting.year'),
    committees: [
      tab(t('meeting.allCommittees'), pathOf({year}), committeeId === null),
      ...committees.map(({id, name}) => tab(name, pathOf({committeeId: id, year}), id === committeeId)),
    ],
    years: [
      tab(t('meeting.allYears'), pathOf({committeeId}), year === null),
      ...years.map((each) => tab(String(each), pathOf({committeeId, year: each}), each === year)),
    ],
    items: rows.map((row) => rowOf(row, t)),
    next: nextPage,
    first: firstPage,
    pager: pagerOf(firstPage, nextPage),
    empty:
      committees.length === 0 && canSome(ability, 'edit', 'Committee')
        ? {
            why: t('committee.list.none'),
            todo: t('meeting.committeeFirst'),
            action: {label: t('committee.form.new.title'), href: `${committeesPath}/new`},
          }
        : {
            why: t('meeting.none'),
            todo: plans ? t('meeting.noneTodo') : null,
            action: plans ? {label: t('meeting.new.title'), href: `${meetingsPath}/new`} : null,
          },
  }
}
