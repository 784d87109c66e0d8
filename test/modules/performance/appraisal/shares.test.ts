import test from 'ava'
import * as fc from 'fast-check'
import {
  calculateAppraisalPartScore,
  calculateAppraisalScores,
  findGradeForScore,
  normaliseWeights,
} from '#modules/performance/appraisal/score.ts'
import {calculateAppraisalSegments} from '#modules/performance/appraisal/shares.ts'
import {
  calculateHeadTenures,
  findAssessorCycles,
  listSuperiorsOnDate,
  type UnitHeadCandidate,
} from '#modules/performance/appraisal/superiors.ts'
import {hundredPercentWeight} from '#modules/performance/decimal.ts'
import {type Competencies, listPositionCompetencies} from '#modules/performance/round/competencies.ts'
import {listAppraisalPeriods} from '#modules/performance/round/scheme.ts'
import {addDays, daysBetween} from '#thai'
import {getPropertyTestRunCount} from '../../../support/property-runs.ts'

const round = {startsOn: '2026-10-01', endsOn: '2027-03-31'}
const last = daysBetween(round.startsOn, round.endsOn)
const dayAt = (count: number) => addDays(round.startsOn, count)

const units = new Map([
  ['province', {reportsToId: null, kind: 'province'}],
  ['office', {reportsToId: 'province', kind: 'agency'}],
  ['group', {reportsToId: 'office', kind: 'group'}],
  ['other', {reportsToId: 'province', kind: 'agency'}],
])
const house = (claims: Record<string, UnitHeadCandidate[]>) => ({
  units,
  heads: new Map(Object.entries(claims).map(([unit, of]) => [unit, calculateHeadTenures(of, round)])),
})
const all = {from: round.startsOn, to: round.endsOn, rank: 1}

test('an official is appraised by their unit head, a unit head by the next head up, and an agency head by the governor', (t) => {
  const place = house({office: [{...all, officialId: 'head'}], group: [{...all, officialId: 'leader'}]})
  const names = (id: string, unit: string) =>
    listSuperiorsOnDate(place, id, unit, round.startsOn).map((each) => each.officialId ?? each.office)
  t.deepEqual(names('clerk', 'group'), ['leader', 'head', 'governor'])
  t.deepEqual(names('leader', 'group'), ['head', 'governor'])
  t.deepEqual(names('head', 'office'), ['governor'])
  t.deepEqual(names('somebody', 'other'), ['governor'])
})

test('someone who heads both a group and its parent office is not their own appraiser, and appears once among others’ superiors', (t) => {
  const place = house({office: [{...all, officialId: 'both'}], group: [{...all, officialId: 'both'}]})
  t.deepEqual(listSuperiorsOnDate(place, 'both', 'group', round.startsOn), [{officialId: null, office: 'governor'}])
  t.is(listSuperiorsOnDate(place, 'clerk', 'group', round.startsOn).length, 2)
})

test('days on which a unit has no head are attributed to the succeeding head, or to the previous head if there is no successor', (t) => {
  const claims = [
    {from: round.startsOn, to: '2026-11-15', officialId: 'left', rank: 1},
    {from: '2027-01-05', to: round.endsOn, officialId: 'came', rank: 1},
  ]
  t.deepEqual(calculateHeadTenures(claims, round), [
    {from: round.startsOn, to: '2026-11-15', officialId: 'left'},
    {from: '2026-11-16', to: round.endsOn, officialId: 'came'},
  ])
  t.deepEqual(calculateHeadTenures(claims.slice(0, 1), round), [
    {from: round.startsOn, to: round.endsOn, officialId: 'left'},
  ])
  t.deepEqual(calculateHeadTenures([], round), [])
})

test('cycle detection finds people who appraise each other in a loop, but not people whose chain only leads into the loop', (t) => {
  const next = new Map([
    ['a', 'b'],
    ['b', 'c'],
    ['c', 'a'],
    ['leads', 'a'],
    ['own', 'own'],
    ['free', 'top'],
  ])
  t.deepEqual([...findAssessorCycles(next)].sort(), ['a', 'b', 'c', 'own'])
})

