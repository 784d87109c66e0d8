// Bars everyone whom a docket concerns, and routes the docket to the first case manager whom it does not concern.

import type {Tx} from '#core'
import {renewAbilities} from '#services/accounts'
import {concernsOf, isSame, type Watcher, type Why} from './concern.ts'
import {bars, dockets, duties} from './docket.store.ts'
import {type Desk, desks, secondReader} from './docket.ts'
import type {Dossier} from './dossier.ts'
import {accountOfOfficial, hasApprovalRequests, watchersOn} from './guard.store.ts'
import {lockDocket} from './lock.ts'
import type {BarTable, DocketTable, DutyTable, Somebody} from './tables.ts'

export {concernsOf, isBarred, isSame} from './concern.ts'

/**
 * Whether an access bar reliably blocks this person. If the person has an account, the bar must name it, because an
 * account can be renamed or unlinked from its official.
 */
export const stops = (bar: BarTable, {accountId, officialId}: Somebody): boolean =>
  bar.liftedReason === null &&
  (accountId !== null ? bar.accountId === accountId : officialId !== null && bar.officialId === officialId)

const accountOf = async ({db}: Tx, {accountId, officialId}: Partial<Somebody>) =>
  accountId ?? (officialId ? await accountOfOfficial(db, officialId) : null)

export async function addBar(tx: Tx, docket: DocketTable, person: Somebody, why: Why, reason?: string) {
  const {officialId, name} = person
  const row = {docketId: docket.id, officialId, accountId: await accountOf(tx, person), name, why}
  await bars.add(tx, row, 'barred', {unitId: docket.unitId, ...(reason && {reason})})
}

const deskName = (desk: Desk | null) => ({key: desk ? `docket.desk.${desk}` : 'dockets.alert.nobody'})

const firstDesk = (free: readonly Watcher[]) => desks.find((desk) => free.some(({roles}) => roles.includes(desk)))

/**
 * Chooses the case manager's role among the unbarred office holders. Accounts that have never signed in do not keep a
 * docket from the fallback case manager.
 */
export function deskAmong(free: readonly Watcher[]): Desk | null {
  const inUse = free.filter(({lastSignInAt}) => lastSignInAt)
  return firstDesk(inUse) === secondReader ? secondReader : (firstDesk(free) ?? null)
}

/**
 * Updates a docket's access bars, assignments and case manager. Call it after any change to whom the docket concerns or
 * who could receive it. `named` lists the offices that the sender says it concerns.
 * @returns the updated dossier
 */
export async function guard(
  tx: Tx,
  id: string,
  named: readonly Desk[] = [],
  registered?: readonly Watcher[],
): Promise<Dossier> {
  const dossier = await lockDocket(tx, id)
  const watchers = await watchersOn(tx.db, tx.today, registered)
  const {docket} = dossier
  const people = [...watchers, ...dossier.duties]
  const whys = await concernsOf(tx, dossier, people)
  const out: Somebody[] = []
  for (const [at, person] of people.entries()) {
    const why = whys[at] ?? ('holds' in person && person.holds.some((desk) => named.includes(desk)) ? 'named' : null)
    if (why === null) continue
    const isThere = dossier.bars.some((bar) => stops(bar, person)) || out.some((other) => isSame(other, person))
    if (!isThere) await addBar(tx, docket, person, why)
    out.push(person)
  }
  const ended = dossier.duties.filter((duty) => out.some((person) => person === duty || isSame(person, duty)))
  for (const duty of ended) await duties.change(tx, duty, {endedOn: tx.today}, 'duty-ended', {unitId: docket.unitId})
  const desk = deskAmong(watchers.filter((one) => !out.includes(one)))
  // Raise an alert, because granting a role to a friend could otherwise silently take the docket from the fallback case
  // manager.
  const isTakenOver = docket.desk === null || docket.desk === secondReader
  const alert = isTakenOver
    ? {key: 'dockets.alert.routed', values: {from: deskName(docket.desk), to: deskName(desk)}}
    : undefined
  if (desk !== docket.desk) await dockets.change(tx, docket, {desk}, 'routed', {alert})
  if (ended.length > 0 || (await hasApprovalRequests(tx.db, id))) await renewAbilities(tx)
  return lockDocket(tx, id)
}

type Assigned = Pick<Somebody, 'officialId' | 'name'> & Partial<Pick<DutyTable, 'accountId' | 'untilOn' | 'letter'>>

/**
 * Assigns a person to a docket, unless they already have that assignment. The caller must first check that the docket
 * does not concern them.
 */
export async function giveDuty(tx: Tx, dossier: Dossier, person: Assigned, duty: DutyTable['duty']) {
  const {officialId, name, untilOn = null, letter = null} = person
  const accountId = await accountOf(tx, person)
  if (dossier.duties.some((existing) => existing.duty === duty && isSame(existing, {officialId, accountId, name})))
    return
  const {id: docketId, unitId} = dossier.docket
  await duties.add(tx, {docketId, officialId, accountId, name, duty, untilOn, letter}, 'assigned', {unitId})
  await renewAbilities(tx)
}

export async function endDuty(tx: Tx, {docket}: Dossier, duty: DutyTable, reason?: string): Promise<void> {
  await duties.change(tx, duty, {endedOn: tx.today}, 'duty-ended', {unitId: docket.unitId, ...(reason && {reason})})
  await renewAbilities(tx)
}
