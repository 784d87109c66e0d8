import type {NewRow, Tx} from '#core'
import type {OfficialPositionSummary} from '#modules/personnel'
import {accusedWriter, dockets} from './docket.store.ts'
import {type CaseManagerRole, generateDocketReferenceNumber} from './docket.ts'
import type {Dossier} from './dossier.ts'
import {findOpenAccountIdOfOfficial} from './guard.store.ts'
import {addDocketAccessBar, refreshDocketAccess} from './guard.ts'
import {refreshDocketState} from './lock.ts'
import type {DocketTable} from './tables.ts'

export type NewDocket = Omit<
  NewRow<'docket'>,
  'reference' | 'state' | 'desk' | 'caseOn' | 'closedOn' | 'joinedToId' | 'destroyedOn'
>

/**
 * A person to add as accused: an official from the personnel register, or an outsider for whom only the name is
 * required.
 */
export type NewAccused = Pick<OfficialPositionSummary, 'name'> & Partial<OfficialPositionSummary>

/**
 * Creates a docket and immediately denies access to everyone whom the complaint concerns. `named` lists the positions,
 * such as governor, that the complainant says are involved. The caller must check permission first.
 */
export async function createDocket(
  tx: Tx,
  entry: NewDocket,
  {accused = [], named = []}: {accused?: readonly NewAccused[]; named?: readonly CaseManagerRole[]} = {},
): Promise<Dossier> {
  const row = {
    ...entry,
    reference: generateDocketReferenceNumber(entry.receivedOn),
    state: 'received',
    desk: 'hr-head',
  } as const
  const id = await dockets.add(tx, row, 'received')
  for (const person of accused) await writeAccused(tx, {...row, id} as DocketTable, person)
  return refreshDocketAccess(tx, id, named)
}

async function writeAccused(tx: Tx, docket: DocketTable, person: NewAccused): Promise<void> {
  const {status: _, ...posting} = person
  const accountId = person.officialId ? await findOpenAccountIdOfOfficial(tx.db, person.officialId) : null
  await accusedWriter.add(tx, {...posting, accountId, docketId: docket.id}, 'accused', {unitId: docket.unitId})
  await addDocketAccessBar(tx, docket, {officialId: person.officialId ?? null, accountId, name: person.name}, 'accused')
}

export async function addAccused(tx: Tx, {docket}: Dossier, person: NewAccused): Promise<Dossier> {
  await writeAccused(tx, docket, person)
  await refreshDocketState(tx, docket.id)
  return refreshDocketAccess(tx, docket.id)
}
