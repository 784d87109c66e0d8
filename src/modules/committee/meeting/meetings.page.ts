import {canSome, type Translate} from '#core'
import {createObjectCache} from '#lib'
import {daysBetween} from '#thai'
import {buildPager, type PageViewerContextWithActor, pageHead, withQuery} from '#web'
import {committeesPath} from '../committee/committee.ts'
import type {CommitteeRef, MeetingListRow} from './meeting.store.ts'
import {meetingPath, meetingsPath, meetingTones, pastMeetingPath} from './meeting.ts'

export const meetingBadge = ({state}: Pick<MeetingListRow, 'state'>, t: Translate) => ({
  tone: meetingTones[state],
  label: t(`meeting.state.${state}`),
})

type MeetingsParams = {committeeId: string | null; year: number | null; before: string | null}

export type MeetingsPageData = {
  asked: MeetingsParams
  rows: MeetingListRow[]
  more: boolean
  next: MeetingListRow[]
  committees: CommitteeRef[]
  years: number[]
}

const meetingListPath = ({committeeId, year, before}: Partial<MeetingsParams>) =>
  withQuery(meetingsPath, {committee: committeeId, year: year || null, before})

const cachedBadges = createObjectCache<Translate, ReturnType<typeof meetingBadge>>(Object.keys(meetingTones).length)

export const meetingPlaceLabel = (row: MeetingListRow, t: Translate): string =>
  row.place ?? t(row.electronic === 1 ? 'meeting.online' : 'pastMeeting.unrecorded')

export const buildMeetingRow = (row: MeetingListRow, t: Translate) => ({
  id: row.id,
  href: meetingPath(row.id),
  name: t('meeting.number', {number: row.number, year: row.year}),
  committee: row.committeeName,
  heldOn: row.heldOn,
  startsAt: row.startsAt,
  place: meetingPlaceLabel(row, t),
  badge: cachedBadges(t, row.state, () => meetingBadge(row, t)),
})

/**
 * Builds the page that lists meetings. Upcoming meetings come first, followed by all meetings of the chosen committee
 * and year, latest first.
 */
export function meetingsPage(
  {asked: params, rows, more, next, committees, years}: MeetingsPageData,
  reader: PageViewerContextWithActor,
) {
  const {ability, today, t} = reader
  const {committeeId, year} = params
  const last = rows.at(-1)
  const canPlan = canSome(ability, 'edit', 'Committee') && committees.length > 0
  const tab = (label: string, href: string, current: boolean) => ({label, href, current})
  const firstPage = params.before ? meetingListPath({committeeId, year}) : null
  const nextPage = more && last ? meetingListPath({...params, before: `${last.heldOn} ${last.id}`}) : null
  return {
    ...pageHead(t('meeting.many')),
    lead: t('meeting.lead', {count: committees.length}),
    add: canPlan ? `${meetingsPath}/new${committeeId ? `?committee=${committeeId}` : ''}` : null,
    addPast: canPlan ? withQuery(pastMeetingPath, {committee: committeeId}) : null,
    coming: next.map((row) => ({
      ...buildMeetingRow(row, t),
      days: row.heldOn === today ? t('meeting.today') : t('meeting.inDays', {count: daysBetween(today, row.heldOn)}),
    })),
    committeesLabel: t('meeting.field.committee'),
    yearsLabel: t('meeting.year'),
    committees: [
      tab(t('meeting.allCommittees'), meetingListPath({year}), committeeId === null),
      ...committees.map(({id, name}) => tab(name, meetingListPath({committeeId: id, year}), id === committeeId)),
    ],
    years: [
      tab(t('meeting.allYears'), meetingListPath({committeeId}), year === null),
      ...years.map((each) => tab(String(each), meetingListPath({committeeId, year: each}), each === year)),
    ],
    items: rows.map((row) => buildMeetingRow(row, t)),
    next: nextPage,
    first: firstPage,
    pager: buildPager(firstPage, nextPage),
    empty:
      committees.length === 0 && canSome(ability, 'edit', 'Committee')
        ? {
            why: t('committee.list.none'),
            todo: t('meeting.committeeFirst'),
            action: {label: t('committee.form.new.title'), href: `${committeesPath}/new`},
          }
        : {
            why: t('meeting.none'),
            todo: canPlan ? t('meeting.noneTodo') : null,
            action: canPlan ? {label: t('meeting.new.title'), href: `${meetingsPath}/new`} : null,
          },
  }
}
