import test from 'ava'
import * as fc from 'fast-check'
import {divideVisitDays} from '#modules/audit/fieldwork/agency/engagement-agency.ts'
import {nextLetterNumber} from '#modules/audit/letter-batch.ts'
import {addDays} from '#thai'

test('the next letter gets the next running number in the same digits, and a circular keeps its number', (t) => {
  const numbers = ['มห 0017.6/99', 'มห ๐๐๑๗.๖/๐๐๙', 'มห 0017.6/ว 12', 'มห 0017.6/ว.12', 'มห 0017.6/พิเศษ', '']
  t.deepEqual(numbers.map(nextLetterNumber), [
    'มห 0017.6/100',
    'มห ๐๐๑๗.๖/๐๑๐',
    'มห 0017.6/ว 12',
    'มห 0017.6/ว.12',
    null,
    null,
  ])
})

test('every agency gets a visit, in order, and together the visits use every scheduled day', async (t) => {
  await fc.assert(
    fc.property(fc.integer({min: 1, max: 60}), fc.integer({min: 1, max: 40}), (length, count) => {
      const days = Array.from({length}, (_, at) => addDays('2027-11-01', at))
      const visits = divideVisitDays(days, count)
      const covered = visits.flatMap(({fromDay, toDay}) => days.filter((day) => fromDay <= day && day <= toDay))
      t.is(visits.length, count)
      t.deepEqual(length >= count ? covered : [...new Set(covered)], days)
    }),
  )
  t.deepEqual(divideVisitDays([], 3), [])
})
