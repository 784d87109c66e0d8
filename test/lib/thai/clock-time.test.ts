import test from 'ava'
import * as fc from 'fast-check'
import {readClockTime, thaiDigits} from '#thai'

test('a time of day is parsed from the common Thai formats', (t) => {
  for (const [typed, read] of Object.entries({
    '๑๓:๐๐': '13:00',
    '09.30 น.': '09:30',
    '9.30': '09:30',
    'เวลา 13.30 น': '13:30',
    '๑๓ นาฬิกา': '13:00',
    '0930': '09:30',
    ' 9:05 ': '09:05',
  }))
    t.is(readClockTime(typed), read, typed)
})

test('text that is not a valid time of day is rejected', (t) => {
  for (const typed of ['', '13', '24:00', '9:60', '9:5', '13:00:00', 'บ่ายโมง', '13.30 บาท', '-1:00'])
    t.is(readClockTime(typed), null, typed)
})

test('every time of day is parsed from each supported format, in Arabic or Thai digits', async (t) => {
  const two = (part: number) => String(part).padStart(2, '0')
  await fc.assert(
    fc.property(
      fc.nat({max: 23}),
      fc.nat({max: 59}),
      fc.constantFrom(':', '.'),
      fc.boolean(),
      (hour, minute, dot, thai) => {
        const time = `${two(hour)}:${two(minute)}`
        for (const typed of [
          `${hour}${dot}${two(minute)}`,
          `${two(hour)}${dot}${two(minute)} น.`,
          `${two(hour)}${two(minute)}`,
        ])
          t.is(readClockTime(thai ? thaiDigits(typed) : typed), time, typed)
      },
    ),
    {seed: 11, numRuns: 300},
  )
})
