// An upgrade job for the requests that an earlier release submitted without facts.

import {type Deps, transact, yieldToEventLoop} from '#core'
import {listDocumentEditions} from '#services/documents'
import type {JobRunner} from '#services/jobs'
import {listRequestsWithoutFacts, lockDecision, storeRequestFacts} from './decision.store.ts'
import {loadApprovalKinds} from './decision.ts'
import {compareRequestWithRecords} from './differences.ts'
import {buildDecisionEvent} from './steps.ts'
import type {DecisionTable} from './tables.ts'

/** Whether a request awaits a signature, or has approved a document that is not yet issued. */
async function isPending(
  {db, modules}: Deps,
  {state, matter, subjectId}: Pick<DecisionTable, 'state' | 'matter' | 'subjectId'>,
): Promise<boolean> {
  if (state === 'open') return true
  const [first] = (await (await loadApprovalKinds(modules)).get(matter)?.archivedLater?.(db, subjectId)) ?? []
  return first !== undefined && (await listDocumentEditions(db, first.template.name, first.subjectId)).length === 0
}

/**
 * Stores today's facts with each pending request whose text still states them. A search of the text misses some changes,
 * such as a shortened value, whereas the stored facts show every later change.
 */
export const storePendingRequestFacts: JobRunner = async (deps, {caller, signal}) => {
  for (const request of await listRequestsWithoutFacts(deps.db)) {
    await yieldToEventLoop()
    if (signal.aborted) return null
    if (!(await isPending(deps, request))) continue
    await transact(deps, caller, async (tx) => {
      const decision = await lockDecision(tx.db, request.id)
      const compared = decision?.facts === null && (await compareRequestWithRecords(deps, tx.db, decision))
      if (!decision || !compared || compared.differences.length > 0) return
      await storeRequestFacts(tx.db, decision.id, JSON.stringify(compared.facts))
      tx.record(buildDecisionEvent('facts-stored', decision))
    })
  }
  return {}
}
