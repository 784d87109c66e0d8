// A report on indicators that an agency sent by letter. HR enters its results first, as the agency would.
import {can, type Deps, type Tx} from '#core'
import {invalidField, notFound} from '#lib'
import {archiveIssued} from '#services/documents'
import {isOwnMatter, markFromPaper, type Paper, type PaperAct} from '#services/from-paper'
import type {Day} from '#thai'
import {agreementById, agreements} from '../agreement/agreement.store.ts'
import {agreementSubject} from '../agreement/agreement.ts'
import {agreementStake, makerPower} from '../agreement/signer.actions.ts'
import {reportSheet} from '../paper/report.paper.ts'
import type {AgreementReportTable} from '../tables.ts'
import {reportFor, sendReport, writeReport} from './report.actions.ts'
import type {ReportInput} from './report.fields.ts'
import {reports, reportsOf} from './report.store.ts'

function assertAfterEnd({endsOn}: AgreementReportTable, doneOn: Day): void {
  if (doneOn < endsOn) throw invalidField('doneOn', 'agreement.report.letter.beforeEnd', {day: endsOn})
}

/** @throws Refusal invalid: results are missing, or the day lies within the period; conflict: it is sent already */
export async function recordReport(tx: Tx, deps: Deps, id: string, period: number, input: Paper & ReportInput) {
  const {achievements, obstacles, plans, version, doneOn} = input
  const {agreement, report} = await reportFor(tx, id, period, 'reopen', version)
  assertAfterEnd(report, doneOn)
  await writeReport(tx, id, period, {achievements, obstacles, plans, version})
  const on = {subjectId: id, unitId: agreement.unitId, partId: report.id}
  await markFromPaper(tx, deps, 'agreement-reported', on, input)
  await sendReport(tx, deps, id, period, version + 1, doneOn)
}

/** It is withdrawn by reopening the report. */
export const agreementReported: PaperAct = {
  label: 'agreement.report.letter.act',
  subject: agreementSubject,
  // the day of the letter decides whether the report was late
  async power(typing, on) {
    const power = await makerPower(typing, on)
    return {...power, isOwnMatter: isOwnMatter(typing.actor, await agreementStake(typing, on.subjectId))}
  },
  async mayKeep(db, ability, {subjectId}) {
    const row = await agreementById(db, subjectId)
    return row !== undefined && can(ability, 'reopen', 'Agreement', row)
  },
  async correct(tx, {subjectId, partId}, {doneOn}, deps) {
    const {unitId} = await agreements.locked(tx, subjectId, null)
    const report = (await reportsOf(tx.db, subjectId)).find(({id}) => id === partId)
    if (!report) throw notFound()
    assertAfterEnd(report, doneOn)
    await reports.change(tx, report, {sentOn: doneOn}, 'reported', {unitId, after: {period: report.period}})
    await archiveIssued(tx, deps, reportSheet, report.id, {on: doneOn})
  },
}
