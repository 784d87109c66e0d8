// All operations that random sequences may try on an engagement. Each calls the same action as its page, on a randomly
// selected row.
import {type Choice, one} from './deed.ts'
import {engagementDeeds} from './engagement-deeds.ts'
import {findingDeeds} from './finding-deeds.ts'
import type {Scene} from './office.ts'
import {paperDeeds} from './paper-deeds.ts'
import {procedure, procedureDeeds} from './procedure-deeds.ts'
import {reportDeeds} from './report-deeds.ts'
import {teamDeeds} from './team-deeds.ts'

export const deeds = {
  ...engagementDeeds,
  ...teamDeeds,
  ...procedureDeeds,
  ...paperDeeds,
  ...findingDeeds,
  ...reportDeeds,
}

export type Verb = keyof typeof deeds
export const verbs = Object.keys(deeds) as Verb[]

/** Tracks the authors of each audit procedure: the accounts that added it or changed its text. */
export function wrote(
  hands: Map<string, Set<string>>,
  {procedures: all}: Scene,
  {verb, pick, much}: Choice & {verb: Verb},
  made: unknown,
  accountId: string,
): void {
  if (verb === 'procedure') hands.set(String(made), new Set([accountId]))
  if (verb !== 'procedure changed') return
  const row = one(all, pick)
  if (row.subject !== procedure(much, '').subject) hands.get(row.id)?.add(accountId)
}
