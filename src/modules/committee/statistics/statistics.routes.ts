import {can, type Parts, translator} from '#core'
import {notFound} from '#lib'
import {showDocument} from '#services/documents'
import {takeSheet} from '#services/exports'
import {unrecordedOf} from '#services/settings'
import {buddhistOffset, dayFrom} from '#thai'
import {type Ctx, type Routes, sendWorkbook, show, wordsFor} from '#web'
import {committeeOf, readerOf} from '../committee/committee.routes.ts'
import {seatedOn, seatsOf} from '../committee/member.store.ts'
import {meetingSubject, meetingYearOf} from '../meeting/meeting.ts'
import {meetingRecords} from '../records-begin.store.ts'
import type {CommitteeTable} from '../tables.ts'
import {type StatisticsRead, statisticsPage, statisticsPaper, statisticsSheet} from './statistics.page.ts'
import {readYear, yearsOfMeetings} from './statistics.store.ts'
import {attendanceOf, statisticsAddress} from './statistics.ts'

const base = statisticsAddress(':id')

export function statisticsRoutes(router: Routes, parts: Parts): void {
  router.get(base, async (ctx) => {
    const read = await readStatistics(ctx as Ctx, parts)
    show(ctx as Ctx, parts, 'committee/statistics/show', statisticsPage(read, readerOf(ctx as Ctx, parts)))
  })
  router.get(`${base}/print`, async (ctx) => {
    const reader = {...readerOf(ctx as Ctx, parts), lang: 'th' as const, t: translator('th')}
    const read = await readStatistics(ctx as Ctx, parts, reader.t)
    await showDocument(ctx as Ctx, parts, 'committee/statistics/print', statisticsPaper(read, reader))
  })
  router.get(`${base}/export.xlsx`, async (ctx) => {
    const sheet = statisticsSheet(await readStatistics(ctx as Ctx, parts), readerOf(ctx as Ctx, parts))
    const taken = await takeSheet(parts, ctx.state.caller, sheet, {form: 'xlsx'})
    sendWorkbook(ctx as Ctx, sheet.name, taken?.bytes ?? new Uint8Array())
  })
}

/** Whether the reader may see the committee's meetings, and not only that it exists. */
export const follows = (
  {id: committeeId, unitId}: CommitteeTable,
  {ability}: Pick<Ctx['state']['caller'], 'ability'>,
) => can(ability, 'read', meetingSubject, {committeeId, unitId, state: 'ended'})

async function readStatistics(ctx: Ctx, parts: Parts, t = wordsFor(ctx)): Promise<StatisticsRead> {
  const committee = await committeeOf(ctx, parts)
  const {ability} = ctx.state.caller
  if (!follows(committee, ctx.state.caller)) throw notFound()
  const known = await yearsOfMeetings(parts.db, ability, committee.id)
  const years = known.map(({year}) => year)
  const today = parts.clock.today()
  const asked = Number(ctx.query.year)
  const year = years.includes(asked) ? asked : (known.find(({held}) => held)?.year ?? meetingYearOf(today))
  const read = await readYear(parts.db, ability, {committeeId: committee.id, year})
  const seats = await seatsOf(parts.db, [committee.id])
  const attendance = attendanceOf(seats, read)
  const last = read.meetings.findLast(({state}) => state === 'ended')?.heldOn ?? today
  const shown = new Set(attendance.map(({seatId}) => seatId))
  const people = await seatedOn(
    parts.db,
    seats.filter(({id}) => shown.has(id)),
    last,
  )
  const nameOf = (seatId: string) => {
    const seat = people.find(({id}) => id === seatId)
    return seat?.name ?? seat?.post ?? ''
  }
  const period = {from: dayFrom(year - buddhistOffset, 1, 1), until: dayFrom(year - buddhistOffset, 12, 31), today}
  const unrecorded = (await unrecordedOf(parts.db, meetingRecords, period, t))?.text ?? null
  return {
    committee,
    year,
    years,
    read,
    unrecorded,
    attendance: attendance.map((row) => ({...row, name: nameOf(row.seatId)})),
  }
}
