// All operations that random sequences may try on an engagement. Each calls the same action as its page, on a randomly
// selected row.
import {type RandomChoice, pickRow} from './deed.ts'
import {engagementOperations} from './engagement-deeds.ts'
import {findingOperations} from './finding-deeds.ts'
import type {EngagementSnapshot} from './office.ts'
import {workingPaperOperations} from './paper-deeds.ts'
import {procedureVariant, procedureOperations} from './procedure-deeds.ts'
import {reportOperations} from './report-deeds.ts'
import {teamOperations} from './team-deeds.ts'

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
  if (row.subject !== procedureVariant(much, '').subject) hands.get(row.id)?.add(accountId)
}
