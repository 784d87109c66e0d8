import type {Given, Work} from '#core'
import type {PostHeld} from '#modules/personnel'
import {accusedRows, dockets} from './docket.store.ts'
import {type Desk, newReference} from './docket.ts'
import type {Dossier} from './dossier.ts'
import {accountOfOfficial} from './guard.store.ts'
import {addBar, guard} from './guard.ts'
import {restand} from './held.ts'
import type {DocketTable} from './tables.ts'

export type Entry = Omit<
  Given<'docket'>,
  'reference' | 'state' | 'desk' | 'caseOn' | 'closedOn' | 'joinedToId' | 'destroyedOn'
>

/** An official of the register, or somebody of whom only the name is sure. */
export type NewAccused = Pick<PostHeld, 'name'> & Partial<PostHeld>

/**
 * Begins a docket, closed from its first moment to all whom it concerns. Whether the caller may is asked before.
 * `named`: offices that its sender says it concerns.
 */
export async function beginDocket(
  work: Work,
  entry: Entry,
  {accused = [], named = []}: {accused?: readonly NewAccused[]; named?: readonly Desk[]} = {},
): Promise<Dossier> {
  const row = {...entry, reference: newReference(entry.receivedOn), state: 'received', desk: 'hr-head'} as const
  const id = await dockets.add(work, row, 'received')
  for (const person of accused) await writeAccused(work, {...row, id} as DocketTable, person)
  return guard(work, id, named)
}

async function writeAccused(work: Work, docket: DocketTable, person: NewAccused): Promise<void> {
  const {status: _, ...held} = person
  const accountId = person.officialId ? await accountOfOfficial(work.db, person.officialId) : null
  await accusedRows.add(work, {...held, accountId, docketId: docket.id}, 'accused', {unitId: docket.unitId})
  await addBar(work, docket, {officialId: person.officialId ?? null, accountId, name: person.name}, 'accused')
}

export async function addAccused(work: Work, {docket}: Dossier, person: NewAccused): Promise<Dossier> {
  await writeAccused(work, docket, person)
  await restand(work, docket.id)
  return guard(work, docket.id)
}
