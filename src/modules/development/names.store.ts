import {asUntypedDatabase, type Reader} from '#core'
import {fullName} from '#thai'

export const officialNameColumns = ['official.title', 'official.firstName', 'official.surname'] as const

/** Builds a name lookup for records that are labelled with the name of the official they are about. */
export const createOfficialNameLookup =
  (table: 'courseParticipant' | 'individualPlan') =>
  async (db: Reader, ids: string[]): Promise<Map<string, string>> => {
    const rows = await asUntypedDatabase(db)
      .selectFrom(table as 'any')
      .select(['id', 'officialId'])
      .where('id', 'in', ids)
      .execute()
    const people = await loadOfficialSummaries(
      db,
      rows.map(({officialId}) => String(officialId)),
    )
    return new Map(rows.map(({id, officialId}) => [String(id), people.get(String(officialId))?.name ?? '']))
  }

export async function loadOfficialSummaries(db: Reader, ids: readonly string[]) {
  const rows = await db
    .selectFrom('official')
    .select(['id', 'unitId', 'status', ...officialNameColumns])
    .where('id', 'in', ['', ...ids])
    .execute()
  return new Map(rows.map((row) => [row.id, {...row, name: fullName(row)}]))
}
