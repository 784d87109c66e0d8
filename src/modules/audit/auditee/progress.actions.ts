import {can, type Work} from '#core'
import {conflict, invalidField} from '#lib'
import {type Attached, attachAll} from '#services/files'
import type {Day} from '#thai'
import type {Upload} from '#web'
import {keepFollowUp} from '../finding/follow-up/follow-up.actions.ts'
import {followUpsOf} from '../finding/follow-up/follow-up.store.ts'
import {agencyFiles, isUnderWay} from '../finding/follow-up/follow-up.ts'
import type {FindingTable} from '../finding/tables.ts'
import {findingAsked} from './response.actions.ts'

/** A finding whose answer has been confirmed, so that the agency can work on it. @throws Refusal conflict */
async function findingUnderWay(work: Work, id: string) {
  const {finding} = await findingAsked(work, id, 'answer')
  if (!isUnderWay(finding)) throw conflict('auditee.problem.answerFirst')
  return finding
}

/**
 * What a report of progress changes. Only the head of the agency can say in its name that the finding is put right; what
 * its contact reports as such waits for him.
 */
function changesBy({ability, today}: Work, finding: FindingTable, percent: number): Partial<FindingTable> {
  if (percent < 100) return {percent, doneReportedOn: null, doneAwaitsHeadOn: null}
  if (can(ability, 'confirm', 'Finding', finding)) return {percent, doneReportedOn: today, doneAwaitsHeadOn: null}
  // after his confirmation, a contact only adds to it
  return finding.doneReportedOn === null ? {doneAwaitsHeadOn: today} : {}
}

/**
 * Reports progress, with evidence. At 100 percent, an auditor is asked to check once the head of the agency stands by it.
 * @throws Refusal conflict: not answered yet, or verified already; invalid at `files`
 */
export async function reportProgress(
  work: Work,
  id: string,
  {words, percent}: {words: string; percent: number},
  uploads: readonly Upload[],
): Promise<Attached> {
  const finding = await findingUnderWay(work, id)
  if (finding.verifiedOn !== null) throw conflict('auditee.problem.verifiedAlready')
  const earlier = (await followUpsOf(work.db, id)).map((row) => row.id)
  const row = await keepFollowUp(
    work,
    finding,
    'progress',
    {onDay: work.today, words, percent},
    {state: 'in-progress', ...changesBy(work, finding, percent)},
  )
  return attachAll(work, uploads, {subject: agencyFiles, subjectId: row, unitId: finding.unitId, earlier})
}

/**
 * Asks for an extension.
 * @throws Refusal invalid at `newDueOn`: not later than the due date; conflict: asked already
 */
export async function askExtension(
  work: Work,
  id: string,
  {newDueOn, words}: {newDueOn: Day; words: string},
): Promise<void> {
  const finding = await findingUnderWay(work, id)
  if (finding.extensionAskedOn !== null) throw conflict('auditee.problem.askedAlready')
  if (finding.dueOn !== null && newDueOn <= finding.dueOn)
    throw invalidField('newDueOn', 'followUp.problem.notLater', {day: finding.dueOn})
  if (newDueOn <= work.today) throw invalidField('newDueOn', 'auditee.problem.dayPast')
  await keepFollowUp(
    work,
    finding,
    'extension-asked',
    {onDay: work.today, words, newDueOn},
    {extensionAskedOn: work.today},
  )
}
