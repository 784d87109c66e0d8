import {assertVersionUnchanged, type Deps, type Tx} from '#core'
import {conflict, invalidField, newId, notFound, pluckIds} from '#lib'
import {
  type ApprovalResult,
  type ApprovalSubmissionInput,
  listRecordDecisions,
  submitForApproval,
} from '#services/approvals'
import type {ProposalAnswers} from '#services/proposed-texts'
import {readSetting} from '#services/settings'
import type {Day} from '#thai'
import {listAuditableAgencies} from '../../agencies.ts'
import {markResponsesIncludedInReport} from '../../follow-up/finding/answer/answer.actions.ts'
import {listFindingEditions} from '../../follow-up/finding/edition/edition.store.ts'
import {findings, listEngagementFindings, lockEngagementFindings} from '../../follow-up/finding/finding.store.ts'
import {startCorrectiveActions} from '../../follow-up/finding/follow-up/follow-up.actions.ts'
import {applyOfficeTemplateEdits} from '../../memorandum.ts'
import type {EngagementReportTable} from '../../tables.ts'
import {buildReportComplianceSnapshot, isReportedOnPaper} from '../engagement/at-report.ts'
import {lockOpenEngagement, recordEngagementStep} from '../engagement/engagement.actions.ts'
import {engagements} from '../engagement/engagement.store.ts'
import {isConsulting, isEngagementClosedOrCancelled} from '../engagement/engagement.ts'
import {listEngagementBlockers} from '../engagement/gates.ts'
import {readEngagementWithRelatedRecords} from '../engagement/read-engagement.ts'
import {advanceEngagement, buildEngagementBlockedRefusal, revertReportSubmission} from '../engagement/step.actions.ts'
import type {EngagementTable} from '../engagement/tables.ts'
import {requireTeamMember} from '../team/team.ts'
import {applyGovernorOrdersToFindings, revertGovernorOrdersOnFindings} from './order.actions.ts'
import type {EngagementReportInput, OrderOnReportInput} from './report.fields.ts'
import {
  engagementReports,
  listEngagementReports,
  listReportDistributions,
  listReportOrders,
  ordersOnAuditReports,
} from './report.store.ts'
import {buildUnsavedReport, freezeReportTexts, orderTexts, reportTexts, resolveOrder} from './report.texts.ts'
import {
  buildReviewMethodDisclosure,
  engagementReportApprovalKey,
  isOrderAboutFinding,
  isReportDecided,
} from './report.ts'
import {buildEngagementReportBody} from './report-document.ts'

const undecided = {state: 'draft', governorWords: null, decisionId: null} as const

/**
 * Locks the engagement and its draft report. `report` is undefined if no report has been written yet.
 * @throws Refusal; conflict: the report has been submitted or decided
 */
async function lockDraftReport(tx: Tx, engagementId: string, action: 'work' | 'propose') {
  const engagement = await lockOpenEngagement(tx, engagementId, action, null)
  await requireTeamMember(tx, engagement)
  const [latest] = await listEngagementReports(tx.db, engagementId)
  if (isReportedOnPaper(engagement) || (latest && latest.state !== 'draft')) throw conflict('report.problem.notADraft')
  return {engagement, report: latest && (await engagementReports.locked(tx, latest.id, null))}
}

/** Saves the text of the report. The first time, this creates its first edition. */
export async function saveEngagementReport(
  tx: Tx,
  engagementId: string,
  input: EngagementReportInput,
  answers?: ProposalAnswers,
): Promise<void> {
  const {engagement, report} = await lockDraftReport(tx, engagementId, 'work')
  const {rating, version} = input
  const ratings = await readSetting(tx.db, 'audit.ratings', tx.today)
  if (rating !== null && !ratings.includes(rating) && rating !== report?.rating)
    throw invalidField('rating', 'form.choiceUnknown')
  if (report) assertVersionUnchanged(report, version)
  const row = report ?? {...buildUnsavedReport(engagement), id: newId()}
  const summary = (await reportTexts.save(tx, null, row, {summary: input.summary}, answers)).summary ?? ''
  if (report) return engagementReports.change(tx, report, {summary, rating}, 'report-written')
  await engagementReports.add(tx, {...row, summary, rating}, 'report-written', {}, row.id)
}

/**
 * Locks the engagement and its existing draft report, for changing the proposed orders.
 * @throws Refusal conflict: no report has been written yet
 */
async function requireDraftReport(tx: Tx, engagementId: string) {
  const {engagement, report} = await lockDraftReport(tx, engagementId, 'work')
  if (!report) throw conflict('report.problem.notWritten')
  return {engagement, report}
}

