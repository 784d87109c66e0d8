import type {Reader} from '#core'

/** Who keeps the register for the holder of a post; null if not known. */
export async function findPositionRegisterKeeper(db: Reader, positionId: string | null): Promise<string | null> {
  if (positionId === null) return null
  const post = await db.selectFrom('position').select('registerKeeper').where('id', '=', positionId).executeTakeFirst()
  return post?.registerKeeper ?? null
}
