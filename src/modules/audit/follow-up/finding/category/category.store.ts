// The categories of findings. A finding stores the name of its category, so it keeps that name when the office renames
// or removes the category in its settings.
import type {Reader} from '#core'
import {readSetting} from '#services/settings'
import {type Day, sortInThaiOrder} from '#thai'

export const loadFindingCategories = (db: Reader, day: Day): Promise<string[]> =>
  readSetting(db, 'audit.findingCategories', day)

/** Lists the office's categories, followed by the former ones that findings still have. */
export async function listCurrentAndUsedCategories(db: Reader, day: Day): Promise<string[]> {
  const rows = await db.selectFrom('finding').select('category').distinct().execute()
  const used = rows.flatMap(({category}) => category ?? [])
  return [...new Set([...(await loadFindingCategories(db, day)), ...sortInThaiOrder(used, String)])]
}