export async function saveOrderProposedInReport(
  tx: Tx,
  engagementId: string,
  {findings, ...input}: OrderOnReportInput,
  orderId: string | null,
  answers?: ProposalAnswers,
) {
  const {engagement, report} = await requireDraftReport(tx, engagementId)
  const agency = (await listAuditableAgencies(tx.db)).find(({id}) => id === input.agencyId)
  if (!agency) throw invalidField('agencyId', 'form.choiceUnknown')
  const found = await listEngagementFindings(tx.db, engagementId)
  // An order may name a closed agency if that agency has findings in this audit. After a merger, findings still refer
  // to the old agency, and its successor must act on both the findings and the order.
  if (agency.closedOn !== null && !found.some(({agencyId}) => agencyId === agency.id))
    throw invalidField('agencyId', 'audit.problem.agencyClosed')
  const {id: reportId} = report
  const before = orderId === null ? null : await ordersOnAuditReports.locked(tx, orderId, null, {reportId})
  const draft = {id: orderId ?? newId(), reportId, engagementId, today: tx.today}
  const shown = before && (await resolveOrder(tx.db, {...before, ...draft}))
  const ticked = {...input, findingIds: findings.length > 0 ? JSON.stringify(findings) : null}
  const about = found.filter((finding) => isOrderAboutFinding(ticked, finding))
  if (about.length < findings.length) throw invalidField('findings', 'report.problem.otherAgency')
  // An order keeps naming its withdrawn findings until others are ticked. Answers about the former findings lapse then.
  const isSame = before?.findingIds && found.every((it) => about.includes(it) === before.findingIds?.includes(it.id))
  const findingIds = isSame ? before.findingIds : JSON.stringify(pluckIds(about))
  const position = before?.position ?? ((await listReportOrders(tx.db, reportId)).at(-1)?.position ?? 0) + 1
  const row = {
    what: '',
    byWhen: null,
    writtenDay: null,
    ...before,
    ...draft,
    ...{agencyId: agency.id, position, findingIds},
  }
  const {what, byWhen} = await orderTexts.save(tx, null, row, input, before && !isSame ? {} : answers)
  const order = {agencyId: agency.id, what: what ?? '', byWhen, findingIds}
  const saved = await resolveOrder(tx.db, {...row, ...order})
  // A due date in the past is normally rejected. When a decided report is amended, an unchanged date is accepted, so
  // that an overdue order can be reworded without extending its deadline.
  const isKept = engagement.reportDecidedOn !== null && saved.byWhen === shown?.byWhen
  if (saved.byWhen !== null && saved.byWhen < tx.today && !isKept) throw invalidField('byWhen', 'report.problem.past')
  const orderedFindings = about.map(({number}) => number).join(', ') || null
  const after = {orderedFindings, what: saved.what, byWhen: saved.byWhen}
  const its = {subjectId: engagementId, unitId: engagement.unitId, after}
  if (shown) return ordersOnAuditReports.change(tx, shown, order, 'order-changed', its)
  await ordersOnAuditReports.add(tx, {reportId, position, ...order}, 'order-added', its, row.id)
}

export async function removeReportOrder(tx: Tx, engagementId: string, orderId: string): Promise<void> {
  const {engagement, report} = await requireDraftReport(tx, engagementId)
  const order = await ordersOnAuditReports.locked(tx, orderId, null, {reportId: report.id})
  const {what, byWhen} = await resolveOrder(tx.db, {...order, engagementId, today: tx.today})
  const event = {subjectId: engagementId, unitId: engagement.unitId}
  await ordersOnAuditReports.remove(tx, {...order, what, byWhen}, 'order-removed', event)
}

/**
 * Submits the report to the governor, moves the engagement to 'final-report' and freezes its compliance facts.
 * @throws Refusal conflict: no report is written, fieldwork has not ended, or a precondition is unmet
 */
