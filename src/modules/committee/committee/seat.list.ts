// The list of today's seats on the committees that the reader may see, with their holders.
import {canSome} from '#core'
import {pluckIds} from '#lib'
import {defineList, type ListRequest, notApplicable, translatedCodes} from '#services/lists'
import {daysBetween} from '#thai'
import {committeeColumn} from '../meeting/list-parts.ts'
import {isInquiryCommittee} from '../meeting/meeting.ts'
import {visibleCommittees} from './committee.store.ts'
import {committeePath, committeeSeatsPath, committeesPath, isCommitteeOpenOn} from './committee.ts'
import {listCommitteeMembersOn, listCommitteeSeats} from './member.store.ts'
import {capacities} from './member.ts'

async function listSeats({deps: {db}, ability, today}: ListRequest) {
  const committees = (await visibleCommittees(db, ability, {kind: null, closed: 'all', text: ''})).filter(
    (row) => isCommitteeOpenOn(row, today) && !isInquiryCommittee({committeeKind: row.kind}),
  )
  const ids = pluckIds(committees)
  const seats = new Map((await listCommitteeSeats(db, ids)).map((seat) => [seat.id, seat]))
  const members = Map.groupBy(await listCommitteeMembersOn(db, ids, today), ({committeeId}) => committeeId)
  return committees.flatMap(({id, name: committeeName}) =>
    (members.get(id) ?? []).map((member) => {
      const {fromDay = null, toDay = null} = seats.get(member.id) ?? {}
      return {...member, committeeName, fromDay, toDay}
    }),
  )
}

type Row = Awaited<ReturnType<typeof listSeats>>[number]

const keywords = 'กรรมการ อนุกรรมการ วาระ membership seats'

export const seatList = defineList<Row>({
  path: committeeSeatsPath,
  title: 'committee.seatList.title',
  allows: (ability) => canSome(ability, 'read', 'Committee'),
  isGrouped: true,
  exports: true,
  area: 'committees',
  coverage: {wholeFor: ['governor', 'hr-head', 'committee-secretary'], note: 'list.covers.readable'},
  reports: [
    {title: 'committee.seatList.byPerson', query: {sort: 'member'}, keywords: `${keywords} กี่คณะ รายคน`},
    {
      title: 'committee.seatList.ending',
      query: {'to.daysLeft': '365', sort: 'toDay'},
      keywords: `${keywords} หมดวาระ สิ้นสุดวาระ expire`,
    },
  ],
  async open(request) {
    const {today, t} = request
    const rows = await listSeats(request)
    const names = new Map(rows.map(({officialId, name}) => [officialId, name]))
    return {
      columns: [
        {
          name: 'member',
          label: t('committeeStatistics.member'),
          value: (row) => row.officialId ?? row.name,
          valueLabel: (key) => names.get(key) ?? key,
          unrecordedLabel: t('committee.postVacant'),
          remarks: (row) => [row.acting && t('committee.acting')],
          width: 'wide',
        },
        {name: 'post', label: t('committee.seatList.post'), value: (row) => row.post, sortOnly: true, under: 'member'},
        committeeColumn(t),
        {
          name: 'capacity',
          label: t('committeeStatistics.capacity'),
          value: (row) => row.capacity,
          ...translatedCodes(capacities, 'committee.capacity', t),
        },
        {name: 'fromDay', label: t('committee.seatList.fromDay'), kind: 'day', value: (row) => row.fromDay},
        {
          name: 'toDay',
          label: t('committee.seatList.toDay'),
          kind: 'day',
          value: (row) => row.toDay ?? notApplicable,
          notApplicableLabel: t('committee.noTerm'),
          remarks: ({toDay}) => [toDay !== null && toDay < today && {text: t('committee.heldOver'), tone: 'attention'}],
        },
        {
          name: 'daysLeft',
          label: t('committee.seatList.daysLeft'),
          kind: 'number',
          value: ({toDay}) => (toDay ? Math.max(0, daysBetween(today, toDay)) : notApplicable),
          sortOnly: true,
          averagedOnly: true,
          bands: [91, 181, 366],
        },
      ],
      shown: ['member', 'post', 'committee', 'capacity', 'fromDay', 'toDay'],
      readAll: () => rows,
      href: ({committeeId}) => committeePath(committeeId),
      search: {hint: 'memberAttendance.search'},
      notes: [t('committee.seatList.note')],
      page: () => ({
        above: [{label: t('committee.many'), href: committeesPath}],
        empty: {why: t('committee.seatList.none')},
      }),
    }
  },
})
