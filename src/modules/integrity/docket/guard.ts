// Closes a docket to everybody whom it concerns, and lays it on the first desk whose holder it does not concern.

import type {Work} from '#core'
import {renewAbilities} from '#services/accounts'
import {concernsOf, isSame, type Why} from './concern.ts'
import {bars, dockets, duties} from './docket.store.ts'
import {type Desk, desks} from './docket.ts'
import type {Dossier} from './dossier.ts'
import {accountOfOfficial, hasPapers, type Watcher, watchersOn} from './guard.store.ts'
import {lockDocket} from './held.ts'
import type {BarTable, DocketTable, DutyTable, Somebody} from './tables.ts'

export {concernsOf, isBarred, isSame} from './concern.ts'

/** Whether the bar itself stops him. It has to name his account, which can be untied from the official or renamed. */
export const stops = (bar: BarTable, {accountId, officialId}: Somebody): boolean =>
  bar.liftedReason === null &&
  (accountId !== null ? bar.accountId === accountId : officialId !== null && bar.officialId === officialId)

const accountOf = async ({db}: Work, {accountId, officialId}: Partial<Somebody>) =>
  accountId ?? (officialId ? await accountOfOfficial(db, officialId) : null)

export async function addBar(work: Work, docket: DocketTable, person: Somebody, why: Why, reason?: string) {
  const {officialId, name} = person
  const row = {docketId: docket.id, officialId, accountId: await accountOf(work, person), name, why}
  await bars.add(work, row, 'barred', {unitId: docket.unitId, ...(reason && {reason})})
}

export const deskAmong = (free: readonly Watcher[]): Desk | null =>
  desks.find((desk) => free.some(({holds}) => holds.includes(desk))) ?? null

/**
 * Call it after anything that changes whom a docket concerns or reaches. `named`: offices that its sender says it
 * concerns. @returns the docket as it is afterwards
 */
export async function guard(work: Work, id: string, named: readonly Desk[] = []): Promise<Dossier> {
  const [dossier, watchers] = [await lockDocket(work, id), await watchersOn(work.db, work.today)]
  const {docket} = dossier
  const people = [...watchers, ...dossier.duties]
  const whys = await concernsOf(work, dossier, people)
  const out: Somebody[] = []
  for (const [at, person] of people.entries()) {
    const why = whys[at] ?? ('holds' in person && person.holds.some((desk) => named.includes(desk)) ? 'named' : null)
    if (why === null) continue
    const isThere = dossier.bars.some((bar) => stops(bar, person)) || out.some((other) => isSame(other, person))
    if (!isThere) await addBar(work, docket, person, why)
    out.push(person)
  }
  const ended = dossier.duties.filter((duty) => out.some((person) => person === duty || isSame(person, duty)))
  for (const duty of ended)
    await duties.change(work, duty, {endedOn: work.today}, 'duty-ended', {unitId: docket.unitId})
  const desk = deskAmong(watchers.filter((one) => !out.includes(one)))
  if (desk !== docket.desk) await dockets.change(work, docket, {desk}, 'routed')
  if (ended.length > 0 || (await hasPapers(work.db, id))) await renewAbilities(work)
  return lockDocket(work, id)
}

type Assigned = Pick<Somebody, 'officialId' | 'name'> & Partial<Pick<DutyTable, 'accountId' | 'untilOn' | 'letter'>>

/** Gives somebody a duty, unless he has it already. Whether the docket concerns him is asked before. */
export async function giveDuty(work: Work, dossier: Dossier, person: Assigned, duty: DutyTable['duty']) {
  const {officialId, name, untilOn = null, letter = null} = person
  const accountId = await accountOf(work, person)
  if (dossier.duties.some((held) => held.duty === duty && isSame(held, {officialId, accountId, name}))) return
  const {id: docketId, unitId} = dossier.docket
  await duties.add(work, {docketId, officialId, accountId, name, duty, untilOn, letter}, 'assigned', {unitId})
  await renewAbilities(work)
}

export async function endDuty(work: Work, {docket}: Dossier, duty: DutyTable, reason?: string): Promise<void> {
  await duties.change(work, duty, {endedOn: work.today}, 'duty-ended', {unitId: docket.unitId, ...(reason && {reason})})
  await renewAbilities(work)
}
