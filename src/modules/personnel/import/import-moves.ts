// Limits the number of officials whose position, pay or status one import may change. A few such changes are accepted
// as corrections; more require a personnel order.
import type {Reader} from '#core'
import {invalid, type Refusal} from '#lib'
import {readSetting} from '#services/settings'
import type {Day} from '#thai'
import {countOrderControlledChangeRows} from './import.store.ts'

/**
 * Describes an import that changes the position, pay or status of too many officials. Such changes normally need a
 * personnel order. `rows` is the number of rows with such changes, and `allowed` is the office's limit.
 */
export type ExceededImportChangeLimit = {rows: number; allowed: number}

/**
 * Checks whether an import changes the position, pay or status of more officials than the setting `imports.movedRows`
 * allows. Returns the count and the limit if so, and otherwise null.
 */
export async function findExceededImportChangeLimit(
  {db, today}: {db: Reader; today: Day},
  importId: string,
): Promise<ExceededImportChangeLimit | null> {
  return findExceededChangeLimit({db, today}, await countOrderControlledChangeRows(db, importId))
}

/** Compares a number of officials whose position, pay or status would change with the setting `imports.movedRows`. */
export async function findExceededChangeLimit(
  {db, today}: {db: Reader; today: Day},
  rows: number,
): Promise<ExceededImportChangeLimit | null> {
  const allowed = await readSetting(db, 'imports.movedRows', today)
  return rows > allowed ? {rows, allowed} : null
}

export const buildPersonnelOrderRequiredError = (values: ExceededImportChangeLimit): Refusal =>
  invalid([{field: '', message: {key: 'import.problem.orderNeeded', values}}])
