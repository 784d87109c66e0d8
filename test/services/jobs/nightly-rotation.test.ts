import test from 'ava'
import * as fc from 'fast-check'
import {ulid} from 'ulid'
import {addMs, dayMs} from '#lib'
import {getNightlyRotation, isInNightlyRotation} from '#services/jobs'

const start = '2036-11-30T18:00:00.000Z'

/** Counts on how many of 32 consecutive nights a record of this age is rechecked. */
function countTurns(firstNight: number, ageInDays: number, random: number): number {
  const id = ulid(Date.parse(start) + (firstNight - ageInDays) * dayMs, () => random)
  const nights = Array.from({length: 32}, (_, night) => addMs(start, (firstNight + night) * dayMs))
  const clocks = nights.map((now) => ({now: () => now, today: () => addMs(now, dayMs).slice(0, 10)}))
  return clocks.filter((clock) => isInNightlyRotation(getNightlyRotation(clock), id)).length
}

const anyNight = fc.integer({min: 0, max: 4000})
const anyRandom = fc.double({min: 0, max: 1, maxExcluded: true, noNaN: true})

test('a record older than 400 days is rechecked on exactly one of any 32 consecutive nights', async (t) => {
  const holds = fc.property(anyNight, fc.integer({min: 401, max: 7000}), anyRandom, (night, age, random) => {
    t.is(countTurns(night, age, random), 1)
  })
  await fc.assert(holds, {numRuns: 100, seed: 96})
})

test('a record of the last year is rechecked every night', async (t) => {
  const holds = fc.property(anyNight, fc.integer({min: 0, max: 366}), anyRandom, (night, age, random) => {
    t.is(countTurns(night, age, random), 32)
  })
  await fc.assert(holds, {numRuns: 100, seed: 96})
})
