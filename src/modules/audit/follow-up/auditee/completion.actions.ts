// The head of an agency confirms that a finding is put right, as its contact reported, or returns the report.

import type {Tx} from '#core'
import {conflict} from '#lib'
import {saveFollowUp} from '../finding/follow-up/follow-up.actions.ts'
import type {FindingTable} from '../finding/tables.ts'
import {requestedFinding} from './response.actions.ts'

/** @throws Refusal not-found, forbidden; conflict: nothing waits for the head, or it changed since it was read */
async function findingDone(tx: Tx, id: string, version: number): Promise<FindingTable> {
  const {finding} = await requestedFinding(tx, id, 'confirm')
  if (finding.doneAwaitsHeadOn === null) throw conflict('auditee.problem.noCompletion')
  if (finding.version !== version) throw conflict('refusal.changed')
  return finding
}

/** Says in the name of the agency that the finding is put right, so that an auditor is asked to check. */
export async function confirmCompletion(tx: Tx, id: string, {version}: {version: number}): Promise<void> {
  const finding = await findingDone(tx, id, version)
  const confirmed = {percent: 100, doneReportedOn: tx.today, doneAwaitsHeadOn: null}
  await saveFollowUp(tx, finding, 'done-confirmed', {onDay: tx.today, words: ''}, confirmed)
}

/** Returns the report with a reason, which stays within the agency. */
export async function returnCompletion(
  tx: Tx,
  id: string,
  {words: text, version}: {words: string; version: number},
): Promise<void> {
  const finding = await findingDone(tx, id, version)
  await saveFollowUp(tx, finding, 'done-returned', {onDay: tx.today, words: text}, {doneAwaitsHeadOn: null})
}
