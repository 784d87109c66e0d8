import test from 'ava'
import * as fc from 'fast-check'
import type {CalendarEntry} from '#services/calendar'
import {formatIcsFeed} from '#services/calendar/ics.ts'
import {addDays} from '#thai'
import {parseCalendarEntries} from '../../support/services/calendars.ts'

const writing = {lang: 'th', site: 'https://mukda.example', now: '2027-01-15T02:00:00.000Z'} as const
const messageOf = (place: string) => ({key: 'calendar.meeting.place', values: {place}})
const entry = (text: string, more: Partial<CalendarEntry> = {}): CalendarEntry => ({
  key: 'meeting-1',
  kind: 'meeting',
  label: messageOf(text),
  place: messageOf(text),
  href: '/meetings/1',
  day: '2027-01-20',
  ...more,
})

const pieces = [
  'ห้องประชุมแก้วมุกดา',
  'น้ำ',
  'ที่',
  '๒๕๗๐',
  ' ',
  ',',
  ';',
  ':',
  '"',
  '\\',
  '\n',
  '\r\n',
  '\r',
  '🙂',
  'a'.repeat(70),
]
const typed = fc
  .array(fc.constantFrom(...pieces, '\r\nEND:VEVENT\r\nBEGIN:VEVENT\r\n', '{{place}}'), {maxLength: 30})
  .map((some) => `ก${some.join('')}ฮ`)

test('any entry text and Bangkok start time round-trip through three iCalendar parsers, in lines of at most 75 bytes', async (t) => {
  const two = (number: number) => String(number).padStart(2, '0')
  await fc.assert(
    fc.property(typed, fc.nat(800), fc.nat(1439), (text, days, minutes) => {
      const day = addDays('2027-01-01', days)
      const startsAt = `${two(Math.floor(minutes / 60))}:${two(minutes % 60)}`
      const written = formatIcsFeed([entry(text, {day, startsAt})], writing)
      const [first, ...others] = parseCalendarEntries(t, written)
      const wanted = text.replace(/\r\n?/g, '\n').replaceAll(':VEVENT', ' :VEVENT')
      const start = new Date(Date.parse(day) + (minutes - 420) * 60_000).toISOString()
      t.deepEqual([first?.summary, first?.location, first?.start, others], [wanted, wanted, start, []])
      t.true(
        written
          .split('\r\n')
          .every((line) => Buffer.byteLength(line) <= 75 && !/[\r\n]/.test(line) && line.isWellFormed()),
      )
    }),
    {seed: 81, numRuns: 150},
  )
})

test('an all-day entry ends on the day after its last day, and control characters are replaced', (t) => {
  const [first] = parseCalendarEntries(
    t,
    formatIcsFeed([entry('ก\u0000ข\u2028ค', {day: '2028-02-27', lastDay: '2028-02-29'})], writing),
  )
  t.like(first, {start: '2028-02-27', end: '2028-03-01', summary: 'ก ข\nค'})
})

test('an empty feed contains a time zone, because iCalendar requires at least one component', (t) => {
  const text = formatIcsFeed([], writing)
  t.deepEqual(parseCalendarEntries(t, text), [])
  t.regex(text, /\r\nBEGIN:VTIMEZONE\r\n.+\r\nEND:VTIMEZONE\r\nEND:VCALENDAR\r\n$/s)
})
