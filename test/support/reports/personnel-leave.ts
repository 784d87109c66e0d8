// The expected reports on leave. Leave is counted half a day at a time.
import type {Database, Deps} from '#core'
import {holidayCalendar} from '#services/settings'
import {addDays, type Day, isWorkingDay} from '#thai'
import {dayCount, type ExpectedReports, fiscalYear, tally} from './expected.ts'
import {readServiceHistories} from './service-history.ts'

type Db = Deps['db']
type Leave = Database['officialLeave']
type HalfDay = {day: Day; key: string; leave: Leave}

const account = 'hr-head'
const inWorkingDays = ['vacation', 'sick', 'long-illness', 'personal', 'child-care', 'paternity']
const interruptingVacation = ['sick', 'long-illness', 'duty-injury', 'maternity']

/** Lists the charged half-days of all approved leave. */
async function readHalfDays(db: Db): Promise<HalfDay[]> {
  const calendar = await holidayCalendar(db)
  const leaves = await db
    .selectFrom('officialLeave')
    .selectAll()
    .where('state', '=', 'approved')
    .orderBy('fromDay')
    .execute()
  const all = leaves.flatMap((leave) =>
    Array.from({length: (dayCount(leave.fromDay, leave.toDay) + 1) * 2}, (_, at) => {
      const day = addDays(leave.fromDay, Math.floor(at / 2))
      return {day, key: `${leave.officialId} ${day} ${at % 2}`, leave}
    }).slice(leave.startsAtNoon, leave.endsAtNoon ? -1 : undefined),
  )
  const ill = new Set(all.filter(({leave}) => interruptingVacation.includes(leave.kind)).map(({key}) => key))
  return all.filter(
    ({day, key, leave: {kind}}) =>
      !(kind === 'vacation' && ill.has(key)) &&
      !(inWorkingDays.includes(kind) && isWorkingDay(day, calendar) === false),
  )
}

/** Counts the days of a half-year that are on forms and also in its reported total of sick and personal leave. */
function countDaysInTotal(own: HalfDay[], isInHalf: (day: Day) => boolean): number {
  const ofKind = (...kinds: string[]) => own.filter(({leave}) => kinds.includes(leave.kind))
  const maternity = ofKind('maternity')
  const counted = [
    ...ofKind('sick', 'personal', 'child-care', 'call-up'),
    ...ofKind('paternity', 'ordination').filter(({day, leave}) => leave.unpaidFrom && day >= leave.unpaidFrom),
    ...maternity.filter(({day}) => maternity.filter((it) => it.day < day && dayCount(it.day, day) < 270).length >= 180),
    ...ofKind('long-illness')
      .filter(({day}) => isInHalf(day))
      .slice(120),
  ]
  return counted.filter(({day}) => isInHalf(day)).length / 2
}

/** Lists what each official adds to an agency's leave and lateness of a year. Null adds nothing that is known. */
async function listYearFigures(db: Db, year: number, today: Day) {
  const [first, last] = [`${year - 544}-10-01`, `${year - 543}-09-30`]
  const halves = [
    {from: first, to: `${year - 543}-03-31`, reportedOn: `${year - 543}-03-01`},
    {from: `${year - 543}-04-01`, to: last, reportedOn: `${year - 543}-09-01`},
  ]
  const halfDays = Map.groupBy(await readHalfDays(db), ({leave}) => leave.officialId)
  const totals = Map.groupBy(await db.selectFrom('officialLeaveTotal').selectAll().execute(), (it) => it.officialId)
  const statements = await db.selectFrom('leaveStatement').selectAll().execute()
  const figures: {agency: string | null; days: number | null; late: number | null}[] = []
  for (const person of (await readServiceHistories(db, last)).values()) {
    const {id, enteredOn, retiresOn, changes} = person
    const inYear = (day: Day) => first <= day && day <= last && day <= today
    const servedOn = [first, enteredOn, ...changes]
      .filter((day) => inYear(day) && day >= enteredOn && !(retiresOn && day >= retiresOn) && !person.hasLeftOn(day))
      .sort()
    const [start] = servedOn
    if (!start) continue
    const agencyOn = (day: Day) => person.agencyOn(servedOn.findLast((each) => each <= day) ?? start)
    const own = halfDays.get(id) ?? []
    for (const day of servedOn) figures.push({agency: agencyOn(day), days: null, late: null})
    for (const {day} of own) if (fiscalYear(day) === year) figures.push({agency: agencyOn(day), days: 0.5, late: null})
    for (const {from, to, reportedOn} of halves) {
      const isInHalf = (day: Day) => from <= day && day <= to
      const onForms = (...kinds: string[]) =>
        own.filter((it) => isInHalf(it.day) && kinds.includes(it.leave.kind)).length / 2
      const total = totals.get(id)?.find(({halfYearFrom}) => halfYearFrom === from)
      const isComplete =
        ![from, ...changes.filter(isInHalf)].some((day) => person.statusOn(day)?.isElsewhere === 1) &&
        statements.some(
          (it) => it.halfYearFrom === from && it.unitId === person.agencyOn(reportedOn) && !it.makerIds?.includes(id),
        )
      const beyondForms =
        Math.max(0, (total?.leaveHalves ?? 0) / 2 - countDaysInTotal(own, isInHalf)) +
        Math.max(0, (total?.vacationHalves ?? 0) / 2 - onForms('vacation')) +
        Math.max(0, (total?.daysAway ?? 0) - onForms('study', 'spouse'))
      const isKnown = isComplete || beyondForms > 0 || (total?.leaveHalves ?? total?.vacationHalves ?? null) !== null
      figures.push({
        agency: agencyOn(reportedOn),
        days: isKnown ? beyondForms : null,
        late: total?.lateTimes ?? (isComplete ? 0 : null),
      })
    }
  }
  return figures
}

const byAgency = (figure: 'days' | 'late', yearsAgo: number): ExpectedReports[string] => ({
  account,
  calculate: async (db, today) =>
    tally(
      await listYearFigures(db, fiscalYear(today) - yearsAgo, today),
      ({agency}) => [agency],
      (row) => row[figure],
    ),
})

export const expectedLeaveReports: ExpectedReports = {
  'leave.reports.daysThisYear': byAgency('days', 0),
  'leave.reports.daysLastYear': byAgency('days', 1),
  'leave.reports.lateThisYear': byAgency('late', 0),
  'leave.reports.lateLastYear': byAgency('late', 1),
  'leave.reports.byKindAndMonth': {
    account,
    async calculate(db, today) {
      const days = tally(
        await readHalfDays(db),
        ({leave}) => [leave.id],
        () => 0.5,
      )
      const leaves = await db.selectFrom('officialLeave').selectAll().where('state', '=', 'approved').execute()
      const calendar = await holidayCalendar(db)
      return tally(
        leaves.filter(({fromDay}) => fiscalYear(fromDay) === fiscalYear(today)),
        ({fromDay, kind}) => [fromDay.slice(0, 7), kind],
        ({id, kind, fromDay, toDay}) =>
          inWorkingDays.includes(kind) && !(calendar.covers(fromDay) && calendar.covers(toDay))
            ? null
            : (days[id] ?? 0),
      )
    },
  },
  'leave.reports.awaySoon': {
    account,
    calculate: async (db, today) =>
      (await db.selectFrom('officialLeave').selectAll().execute())
        .filter(({state, fromDay, toDay}) => state === 'approved' && toDay >= today && dayCount(today, fromDay) <= 7)
        .map(({id}) => id),
  },
}
