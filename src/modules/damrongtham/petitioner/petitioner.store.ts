import type {Reader, Writer} from '#core'
import type {Keys} from '#lib'
import {identityOf, petitionerSubject} from '../matter/petitioner.ts'
import type {MatterTable} from '../matter/tables.ts'

export async function petitionersOf(db: Reader, keys: Keys, matterIds: readonly string[]) {
  const rows = await db
    .selectFrom('petitioner')
    .innerJoin('matter', 'matter.id', 'petitioner.matterId')
    .selectAll('petitioner')
    .select(['matter.petitionerKind', 'matter.mayShare'])
    .where('matter.id', 'in', ['', ...matterIds])
    .orderBy('matter.id')
    .execute()
  return rows.map((row) => ({...row, identity: identityOf(keys, row)}))
}

export type Petitioner = Awaited<ReturnType<typeof petitionersOf>>[number]

/** The petitioner of a matter, and those of all matters that are dealt with together with it. */
export async function petitionersWith(
  db: Reader,
  keys: Keys,
  {id, joinedToId}: Pick<MatterTable, 'id' | 'joinedToId'>,
) {
  const leadId = joinedToId ?? id
  const joined = await db.selectFrom('matter').select('id').where('joinedToId', '=', leadId).execute()
  return petitionersOf(db, keys, [leadId, ...joined.map((row) => row.id)])
}

/** Moves a stored file out of the sight of those who read the matter. */
export const moveToSealedSide = (db: Writer, fileId: string, matterId: string) =>
  db
    .updateTable('file')
    .set({subject: petitionerSubject, subjectId: matterId, unitId: null})
    .where('id', '=', fileId)
    .execute()
