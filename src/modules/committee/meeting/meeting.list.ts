// The list of the meetings that the reader may see, the latest first.

import {canSome, type Translate} from '#core'
import {
  buildListExportEvent,
  defineList,
  type ListColumn,
  type ListRequest,
  notApplicable,
  translatedCodes,
} from '#services/lists'
import {createStartDateFinder} from '#services/settings'
import {daysBetween} from '#thai'
import {withQuery} from '#web'
import {idFilter, readFilters, yearFilter} from '#web/fields'
import {committeesPath} from '../committee/committee.ts'
import {minutesStages, withMinutesStages} from '../minutes/minutes-stage.store.ts'
import {resolutionsPath} from '../register/register.ts'
import {earliestMeetingDatesSource} from '../statistics/statistics.store.ts'
import {committeeColumn, loadCommitteeFilter, meetingNumberColumn, pageByDate} from './list-parts.ts'
import {
  listPermittedCommittees,
  listUpcomingMeetings,
  listYearsWithMeetings,
  type MeetingListRow,
  visibleMeetings,
} from './meeting.store.ts'
import {
  attendancePath,
  isInquiryCommittee,
  meetingPath,
  meetingSubject,
  meetingsPath,
  meetingTones,
  pastMeetingPath,
} from './meeting.ts'

type Row = MeetingListRow & {minutesStage: string | null}

const buildColumns = (t: Translate): ListColumn<Row>[] => [
  {
    ...meetingNumberColumn(t),
    name: 'number',
    label: t('meeting.one'),
    text: ({number, year}) => t('meeting.number', {number, year}),
  },
  committeeColumn(t),
  {name: 'heldOn', label: t('meeting.field.heldOn'), kind: 'day', value: (row) => row.heldOn},
  {
    name: 'startsAt',
    label: t('meeting.field.startsAt'),
    value: (row) => row.startsAt,
    valueLabel: (hour) => t('meeting.hour', {hour}),
    under: 'heldOn',
    sortOnly: true,
  },
  {
    name: 'place',
    label: t('meeting.field.place'),
    value: (row) => row.place ?? (row.electronic === 1 ? t('meeting.online') : null),
  },
  {
    name: 'state',
    label: t('meeting.stateHead'),
    value: (row) => row.state,
    ...translatedCodes(Object.keys(meetingTones), 'meeting.state', t),
    tone: (row) => meetingTones[row.state],
  },
  {
    name: 'minutes',
    label: t('meeting.minutesColumn.title'),
    value: (row) => (row.state === 'ended' ? row.minutesStage : notApplicable),
    ...translatedCodes(minutesStages, 'meeting.minutesColumn', t),
    groupings: [
      {
        name: 'confirmation',
        label: t('meeting.minutesColumn.confirmation'),
        keyOf: (stage) => (stage === 'confirmed' ? 'confirmed' : 'unconfirmed'),
        keyLabel: translatedCodes(['unconfirmed', 'confirmed'], 'meeting.minutesColumn', t).valueLabel,
      },
    ],
  },
  {
    name: 'electronic',
    label: t('meeting.online'),
    value: (row) => (row.electronic === 1 ? 'yes' : 'no'),
    ...translatedCodes(['yes', 'no'], 'layout', t),
  },
  {
    name: 'members',
    label: t('committeeStatistics.members'),
    kind: 'number',
    value: (row) => row.members ?? (row.state === 'ended' ? null : notApplicable),
    sortOnly: true,
    averagedOnly: true,
  },
]

const maxUpcomingMeetings = 3

