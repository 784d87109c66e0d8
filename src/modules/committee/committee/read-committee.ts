// Loads the seats, members and warnings that pages show, for many committees at once.

import type {Deps} from '#core'
import {pluckIds} from '#lib'
import type {Day} from '#thai'
import type {CommitteeMemberTable, CommitteeTable} from '../tables.ts'
import {type CommitteeRequirements, committeeRequirementsOn} from './committee-kind.ts'
import {listCommitteeSeats, resolveSeatHolders, type SeatWithHolder} from './member.store.ts'
import {isSeatOccupiedOn} from './member.ts'
import {
  countSeatsByCapacity,
  listSeatWarnings,
  loadTermRules,
  type SeatCount,
  type SeatWarning,
  type TermOfOfficeRules,
} from './seat-status.ts'

export type CommitteeDetails = {
  row: CommitteeTable
  kind: CommitteeRequirements
  law: TermOfOfficeRules | null
  seats: CommitteeMemberTable[]
  /** The seats with their holders on the requested date. */
  members: SeatWithHolder[]
  counts: SeatCount[]
  warnings: SeatWarning[]
}

/** Loads the seats, members and warnings of these committees as of `day`. */
export async function readCommittees(
  deps: Deps,
  rows: readonly CommitteeTable[],
  day: Day,
): Promise<CommitteeDetails[]> {
  const {db} = deps
  const seats = await listCommitteeSeats(db, pluckIds(rows))
  const members = await resolveSeatHolders(
    db,
    seats.filter((seat) => isSeatOccupiedOn(seat, day)),
    day,
  )
  const terms = await loadTermRules(deps)
  return rows.map((row) => {
    const own = seats.filter(({committeeId}) => committeeId === row.id)
    const now = members.filter(({committeeId}) => committeeId === row.id)
    const kind = committeeRequirementsOn(row.kind, day)
    const filled = now.filter(({name}) => name !== null).map(({capacity}) => capacity)
    const counts = countSeatsByCapacity(filled, kind)
    const law = kind.termRules ? terms : null
    return {row, kind, law, seats: own, members: now, counts, warnings: listSeatWarnings(own, law, day)}
  })
}

/** Lists the vacancy and term warnings of these committees, without resolving who holds each seat. */
export async function listCommitteeWarnings(deps: Deps, rows: readonly CommitteeTable[], day: Day) {
  const ids = pluckIds(rows)
  const [seats, terms] = await Promise.all([listCommitteeSeats(deps.db, ids), loadTermRules(deps)])
  return rows.flatMap(({id, kind, name}) => {
    const own = seats.filter(({committeeId}) => committeeId === id)
    const warnings = listSeatWarnings(own, committeeRequirementsOn(kind, day).termRules ? terms : null, day)
    return warnings.map((warning) => ({...warning, committee: {id, name}}))
  })
}

/**
 * Counts a committee's missing members: the shortfall against its legal minimum, or the vacancies that must be filled,
 * whichever is greater.
 */
export const countVacantSeats = ({counts, warnings}: Pick<CommitteeDetails, 'counts' | 'warnings'>): number =>
  Math.max(
    counts.reduce((sum, {least, have}) => sum + Math.max(0, least - have), 0),
    warnings.filter((warning) => warning.about === 'vacancy' && !warning.optional).length,
  )