export async function proposeEngagementReport(
  tx: Tx,
  deps: Deps,
  engagementId: string,
  {submittedOn, ...input}: ApprovalSubmissionInput & {submittedOn?: Day | null},
): Promise<string> {
  const {engagement, report} = await lockDraftReport(tx, engagementId, 'propose')
  if (!report) throw conflict('report.problem.notWritten')
  const ended = isConsulting(engagement) ? engagement.startedOn : engagement.fieldworkEndedOn
  if (ended === null || tx.today < ended) throw conflict('report.problem.beforeFieldworkEnded')
  const day = submittedOn ?? tx.today
  if (day > tx.today) throw invalidField('submittedOn', 'audit.problem.notYet')
  const file = await readEngagementWithRelatedRecords(tx.db, engagement, tx.today)
  const blocks = listEngagementBlockers('final-report', file, tx.today)
  if (blocks.length > 0) throw buildEngagementBlockedRefusal(blocks)
  const disclosure = buildReviewMethodDisclosure(file)
  await markResponsesIncludedInReport(tx, engagement)
  const changes = {summary: await freezeReportTexts(tx, report), disclosure, state: 'proposed'} as const
  const orders = await listReportOrders(tx.db, report.id)
  const body = await buildEngagementReportBody(tx.db, file, {...report, ...changes, orders}, day)
  const document = await applyOfficeTemplateEdits(tx.db, body, engagementId)
  await engagementReports.update(tx, report, {...changes, document: JSON.stringify(document)})
  // An amended report does not update the engagement's submission date and compliance snapshot, so compliance rules
  // continue to judge the first submission.
  if (engagement.reportDecidedOn === null) {
    const snapshot = {...file, objectives: file.small.objective.length, disclosed: disclosure !== null}
    const submitted = {reportSubmittedOn: day, atReport: JSON.stringify(buildReportComplianceSnapshot(snapshot))}
    await advanceEngagement(tx, engagement, 'final-report', day, submitted, {dateField: 'submittedOn'})
  }
  const decisionId = await submitForApproval(tx, deps, {
    matter: engagementReportApprovalKey,
    subjectId: engagementId,
    ...input,
    proposedOn: day,
    dateField: 'submittedOn',
  })
  engagements.tell(tx, engagement, 'report-proposed', {after: {edition: report.edition, decisionId}})
  return decisionId
}

/**
 * Updates the report and its engagement when the approval request ends: the report is noted, ordered, returned or
 * recalled.
 */
export async function applyEngagementReportOutcome(tx: Tx, engagementId: string, ended: ApprovalResult): Promise<void> {
  const engagement = await engagements.locked(tx, engagementId, null)
  const [latest, ...earlier] = await listEngagementReports(tx.db, engagementId)
  const amended = earlier.find(isReportDecided)
  if (latest?.state !== 'proposed') throw notFound()
  const report = await engagementReports.locked(tx, latest.id, null)
  const {state, decisionId} = ended
  if (state === 'noted' || state === 'ordered') {
    await engagementReports.update(tx, report, {state, governorWords: ended.words, decisionId})
    if (amended) await engagementReports.update(tx, amended, {state: 'superseded'})
    else await recordDecision(tx, engagement, ended)
    await applyGovernorOrdersToFindings(tx, engagementId, ended.on)
  } else {
    if (!amended) await revertReportSubmission(tx, engagement, ended.on, ended.words)
    if (state === 'recalled')
      await engagementReports.update(tx, report, {...undecided, disclosure: null, document: null})
    else await supersedeWithNewDraft(tx, report, ended)
  }
  engagements.tell(tx, engagement, `report-${state}`, {after: {edition: report.edition, day: ended.on}})
}

/**
 * Corrects the date on which an audit report was submitted. Does nothing for an amended report, because the engagement
 * keeps the first report's date.
 */
export async function correctReportSubmissionDate(tx: Tx, id: string, reportSubmittedOn: Day): Promise<void> {
  const engagement = await engagements.locked(tx, id, null)
  if (engagement.reportDecidedOn !== null) return
  await recordEngagementStep(tx, id, 'final-report', reportSubmittedOn, null)
  await engagements.change(tx, engagement, {reportSubmittedOn}, 'corrected')
}

async function recordDecision(tx: Tx, engagement: EngagementTable, {on}: ApprovalResult): Promise<void> {
  await engagements.update(tx, engagement, {reportDecidedOn: on})
  if (isConsulting(engagement)) return
  const now = {...engagement, reportDecidedOn: on, version: engagement.version + 1}
  await advanceEngagement(tx, now, 'follow-up', on)
  await startCorrectiveActions(tx, engagement.id)
}

/** Marks a returned report as superseded, and creates the next version as a draft with the same text and orders. */
async function supersedeWithNewDraft(
  tx: Tx,
  report: EngagementReportTable,
  {decisionId}: ApprovalResult,
): Promise<void> {
  await engagementReports.update(tx, report, {state: 'superseded', decisionId})
  await copyAsDraft(tx, report)
}

