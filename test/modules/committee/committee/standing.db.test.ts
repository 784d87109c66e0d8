import {readFileSync} from 'node:fs'
import test from 'ava'
import {committeeRequirementsOn} from '#modules/committee/committee/committee-kind.ts'
import {
  calculateTermEndDate,
  calculateTermYears,
  countConsecutiveTerms,
  findLastEndedTerm,
  listSeatVacancies,
  listSeatWarnings,
  loadTermRules,
  type SeatTerm,
} from '#modules/committee/committee/seat-status.ts'
import {testDeps} from '../../../support/app.ts'

let last = 0

/** Builds a committee seat whose term runs from 1 May 2024 to 30 April 2027 (2567 to 2570 in the Buddhist Era). */
function seat(more: Partial<SeatTerm> = {}): SeatTerm {
  last += 1
  const term = {fromDay: '2024-05-01', toDay: '2027-04-30', endedOn: null, replacesId: null}
  return {id: String(last), capacity: 'expert', name: `คนที่ ${last}`, officialId: null, ...term, ...more}
}

const kind = committeeRequirementsOn('ocsc-subcommittee', '2027-01-15')

test('a three-year term ends the day before the third anniversary of its start date', (t) => {
  t.is(calculateTermEndDate('2024-05-01', 3), '2027-04-30')
  t.is(calculateTermYears(seat()), 3)
  t.is(calculateTermYears(seat({toDay: '2027-05-01'})), 3, 'the first day need not be counted')
  t.true(calculateTermYears(seat({toDay: '2027-05-02'})) > 3)
})

test('a seat left before its term ends is vacant until it is filled or the term ends', (t) => {
  const left = seat({endedOn: '2026-12-16'})
  t.like(listSeatVacancies([left], '2026-12-16')[0], {since: '2026-12-16', daysLeft: 136})
  t.deepEqual(listSeatVacancies([left], '2026-12-15'), [])
  const next = seat({fromDay: '2027-01-10', replacesId: left.id})
  t.is(listSeatVacancies([left, next], '2027-01-09').length, 1)
  t.deepEqual(listSeatVacancies([left, next], '2027-01-10'), [])
  t.deepEqual(listSeatVacancies([left], '2027-05-01'), [])
})

test('a vacancy warning has a legal due date, unless fewer than 180 days of the term remain', async (t) => {
  const law = await loadTermRules(await testDeps(t))
  const warn = (endedOn: string) => listSeatWarnings([seat({endedOn})], law, '2026-12-01')[0]
  t.like(warn('2026-11-02'), {about: 'vacancy', optional: false, dueOn: '2026-12-02'})
  t.like(warn('2026-11-03'), {about: 'vacancy', optional: true, dueOn: null})
})

test('a member who stays on after their term causes a warning until a successor is appointed', async (t) => {
  const law = await loadTermRules(await testDeps(t))
  const held = seat({fromDay: '2023-11-01', toDay: '2026-10-31'})
  t.deepEqual(findLastEndedTerm([held], '2026-10-31'), {endedOn: null, renewedOn: null})
  t.deepEqual(findLastEndedTerm([held], '2027-01-15'), {endedOn: '2026-10-31', renewedOn: null})
  t.like(listSeatWarnings([held], law, '2027-01-15')[0], {about: 'term-ended', dueOn: '2026-12-30'})
  const followed = {...held, endedOn: '2026-12-20'}
  t.deepEqual(findLastEndedTerm([followed, seat()], '2027-01-15'), {endedOn: '2026-10-31', renewedOn: '2026-12-20'})
  t.deepEqual(listSeatWarnings([followed], law, '2027-01-15'), [])
})

test('terms count as consecutive only if one person holds them without a gap', (t) => {
  const first = seat({name: 'ก', fromDay: '2021-05-01', toDay: '2024-04-30', endedOn: '2024-05-01'})
  const second = seat({name: 'ก'})
  t.is(countConsecutiveTerms(second, [first, second]), 2)
  t.is(countConsecutiveTerms(second, [{...first, endedOn: '2023-05-01'}, second]), 1)
  t.is(countConsecutiveTerms(second, [{...first, name: 'ข'}, second]), 1)
})

test('the committee type’s seat limits and term length match the parameters of the compliance rules', (t) => {
  const rule = JSON.parse(readFileSync('rules/civil-service/subcommittee-composition.json', 'utf8'))
  const {leastExperts, mostExperts, leastOfficials, mostOfficials} = rule.versions.at(-1).parameters
  const seats = Object.fromEntries(kind.seats.map(({capacity, least, most}) => [capacity, [least, most]]))
  t.deepEqual(
    [seats.expert, seats.elected],
    [
      [leastExperts, mostExperts],
      [leastOfficials, mostOfficials],
    ],
  )
  const days = (name: string) =>
    JSON.parse(readFileSync(`rules/civil-service/${name}.json`, 'utf8')).versions.at(-1).parameters
  t.is(days('subcommittee-terms').years, kind.termYears)
})
