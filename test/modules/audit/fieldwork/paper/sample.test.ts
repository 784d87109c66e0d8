import test from 'ava'
import * as fc from 'fast-check'
import {drawSample} from '#modules/audit'
import {type SampleDrawParams, sampleMethods} from '#modules/audit/fieldwork/paper/sample.ts'

const draws = fc
  .record({
    count: fc.integer({min: 1, max: 100_000}),
    part: fc.double({min: 0, max: 1, noNaN: true}),
    method: fc.constantFrom(...sampleMethods),
    seed: fc.string({minLength: 1, maxLength: 60}),
  })
  .map(
    ({count, part, ...rest}): SampleDrawParams => ({
      ...rest,
      count,
      size: Math.max(1, Math.min(2000, Math.round(part * count))),
    }),
  )

test('the same population, size, method and seed give the same sample', async (t) => {
  await fc.assert(fc.property(draws, (draw) => t.deepEqual(drawSample(draw), drawSample({...draw}))))
})

test('a sample has the requested size, and its items are distinct, sorted and within the population', async (t) => {
  await fc.assert(
    fc.property(draws, (draw) => {
      const drawn = drawSample(draw)
      t.is(drawn.length, draw.size)
      t.is(new Set(drawn).size, draw.size)
      t.deepEqual(
        drawn,
        [...drawn].sort((a, b) => a - b),
      )
      t.true(drawn.every((number) => Number.isInteger(number) && number >= 1 && number <= draw.count))
    }),
  )
})

test('an interval sample is evenly spaced', async (t) => {
  await fc.assert(
    fc.property(draws, (draw) => {
      const drawn = drawSample({...draw, method: 'interval'})
      const steps = drawn.slice(1).map((number, at) => number - (drawn[at] ?? 0))
      const step = draw.count / draw.size
      t.true(steps.every((each) => each === Math.floor(step) || each === Math.ceil(step)))
    }),
  )
})

test('a sample as large as the population contains every item', (t) => {
  for (const method of sampleMethods)
    t.deepEqual(drawSample({count: 5, size: 5, method, seed: '1'}), [1, 2, 3, 4, 5], method)
})

// The expected values were calculated by an independent program that follows docs/reference/sampling.md.
test('a fixed seed gives the same sample in every release', (t) => {
  t.deepEqual(drawSample({count: 1000, size: 5, method: 'random', seed: '2570'}), [183, 206, 613, 817, 843])
  t.deepEqual(drawSample({count: 1000, size: 5, method: 'interval', seed: '2570'}), [123, 323, 523, 723, 923])
})

test('over many seeds, every item is drawn about equally often', (t) => {
  for (const method of sampleMethods) {
    const times = new Array<number>(20).fill(0)
    for (let seed = 0; seed < 4000; seed++)
      for (const number of drawSample({count: 20, size: 5, method, seed: String(seed)})) times[number - 1]! += 1
    t.true(Math.min(...times) > 850 && Math.max(...times) < 1150, `${method}: ${times.join(' ')}`)
  }
})
