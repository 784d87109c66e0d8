// All operations that random sequences may try on an engagement. Each calls the same action as its page, on a randomly
// selected row.

import {engagementOperations} from './engagement-operations.ts'
import {findingOperations} from './finding-operations.ts'
import type {EngagementSnapshot} from './office.ts'
import {pickRow, type RandomChoice} from './operation.ts'
import {workingPaperOperations} from './paper-operations.ts'
import {buildTestAuditProcedureInput, procedureOperations} from './procedure-operations.ts'
import {reportOperations} from './report-operations.ts'
import {teamOperations} from './team-operations.ts'

export const sequenceOperations = {
  ...engagementOperations,
  ...teamOperations,
  ...procedureOperations,
  ...workingPaperOperations,
  ...findingOperations,
  ...reportOperations,
}

export type OperationName = keyof typeof sequenceOperations
export const operationNames = Object.keys(sequenceOperations) as OperationName[]

/** Tracks the authors of each audit procedure: the accounts that added it or changed its text. */
export function trackProcedureAuthors(
  hands: Map<string, Set<string>>,
  {procedures: all}: EngagementSnapshot,
  {verb, pick, much}: RandomChoice & {verb: OperationName},
  made: unknown,
  accountId: string,
): void {
  if (verb === 'procedure') hands.set(String(made), new Set([accountId]))
  if (verb !== 'procedure changed') return
  const row = pickRow(all, pick)
  if (row.subject !== buildTestAuditProcedureInput(much, '').subject) hands.get(row.id)?.add(accountId)
}
