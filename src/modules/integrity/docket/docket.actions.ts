import type {NewRow, Tx} from '#core'
import type {PostHeld} from '#modules/personnel'
import {accusedRows, dockets} from './docket.store.ts'
import {type Desk, newReference} from './docket.ts'
import type {Dossier} from './dossier.ts'
import {accountOfOfficial} from './guard.store.ts'
import {addBar, guard} from './guard.ts'
import {restand} from './lock.ts'
import type {DocketTable} from './tables.ts'

export type Entry = Omit<
  NewRow<'docket'>,
  'reference' | 'state' | 'desk' | 'caseOn' | 'closedOn' | 'joinedToId' | 'destroyedOn'
>

/**
 * A person to add as accused: an official from the personnel register, or an outsider for whom only the name is
 * required.
 */
export type NewAccused = Pick<PostHeld, 'name'> & Partial<PostHeld>

/**
 * Creates a docket and immediately bars everyone whom it concerns. The caller must check permission first. `named`
 * lists the offices that the sender says it concerns.
 */
export async function beginDocket(
  tx: Tx,
  entry: Entry,
  {accused = [], named = []}: {accused?: readonly NewAccused[]; named?: readonly Desk[]} = {},
): Promise<Dossier> {
  const row = {...entry, reference: newReference(entry.receivedOn), state: 'received', desk: 'hr-head'} as const
  const id = await dockets.add(tx, row, 'received')
  for (const person of accused) await writeAccused(tx, {...row, id} as DocketTable, person)
  return guard(tx, id, named)
}

async function writeAccused(tx: Tx, docket: DocketTable, person: NewAccused): Promise<void> {
  const {status: _, ...held} = person
  const accountId = person.officialId ? await accountOfOfficial(tx.db, person.officialId) : null
  await accusedRows.add(tx, {...held, accountId, docketId: docket.id}, 'accused', {unitId: docket.unitId})
  await addBar(tx, docket, {officialId: person.officialId ?? null, accountId, name: person.name}, 'accused')
}

export async function addAccused(tx: Tx, {docket}: Dossier, person: NewAccused): Promise<Dossier> {
  await writeAccused(tx, docket, person)
  await restand(tx, docket.id)
  return guard(tx, docket.id)
}
