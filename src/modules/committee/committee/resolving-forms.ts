// Finds the form in which a user can fix a breach of a compliance rule about a committee's members.
import {rowById} from '#core'
import type {FormToFixBreach, FormToFixBreachContext} from '#core/rules'
import type {CommitteeMemberTable as Seat} from '../tables.ts'
import {committeePath} from './committee.ts'
import {committeeRequirementsOn} from './committee-kind.ts'
import {listCommitteeSeats} from './member.store.ts'
import {deriveSeatAppointmentType, isSeatOccupiedOn} from './member.ts'
import {filterCivilServantIds} from './member-record.store.ts'
import {
  calculateTermYears,
  countConsecutiveTerms,
  countSeatsByCapacity,
  seatVacancyDeadlineRuleId,
  subcommitteeRenewalRuleId,
} from './seat-status.ts'
import {findSeatSuccessor, listMembersAtTermEnd, seatRenewalDate} from './successions.ts'

const appointmentForm = (committeeId: string, capacity: string) =>
  `${committeePath(committeeId)}/members/new?capacity=${capacity}`

const successorForm = (seat: Seat | undefined) =>
  seat && `${appointmentForm(seat.committeeId, seat.capacity)}&replacesId=${seat.id}`

/** Returns the path of the form that changes or ends a membership, or undefined if the membership has already ended. */
const seatForm = (seat: Seat | undefined, form: 'change' | 'end') =>
  seat?.endedOn === null ? `${committeePath(seat.committeeId)}/members/${seat.id}/${form}` : undefined

const highest = (seats: Seat[], measure: (seat: Seat) => number) =>
  seats.toSorted((one, other) => measure(one) - measure(other)).at(-1)

const newest = (seats: Seat[]) => highest(seats, ({fromDay}) => Date.parse(fromDay))

function successionForm(seats: Seat[], {ruleId, occurrence}: FormToFixBreachContext) {
  const isVacancy = ruleId === seatVacancyDeadlineRuleId
  const former = isVacancy ? seats.filter(({id}) => id === occurrence) : listMembersAtTermEnd(seats, occurrence)
  const unfilled = former.find((seat) => !(isVacancy ? findSeatSuccessor(seat, seats) : seatRenewalDate(seat, seats)))
  return (
    successorForm(unfilled) ??
    seatForm(newest(former.flatMap((seat) => findSeatSuccessor(seat, seats) ?? [])), 'change')
  )
}

const countedCapacities: Record<string, string> = {
  viceChairs: 'vice-chair',
  experts: 'expert',
  officials: 'elected',
  secretaries: 'secretary',
}

async function compositionForm(
  {id, kind}: {id: string; kind: string},
  seats: Seat[],
  fact: string,
  {deps}: FormToFixBreachContext,
) {
  const today = deps.clock.today()
  const sitting = seats.filter((seat) => isSeatOccupiedOn(seat, today))
  const inCapacity = (capacity: string) => sitting.filter((seat) => seat.capacity === capacity)
  const counts = countSeatsByCapacity(
    sitting.map(({capacity}) => capacity),
    committeeRequirementsOn(kind, today),
  )
  const stateOf = (capacity: string) => counts.find((count) => count.capacity === capacity)?.state
  const experts = inCapacity('expert')
  const counted = countedCapacities[fact]
  if (counted)
    return stateOf(counted) === 'over' ? seatForm(newest(inCapacity(counted)), 'end') : appointmentForm(id, counted)
  switch (fact) {
    case 'chairRole': {
      const [chair] = inCapacity('chair')
      const isAsked = chair && deriveSeatAppointmentType(chair).way === 'person'
      return (isAsked ? seatForm(chair, 'change') : undefined) ?? successorForm(chair) ?? appointmentForm(id, 'chair')
    }
    case 'expertFields':
      return stateOf('expert') === 'short'
        ? appointmentForm(id, 'expert')
        : seatForm(experts.find(({fields}) => fields === null) ?? newest(experts), 'change')
    case 'expertsFromCivilServiceHere': {
      const civilServants = await filterCivilServantIds(
        deps.db,
        experts.flatMap(({officialId}) => officialId ?? []),
      )
      return successorForm(experts.find(({officialId}) => civilServants.has(officialId ?? '')))
    }
    case 'officialMinistriesRepeated': {
      const byMinistry = Map.groupBy(inCapacity('elected'), ({ministry}) => ministry)
      return seatForm(
        newest(byMinistry.get(null) ?? [...byMinistry.values()].find(({length}) => length > 1) ?? []),
        'change',
      )
    }
    case 'longestTermYears':
      return seatForm(highest(sitting, calculateTermYears), 'change')
    case 'mostConsecutiveExpertTerms':
      return successorForm(highest(experts, (seat) => countConsecutiveTerms(seat, seats)))
    case 'mostCommitteesOfAnExpert':
      return seatForm(
        highest(experts, ({otherCommittees}) => otherCommittees ?? Number.MAX_SAFE_INTEGER),
        'change',
      )
    case 'executiveMembersFromLocalCouncils':
      return seatForm(
        inCapacity('local-council').find(({localExecutive}) => localExecutive !== 0),
        'change',
      )
    default:
      return undefined
  }
}

export async function findFormToFixCommitteeBreach(
  id: string,
  fact: string,
  context: FormToFixBreachContext,
): Promise<FormToFixBreach> {
  const {deps, ruleId} = context
  const committee = await rowById(deps.db, 'committee', id)
  if (!committee || committee.closedOn !== null) return null
  const seats = await listCommitteeSeats(deps.db, [id])
  if (seats.length === 0) return appointmentForm(id, 'chair')
  const isSuccession = ruleId === seatVacancyDeadlineRuleId || ruleId === subcommitteeRenewalRuleId
  return (
    (isSuccession ? successionForm(seats, context) : await compositionForm(committee, seats, fact, context)) ?? null
  )
}
