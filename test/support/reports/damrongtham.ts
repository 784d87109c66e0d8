import type {Deps} from '#core'
import type {Day} from '#thai'
import {
  average as averageKnown,
  band,
  dayCount,
  type ExpectedReports,
  fiscalQuarter,
  fiscalYear,
  tally,
} from './expected.ts'
import {readOfficeIds} from './offices.ts'

type Db = Deps['db']

const account = 'centre-head'

/** Reads the matters from which the head of the centre is not barred. A bar also covers the matters merged with its own. */
async function readUnbarredMatters(db: Db, accountId: string) {
  const head = await db.selectFrom('account').selectAll().where('id', '=', accountId).executeTakeFirstOrThrow()
  const matters = await db.selectFrom('matter').selectAll().execute()
  const leadOf = new Map(matters.map(({id, joinedToId}) => [id, joinedToId ?? id]))
  const bars = (await db.selectFrom('matterBar').selectAll().execute()).filter(
    (bar) =>
      bar.post === account || bar.accountId === head.id || (bar.officialId && bar.officialId === head.officialId),
  )
  const barred = new Set(bars.map(({matterId}) => leadOf.get(matterId)))
  return matters.filter(({id}) => !barred.has(leadOf.get(id)))
}

const readPetitions = async (db: Db, accountId: string) =>
  (await readUnbarredMatters(db, accountId)).filter(
    ({state, outcome}) => state !== 'joined' && state !== 'handed-over' && outcome !== 'mistaken',
  )

const readReceivedThisYear = async (db: Db, accountId: string, today: Day) =>
  (await readPetitions(db, accountId)).filter(({receivedOn}) => fiscalYear(receivedOn) === fiscalYear(today))

const readClosed = async (db: Db, accountId: string) =>
  (await readPetitions(db, accountId)).flatMap(({closedOn, ...rest}) =>
    rest.state === 'closed' && closedOn ? {...rest, closedOn} : [],
  )

async function readReferrals(db: Db, accountId: string) {
  const readable = new Set((await readUnbarredMatters(db, accountId)).map(({id}) => id))
  const links = await db.selectFrom('link').selectAll().where('hidden', '=', 0).execute()
  return links.filter(({matterId}) => readable.has(matterId))
}

const monthNumber = (day: Day) => Number(day.slice(0, 4)) * 12 + Number(day.slice(5, 7))

const isInLast12Months = (day: Day, today: Day) =>
  monthNumber(day) <= monthNumber(today) && monthNumber(day) > monthNumber(today) - 12

function average<Row>(rows: Row[], keyOf: (row: Row) => string | null, amountOf: (row: Row) => number) {
  const counts = tally(rows, (row) => [keyOf(row)])
  const sums = Object.entries(tally(rows, (row) => [keyOf(row)], amountOf))
  return Object.fromEntries(
    sums.map(([key, sum]) => [key, Math.round((Number(sum) / Number(counts[key])) * 100) / 100]),
  )
}

export const expectedReports: ExpectedReports = {
  'desk.reports.byTopicAndDistrict': {
    account,
    calculate: async (db, today, _deps, {accountId}) =>
      tally(await readReceivedThisYear(db, accountId, today), (it) => [it.topic, it.district]),
  },
  'desk.reports.byMonth': {
    account,
    async calculate(db, today, _deps, {accountId}) {
      const received = (await readPetitions(db, accountId)).filter(({receivedOn}) =>
        isInLast12Months(receivedOn, today),
      )
      return tally(received, ({receivedOn}) => [receivedOn.slice(0, 7)])
    },
  },
  'desk.reports.byChannel': {
    account,
    calculate: async (db, today, _deps, {accountId}) =>
      tally(await readReceivedThisYear(db, accountId, today), ({channel}) => [channel]),
  },
  'desk.reports.openByAge': {
    account,
    async calculate(db, today, _deps, {accountId}) {
      const officeOf = await readOfficeIds(db)
      const open = (await readPetitions(db, accountId)).filter(({state}) => state !== 'closed')
      return tally(open, ({agencyId, receivedOn}) => [
        officeOf(agencyId),
        band(dayCount(receivedOn, today), [16, 31, 61, 91, 181]),
      ])
    },
  },
  'desk.reports.daysToClose': {
    account,
    calculate: async (db, today, _deps, {accountId}) =>
      average(
        (await readClosed(db, accountId)).filter(({closedOn}) => isInLast12Months(closedOn, today)),
        ({topic}) => topic,
        ({receivedOn, closedOn}) => dayCount(receivedOn, closedOn),
      ),
  },
  'desk.reports.byOutcome': {
    account,
    async calculate(db, today, _deps, {accountId}) {
      const closed = (await readClosed(db, accountId)).filter(
        ({closedOn}) => fiscalYear(closedOn) === fiscalYear(today),
      )
      return tally(closed, ({outcome}) => [outcome])
    },
  },
  'desk.reports.closedByQuarter': {
    account,
    calculate: async (db, today, _deps, {accountId}) =>
      average(
        (await readPetitions(db, accountId)).filter(({receivedOn}) => fiscalYear(receivedOn) > fiscalYear(today) - 3),
        ({receivedOn}) => fiscalQuarter(receivedOn),
        ({state}) => (state === 'closed' ? 100 : 0),
      ),
  },
  'link.reports.overdue': {
    account,
    async calculate(db, today, _deps, {accountId}) {
      const awaited = (await readReferrals(db, accountId)).filter(({state}) => state === 'sent')
      return tally(awaited, ({agencyId, agencyName, dueOn}) => [
        agencyId ?? agencyName,
        dueOn && dueOn < today ? band(dayCount(dueOn, today), [16, 31, 61, 91]) : '(n/a)',
      ])
    },
  },
  'link.reports.daysToAnswer': {
    account,
    async calculate(db, _today, _deps, {accountId}) {
      const answers = await db
        .selectFrom('linkEntry')
        .selectAll()
        .where('kind', '=', 'answer')
        .orderBy('onDay')
        .execute()
      return averageKnown(
        (await readReferrals(db, accountId)).filter(({sentOn}) => sentOn),
        ({agencyId, agencyName}) => [agencyId ?? agencyName],
        ({id, sentOn}) => {
          const first = answers.find(({linkId}) => linkId === id)
          return first ? dayCount(sentOn ?? '', first.onDay) : null
        },
      )
    },
  },
}
