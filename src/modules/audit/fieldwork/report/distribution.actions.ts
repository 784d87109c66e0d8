import type {Deps, ReasonOnlyInput, Tx} from '#core'
import {conflict, invalid, invalidField, type Problem} from '#lib'
import {archiveSignedDocument, type SignedOriginalScanInput} from '#services/documents'
import {revertFindingsToDraft} from '../../follow-up/finding/draft/draft.actions.ts'
import {listAllEngagementFindings} from '../../follow-up/finding/finding.store.ts'
import {syncConcernedAgencies} from '../agency/engagement-agency.actions.ts'
import {findEngagementAgency} from '../agency/engagement-agency.store.ts'
import {buildEngagementEventSubject} from '../engagement/authorship.ts'
import {engagementDateOrder} from '../engagement/engagement.invariants.ts'
import {engagements} from '../engagement/engagement.store.ts'
import {isEngagementClosedOrCancelled} from '../engagement/engagement.ts'
import type {DistributionTable, EngagementTable} from '../engagement/tables.ts'
import {listDocumentRequests} from '../request/document-request.store.ts'
import {requireTeamMember} from '../team/team.ts'
import {coveringLetter, findReportSentToAgency} from './covering-letter.paper.ts'
import {
  documentIssueDate,
  findAutomaticDistributionEntry,
  type IssuedDocumentKind,
  listDistinctRecipients,
} from './distribution.ts'
import type {ReportDistributionInput} from './report.fields.ts'
import {auditDocumentDistributions, listDistributions} from './report.store.ts'

const maxRecipientLength = 240

/**
 * Records that an issued document was sent to one or more recipients.
 * @throws Refusal not-found, forbidden; conflict: the document is not issued yet, or the engagement has ended; invalid:
 * there is no recipient, or the date is before the issue date
 */
export async function recordDistribution(
  tx: Tx,
  deps: Deps,
  id: string,
  documentKind: IssuedDocumentKind,
  input: ReportDistributionInput & SignedOriginalScanInput,
): Promise<void> {
  const engagement = await engagements.lockForUpdate(tx, id, 'work', null)
  await requireTeamMember(tx, engagement)
  // Follow-up reports can still be sent after the engagement is closed.
  if (
    engagement.state === 'cancelled' ||
    engagement.destroyedOn ||
    (isEngagementClosedOrCancelled(engagement) && documentKind !== 'follow-up-report')
  )
    throw conflict('distribution.problem.over')
  if (documentIssueDate(engagement, documentKind) === null) throw conflict('distribution.problem.notIssued')
  const recipients = listDistinctRecipients(input)
  const problems: Problem[] = []
  if (recipients.length === 0) problems.push({field: 'others', message: {key: 'distribution.problem.nobody'}})
  const long = recipients.find((name) => name.length > maxRecipientLength)
  if (long)
    problems.push({
      field: 'others',
      message: {key: 'form.lineTooLong', values: {line: long.slice(0, 30), max: maxRecipientLength}},
    })
  const letters = [{paper: documentKind, sentOn: input.sentOn}]
  problems.push(...engagementDateOrder.listProblems(tx.today, {...engagement, letters}, engagement))
  if (problems.length > 0) throw invalid(problems)
  const {letter, sentOn, way} = input
  const before = await findReportSentToAgency(tx.db, id)
  await auditDocumentDistributions.insertAll(
    tx,
    recipients.map((recipient) => ({engagementId: id, paper: documentKind, recipient, letter, sentOn, way})),
  )
  engagements.tell(tx, engagement, 'distributed', {
    after: {issuedPaper: documentKind, recipients, sentOn, sendingWay: way, letter},
  })
  const isArchived = await archiveLetter(tx, deps, engagement, before?.id, input)
  if (!isArchived && (input.scan || input.signerChanges)) throw invalidField('scan', 'coveringLetter.scanNeedsAgency')
}

/**
 * Removes an entry from the distribution list. Removing the entry of a further letter withdraws that letter.
 * @throws Refusal not-found, forbidden; conflict: the entry was created by issuing the notice or the draft report
 */
export const distributionWithdrawal = auditDocumentDistributions.withdrawal({
  async parent(tx, id) {
    const engagement = await engagements.lockForUpdate(tx, id, 'work', null)
    await requireTeamMember(tx, engagement)
    return engagement
  },
  version: 'none',
  async apply(tx, entry, {reason}: ReasonOnlyInput, {deps, parent}) {
    if (findAutomaticDistributionEntry(await listDistributions(tx.db, parent.id), entry.paper)?.id === entry.id)
      throw conflict('auditCorrection.problem.ofStep')
    if (await withdrawFurtherLetter(tx, parent, entry, reason)) return syncConcernedAgencies(tx, parent.id)
    const before = await findReportSentToAgency(tx.db, parent.id)
    await auditDocumentDistributions.remove(tx, entry, 'distribution-withdrawn', {unitId: parent.unitId, reason})
    await archiveLetter(tx, deps, parent, before?.id)
  },
})

/**
 * Withdraws a further letter with the emails that carried it, if `entry` records that letter. The findings of a draft
 * letter become drafts again.
 * @returns whether a letter was withdrawn
 */
async function withdrawFurtherLetter(tx: Tx, engagement: EngagementTable, entry: DistributionTable, reason: string) {
  const {id, unitId} = engagement
  const {letterId, paper} = entry
  if (letterId === null || entry.way !== 'letter') return false
  if (paper === 'draft-report') {
    tx.require('issue', 'Finding', {unitId})
    if (engagement.state !== 'response' && entry.sentOn <= (engagement.reportSubmittedOn ?? tx.today))
      throw conflict('agencyLetter.problem.inReport')
    const sent = (await listAllEngagementFindings(tx.db, id)).filter((row) => row.letterId === letterId)
    await revertFindingsToDraft(tx, sent, reason)
  }
  const entries = (await listDistributions(tx.db, id)).filter((row) => row.letterId === letterId && row.paper === paper)
  const later = entries.filter((row) => row.id >= entry.id)
  const next = later.findIndex((row) => row.id !== entry.id && row.way === 'letter')
  if (paper === 'notice' && entries[0]?.id === entry.id) {
    if (next >= 0) throw conflict('agencyLetter.problem.newDatesSent')
    const agencyId = (await findEngagementAgency(tx.db, letterId))?.agencyId
    if (
      (await listDocumentRequests(tx.db, tx.ability, id)).some((it) => it.agencyId === agencyId && !it.withdrawnReason)
    )
      throw conflict('auditCorrection.problem.requested')
  }
  for (const row of next < 0 ? later : later.slice(0, next))
    await auditDocumentDistributions.remove(tx, row, 'distribution-withdrawn', {unitId, reason})
  return true
}

/**
 * Archives the report's covering letter when its number or date may have changed. Both come from the distribution entry
 * for the audited agency, so entries for other recipients are ignored.
 * @returns whether the letter was archived
 */
async function archiveLetter(
  tx: Tx,
  deps: Deps,
  engagement: EngagementTable,
  entryBefore: string | undefined,
  signed: SignedOriginalScanInput = {},
): Promise<boolean> {
  const entry = await findReportSentToAgency(tx.db, engagement.id)
  if (!entry || entry.id === entryBefore) return false
  const issued = {subjectId: engagement.id, record: buildEngagementEventSubject(engagement), on: entry.sentOn}
  await archiveSignedDocument(tx, deps, coveringLetter, issued, signed)
  return true
}
