// A serious finding is reported to the governor at once, by letter.

import type {Deps, Tx} from '#core'
import {conflict, notFound} from '#lib'
import {archiveSignedDocument, attachSignedOriginal, type SignedOriginalScanInput} from '#services/documents'
import {lockEngagementForTeam} from '../../../fieldwork/engagement/engagement.actions.ts'
import {findInspectableFinding, findings} from '../finding.store.ts'
import {buildFindingEventSubject} from '../finding-authorship.ts'
import {urgentLetterTemplate} from './urgent.paper.ts'

type UrgentReport = SignedOriginalScanInput & {
  reportedOn: string
  letter: string
  reason?: string | null
  version: number
}

/**
 * Records the letter that reported a serious finding to the governor. With a `reason`, corrects the letter's date and
 * number.
 * @throws Refusal invalid: the date is in the future or before the finding was noted; conflict: the finding is not
 * serious, or was already reported
 */
export async function recordUrgentReport(
  tx: Tx,
  deps: Deps,
  id: string,
  {reportedOn, letter, reason, version, ...original}: UrgentReport,
): Promise<void> {
  const seen = await findInspectableFinding(tx.db, tx.ability, id)
  if (!seen || seen.engagementId === null) throw notFound()
  await lockEngagementForTeam(tx, seen.engagementId)
  const row = await findings.lockForUpdate(tx, id, 'draft', version)
  if (row.seriousNotedOn === null) throw conflict('finding.problem.notSerious')
  if (row.seriousReportedOn !== null && !reason) throw conflict('finding.problem.reportedAlready')
  await findings.change(
    tx,
    row,
    {seriousReportedOn: reportedOn, seriousLetter: letter},
    'serious-reported',
    reason ? {reason} : {},
  )
  const document = {subjectId: id, record: buildFindingEventSubject(row)}
  // Correcting the letter's date or number normally archives a regenerated copy. Skip this if the finding has been
  // amended, because the copy would contain the new wording, which the governor never received.
  if (reason && row.edition !== null)
    return attachSignedOriginal(tx, deps, {...document, kind: urgentLetterTemplate.name}, original)
  const issued = {...document, on: reportedOn, reason: reason ?? null, isSamePaper: Boolean(reason)}
  await archiveSignedDocument(tx, deps, urgentLetterTemplate, issued, original)
}
