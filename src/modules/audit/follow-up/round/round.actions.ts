// Starts, changes and discards a round, and drafts its reminders.

import type {Reader, Tx} from '#core'
import {conflict, invalidField, pluckIds} from '#lib'
import type {Day} from '#thai'
import {listAuditableAgencies} from '../../agencies.ts'
import {listFindingsToFollowUp, listRoundLetters, loadRoundProgress, type RoundProgress} from './round.store.ts'
import {
  type FollowUpLetterTable,
  type FollowUpRoundTable,
  followUpLetters,
  followUpRounds,
  type Quarter,
} from './round.ts'

type RoundInput = {dueOn: Day; agencyIds: readonly string[]}

/** @throws Refusal conflict: the round's report has been signed */
export function assertRoundOpen({endedBy}: RoundProgress): void {
  if (endedBy) throw conflict('followUpRound.problem.ended')
}

/** @throws Refusal not-found, forbidden; conflict: the round has changed or ended */
export async function lockOpenRound(tx: Tx, id: string, version: number | null): Promise<RoundProgress> {
  const round = await loadRoundProgress(tx.db, await followUpRounds.lockForUpdate(tx, id, 'edit', version), tx.today)
  assertRoundOpen(round)
  return round
}

/** Lists the agencies that have findings to follow up, without those that `round` has already asked about. */
export async function listAgenciesToAsk(db: Reader, unitId: string, today: Day, round?: RoundProgress) {
  const sent = round?.letters.filter(({sentOn}) => sentOn) ?? []
  const sentFindingIds = new Set(sent.flatMap(({findings}) => pluckIds(findings)))
  const open = (await listFindingsToFollowUp(db, unitId, today)).filter(({id}) => !sentFindingIds.has(id))
  const byAgency = Map.groupBy(open, ({addresseeId}) => addresseeId)
  return (await listAuditableAgencies(db)).flatMap((agency) => {
    const count = byAgency.get(agency.id)?.length
    return count ? {...agency, count} : []
  })
}

async function addLetters(tx: Tx, {id, unitId}: {id: string; unitId: string}, agencyIds: readonly string[]) {
  for (const agencyId of agencyIds) await followUpLetters.add(tx, {roundId: id, agencyId}, 'letter-drafted', {unitId})
}

/** Starts a round with a draft letter for each agency. @returns the round's ID */
export async function startFollowUpRound(tx: Tx, unitId: string, {agencyIds, ...input}: RoundInput & Quarter) {
  const id = await followUpRounds.add(tx, 'edit', {...input, unitId})
  const agencies = pluckIds(await listAgenciesToAsk(tx.db, unitId, tx.today)).filter((it) => agencyIds.includes(it))
  if (agencies.length === 0) throw invalidField('agencyIds', 'followUpRound.problem.noAgency')
  await addLetters(tx, {id, unitId}, agencies)
  return id
}

/** Deletes the unsent letters of a round that `isRemoved` selects, including those that are left out. */
export async function removeUnsentLetters(
  tx: Tx,
  {id, unitId}: FollowUpRoundTable,
  isRemoved: (letter: FollowUpLetterTable) => boolean,
): Promise<void> {
  for (const row of await listRoundLetters(tx.db, id))
    if (!row.sentOn && isRemoved(row)) await followUpLetters.remove(tx, row, 'letter-removed', {unitId})
}

/** Changes the due date and the agencies of the first letters that have not been sent. */
export async function changeFollowUpRound(tx: Tx, id: string, {dueOn, agencyIds}: RoundInput, version: number) {
  const round = await lockOpenRound(tx, id, version)
  const chosenLetters = round.unsent.filter(
    ({remindsId, agencyId}) => remindsId === null && agencyIds.includes(agencyId),
  )
  await followUpRounds.change(tx, round, {dueOn}, 'changed')
  await removeUnsentLetters(tx, round, (row) => row.remindsId === null && !pluckIds(chosenLetters).includes(row.id))
  const added = agencyIds.filter((agencyId) => !chosenLetters.some((letter) => letter.agencyId === agencyId))
  await addLetters(tx, round, [...new Set(added)])
}

/** @throws Refusal conflict */
export function assertNothingSent({letters}: {letters: readonly FollowUpLetterTable[]}): void {
  if (letters.some(({sentOn}) => sentOn)) throw conflict('followUpRound.problem.sent')
}

export async function discardFollowUpRound(tx: Tx, id: string, version: number): Promise<void> {
  const round = await followUpRounds.lockForUpdate(tx, id, 'edit', version)
  assertNothingSent({letters: await listRoundLetters(tx.db, id)})
  await removeUnsentLetters(tx, round, () => true)
  await followUpRounds.remove(tx, round)
}

/** Drafts a reminder of each first letter in `letterIds`, and deletes the other unsent reminders. */
export async function draftReminders(tx: Tx, id: string, {dueOn, letterIds}: {dueOn: Day; letterIds: string[]}) {
  const round = await lockOpenRound(tx, id, null)
  const {unitId} = round
  const rows = round.rows.filter(({first, awaited}) => awaited.length > 0 && letterIds.includes(first.id))
  await removeUnsentLetters(
    tx,
    round,
    ({remindsId}) => remindsId !== null && !rows.some(({first}) => first.id === remindsId),
  )
  for (const {first, reminders} of rows) {
    const draft = reminders.find(({sentOn}) => !sentOn)
    const reminder = {roundId: id, agencyId: first.agencyId, remindsId: first.id, dueOn}
    if (draft) await followUpLetters.change(tx, draft, {dueOn}, 'reminder-drafted', {unitId})
    else await followUpLetters.add(tx, reminder, 'reminder-drafted', {unitId})
  }
}