async function loadPageParts({deps: {db}, ability, today, t}: ListRequest, committee: string | null, isPlain: boolean) {
  const committees = await listPermittedCommittees(db, ability, 'read')
  const upcoming = isPlain ? await listUpcomingMeetings(db, ability, today, maxUpcomingMeetings) : []
  const isSecretary = canSome(ability, 'edit', 'Committee')
  const add =
    isSecretary && committees.length > 0
      ? {label: t('meeting.new.title'), href: withQuery(`${meetingsPath}/new`, {committee})}
      : null
  return {
    lead: t('meeting.lead', {count: committees.length}),
    add,
    links: [
      {label: t('resolutions.title'), href: resolutionsPath},
      add && {label: t('pastMeeting.form.new.title'), href: withQuery(pastMeetingPath, {committee})},
    ],
    tabs: buildMeetingTabs(meetingsPath, t),
    quickFilters: upcoming.map(({id, committeeName, number, year, heldOn}) => ({
      label: t('meeting.named', {committee: committeeName, number, year}),
      href: meetingPath(id),
      value: heldOn === today ? t('meeting.today') : t('meeting.inDays', {count: daysBetween(today, heldOn)}),
    })),
    empty:
      isSecretary && !add
        ? {
            why: t('committee.list.none'),
            todo: t('meeting.committeeFirst'),
            action: {label: t('committee.form.new.title'), href: `${committeesPath}/new`},
          }
        : {why: t('meeting.none'), todo: add && t('meeting.noneTodo'), action: add},
  }
}

export const buildMeetingTabs = (current: string, t: Translate) =>
  [
    {label: t('meeting.many'), href: meetingsPath},
    {label: t('committeeStatistics.attendance'), href: attendancePath},
  ].map((tab) => ({...tab, current: tab.href === current}))

export const meetingList = defineList<Row>({
  path: meetingsPath,
  title: 'meeting.many',
  allows: (ability) => canSome(ability, 'read', meetingSubject),
  isGrouped: true,
  exports: true,
  pageSize: 30,
  area: 'committees',
  coverage: {wholeFor: ['committee-secretary'], note: 'list.covers.committees'},
  recordsBegin: createStartDateFinder(earliestMeetingDatesSource),
  reports: [
    {
      title: 'meeting.reports.byQuarter',
      query: {'is.state': 'ended', 'in.heldOn': 'thisFiscalYear', countBy: 'committee,heldOn:quarter'},
      keywords: 'ประชุมกี่ครั้ง จำนวนการประชุม how many',
    },
    {
      title: 'meeting.reports.byYear',
      query: {'is.state': 'ended', countBy: 'committee,heldOn'},
      keywords: 'ประชุมกี่ครั้ง ปีที่แล้ว last year',
    },
    {
      title: 'meeting.reports.unconfirmedMinutes',
      query: {'is.minutes:confirmation': 'unconfirmed', sort: 'heldOn'},
      keywords: 'รอรับรอง ยังไม่รับรอง ค้าง unconfirmed unapproved pending',
    },
  ],
  async open(request) {
    const {deps, ability, query, purpose, t} = request
    const {committee, year} = readFilters(query, {committee: idFilter, year: yearFilter})
    const filter = {...(committee && {committeeId: committee}), ...(year && {year})}
    const read = async (range: {limit: number}) =>
      withMinutesStages(deps.db, await visibleMeetings(deps.db, ability, {...filter, ...range}))
    return {
      columns: buildColumns(t),
      shown: ['number', 'committee', 'heldOn', 'startsAt', 'place', 'state', 'minutes'],
      readAll: () => read({limit: Number.MAX_SAFE_INTEGER}),
      readPage: pageByDate('before', read, ({heldOn}) => heldOn),
      href: ({id}) => meetingPath(id),
      isSecretRow: isInquiryCommittee,
      filters: async () => [
        await loadCommitteeFilter(request),
        // The date offers the periods, and a year beside it could contradict them. An address may still name one.
        Boolean(year) && {
          name: 'year',
          label: 'meeting.year',
          options: (await listYearsWithMeetings(deps.db, ability)).map((each) => ({
            value: String(each),
            label: t('date.calendarYear', {year: each}),
          })),
        },
      ],
      uncounted: {
        column: 'state',
        label: t('meeting.uncounted'),
        test: ({state}) => state === 'draft' || state === 'cancelled',
      },
      page: ({isPlain}) => loadPageParts(request, committee ?? null, isPlain),
      ...(purpose === 'export' && {exportEventOf: await buildListExportEvent(deps.db, 'committee.meetings.exported')}),
    }
  },
})
