// A report that the governor signed on paper before it was typed.
import {can, type Deps, type Tx} from '#core'
import {conflict, invalidField} from '#lib'
import {directoryOn} from '#modules/personnel'
import {approvalPower, correctEarlierApproval, propose, withdrawEarlierApproval} from '#services/approvals'
import {archiveIssued} from '#services/documents'
import {markFromPaper, type PaperAct} from '#services/from-paper'
import {type Day, fiscalYearEnd} from '#thai'
import {matters, reportSubject} from '../control.ts'
import {type Approval, signedAs} from '../from-paper.ts'
import type {ReportTable} from '../tables.ts'
import {collectAnew, openReport} from './report.actions.ts'
import {reportSheets} from './report.paper.ts'
import {reportById, reports, reviewOf} from './report.store.ts'
import {type Merged, mergedOf} from './report.ts'

function assertSignable(report: ReportTable, doneOn: Day): void {
  if (doneOn < fiscalYearEnd(report.fiscalYear)) throw invalidField('doneOn', 'control.problem.yearNotOver')
  const day = mergedOf(report)?.amends?.signedOn
  if (day && doneOn < day) throw invalidField('doneOn', 'control.problem.beforeFirst', {day})
}

/** What was merged and reviewed here before that day is what he signed. Otherwise only the scan tells. */
export async function recordSignedReport(tx: Tx, deps: Deps, id: string, input: Approval, version: number) {
  const report = await openReport(tx, id, version)
  assertSignable(report, input.doneOn)
  await markFromPaper(tx, deps, 'control-report-signed', {subjectId: id, unitId: report.unitId}, input)
  const reviewedOn = report.state === 'reviewed' && (await reviewOf(tx.db, id))?.signedOn
  const province = (await directoryOn(tx.db)).get(report.unitId)?.name ?? ''
  const merged: Merged = {province, rows: [], leftOut: [], sent: 0, missing: [], ...mergedOf(report), onPaper: true}
  const content = reviewedOn && reviewedOn <= input.doneOn ? report.content : JSON.stringify(merged)
  await reports.change(tx, report, {state: 'proposed', content}, 'proposed')
  await propose(tx, deps, {matter: matters.certificate, subjectId: id, route: null, note: null, earlier: input})
}

export const reportSigned: PaperAct = {
  label: 'control.act.report',
  subject: reportSubject,
  power: approvalPower(matters.certificate),
  async mayKeep(db, ability, {subjectId}) {
    const report = await reportById(db, subjectId)
    return report !== undefined && can(ability, 'edit', reportSubject, report)
  },
  async correct(tx, entry, facts, deps) {
    const report = await reports.locked(tx, entry.subjectId, null)
    const {doneOn: on} = facts
    assertSignable(report, on)
    if (report.sentOn && report.sentOn < on) throw invalidField('doneOn', 'control.problem.afterSending')
    await reports.change(tx, report, signedAs(report, facts))
    await correctEarlierApproval(tx, deps, entry, facts)
    for (const form of [1, 4, 5] as const) await archiveIssued(tx, deps, reportSheets[form], report.id, {on})
  },
  async withdraw(tx, entry, reason) {
    const report = await reports.locked(tx, entry.subjectId, null)
    const merged = mergedOf(report)
    if (!merged) throw conflict('control.problem.notSigned')
    await withdrawEarlierApproval(tx, entry, reason)
    const {onPaper, ...rest} = merged
    // only a merge names an addressee
    const content = report.addressee === null ? null : JSON.stringify(rest)
    const unsigned = {signedOn: null, signature: null, sentOn: null, letter: null, content}
    await reports.change(tx, report, {...unsigned, state: 'reviewed'}, 'changed', {reason})
    if (onPaper) await collectAnew(tx, await reports.locked(tx, report.id, null))
  },
  async follows(db, {subjectId}, t) {
    const report = await reportById(db, subjectId)
    return [{label: t('control.report'), value: report ? t(`control.state.${report.state}`) : null}]
  },
}
