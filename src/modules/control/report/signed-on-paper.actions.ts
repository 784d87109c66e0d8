// Records, corrects and withdraws the entry for an internal control report that the governor signed on paper.
import {can, type Deps, type Tx} from '#core'
import {conflict} from '#lib'
import {loadUnitDirectoryOnDate} from '#modules/personnel'
import {
  correctPriorPaperApproval,
  createApprovalSigningPolicyLoader,
  submitForApproval,
  withdrawPriorPaperApproval,
} from '#services/approvals'
import {archiveIssuedDocument} from '#services/documents'
import {recordSignature, type SignatureHandler} from '#services/signatures'
import {controlApprovalTypes, reportSubject} from '../control.ts'
import type {ControlPaperApproval} from '../from-paper.ts'
import {lockOpenReport, resetReportToCollecting} from './report.actions.ts'
import {controlReportPrintTemplates} from './report.paper.ts'
import {controlReports, findControlReview, reportById} from './report.store.ts'
import {type MergedReport, parseMergedReport} from './report.ts'

/**
 * Records that the governor signed an internal control report on paper. The content stored in Mukda is treated as the
 * signed text only if the agencies' assessments had been merged and reviewed in Mukda by that date. Otherwise the scan
 * is the only record of what was signed.
 */
export async function recordSignedReport(tx: Tx, deps: Deps, id: string, input: ControlPaperApproval, version: number) {
  const report = await lockOpenReport(tx, id, version)
  const earlier = await recordSignature(
    tx,
    deps,
    'control-report-signed',
    {subjectId: id, unitId: report.unitId},
    input,
  )
  const reviewedOn = report.state === 'reviewed' && (await findControlReview(tx.db, id))?.signedOn
  const province = (await loadUnitDirectoryOnDate(tx.db)).get(report.unitId)?.name ?? ''
  const merged: MergedReport = {
    province,
    rows: [],
    leftOut: [],
    sent: 0,
    missing: [],
    ...parseMergedReport(report),
    onPaper: true,
  }
  const content = reviewedOn && reviewedOn <= input.doneOn ? report.content : JSON.stringify(merged)
  await controlReports.change(tx, report, {state: 'proposed', content}, 'proposed')
  await submitForApproval(tx, deps, {
    matter: controlApprovalTypes.certificate,
    subjectId: id,
    route: null,
    note: null,
    earlier,
  })
}

export const controlReportOnPaperHandler: SignatureHandler = {
  label: 'control.act.report',
  subject: reportSubject,
  power: createApprovalSigningPolicyLoader(controlApprovalTypes.certificate),
  async mayKeep(db, ability, {subjectId}) {
    const report = await reportById(db, subjectId)
    return report !== undefined && can(ability, 'edit', reportSubject, report)
  },
  async correct(tx, entry, facts, deps) {
    const report = await controlReports.locked(tx, entry.subjectId, null)
    const {doneOn: on} = facts
    await controlReports.change(tx, report, {signedOn: on, signatureId: entry.id})
    await correctPriorPaperApproval(tx, deps, entry, facts)
    for (const form of [1, 4, 5] as const)
      await archiveIssuedDocument(tx, deps, controlReportPrintTemplates[form], report.id, {on, isSamePaper: true})
  },
  async withdraw(tx, entry, reason) {
    const report = await controlReports.locked(tx, entry.subjectId, null)
    const merged = parseMergedReport(report)
    if (!merged) throw conflict('control.problem.notSigned')
    await withdrawPriorPaperApproval(tx, entry, reason)
    const {onPaper, ...rest} = merged
    // The addressee is set only when the agencies' assessments are merged. A report without an addressee was therefore
    // never merged in Mukda, and has no content to keep.
    const content = report.addressee === null ? null : JSON.stringify(rest)
    const unsigned = {signedOn: null, signatureId: null, sentOn: null, letter: null, formsSent: null, content}
    await controlReports.change(tx, report, {...unsigned, state: 'reviewed'}, 'changed', {reason})
    if (onPaper) await resetReportToCollecting(tx, await controlReports.locked(tx, report.id, null))
  },
  async follows(db, {subjectId}, t) {
    const report = await reportById(db, subjectId)
    return [{label: t('control.report'), value: report ? t(`control.state.${report.state}`) : null}]
  },
}
