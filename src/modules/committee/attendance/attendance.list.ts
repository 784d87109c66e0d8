// The list of attendance, with a row for each member and each meeting that was held while he was a member.

import {canSome, type Translate} from '#core'
import {defineList, type ListColumn, type ListQuery, translatedCodes} from '#services/lists'
import {createStartDateFinder} from '#services/settings'
import {fiscalYearEnd, fiscalYearOf, fiscalYearStart} from '#thai'
import {idFilter, readFilters} from '#web/fields'
import {capacities} from '../committee/member.ts'
import {committeeColumn, loadCommitteeFilter, meetingNumberColumn, pageByDate} from '../meeting/list-parts.ts'
import {buildMeetingTabs} from '../meeting/meeting.list.ts'
import {visibleMeetings} from '../meeting/meeting.store.ts'
import {attendancePath, isInquiryCommittee, meetingPath, meetingSubject} from '../meeting/meeting.ts'
import {earliestMeetingDatesSource} from '../statistics/statistics.store.ts'
import {type AttendanceRow, listMemberAttendance} from './attendance.store.ts'
import {presenceTones} from './attendance.ts'

/** An official stays one person through a change of name or seat. Other members are known only by name. */
const memberKeyOf = ({seat}: AttendanceRow) => seat.officialId ?? seat.name

/** @param names the latest name of each member, which is known once the rows are read */
const buildColumns = (names: ReadonlyMap<string, string>, t: Translate): ListColumn<AttendanceRow>[] => [
  {
    name: 'member',
    label: t('committeeStatistics.member'),
    value: memberKeyOf,
    valueLabel: (key) => names.get(key) ?? key,
    text: ({seat}) => seat.name,
    width: 'wide',
  },
  {
    name: 'capacity',
    label: t('committeeStatistics.capacity'),
    value: ({seat}) => seat.capacity,
    ...translatedCodes(capacities, 'committee.capacity', t),
    under: 'member',
  },
  committeeColumn(t),
  meetingNumberColumn(t),
  {name: 'heldOn', label: t('committeeStatistics.heldOn'), kind: 'day', value: (row) => row.heldOn},
  {
    name: 'presence',
    label: t('memberAttendance.presenceHead'),
    value: (row) => row.presence,
    ...translatedCodes(Object.keys(presenceTones), 'memberAttendance.presence', t),
    tone: ({presence}) => presence && presenceTones[presence],
  },
  {
    name: 'rate',
    label: t('memberAttendance.rate'),
    kind: 'number',
    value: ({presence}) => presence && (presence === 'present' ? 100 : 0),
    sortOnly: true,
    averagedOnly: true,
  },
]

/** The usual number of rows of a meeting, by which the size of a page is turned into a number of meetings. */
const usualMembers = 10

const inThisFiscalYear = (query: ListQuery) => ({'in.heldOn': 'thisFiscalYear', ...query})
const keywords = 'ขาดประชุม ลาประชุม เข้าประชุม ผู้แทน absent absence'

export const attendanceList = defineList<AttendanceRow>({
  path: attendancePath,
  title: 'committeeStatistics.attendance',
  allows: (ability) => canSome(ability, 'read', meetingSubject),
  isGrouped: true,
  exports: true,
  area: 'committees',
  coverage: {wholeFor: ['committee-secretary'], note: 'list.covers.committees'},
  recordsBegin: createStartDateFinder(earliestMeetingDatesSource),
  reports: [
    {title: 'memberAttendance.reports.byMember', query: inThisFiscalYear({countBy: 'member,presence'}), keywords},
    {
      title: 'memberAttendance.reports.rateByMember',
      query: inThisFiscalYear({countBy: 'member', measure: 'avg:rate'}),
      keywords,
    },
    {
      title: 'memberAttendance.reports.rateByCommittee',
      query: inThisFiscalYear({countBy: 'committee', measure: 'avg:rate'}),
      keywords,
    },
  ],
  open(request) {
    const {deps, ability, query, today, t} = request
    const {committee} = readFilters(query, {committee: idFilter})
    // The seats are resolved for each meeting, so the ready reports read only the meetings of their period.
    const year = query['in.heldOn'] === 'thisFiscalYear' && fiscalYearOf(today)
    const filter = {
      state: 'ended' as const,
      ...(committee && {committeeId: committee}),
      ...(year && {period: {from: fiscalYearStart(year), to: fiscalYearEnd(year)}}),
    }
    const readMeetings = (range: {limit: number}) => visibleMeetings(deps.db, ability, {...filter, ...range})
    const readMeetingPage = pageByDate('before', readMeetings, ({heldOn}) => heldOn)
    const names = new Map<string, string>()
    return {
      columns: buildColumns(names, t),
      shown: ['member', 'capacity', 'committee', 'meeting', 'heldOn', 'presence'],
      async readAll() {
        const rows = await listMemberAttendance(deps.db, await readMeetings({limit: Number.MAX_SAFE_INTEGER}))
        for (const row of rows) names.getOrInsert(memberKeyOf(row), row.seat.name)
        return rows
      },
      // A page holds whole meetings. Those without members, which were held before any seat was recorded, are passed.
      async readPage(position, limit) {
        const rows: AttendanceRow[] = []
        let next: ListQuery | null = position
        while (next && rows.length < limit) {
          const page = await readMeetingPage(next, Math.ceil((limit - rows.length) / usualMembers))
          rows.push(...(await listMemberAttendance(deps.db, page.rows)))
          next = page.next
        }
        return {rows, next, total: next || position.before ? null : rows.length}
      },
      href: ({meetingId}) => meetingPath(meetingId),
      isSecretRow: isInquiryCommittee,
      search: {hint: 'memberAttendance.search'},
      filters: async () => [await loadCommitteeFilter(request)],
      notes: [t('memberAttendance.note')],
      page: () => ({
        lead: t('memberAttendance.lead'),
        tabs: buildMeetingTabs(attendancePath, t),
        empty: {why: t('committeeStatistics.none'), todo: t('committeeStatistics.noneTodo')},
      }),
    }
  },
})
