// Limits the number of officials whose position, pay or status one import may change. A few such changes are accepted
// as corrections; more require a personnel order.
import type {Reader} from '#core'
import {invalid, type Refusal} from '#lib'
import {readSetting} from '#services/settings'
import type {Day} from '#thai'
import {countMovedImportRows} from './import.store.ts'

/**
 * An exceeded import limit: the number of rows that change fields reserved for orders, and the number that the office
 * allows.
 */
export type MoveLimitExcess = {rows: number; allowed: number}

/**
 * Checks whether an import changes the position, pay or status of more officials than the setting `imports.movedRows`
 * allows. Returns the count and the limit if so, and otherwise null.
 */
export async function checkImportMoveLimit(
  {db, today}: {db: Reader; today: Day},
  importId: string,
): Promise<MoveLimitExcess | null> {
  const rows = await countMovedImportRows(db, importId)
  const allowed = await readSetting(db, 'imports.movedRows', today)
  return rows > allowed ? {rows, allowed} : null
}

export const orderRequiredRefusal = (values: MoveLimitExcess): Refusal =>
  invalid([{field: '', message: {key: 'import.problem.orderNeeded', values}}])
