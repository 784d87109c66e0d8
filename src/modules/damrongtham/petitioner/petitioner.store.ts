import type {Reader, Writer} from '#core'
import type {Keys} from '#lib'
import {decryptPetitionerIdentity, petitionerSubject} from '../matter/petitioner.ts'
import type {MatterTable} from '../matter/tables.ts'

export async function listPetitioners(db: Reader, keys: Keys, matterIds: readonly string[]) {
  const rows = await db
    .selectFrom('petitioner')
    .innerJoin('matter', 'matter.id', 'petitioner.matterId')
    .selectAll('petitioner')
    .select(['matter.petitionerKind', 'matter.mayShare'])
    .where('matter.id', 'in', ['', ...matterIds])
    .orderBy('matter.id')
    .execute()
  return rows.map((row) => ({...row, identity: decryptPetitionerIdentity(keys, row)}))
}

export type Petitioner = Awaited<ReturnType<typeof listPetitioners>>[number]

/** Lists the petitioners of a matter and of all matters joined with it, with their decrypted identities. */
export async function listJoinedPetitioners(
  db: Reader,
  keys: Keys,
  {id, joinedToId}: Pick<MatterTable, 'id' | 'joinedToId'>,
) {
  const leadId = joinedToId ?? id
  const joined = await db.selectFrom('matter').select('id').where('joinedToId', '=', leadId).execute()
  return listPetitioners(db, keys, [leadId, ...joined.map((row) => row.id)])
}

/** Moves a stored file to the petitioner's sealed files, which the matter's ordinary readers cannot open. */
export const moveToRestrictedPetitionerFiles = (db: Writer, fileId: string, matterId: string) =>
  db
    .updateTable('file')
    .set({subject: petitionerSubject, subjectId: matterId, unitId: null})
    .where('id', '=', fileId)
    .execute()
