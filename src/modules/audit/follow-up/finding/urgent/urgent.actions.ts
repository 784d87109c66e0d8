// A serious finding is reported to the governor at once, by letter.

import type {Deps, Tx} from '#core'
import {conflict, invalidField, notFound} from '#lib'
import {archiveIssued, attachOriginal, type OriginalInput} from '#services/documents'
import {engagementOfTeam} from '../../../fieldwork/engagement/engagement.actions.ts'
import {findings, inspectedFinding} from '../finding.store.ts'
import {findingRecord} from '../finding-authorship.ts'
import {urgentLetter} from './urgent.paper.ts'

type UrgentReport = OriginalInput & {reportedOn: string; letter: string; reason?: string | null; version: number}

/**
 * Records the letter that informed the governor or, with a reason, corrects its day and number.
 * @throws Refusal invalid: before the finding was noted, or in the future; conflict: not serious, or reported already
 */
export async function reportUrgently(
  tx: Tx,
  deps: Deps,
  id: string,
  {reportedOn, letter, reason, version, ...original}: UrgentReport,
): Promise<void> {
  const seen = await inspectedFinding(tx.db, tx.ability, id)
  if (!seen || seen.engagementId === null) throw notFound()
  await engagementOfTeam(tx, seen.engagementId)
  const row = await findings.lockForUpdate(tx, id, 'draft', version)
  if (row.seriousNotedOn === null) throw conflict('finding.problem.notSerious')
  if (row.seriousReportedOn !== null && !reason) throw conflict('finding.problem.reportedAlready')
  if (reportedOn > tx.today) throw invalidField('reportedOn', 'audit.problem.notYet')
  if (reportedOn < row.seriousNotedOn)
    throw invalidField('reportedOn', 'finding.problem.beforeNoted', {day: row.seriousNotedOn})
  await findings.change(
    tx,
    row,
    {seriousReportedOn: reportedOn, seriousLetter: letter},
    'serious-reported',
    reason ? {reason} : {},
  )
  // drawn anew after an amendment, the letter would say what the governor was never told
  if (!reason || row.edition === null)
    await archiveIssued(tx, deps, urgentLetter, id, {
      on: reportedOn,
      reason: reason ?? null,
      isSamePaper: Boolean(reason),
    })
  await attachOriginal(tx, deps, {kind: urgentLetter.name, subjectId: id, record: findingRecord(row)}, original)
}
