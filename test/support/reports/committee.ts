import type {Deps} from '#core'
import {listCommitteeSeats} from '#modules/committee/committee/member.store.ts'
import {listSeatsOnDate} from '#modules/committee/meeting/seat.store.ts'
import type {Day} from '#thai'
import {
  average,
  band,
  dayCount,
  type ExpectedReports,
  fiscalQuarter,
  fiscalYear,
  readAgencyLookup,
  tally,
} from './expected.ts'

type Db = Deps['db']

const account = 'secretary'

const readHeldMeetings = (db: Db) =>
  db
    .selectFrom('meeting')
    .innerJoin('committee', 'committee.id', 'committeeId')
    .select(['meeting.id', 'committeeId', 'heldOn', 'committee.name as committee'])
    .where('state', '=', 'ended')
    .execute()

const readThisYearsMeetings = async (db: Db, today: Day) =>
  (await readHeldMeetings(db)).filter(({heldOn}) => fiscalYear(heldOn) === fiscalYear(today))

/** Who held each seat on the day is taken from where the minutes take it. Everything else is read from the tables. */
async function readAttendance(db: Db, today: Day) {
  const rows = []
  for (const {id, committeeId, committee, heldOn} of await readThisYearsMeetings(db, today)) {
    const stays = await db.selectFrom('attendance').selectAll().where('meetingId', '=', id).execute()
    const replies = await db.selectFrom('meetingReply').selectAll().where('meetingId', '=', id).execute()
    const came = stays.map(({memberId}) => memberId)
    for (const seat of (await listSeatsOnDate(db, committeeId, heldOn, came)).filter(({counts}) => counts)) {
      const isPresent = stays.some(({memberId, substitute}) => memberId === seat.id && !substitute)
      const isExcused = replies.some(({memberId, answer}) => memberId === seat.id && answer === 'cannot')
      const presence = isPresent ? 'present' : came.includes(seat.id) ? 'proxy' : isExcused ? 'excused' : 'absent'
      const known = stays.length > 0 ? {presence, rate: isPresent ? 100 : 0} : {presence: null, rate: null}
      rows.push({member: seat.officialId ?? seat.name, committee, ...known})
    }
  }
  return rows
}

const readTasks = (db: Db) =>
  db
    .selectFrom('resolutionTask as task')
    .innerJoin('resolution', 'resolution.id', 'task.resolutionId')
    .innerJoin('committee', 'committee.id', 'task.committeeId')
    .select(['who', 'ownerUnitId', 'dueOn', 'doneOn', 'resolvedOn', 'committee.name as committee'])
    .execute()

/** The day on which a departure or a successor ends a seat is taken from where the quorum takes it. */
async function readSeats(db: Db, today: Day) {
  const committees = await db.selectFrom('committee').selectAll().where('kind', '<>', 'fact-finding').execute()
  const ids = committees.filter(({closedOn}) => !closedOn || closedOn > today).map(({id}) => id)
  return (await listCommitteeSeats(db, ids)).filter(
    ({fromDay, endedOn}) => fromDay <= today && (!endedOn || endedOn > today),
  )
}

export const expectedReports: ExpectedReports = {
  'committee.seatList.byPerson': {
    account,
    calculate: async (db, today) => (await readSeats(db, today)).map(({id}) => id),
  },
  'committee.seatList.ending': {
    account,
    calculate: async (db, today) =>
      (await readSeats(db, today)).filter(({toDay}) => toDay && dayCount(today, toDay) <= 365).map(({id}) => id),
  },
  'meeting.reports.unconfirmedMinutes': {
    account,
    async calculate(db) {
      const meetings = await db.selectFrom('meeting').selectAll().where('state', '=', 'ended').execute()
      const minutes = await db.selectFrom('minutes').select(['meetingId', 'state']).execute()
      const adoptions = await db
        .selectFrom('resolution')
        .innerJoin('agendaItem', 'agendaItem.id', 'itemId')
        .select('sourceId')
        .where('carried', '=', 1)
        .execute()
      const isConfirmed = (id: string) =>
        minutes.some(
          ({meetingId, state}) =>
            meetingId === id &&
            (state === 'confirmed' || (state === 'sent' && adoptions.some(({sourceId}) => sourceId === id))),
        )
      return meetings.filter((row) => (row.noticeSentOn || row.openedAt) && !isConfirmed(row.id)).map(({id}) => id)
    },
  },
  'meeting.reports.byQuarter': {
    account,
    calculate: async (db, today) =>
      tally(await readThisYearsMeetings(db, today), ({committee, heldOn}) => [committee, fiscalQuarter(heldOn)]),
  },
  'meeting.reports.byYear': {
    account,
    calculate: async (db) =>
      tally(await readHeldMeetings(db), ({committee, heldOn}) => [committee, fiscalYear(heldOn)]),
  },
  'memberAttendance.reports.byMember': {
    account,
    calculate: async (db, today) => tally(await readAttendance(db, today), ({member, presence}) => [member, presence]),
  },
  'memberAttendance.reports.rateByMember': {
    account,
    calculate: async (db, today) =>
      average(
        await readAttendance(db, today),
        ({member}) => [member],
        ({rate}) => rate,
      ),
  },
  'memberAttendance.reports.rateByCommittee': {
    account,
    calculate: async (db, today) =>
      average(
        await readAttendance(db, today),
        ({committee}) => [committee],
        ({rate}) => rate,
      ),
  },
  'resolutions.reports.byOutcome': {
    account,
    async calculate(db, today) {
      const all = await db
        .selectFrom('resolution')
        .innerJoin('committee', 'committee.id', 'committeeId')
        .select(['name', 'way', 'carried', 'resolvedOn'])
        .execute()
      return tally(
        all.filter(({resolvedOn}) => fiscalYear(resolvedOn) === fiscalYear(today)),
        ({name, way, carried}) => [name, way === 'minutes' ? 'minutes' : carried ? 'carried' : 'lost'],
      )
    },
  },
  'resolutions.reports.notCarriedOut': {
    account,
    async calculate(db, today) {
      const agencyOf = await readAgencyLookup(db)
      return tally(
        (await readTasks(db)).filter(({doneOn}) => !doneOn),
        ({ownerUnitId, who, dueOn}) => [
          agencyOf(ownerUnitId) ?? who,
          dueOn && dueOn < today ? band(dayCount(dueOn, today), [31, 91, 181, 366]) : '(n/a)',
        ],
      )
    },
  },
  'resolutions.reports.timeliness': {
    account,
    calculate: async (db, today) =>
      tally(
        (await readTasks(db)).filter(({resolvedOn}) => fiscalYear(resolvedOn) === fiscalYear(today)),
        ({committee, dueOn, doneOn}) => {
          if (!dueOn) return [committee, doneOn ? 'doneUndated' : 'openUndated']
          const isLate = (doneOn ?? today) > dueOn
          return [committee, doneOn ? (isLate ? 'late' : 'inTime') : isLate ? 'overdue' : 'open']
        },
      ),
  },
}
