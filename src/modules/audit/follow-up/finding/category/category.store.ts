// The categories of findings. A finding stores the name of its category, so it keeps that name when the office renames
// or removes the category in its settings.
import {cached, type Reader} from '#core'
import {readSetting} from '#services/settings'
import {type Day, sortInThaiOrder} from '#thai'

export const loadFindingCategories = (db: Reader, day: Day): Promise<string[]> =>
  readSetting(db, 'audit.findingCategories', day)

const listUsedCategories = cached((db: Reader) => db.selectFrom('finding').select('category').distinct().execute())

/** Lists the office's categories, followed by the former ones that findings still have. */
export async function listCurrentAndUsedCategories(db: Reader, day: Day): Promise<string[]> {
  const used = (await listUsedCategories(db)).flatMap(({category}) => category ?? [])
  return [...new Set([...(await loadFindingCategories(db, day)), ...sortInThaiOrder(used, String)])]
}
