import type {Writer} from '#core'

/** Removes the ids of forms submitted long ago and returns how many. */
export async function removeOldSubmissions(db: Writer, before: string): Promise<number> {
  const {numDeletedRows} = await db.deleteFrom('submission').where('at', '<', before).executeTakeFirst()
  return Number(numDeletedRows)
}
