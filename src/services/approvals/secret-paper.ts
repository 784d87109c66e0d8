import type {Module, Reader} from '#core'
import {approvalKinds} from './decision.ts'
import type {DecisionTable} from './tables.ts'

/** Whether a request is secret by its kind, or because its record is. */
export async function isSecretRequest(
  {db, modules}: {db: Reader; modules: Module[]},
  {matter, subjectId}: Pick<DecisionTable, 'matter' | 'subjectId'>,
): Promise<boolean> {
  const kind = (await approvalKinds(modules)).get(matter)
  return kind?.secrecy !== undefined || (await kind?.isSecret?.(db, subjectId)) === true
}