const leg = fc.record({
  length: fc.integer({min: 1, max: 80}),
  unitId: fc.constantFrom('office', 'group', 'other'),
  works: fc.boolean(),
})
const claim = fc
  .record({
    from: fc.integer({min: -20, max: last}),
    length: fc.integer({min: 0, max: 150}),
    officialId: fc.constantFrom('me', 'x', 'y', 'z'),
    rank: fc.integer({min: 1, max: 2}),
  })
  .map(({from, length, ...more}) => ({...more, from: dayAt(from), to: dayAt(from + length)}))

/**
 * Reference implementation: counts working days per unit and appraiser one day at a time, without the code under test.
 */
function countedByDay(
  legs: {from: string; to: string; unitId: string; works: boolean}[],
  claims: Record<string, UnitHeadCandidate[]>,
) {
  const headOn = (unit: string, day: string) =>
    (claims[unit] ?? [])
      .filter((each) => each.from <= day && each.to >= day)
      .sort(
        (a, b) =>
          b.rank - a.rank || (a.from < b.from ? -1 : a.from > b.from ? 1 : a.officialId < b.officialId ? -1 : 1),
      )[0]?.officialId
  const whoHeads = (unit: string, day: string): string | undefined => {
    for (let at = day; at <= round.endsOn; at = addDays(at, 1)) if (headOn(unit, at)) return headOn(unit, at)
    for (let at = day; at >= round.startsOn; at = addDays(at, -1)) if (headOn(unit, at)) return headOn(unit, at)
    return undefined
  }
  const days: Record<string, number> = {}
  for (const {from, to, unitId, works} of legs)
    for (let day = from; works && day <= to; day = addDays(day, 1)) {
      let unit: string | null = unitId
      let assessor = 'governor'
      while (unit && unit !== 'province') {
        const head = whoHeads(unit, day)
        if (head && head !== 'me') {
          assessor = head
          break
        }
        unit = units.get(unit)?.reportsToId ?? null
      }
      const key = `${unitId} ${assessor}`
      days[key] = (days[key] ?? 0) + 1
    }
  return days
}

test('appraisal segments match a day-by-day count of the days worked in each unit under each appraiser', async (t) => {
  await fc.assert(
    fc.property(
      fc.array(leg, {minLength: 1, maxLength: 5}),
      fc.record({
        office: fc.array(claim, {maxLength: 3}),
        group: fc.array(claim, {maxLength: 3}),
        other: fc.array(claim, {maxLength: 2}),
      }),
      (lengths, claims) => {
        const ends = lengths.map((_, at) => lengths.slice(0, at + 1).reduce((sum, {length}) => sum + length, 0))
        const legs = lengths
          .map(({length, ...more}, at) => ({
            ...more,
            from: dayAt((ends[at] ?? 0) - length),
            to: dayAt((ends[at] ?? 0) - 1),
          }))
          .filter(({to}) => to <= round.endsOn)
        const shares = calculateAppraisalSegments(house(claims), 'me', legs)
        const found: Record<string, number> = {}
        for (const {unitId, assessor, days} of shares) {
          const key = `${unitId} ${assessor?.officialId ?? assessor?.office}`
          found[key] = (found[key] ?? 0) + days
        }
        t.deepEqual(found, countedByDay(legs, claims))
        t.true(shares.every((share, place) => share.days > 0 && (shares[place + 1]?.startsOn ?? '9') > share.endsOn))
      },
    ),
    {numRuns: getPropertyTestRunCount(400)},
  )
})

/** Rounds half up by long division of whole numbers, as one would by hand. */
const byHand = (dividend: bigint, divisor: bigint) => {
  const tenths = (dividend * 10n) / divisor
  return Number(tenths / 10n + (tenths % 10n >= 5n ? 1n : 0n))
}

