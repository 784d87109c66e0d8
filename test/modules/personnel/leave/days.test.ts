import test from 'ava'
import * as fc from 'fast-check'
import {countLeaveCalendarDays, countLeaveDays, leaveSpansOverlap} from '#modules/personnel/leave/days.ts'
import {leaveKinds} from '#modules/personnel/leave/leave.ts'
import {buildHolidayCalendar} from '#thai'
import {getPropertyTestRunCount} from '../../../support/property-runs.ts'

// The helpers below count days independently of the code under test: they iterate with `Date`, then subtract the half
// days.
const dateAt = (offset: number) => new Date(Date.UTC(2026, 8, 1 + offset))
const dayAt = (offset: number) => dateAt(offset).toISOString().slice(0, 10)
const byCalendar = [
  'maternity',
  'duty-injury',
  'ordination',
  'call-up',
  'study',
  'international',
  'spouse',
  'rehabilitation',
]

const spans = fc
  .record({start: fc.nat(600), length: fc.nat(130), late: fc.boolean(), early: fc.boolean()})
  .filter(({length, late, early}) => length > 0 || !late || !early)
type Drawn = typeof spans extends fc.Arbitrary<infer T> ? T : never

const stored = ({start, length, late, early}: Drawn) => ({
  fromDay: dayAt(start),
  toDay: dayAt(start + length),
  startsAtNoon: Number(late),
  endsAtNoon: Number(early),
})

function walked({start, length, late, early}: Drawn, counts: (offset: number) => boolean): number {
  let days = 0
  for (let at = start; at <= start + length; at++) if (counts(at)) days++
  if (late && counts(start)) days -= 0.5
  if (early && counts(start + length)) days -= 0.5
  return days
}

test('`daysCounted` and `daysInARow` match a day-by-day count, and the parts of a leave split at any date add up', async (t) => {
  const drawn = [spans, fc.constantFrom(...leaveKinds), fc.array(fc.nat(730), {size: 'large'}), fc.nat(730)] as const
  await fc.assert(
    fc.property(...drawn, (span, kind, holidays, cut) => {
      const days = holidays.map((offset) => ({day: dayAt(offset), name: 'วันหยุด'}))
      const calendar = buildHolidayCalendar(days, [2026, 2027, 2028])
      const counts = (at: number) =>
        byCalendar.includes(kind) || (dateAt(at).getUTCDay() % 6 > 0 && !holidays.includes(at))
      const leave = {...stored(span), kind}
      const early = countLeaveDays(leave, calendar, {from: dayAt(0), to: dayAt(cut)})
      const late = countLeaveDays(leave, calendar, {from: dayAt(cut + 1), to: dayAt(800)})
      return (
        countLeaveDays(leave, calendar) === walked(span, counts) &&
        countLeaveCalendarDays(leave) === walked(span, () => true) &&
        early === walked(span, (at) => at <= cut && counts(at)) &&
        early + late === walked(span, counts)
      )
    }),
    {numRuns: getPropertyTestRunCount(500)},
  )
  t.pass()
})

test('two periods of leave overlap if they share a morning or an afternoon', async (t) => {
  const near = spans.map((span) => ({...span, start: span.start % 5, length: (span.length % 2) + Number(span.late)}))
  function halves({start, length, late, early}: Drawn) {
    const all = Array.from({length: length + 1}, (_, at) => [`${start + at} am`, `${start + at} pm`]).flat()
    return new Set(all.slice(late ? 1 : 0, early ? -1 : undefined))
  }
  await fc.assert(
    fc.property(near, near, (a, b) => leaveSpansOverlap(stored(a), stored(b)) === !halves(a).isDisjointFrom(halves(b))),
    {numRuns: 300},
  )
  t.pass()
})