async function copyAsDraft(tx: Tx, report: EngagementReportTable): Promise<void> {
  const {engagementId, unitId, edition, summary, rating} = report
  const next = {engagementId, unitId, edition: edition + 1, summary, rating, state: 'draft'} as const
  const {id: reportId} = await engagementReports.insert(tx, next)
  const currentOrders = await listReportOrders(tx.db, report.id)
  const ids = await ordersOnAuditReports.insertAll(
    tx,
    currentOrders.map(({position, agencyId, what, byWhen, writtenDay, findingIds}) => ({
      reportId,
      position,
      agencyId,
      what,
      byWhen: writtenDay ?? byWhen,
      findingIds,
    })),
  )
  await reportTexts.copyBases(tx, report.id, reportId)
  for (const [at, {id}] of currentOrders.entries()) await orderTexts.copyBases(tx, id, ids[at] ?? '')
}

/**
 * Creates a draft amendment of a decided report. The decided version stays in force until the amendment is decided.
 * @throws Refusal conflict
 */
export async function reviseEngagementReport(tx: Tx, engagementId: string, reason: string): Promise<void> {
  const engagement = await lockOpenEngagement(tx, engagementId, 'propose', null)
  const [latest] = await listEngagementReports(tx.db, engagementId)
  if (!latest || !isReportDecided(latest)) throw conflict('auditCorrection.problem.notNoted')
  await copyAsDraft(tx, latest)
  engagements.tell(tx, engagement, 'report-revised', {after: {edition: latest.edition + 1}, reason})
}

/**
 * Discards the draft amendment of a report. Versions that the governor returned remain in the approval history.
 * @throws Refusal conflict
 */
export async function discardReportRevision(tx: Tx, engagementId: string, reason: string): Promise<void> {
  const {engagement} = await lockDraftReport(tx, engagementId, 'propose')
  const all = await listEngagementReports(tx.db, engagementId)
  if (!all.some(isReportDecided)) throw conflict('auditCorrection.problem.notNoted')
  const event = {subjectId: engagementId, unitId: engagement.unitId, reason}
  for (const report of all.slice(0, all.findIndex(isReportDecided))) {
    for (const {id} of await listReportOrders(tx.db, report.id))
      await ordersOnAuditReports.remove(tx, await ordersOnAuditReports.locked(tx, id, null), 'order-removed', event)
    await engagementReports.remove(tx, report, 'revision-dropped', event)
  }
}

/**
 * Undoes the governor's decision on a report, when the signature was wrongly recorded from paper.
 * @throws Refusal conflict: the report was returned, or later records depend on the decision
 */
export async function reopenEngagementReport(tx: Tx, id: string): Promise<void> {
  const engagement = await engagements.locked(tx, id, null)
  const [latest, ...earlier] = await listEngagementReports(tx.db, id)
  const [decision, ...decisions] = await listRecordDecisions(tx.db, 'Engagement', id)
  if (!latest || !isReportDecided(latest) || latest.decisionId !== decision?.id)
    throw conflict('decision.problem.tookEffect')
  if (isEngagementClosedOrCancelled(engagement) || (await isUsedSince(tx, id, decision.closedAt ?? '')))
    throw conflict('auditPaper.problem.notLast')
  await engagementReports.update(tx, latest, {state: 'proposed', governorWords: null, decisionId: null})
  await revertGovernorOrdersOnFindings(tx, await listEngagementFindings(tx.db, id), decision.id)
  for (const order of (await listReportOrders(tx.db, latest.id)).filter(({writtenDay}) => writtenDay))
    await ordersOnAuditReports.change(tx, order, {writtenDay: null}, 'order-changed', {
      subjectId: id,
      unitId: engagement.unitId,
    })
  // The governor's decision on the latest report is being undone. If that report amended an earlier, already decided
  // version, make the earlier version current again. The engagement's dates then stay as they are.
  for (const report of earlier) {
    const state = decisions.find((each) => each.id === report.decisionId)?.state
    if (state !== 'noted' && state !== 'ordered') continue
    await engagementReports.update(tx, report, {state})
    return engagements.tell(tx, engagement, 'decision-undone', {after: {edition: latest.edition}})
  }
  await engagements.change(tx, engagement, {state: 'final-report', reportDecidedOn: null}, 'decision-undone')
  for (const row of await lockEngagementFindings(tx.db, id, 'in-progress'))
    if (row.percent === null && row.lastFollowedUpOn === null)
      await findings.change(tx, row, {state: 'responded'}, 'decision-undone')
}

/** Returns whether the report has been distributed, or one of its findings amended, since the given time. */
async function isUsedSince({db}: Tx, id: string, since: string): Promise<boolean> {
  const uses: {recordedAt: string}[] = await listReportDistributions(db, id)
  for (const finding of await listEngagementFindings(db, id))
    uses.push(...(await listFindingEditions(db, finding.id)).filter(({state}) => state !== 'dropped'))
  return uses.some(({recordedAt}) => recordedAt >= since)
}
