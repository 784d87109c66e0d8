import {can, type Deps, translator} from '#core'
import {notFound} from '#lib'
import {showDocument} from '#services/documents'
import {listRoutes} from '#services/lists'
import {findUnrecordedPeriod} from '#services/settings'
import {buddhistEraYearOffset, dayFromParts} from '#thai'
import {type Ctx, getPageViewerContext, type Routes, translatorFor} from '#web'
import {readYearFilter} from '#web/fields'
import {loadRequestedCommittee} from '../committee/committee.routes.ts'
import {listCommitteeSeats, resolveSeatHolders} from '../committee/member.store.ts'
import {meetingSubject, meetingYearOf} from '../meeting/meeting.ts'
import type {CommitteeTable} from '../tables.ts'
import {
  buildPrintedCommitteeStatistics,
  type CommitteeStatisticsData,
  statisticsPage,
  statisticsSheet,
} from './statistics.page.ts'
import {earliestMeetingDatesSource, listCommitteeMeetingYears, loadCommitteeYearData} from './statistics.store.ts'
import {countMemberAttendance, statisticsPath} from './statistics.ts'

const statisticsRoute = statisticsPath(':id')

export function statisticsRoutes(router: Routes, deps: Deps): void {
  listRoutes(router, deps, {
    path: statisticsRoute,
    view: 'committee/statistics/show',
    page: async (ctx) => statisticsPage(await readStatistics(ctx, deps), getPageViewerContext(ctx, deps)),
    sheet: async (ctx) => statisticsSheet(await readStatistics(ctx, deps), getPageViewerContext(ctx, deps)),
  })
  router.get(`${statisticsRoute}/print`, async (ctx) => {
    const reader = {...getPageViewerContext(ctx, deps), lang: 'th' as const, t: translator('th')}
    const read = await readStatistics(ctx, deps, reader.t)
    await showDocument(ctx, deps, 'committee/statistics/print', buildPrintedCommitteeStatistics(read, reader))
  })
}

/** Whether the reader may see the committee's meetings, and not only that it exists. */
export const canReadCommitteeMeetings = (
  {id: committeeId, unitId}: CommitteeTable,
  {ability}: Pick<Ctx['state']['caller'], 'ability'>,
) => can(ability, 'read', meetingSubject, {committeeId, unitId, state: 'ended'})

async function readStatistics(ctx: Ctx, deps: Deps, t = translatorFor(ctx)): Promise<CommitteeStatisticsData> {
  const committee = await loadRequestedCommittee(ctx, deps)
  const {ability} = ctx.state.caller
  if (!canReadCommitteeMeetings(committee, ctx.state.caller)) throw notFound()
  const known = await listCommitteeMeetingYears(deps.db, ability, committee.id)
  const years = known.map(({year}) => year)
  const today = deps.clock.today()

  const year = readYearFilter(ctx.query) ?? known.find(({held}) => held)?.year ?? meetingYearOf(today)
  const read = await loadCommitteeYearData(deps.db, ability, {committeeId: committee.id, year})
  const seats = await listCommitteeSeats(deps.db, [committee.id])
  const attendance = countMemberAttendance(seats, read)
  const last = read.meetings.findLast(({state}) => state === 'ended')?.heldOn ?? today
  const shown = new Set(attendance.map(({seatId}) => seatId))
  const people = await resolveSeatHolders(
    deps.db,
    seats.filter(({id}) => shown.has(id)),
    last,
  )
  const nameOf = (seatId: string) => {
    const seat = people.find(({id}) => id === seatId)
    return seat?.name ?? seat?.post ?? ''
  }
  const period = {
    from: dayFromParts(year - buddhistEraYearOffset, 1, 1),
    until: dayFromParts(year - buddhistEraYearOffset, 12, 31),
    today,
  }
  const unrecorded = (await findUnrecordedPeriod(deps.db, earliestMeetingDatesSource, period, t))?.text ?? null
  return {
    committee,
    year,
    years,
    read,
    unrecorded,
    attendance: attendance.map((row) => ({...row, name: nameOf(row.seatId)})),
  }
}
