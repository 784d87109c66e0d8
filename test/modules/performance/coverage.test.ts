import test from 'ava'
import * as fc from 'fast-check'
import {
  type CascadeIndicatorRef,
  type CascadeNode,
  calculateCascadeCoverage,
  sumUnassignedWeight,
} from '#modules/performance/cascade/coverage.ts'
import type {AgreementLevel} from '#modules/performance/framework/framework.ts'

type Agreement = {id: string; level: AgreementLevel}

const indicator = (id: string, agreementId: string, parentId: string | null, weight = 1000): CascadeIndicatorRef => ({
  id,
  agreementId,
  parentId,
  weight,
})

const agreements: Agreement[] = [
  {id: 'P', level: 'province'},
  {id: 'A', level: 'agency'},
  {id: 'B', level: 'agency'},
  {id: 'G', level: 'group'},
  {id: 'X', level: 'person'},
]

test('the coverage report traces each provincial indicator to the agencies, groups and individuals responsible, and lists unassigned indicators', (t) => {
  const all = [
    indicator('p1', 'P', null, 6000),
    indicator('p2', 'P', null, 4000),
    indicator('a1', 'A', 'p1'),
    indicator('b1', 'B', 'p1'),
    indicator('g1', 'G', 'a1'),
    indicator('x1', 'X', 'g1'),
    indicator('a2', 'A', null),
  ]
  const [first, second] = calculateCascadeCoverage('P', all, agreements)
  t.deepEqual(first?.counts, {agency: 2, group: 1, person: 1})
  t.is(first?.reach, 'person')
  t.is(second?.reach, null)
  t.is(sumUnassignedWeight(calculateCascadeCoverage('P', all, agreements)), 4000)
})

test('calculating coverage does not loop forever if two indicators are each other’s parent', (t) => {
  const all = [indicator('p1', 'P', 'a1'), indicator('a1', 'A', 'p1')]
  t.deepEqual(calculateCascadeCoverage('P', all, agreements)[0]?.counts, {agency: 1, group: 0, person: 0})
})

/** Generates indicator trees in which any earlier indicator can be the parent. */
const cascade = fc
  .array(fc.record({agreement: fc.nat({max: 29}), parent: fc.option(fc.nat()), weight: fc.nat({max: 3000})}), {
    minLength: 1,
    maxLength: 60,
  })
  .map((given) =>
    given.map(({agreement, parent, weight}, at) =>
      indicator(`i${at}`, `a${agreement}`, parent === null || at === 0 ? null : `i${parent % at}`, weight),
    ),
  )

const levels = ['province', 'agency', 'group', 'person'] as const
const generated: Agreement[] = Array.from({length: 30}, (_, at) => ({id: `a${at}`, level: levels[at % 4] ?? 'agency'}))

const idsUnder = (carriers: readonly CascadeNode<CascadeIndicatorRef, Agreement>[]): string[] =>
  carriers.flatMap(({indicator: {id}, carriers: below}) => [id, ...idsUnder(below)])

test('an indicator’s coverage lists exactly its descendants, for any cascade of agreements', async (t) => {
  await fc.assert(
    fc.property(cascade, (all) => {
      const byId = new Map(all.map((each) => [each.id, each]))
      const climbs = (from: CascadeIndicatorRef, to: string): boolean => {
        const above = from.parentId === null ? undefined : byId.get(from.parentId)
        return above !== undefined && (above.id === to || climbs(above, to))
      }
      for (const {indicator: top, carriers, counts} of calculateCascadeCoverage('a0', all, generated)) {
        const expected = all.filter((each) => climbs(each, top.id))
        t.deepEqual(idsUnder(carriers).sort(), expected.map(({id}) => id).sort())
        for (const level of ['agency', 'group', 'person'] as const) {
          const own = expected.filter(({agreementId}) => generated.find(({id}) => id === agreementId)?.level === level)
          t.is(counts[level], new Set(own.map(({agreementId}) => agreementId)).size)
        }
      }
    }),
  )
})
