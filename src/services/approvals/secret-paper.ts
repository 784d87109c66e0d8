import type {Reader, Slice} from '#core'
import {paperKinds} from './decision.ts'
import type {DecisionTable} from './tables.ts'

/** Whether a paper is secret by its kind, or because its record is. */
export async function isSecretPaper(
  {db, slices}: {db: Reader; slices: Slice[]},
  {matter, subjectId}: Pick<DecisionTable, 'matter' | 'subjectId'>,
): Promise<boolean> {
  const kind = (await paperKinds(slices)).get(matter)
  return kind?.secrecy !== undefined || (await kind?.isSecret?.(db, subjectId)) === true
}
