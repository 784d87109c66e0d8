// Detects which committee members have a conflict of interest with the people whom an agenda item concerns, and updates
// the members' recusals to match.

import type {Reader, Tx} from '#core'
import {newId} from '#lib'
import {listOfficialRelatives} from '#modules/personnel'
import {invalidateAllAbilities} from '#services/accounts'
import type {AffectedPerson} from '#services/agenda-offers'
import type {Day} from '#thai'
import type {Seat} from '../meeting/seat.store.ts'
import type {AgendaItemTable, RecusalTable} from '../tables.ts'
import {listAgendaItemParties} from './agenda-item.store.ts'
import {
  insertRecusals,
  listCommitteeSecretaries,
  listItemRecusals,
  listSecretaryRecusals,
  recusals,
  secretaryRecusals,
} from './recusal.store.ts'
import {
  getSeatHolderPersonId,
  type InterestConflict,
  isRecusalActive,
  matchInterestConflicts,
  type RecusablePerson,
} from './recusal.ts'

const pickOfficialIds = (rows: readonly {officialId: string | null}[]) =>
  rows.flatMap(({officialId}) => (officialId === null ? [] : [officialId]))

/** Conflicts of interest that the personnel records show, whether or not a recusal was recorded. */
export const findInterestConflicts = async (
  tx: {db: Reader; today: Day},
  seats: readonly RecusablePerson[],
  parties: readonly AffectedPerson[],
): Promise<InterestConflict[]> => (await findInterestConflictsByMatter(tx, seats, [parties]))[0] ?? []

/**
 * Finds the conflicts of interest for several matters at once. Each element of `matters` lists one matter's parties,
 * and the result has one list per matter.
 */
export async function findInterestConflictsByMatter(
  tx: {db: Reader; today: Day},
  people: readonly RecusablePerson[],
  matters: readonly (readonly AffectedPerson[])[],
): Promise<InterestConflict[][]> {
  const parties = matters.flat()
  if (parties.length === 0) return matters.map(() => [])
  const relatives = await listOfficialRelatives(
    tx.db,
    [...pickOfficialIds(people), ...pickOfficialIds(parties)],
    tx.today,
  )
  return matters.map((concerned) => matchInterestConflicts(people, concerned, relatives))
}

/**
 * Updates an item's automatic recusals. Members and secretaries with a conflict of interest are recused, which hides
 * the item from them, and recusals that no longer apply are lifted. Manually recorded recusals are unchanged.
 */
export async function syncItemRecusals(tx: Tx, item: AgendaItemTable, seats: readonly Seat[]): Promise<void> {
  const parties = await listAgendaItemParties(tx.db, [item.id])
  const changed = [
    await syncMemberRecusals(tx, item, seats, parties),
    await syncSecretaryRecusals(tx, item, seats, parties),
  ]
  if (changed.includes(true)) await invalidateAllAbilities(tx)
}

/**
 * Adds and lifts the automatic recusals of committee members.
 * @returns whether any recusal changed
 */
async function syncMemberRecusals(
  tx: Tx,
  item: AgendaItemTable,
  seats: readonly Seat[],
  parties: readonly AffectedPerson[],
): Promise<boolean> {
  const conflicts = await findInterestConflicts(tx, seats, parties)
  const known = await listItemRecusals(tx.db, [item.id])
  // A member who declared an interest and then retracted the declaration is still recused automatically if the
  // personnel records show a conflict of interest. So is a party, and a member whose conflict had ceased and is back.
  const settles = (row: RecusalTable, ground: string) =>
    row.liftedAt === null || (ground !== 'party' && row.ground === ground && row.declaredBy === null && !row.lapsed)
  // An ex officio seat keeps its ID when its holder changes.
  const isAbout = (row: RecusalTable, {memberId, personId}: InterestConflict) =>
    row.memberId === memberId && row.personId === personId
  const fresh = conflicts.filter(
    (conflict) => !known.some((row) => isAbout(row, conflict) && settles(row, conflict.ground)),
  )
  const obsolete = known.filter(
    (row) => row.way === 'found' && row.liftedAt === null && !conflicts.some((conflict) => isAbout(row, conflict)),
  )
  const {id: itemId, unitId} = item
  const named = (memberId: string) => ({unitId, after: {name: seats.find(({id}) => id === memberId)?.name ?? ''}})
  for (const conflict of fresh)
    await recusals.add(tx, {...conflict, itemId, way: 'found', kept: 0}, 'recusal-found', named(conflict.memberId))
  for (const row of obsolete)
    await recusals.change(tx, row, {liftedAt: tx.now, lapsed: 1}, 'recusal-lifted', named(row.memberId))
  return fresh.length + obsolete.length > 0
}

/**
 * Updates the automatic recusals from an agenda item for secretaries who are not committee members. If a secretary is
 * recused, another secretary or the chair manages the item.
 */
async function syncSecretaryRecusals(
  tx: Tx,
  item: AgendaItemTable,
  seats: readonly Seat[],
  parties: readonly AffectedPerson[],
): Promise<boolean> {
  const known = (await listSecretaryRecusals(tx.db, [item.id])).filter(({liftedAt}) => liftedAt === null)
  if (parties.length === 0 && known.length === 0) return false
  const seated = new Set(seats.flatMap(({accountId, officialId}) => [accountId, officialId]))
  const secretaries = (await listCommitteeSecretaries(tx.db, tx.today)).filter(
    ({accountId, officialId}) => !seated.has(accountId) && (officialId === null || !seated.has(officialId)),
  )
  const conflicts = await findInterestConflicts(tx, secretaries, parties)
  const fresh = conflicts.filter(({memberId}) => !known.some(({accountId}) => accountId === memberId))
  const obsolete = known.filter(({accountId}) => !conflicts.some(({memberId}) => memberId === accountId))
  const {id: itemId, unitId} = item
  for (const {memberId: accountId, ground} of fresh) {
    const name = secretaries.find(({id}) => id === accountId)?.name ?? ''
    await secretaryRecusals.add(tx, {itemId, accountId, name, ground}, 'recusal-found', {unitId})
  }
  for (const row of obsolete) {
    const named = {unitId, after: {name: row.name}}
    await secretaryRecusals.change(tx, row, {liftedAt: tx.now}, 'recusal-lifted', named)
  }
  return fresh.length + obsolete.length > 0
}

/** Copies recusals to an item that was carried over, also for members who have a different seat by now. */
export async function copyRecusals(tx: Tx, from: AgendaItemTable, to: AgendaItemTable, seats: readonly Seat[]) {
  const known = (await listItemRecusals(tx.db, [to.id])).filter(isRecusalActive).map(({personId}) => personId)
  const out = (await listItemRecusals(tx.db, [from.id])).filter(
    (row) => isRecusalActive(row) && !known.includes(row.personId),
  )
  if (out.length > 0) {
    const seatOf = ({memberId, personId}: RecusalTable) =>
      seats.find((seat) => getSeatHolderPersonId(seat) === personId)?.id ?? memberId
    await insertRecusals(
      tx.db,
      out.map((row) => ({...row, id: newId(), itemId: to.id, memberId: seatOf(row)})),
    )
    await invalidateAllAbilities(tx)
  }
  await syncItemRecusals(tx, to, seats)
}
