import {can, type Tx} from '#core'
import {conflict, invalidField} from '#lib'
import {type Attached, attachAll} from '#services/files'
import type {Day} from '#thai'
import type {Upload} from '#web'
import {saveFollowUp} from '../finding/follow-up/follow-up.actions.ts'
import {followUpsOf} from '../finding/follow-up/follow-up.store.ts'
import {agencyFiles, isUnderWay} from '../finding/follow-up/follow-up.ts'
import type {FindingTable} from '../finding/tables.ts'
import {requestedFinding} from './response.actions.ts'

/** A finding whose answer has been confirmed, so that the agency can work on it. @throws Refusal conflict */
async function findingUnderWay(tx: Tx, id: string) {
  const {finding} = await requestedFinding(tx, id, 'answer')
  if (!isUnderWay(finding)) throw conflict('auditee.problem.answerFirst')
  return finding
}

/**
 * What a report of progress changes. Only the head of the agency can say in its name that the finding is put right; what
 * its contact reports as such waits for him.
 */
function changesBy({ability, today}: Tx, finding: FindingTable, percent: number): Partial<FindingTable> {
  if (percent < 100) return {percent, doneReportedOn: null, doneAwaitsHeadOn: null}
  if (can(ability, 'confirm', 'Finding', finding))
    return {percent, doneReportedOn: finding.doneReportedOn ?? today, doneAwaitsHeadOn: null}
  // after his confirmation, a contact only adds to it
  return finding.doneReportedOn === null ? {doneAwaitsHeadOn: today} : {}
}

/**
 * Reports progress, with evidence. At 100 percent, an auditor is asked to check once the head of the agency stands by it.
 * @throws Refusal conflict: not answered yet, or verified already; invalid at `files`
 */
export async function reportProgress(
  tx: Tx,
  id: string,
  {words: text, percent}: {words: string; percent: number},
  uploads: readonly Upload[],
): Promise<Attached> {
  const finding = await findingUnderWay(tx, id)
  if (finding.verifiedOn !== null) throw conflict('auditee.problem.verifiedAlready')
  const earlier = (await followUpsOf(tx.db, id)).map((row) => row.id)
  const row = await saveFollowUp(
    tx,
    finding,
    'progress',
    {onDay: tx.today, words: text, percent},
    {state: 'in-progress', ...changesBy(tx, finding, percent)},
  )
  return attachAll(tx, uploads, {subject: agencyFiles, subjectId: row, unitId: finding.unitId, earlier})
}

/**
 * Asks for an extension.
 * @throws Refusal invalid at `newDueOn`: not later than the due date; conflict: asked already
 */
export async function askExtension(
  tx: Tx,
  id: string,
  {newDueOn, words: text}: {newDueOn: Day; words: string},
): Promise<void> {
  const finding = await findingUnderWay(tx, id)
  if (finding.extensionAskedOn !== null) throw conflict('auditee.problem.askedAlready')
  if (finding.dueOn !== null && newDueOn <= finding.dueOn)
    throw invalidField('newDueOn', 'followUp.problem.notLater', {day: finding.dueOn})
  if (newDueOn <= tx.today) throw invalidField('newDueOn', 'auditee.problem.dayPast')
  await saveFollowUp(
    tx,
    finding,
    'extension-asked',
    {onDay: tx.today, words: text, newDueOn},
    {extensionAskedOn: tx.today},
  )
}
