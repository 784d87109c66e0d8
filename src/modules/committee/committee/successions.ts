// Every vacancy and every ended term of a committee, with the date on which the seats were filled again.
import type {Occurrence} from '#core/rules'
import {type Day, daysBetween, formatDay} from '#thai'
import type {CommitteeMemberTable} from '../tables.ts'
import {
  mapSeatSuccessors,
  type SeatTerm,
  seatVacancyDeadlineRuleId,
  subcommitteeRenewalRuleId,
  type TermOfOfficeRules,
} from './seat-status.ts'

type Seat = SeatTerm & Pick<CommitteeMemberTable, 'endedReason'>

export const findSeatSuccessor = <S extends SeatTerm>({id}: SeatTerm, seats: readonly S[]): S | undefined =>
  mapSeatSuccessors(seats).get(id)

/** The seats that were left before the end of their term. A member who was directly succeeded left no vacancy. */
function vacanciesUntil(seats: readonly Seat[], day: Day) {
  return seats
    .flatMap((seat) => {
      const {id, fromDay, toDay, endedOn: since} = seat
      if (toDay === null || since === null || since === fromDay || since > toDay || since > day) return []
      const filledOn = findSeatSuccessor(seat, seats)?.fromDay ?? null
      if (filledOn !== null && (seat.isSucceeded || (seat.endedReason === null && !seat.hasDeparted))) return []
      return {id, since, toDay, filledOn}
    })
    .sort((one, other) => one.since.localeCompare(other.since))
}

/** The members who served until the end of a term. */
export const listMembersAtTermEnd = <S extends SeatTerm>(seats: readonly S[], lastDay: Day): S[] =>
  seats.filter(({toDay, endedOn}) => toDay === lastDay && (endedOn === null || endedOn > lastDay))

/**
 * Returns the date on which a committee seat was filled again after its term ended, or null. This is normally the
 * successor's start date. A seat may have no successor, because the new committee can be smaller. Once its holder
 * has left, it counts as renewed on the day on which the first new member with the same role began.
 */
export function seatRenewalDate(seat: SeatTerm, seats: readonly SeatTerm[]): Day | null {
  const successor = findSeatSuccessor(seat, seats)
  const {toDay, endedOn} = seat
  if (successor?.replacesId || seat.isSucceeded || toDay === null || endedOn === null) return successor?.fromDay ?? null
  const starts = seats.flatMap(({capacity, fromDay}) => (capacity === seat.capacity && fromDay >= toDay ? fromDay : []))
  return starts.sort()[0] ?? null
}

/**
 * The context for checking a committee's vacancies and term renewals as of `day`. `closedOn` is the date on which the
 * committee was closed, or null if it was still open on `day`.
 */
type Context = {day: Day; closedOn: Day | null; law: TermOfOfficeRules}

/**
 * Lists each vacancy and each expired term of a committee, so that the compliance rules can check whether new members
 * were appointed in time. No appointment is required if the committee was closed before the deadline.
 */
export function listVacanciesAndRenewalsToCheck(
  seats: readonly Seat[],
  {day, closedOn, law}: Context,
): Record<string, Occurrence[]> {
  const isOwed = (doneOn: Day | null, dueOn: Day | null) =>
    doneOn !== null || closedOn === null || (dueOn !== null && dueOn < closedOn)
  const termEnds = [...new Set(seats.flatMap(({toDay}) => (toDay !== null && toDay < day ? toDay : [])))].sort()
  return {
    [seatVacancyDeadlineRuleId]: vacanciesUntil(seats, day).map(({id, since, toDay, filledOn}) => ({
      key: id,
      name: `ตำแหน่งว่างเมื่อ ${formatDay(since, 'th', 'short')}`,
      facts: {
        countsFrom: isOwed(filledOn, law.dueOn('vacancy', {countsFrom: since})) ? since : null,
        doneOn: filledOn,
        termDaysLeftAtVacancy: daysBetween(since, toDay) + 1,
      },
      hasLapsed: closedOn !== null || toDay < day,
    })),
    [subcommitteeRenewalRuleId]: termEnds.flatMap((termEndedOn) => {
      const dates = listMembersAtTermEnd(seats, termEndedOn).map((seat) => seatRenewalDate(seat, seats))
      if (dates.length === 0) return []
      const renewedOn = dates.includes(null) ? null : (dates.sort().at(-1) ?? null)
      return {
        key: termEndedOn,
        name: `ครบวาระเมื่อ ${formatDay(termEndedOn, 'th', 'short')}`,
        facts: {termEndedOn: isOwed(renewedOn, law.dueOn('renewal', {termEndedOn})) ? termEndedOn : null, renewedOn},
        hasLapsed: closedOn !== null,
      }
    }),
  }
}
