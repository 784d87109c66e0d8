import test from 'ava'
import * as fc from 'fast-check'
import {
  allocateSampleToStrata,
  drawEngagementSample,
  drawNextEngagement,
  type SamplePopulationMember,
} from '#modules/quality/sample/engagement-sample.ts'

const populations = fc
  .array(fc.constantFrom('compliance', 'financial', 'performance', 'it'), {minLength: 1, maxLength: 60})
  .map((strata): SamplePopulationMember[] => strata.map((stratum, at) => ({id: String(at).padStart(4, '0'), stratum})))

const countsOf = (population: readonly SamplePopulationMember[]) =>
  new Map([...Map.groupBy(population, ({stratum}) => stratum)].map(([name, members]) => [name, members.length]))

test('each stratum’s allocation never exceeds its size, and is at least one if the sample is large enough', async (t) => {
  await fc.assert(
    fc.property(populations, fc.integer({min: 1, max: 70}), (population, size) => {
      const counts = countsOf(population)
      const shares = allocateSampleToStrata(counts, size)
      const drawn = [...shares.values()].reduce((sum, share) => sum + share, 0)
      t.is(drawn, Math.min(size, population.length))
      for (const [name, count] of counts) {
        const share = shares.get(name) ?? 0
        t.true(share <= count)
        if (size >= counts.size) t.true(share >= 1)
      }
    }),
  )
})

test('the same population, size and seed always draw the same engagements, without duplicates', async (t) => {
  await fc.assert(
    fc.property(populations, fc.integer({min: 1, max: 20}), fc.string(), (population, size, seed) => {
      const drawn = drawEngagementSample(population, size, seed)
      t.deepEqual(drawEngagementSample([...population], size, seed), drawn)
      t.is(new Set(drawn.map(({id}) => id)).size, drawn.length)
    }),
  )
})

test('a fixed seed draws a known list of engagements, which must never change', (t) => {
  const population = Array.from({length: 12}, (_, at) => ({
    id: `E${at + 10}`,
    stratum: at % 3 === 0 ? 'it' : 'financial',
  }))
  t.deepEqual(
    drawEngagementSample(population, 4, 'มุกดาหาร').map(({id}) => id),
    ['E11', 'E14', 'E17', 'E13'],
  )
})

test('a sampled engagement is replaced by another from the same stratum until that stratum has none left', async (t) => {
  await fc.assert(
    fc.property(populations, fc.string(), (population, seed) => {
      const [first] = drawEngagementSample(population, 1, seed)
      if (!first) return t.fail()
      const members = population.filter(({stratum}) => stratum === first.stratum)
      const taken = new Set<string>()
      for (const _ of members) {
        const next = drawNextEngagement(population, first.stratum, taken, seed)
        t.is(next?.stratum, first.stratum)
        taken.add(next?.id ?? '')
      }
      t.is(taken.size, members.length)
      t.is(drawNextEngagement(population, first.stratum, taken, seed), null)
    }),
  )
})
