import {type Action, assertUnchanged, type Deps, type Tx} from '#core'
import {conflict, invalid, orNotFound} from '#lib'
import {archiveIssued} from '#services/documents'
import {withdrawMarks} from '#services/from-paper'
import {agreements} from '../agreement/agreement.store.ts'
import {agreementSubject, isInForce} from '../agreement/agreement.ts'
import {reportSheet} from '../paper/report.paper.ts'
import {readGrid} from './grid.store.ts'
import {outdatedReports} from './outdated.store.ts'
import {changeBelow} from './outdated.ts'
import type {ReportInput} from './report.fields.ts'
import {lockedReport, reports} from './report.store.ts'
import {scoreOfPeriod} from './report.ts'
import {withSources} from './sources.ts'

/** The report of a period, for somebody who may write it. @throws Refusal not-found, forbidden, conflict */
export async function reportFor(tx: Tx, id: string, period: number, action: Action<'Agreement'>, version: number) {
  const agreement = await agreements.lockForUpdate(tx, id, action, null)
  if (!isInForce(agreement)) throw conflict('agreement.problem.notSigned')
  const report = orNotFound(await lockedReport(tx.db, id, period))
  assertUnchanged(report, version)
  return {agreement, report, about: {unitId: agreement.unitId, after: {period}}}
}

export async function writeReport(tx: Tx, id: string, period: number, {version, ...texts}: ReportInput) {
  const {report, about} = await reportFor(tx, id, period, 'report', version)
  if (report.sentOn !== null) throw conflict('agreement.problem.reported')
  await reports.change(tx, report, {...texts, ...signature(tx)}, 'report-written', about)
}

/**
 * Sends the report with the current score. @throws Refusal invalid: results or texts are missing; conflict: the period
 * is not over
 */
export async function sendReport(
  tx: Tx,
  deps: Deps,
  id: string,
  period: number,
  version: number,
  on = tx.today,
): Promise<void> {
  const {agreement, report, about} = await reportFor(tx, id, period, 'report', version)
  if (report.sentOn !== null) throw conflict('agreement.problem.reported')
  if (tx.today < report.endsOn) throw conflict('agreement.problem.periodNotOver')
  const {rows} = await readGrid(tx.db, agreement, period)
  const progress = rows.map((row) => withSources(row, row.carriers))
  const changes = rows.flatMap((row) => changeBelow(row, row.carriers)?.message ?? [])
  const missing = progress.filter(({result}) => result === null)
  const problems = [
    ...missing.map(({indicator: {number}}) => ({
      field: '',
      message: {key: 'agreement.problem.noResult', values: {number}},
    })),
    ...changes.map((message) => ({field: '', message})),
    ...(changes.length > 0 ? [{field: '', message: {key: 'agreement.problem.takeAnew'}}] : []),
    ...(report.achievements === null ? [{field: 'achievements', message: {key: 'agreement.problem.noWords'}}] : []),
  ]
  if (problems.length > 0) throw invalid(problems)
  const {score} = scoreOfPeriod(progress)
  const sent = {score, scale: agreement.scale, progress: JSON.stringify(progress), sentOn: on, returnReason: null}
  await reports.change(tx, report, {...sent, ...signature(tx)}, 'reported', about)
  await archiveIssued(tx, deps, reportSheet, report.id, {on})
}

const signature = ({now, actor}: Tx) => ({recordedAt: now, recordedByName: actor.name})

/** HR has checked a sent report against its evidence. @throws Refusal conflict: it is not sent, or verified already */
export async function verifyReport(tx: Tx, id: string, period: number, version: number): Promise<void> {
  const {report, about} = await reportFor(tx, id, period, 'verify', version)
  if (report.sentOn === null) throw conflict('agreement.problem.notReported')
  if (report.verifiedOn !== null) throw conflict('agreement.problem.verified')
  if ((await outdatedReports(tx.db, [{id}])).some((each) => each.period === period))
    throw conflict('agreement.problem.outdated')
  await reports.change(tx, report, {verifiedOn: tx.today, verifiedByName: tx.actor.name}, 'report-verified', about)
}

const unverified = {verifiedOn: null, verifiedByName: null}

/** For a report that was verified by mistake. It stays sent. */
export async function withdrawVerification(tx: Tx, id: string, period: number, version: number): Promise<void> {
  const {report, about} = await reportFor(tx, id, period, 'verify', version)
  if (report.verifiedOn === null) throw conflict('agreement.problem.notVerified')
  await reports.change(tx, report, unverified, 'verification-withdrawn', about)
}

/** HR returns a report for correction. What had been sent stays as an edition of its paper. */
export async function reopenReport(
  tx: Tx,
  id: string,
  period: number,
  {reason, version}: {reason: string; version: number},
): Promise<void> {
  const {report, about} = await reportFor(tx, id, period, 'reopen', version)
  if (report.sentOn === null) throw conflict('agreement.problem.notReported')
  await withdrawMarks(tx, {subject: agreementSubject, id, partId: report.id}, reason)
  const none = {sentOn: null, score: null, scale: null, progress: null, ...unverified, returnReason: reason}
  await reports.change(tx, report, none, 'report-reopened', {...about, reason})
}
