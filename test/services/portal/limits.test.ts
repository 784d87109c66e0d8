import test from 'ava'
import * as fc from 'fast-check'
import {calculateOfficialReceiptDate, getArrivalDate} from '#services/portal/office-hours.ts'
import {createRateLimiter} from '#services/portal/rate-limiter.ts'
import {buildDefaultHolidayCalendar} from '#thai'

test('a submission after closing time, at a weekend or on a holiday counts as received on the next working day', (t) => {
  const received = (day: string, time: string) =>
    calculateOfficialReceiptDate(day, time, '16:30', buildDefaultHolidayCalendar())
  t.is(received('2027-01-14', '03:00'), '2027-01-14')
  t.is(received('2027-01-14', '16:29'), '2027-01-14')
  t.is(received('2027-01-14', '16:30'), '2027-01-15')
  t.is(received('2027-01-15', '23:59'), '2027-01-18')
  t.is(received('2027-01-16', '10:00'), '2027-01-18')
  t.is(received('2027-04-12', '20:00'), '2027-04-16', 'Songkran')
  t.is(received('2044-01-01', '17:00'), '2044-01-04', 'a year without a table')
})

test('the rate limiter allows exactly the requests that a token bucket would', async (t) => {
  await fc.assert(
    fc.property(fc.array(fc.nat(25), {maxLength: 60}), (pauses) => {
      const own = createRateLimiter({most: 3, seconds: 10})
      let now = 1000
      let drops = 30
      for (const pause of pauses.map((each) => (each > 12 ? 0 : each))) {
        now += pause
        drops = Math.min(30, drops + pause)
        t.is(own.wait('a', now * 1000), Math.max(0, 10 - drops))
        t.is(own.wait('b', now * 1000), 0)
        if (drops < 10) continue
        own.take('a', now * 1000)
        drops -= 10
      }
    }),
    {seed: 55, numRuns: 50},
  )
})

test('the office can act on a submission from the evening on which it arrived', (t) => {
  const arrival = (recordedAt: string, today: string) =>
    getArrivalDate({receivedOn: '2027-01-18', recordedAt}, buildDefaultHolidayCalendar(), today)
  t.is(arrival('2027-01-15T12:00:00.000Z', '2027-01-20'), '2027-01-15')
  t.is(arrival('2027-01-19T03:00:00.000Z', '2027-01-20'), '2027-01-18', 'it was entered a day late')
  t.is(arrival('2027-01-09T12:00:00.000Z', '2027-01-15'), '2027-01-15', 'the demo has a fixed date and the real time')
})
