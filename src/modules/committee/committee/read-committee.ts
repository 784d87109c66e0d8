// Loads the seats, members and warnings that pages show, for many committees at once.

import type {Deps} from '#core'
import {idsOf} from '#lib'
import type {Day} from '#thai'
import type {CommitteeMemberTable, CommitteeTable} from '../tables.ts'
import {type KindVersion, kindOn} from './committee-kind.ts'
import {type Seated, seatedOn, seatsOf} from './member.store.ts'
import {sitsOn} from './member.ts'
import {composition, type Forewarning, forewarnings, type SeatCount, type TermLaw, termLaw} from './standing.ts'

export type CommitteeRead = {
  row: CommitteeTable
  kind: KindVersion
  law: TermLaw | null
  seats: CommitteeMemberTable[]
  /** The seats with their holders on the requested date. */
  members: Seated[]
  counts: SeatCount[]
  warnings: Forewarning[]
}

/** Reads these committees as they stood on a day. */
export async function readCommittees(deps: Deps, rows: readonly CommitteeTable[], day: Day): Promise<CommitteeRead[]> {
  const {db} = deps
  const seats = await seatsOf(db, idsOf(rows))
  const members = await seatedOn(
    db,
    seats.filter((seat) => sitsOn(seat, day)),
    day,
  )
  const terms = await termLaw(deps)
  return rows.map((row) => {
    const own = seats.filter(({committeeId}) => committeeId === row.id)
    const now = members.filter(({committeeId}) => committeeId === row.id)
    const kind = kindOn(row.kind, day)
    const filled = now.filter(({name}) => name !== null).map(({capacity}) => capacity)
    const counts = composition(filled, kind)
    const law = kind.termRules ? terms : null
    return {row, kind, law, seats: own, members: now, counts, warnings: forewarnings(own, law, day)}
  })
}

/** Lists the vacancy and term warnings of these committees, without resolving who holds each seat. */
export async function warningsOf(deps: Deps, rows: readonly CommitteeTable[], day: Day) {
  const ids = idsOf(rows)
  const [seats, terms] = await Promise.all([seatsOf(deps.db, ids), termLaw(deps)])
  return rows.flatMap(({id, kind, name}) => {
    const own = seats.filter(({committeeId}) => committeeId === id)
    const warnings = forewarnings(own, kindOn(kind, day).termRules ? terms : null, day)
    return warnings.map((warning) => ({...warning, committee: {id, name}}))
  })
}

/**
 * Counts a committee's missing members: the shortfall against its legal minimum, or the vacancies that must be filled,
 * whichever is greater.
 */
export const vacant = ({counts, warnings}: Pick<CommitteeRead, 'counts' | 'warnings'>): number =>
  Math.max(
    counts.reduce((sum, {least, have}) => sum + Math.max(0, least - have), 0),
    warnings.filter((warning) => warning.about === 'vacancy' && !warning.optional).length,
  )
