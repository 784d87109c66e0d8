// The facts about committees that the rules look at, read for many committees at once.

import {can} from '#core'
import type {RuleSubject} from '#core/rules'
import {idsOf} from '#lib'
import {type Day, daysBetween} from '#thai'
import type {CommitteeMemberTable, CommitteeTable} from '../tables.ts'
import {allCommittees} from './committee.store.ts'
import {committeePath, standsOn} from './committee.ts'
import {committeeSubject, evaluatedKinds} from './committee-facts.ts'
import {seatsOf} from './member.store.ts'
import {sitsOn} from './member.ts'
import {civilServantsAmong} from './member-record.store.ts'
import {lastTerm, termsInRow, termYears, vacanciesOn} from './standing.ts'

const most = (numbers: readonly number[]): number => Math.max(0, ...numbers)

const kindOf = (kind: string) => evaluatedKinds.find((each) => each === kind) ?? 'other'

/** A seat that was filled late is no vacancy any more, but counts until its term is over. */
function slowestRefill(seats: readonly CommitteeMemberTable[], day: Day) {
  const refills = seats.flatMap(({replacesId, fromDay}) => {
    const {endedOn, toDay} = seats.find(({id}) => id === replacesId) ?? {}
    if (!endedOn || !toDay || toDay < day || fromDay > day || fromDay <= endedOn) return []
    return {
      slowestRefillDays: daysBetween(endedOn, fromDay),
      termDaysLeftAtSlowestRefill: daysBetween(endedOn, toDay) + 1,
    }
  })
  return refills.sort((one, other) => other.slowestRefillDays - one.slowestRefillDays)[0]
}

/** The facts of one committee on a day. Those that were not recorded are left out. */
export function factsOf(
  {kind}: Pick<CommitteeTable, 'kind'>,
  seats: readonly CommitteeMemberTable[],
  civilServants: ReadonlySet<string>,
  day: Day,
) {
  const sitting = seats.filter((seat) => sitsOn(seat, day))
  const as = (capacity: string) => sitting.filter((seat) => seat.capacity === capacity)
  const [chair] = as('chair')
  const experts = as('expert')
  const elected = as('elected')
  const ministries = elected.flatMap(({ministry}) => ministry ?? [])
  const [vacancy] = vacanciesOn(seats, day)
  const term = lastTerm(seats, day)
  const councils = as('local-council')
  const standing = {
    kind: kindOf(kind),
    termEndedOn: term.endedOn,
    renewedOn: term.renewedOn,
    oldestVacancyOn: vacancy?.since ?? null,
    termDaysLeftAtVacancy: vacancy?.daysLeft ?? 0,
  }
  const composition = {
    ...(chair ? {chairRole: chair.office === 'governor' || chair.office === 'inspector' ? chair.office : 'other'} : {}),
    viceChairs: as('vice-chair').length,
    experts: experts.length,
    expertFields: [
      ...new Set(experts.flatMap(({fields}) => (fields === null ? [] : (JSON.parse(fields) as string[])))),
    ],
    expertsFromCivilServiceHere: experts.filter(({officialId}) => civilServants.has(officialId ?? '')).length,
    officials: elected.length,
    ...(ministries.length === elected.length
      ? {officialMinistriesRepeated: ministries.length - new Set(ministries).size}
      : {}),
    secretaries: as('secretary').length,
    longestTermYears: most(sitting.map(termYears)),
    mostConsecutiveExpertTerms: most(experts.map((seat) => termsInRow(seat, seats))),
    ...(experts.every(({otherCommittees}) => otherCommittees !== null)
      ? {mostCommitteesOfAnExpert: most(experts.map(({otherCommittees}) => 1 + (otherCommittees ?? 0)))}
      : {}),
    ...slowestRefill(seats, day),
    ...(councils.every(({localExecutive}) => localExecutive !== null)
      ? {executiveMembersFromLocalCouncils: councils.filter(({localExecutive}) => localExecutive === 1).length}
      : {}),
  }
  // until its first member is entered, nothing is known of who sits on it
  return {...standing, ...(seats.length > 0 && composition)}
}

export const committeeRuleSubject: RuleSubject = {
  subject: committeeSubject,
  record: 'Committee',
  changesBack: true,
  keeper: 'committee-secretary',
  async facts({db, clock}, which, on = null) {
    const day = on ?? clock.today()
    const standing = (await allCommittees(db)).filter((row) => standsOn(row, day))
    const rows =
      'ids' in which
        ? standing.filter(({id}) => which.ids.includes(id))
        : standing.filter(({id}) => which.after === null || id > which.after).slice(0, which.limit)
    const seats = await seatsOf(db, idsOf(rows))
    const byCommittee = Map.groupBy(seats, ({committeeId}) => committeeId)
    const experts = seats.flatMap(({capacity, officialId}) => (capacity === 'expert' && officialId ? officialId : []))
    const civilServants = await civilServantsAmong(db, experts)
    return rows.map((row) => ({
      id: row.id,
      label: row.name,
      unitId: row.unitId,
      facts: factsOf(row, byCommittee.get(row.id) ?? [], civilServants, day),
    }))
  },
  mend: (id) => `${committeePath(id)}#seats`,
  mayMend: (ability, record) => can(ability, 'edit', 'Committee', record),
}
