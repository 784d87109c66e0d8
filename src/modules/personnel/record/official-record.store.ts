import type {Reader} from '#core'

/** Finds the office that maintains the legal service record (ก.พ.7) of a position's holder. Returns null if unknown. */
export async function findOfficeKeepingServiceRecord(db: Reader, positionId: string | null): Promise<string | null> {
  if (positionId === null) return null
  const post = await db.selectFrom('position').select('registerKeeper').where('id', '=', positionId).executeTakeFirst()
  return post?.registerKeeper ?? null
}
