import type {Module, Reader} from '#core'
import {paperKinds} from './decision.ts'
import type {DecisionTable} from './tables.ts'

/** Whether a paper is secret by its kind, or because its record is. */
export async function isSecretPaper(
  {db, modules}: {db: Reader; modules: Module[]},
  {matter, subjectId}: Pick<DecisionTable, 'matter' | 'subjectId'>,
): Promise<boolean> {
  const kind = (await paperKinds(modules)).get(matter)
  return kind?.secrecy !== undefined || (await kind?.isSecret?.(db, subjectId)) === true
}
