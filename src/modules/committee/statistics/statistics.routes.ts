import {can, type Deps, translator} from '#core'
import {notFound, pluckIds} from '#lib'
import {showDocument} from '#services/documents'
import {sendSpreadsheetExport} from '#services/lists'
import {findUnrecordedPeriod} from '#services/settings'
import {buddhistEraYearOffset, dayFromParts} from '#thai'
import {type Ctx, getPageViewerContext, type Routes, show, translatorFor} from '#web'
import {readYearFilter} from '#web/fields'
import {loadRequestedCommittee} from '../committee/committee.routes.ts'
import {listCommitteeSeats} from '../committee/member.store.ts'
import {isMeetingFromPaper, meetingSubject, meetingYearOf} from '../meeting/meeting.ts'
import {listSeatsOnDate} from '../meeting/seat.store.ts'
import type {CommitteeTable} from '../tables.ts'
import {
  buildPrintedCommitteeStatistics,
  type CommitteeStatisticsData,
  statisticsPage,
  statisticsSheet,
} from './statistics.page.ts'
import {
  type CommitteeYearData,
  earliestMeetingDatesSource,
  listCommitteeMeetingYears,
  loadCommitteeYearData,
} from './statistics.store.ts'
import {countMemberAttendance, statisticsPath} from './statistics.ts'

const statisticsRoute = statisticsPath(':id')

export function statisticsRoutes(router: Routes, deps: Deps): void {
  router.get(statisticsRoute, async (ctx) => {
    const page = statisticsPage(await readStatistics(ctx, deps), getPageViewerContext(ctx, deps))
    show(ctx, deps, 'committee/statistics/show', page)
  })
  router.get(`${statisticsRoute}/export.xlsx`, async (ctx) => {
    const sheet = statisticsSheet(await readStatistics(ctx, deps), getPageViewerContext(ctx, deps))
    await sendSpreadsheetExport(ctx, deps, sheet)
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

/** Counts attendance in the order of seats. Meetings recorded from paper are left out, because they have no attendance. */
async function loadAttendanceTotals({db}: Deps, committeeId: string, year: CommitteeYearData) {
  const held = year.meetings.filter((each) => each.state === 'ended' && !isMeetingFromPaper(each))
  const meetings = await Array.fromAsync(held, async ({id, heldOn}) => {
    const stays = year.stays.filter(({meetingId}) => meetingId === id)
    const attendeeIds = stays.map(({memberId}) => memberId)
    return {stays, seats: await listSeatsOnDate(db, committeeId, heldOn, attendeeIds)}
  })
  const order = pluckIds(await listCommitteeSeats(db, [committeeId]))
  return countMemberAttendance(meetings).sort((a, b) => order.indexOf(a.seatId) - order.indexOf(b.seatId))
}

async function readStatistics(ctx: Ctx, deps: Deps, t = translatorFor(ctx)): Promise<CommitteeStatisticsData> {
  const committee = await loadRequestedCommittee(ctx, deps)
  const {ability} = ctx.state.caller
  if (!canReadCommitteeMeetings(committee, ctx.state.caller)) throw notFound()
  const known = await listCommitteeMeetingYears(deps.db, ability, committee.id)
  const years = known.map(({year}) => year)
  const today = deps.clock.today()

  const year = readYearFilter(ctx.query) ?? known.find(({held}) => held)?.year ?? meetingYearOf(today)
  const read = await loadCommitteeYearData(deps.db, ability, {committeeId: committee.id, year})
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
    attendance: await loadAttendanceTotals(deps, committee.id, read),
  }
}