test('the score of an appraisal with several segments matches a manual calculation, for any weights and levels', async (t) => {
  const item = fc.record({weight: fc.integer({min: 1, max: 100}), score: fc.integer({min: 100, max: 500})})
  const share = fc.record({
    days: fc.integer({min: 1, max: 183}),
    results: fc.array(item, {minLength: 1, maxLength: 8}),
    behaviour: fc.array(item, {minLength: 1, maxLength: 8}),
  })
  await fc.assert(
    fc.property(fc.array(share, {minLength: 1, maxLength: 4}), fc.integer({min: 5000, max: 9000}), (shares, weight) => {
      const weigh = (items: {weight: number; score: number}[]) => {
        const weights = normaliseWeights(items.map((each) => each.weight))
        t.is(
          weights.reduce((sum, each) => sum + each, 0),
          hundredPercentWeight,
        )
        return items.map(({score}, at) => ({score, weight: weights[at] ?? 0}))
      }
      const rows = shares.map(({days, results, behaviour}) => ({
        days,
        results: weigh(results),
        behaviour: weigh(behaviour),
      }))
      const counted = rows.map(({days, results, behaviour}) => ({
        days,
        resultsScore: calculateAppraisalPartScore(results),
        behaviourScore: calculateAppraisalPartScore(behaviour),
      }))
      const weights = {resultsWeight: weight, behaviourWeight: hundredPercentWeight - weight}
      const part = (name: 'results' | 'behaviour') => {
        const sum = rows.reduce((total, row) => {
          const levels = row[name].reduce((of, each) => of + BigInt(each.weight) * BigInt(each.score), 0n)
          return total + BigInt(row.days) * BigInt(byHand(levels, 500n))
        }, 0n)
        return byHand(sum, BigInt(rows.reduce((total, {days}) => total + days, 0)))
      }
      const total =
        BigInt(part('results')) * BigInt(weight) + BigInt(part('behaviour')) * BigInt(hundredPercentWeight - weight)
      t.deepEqual(calculateAppraisalScores(counted, weights), {
        resultsScore: part('results'),
        behaviourScore: part('behaviour'),
        score: byHand(total, 10_000n),
      })
    }),
    {numRuns: 400},
  )
})

test('an appraisal has no score while any of its segments is unscored', (t) => {
  const done = {days: 90, resultsScore: 8000, behaviourScore: 9000}
  const open = {days: 92, resultsScore: 8000, behaviourScore: null}
  t.is(calculateAppraisalScores([done, open], {resultsWeight: 7000, behaviourWeight: 3000}).score, null)
  t.is(
    calculateAppraisalPartScore([
      {weight: 5000, score: 400},
      {weight: 5000, score: null},
    ]),
    null,
  )
  t.is(calculateAppraisalPartScore([]), null)
})

test('a score equal to the lower bound of a band gets that band’s rating', (t) => {
  const bands = [
    {grade: 'ดีเด่น', from: 9000},
    {grade: 'ดีมาก', from: 8000},
    {grade: 'ต้องปรับปรุง', from: 0},
  ]
  t.deepEqual(
    [9000, 8999, 8000, 7999, 0].map((score) => findGradeForScore(score, bands)),
    ['ดีเด่น', 'ดีมาก', 'ดีมาก', 'ต้องปรับปรุง', 'ต้องปรับปรุง'],
  )
})

test('civil servants have two appraisal rounds per fiscal year, and government employees have one', (t) => {
  t.deepEqual(listAppraisalPeriods('ข้าราชการ', 2570), [
    {number: 1, startsOn: '2026-10-01', endsOn: '2027-03-31'},
    {number: 2, startsOn: '2027-04-01', endsOn: '2027-09-30'},
  ])
  t.deepEqual(listAppraisalPeriods('พนักงานราชการ', 2570), [{number: 1, startsOn: '2026-10-01', endsOn: '2027-09-30'}])
  t.throws(() => listAppraisalPeriods('ผู้อื่น', 2570))
})

test('an official’s competencies are the common ones plus those of the position type, each with the level expected of the position', (t) => {
  const set: Competencies = {forAll: ['บริการที่ดี'], byType: {วิชาการ: ['การคิดวิเคราะห์', 'บริการที่ดี']}}
  t.deepEqual(listPositionCompetencies(set, {positionType: 'วิชาการ', positionLevel: 'ชำนาญการ'}), [
    {name: 'บริการที่ดี', expected: 2},
    {name: 'การคิดวิเคราะห์', expected: 2},
  ])
  t.deepEqual(listPositionCompetencies(set, {positionType: null, positionLevel: null}), [
    {name: 'บริการที่ดี', expected: null},
  ])
})
