import {type Action, assertVersionUnchanged, can, type Deps, type Tx} from '#core'
import {conflict, invalid, notFound, orNotFound} from '#lib'
import {archiveIssuedDocument} from '#services/documents'
import {
  hasInterestInDocument,
  recordSignature,
  type ScannedPaper,
  type SignatureHandler,
  withdrawPaperEntries,
} from '#services/signatures'
import {field, type VersionedInput} from '#web'
import {agreementById, agreements} from '../agreement/agreement.store.ts'
import {agreementSubject, isAgreementInForce} from '../agreement/agreement.ts'
import {loadAgreementConflictsOfInterest, loadResponsiblePartySigningPolicy} from '../agreement/signer.actions.ts'
import {assertReportingPeriodOpen, recordIndicatorResult} from '../indicator/result.actions.ts'
import {agreementReportTemplate} from '../paper/report.paper.ts'
import {findChangedResultRows, type ResultGridRowInput, validateResultGrid} from './grid.ts'
import {detectRolledUpResultChange} from './outdated.ts'
import {
  agreementReports,
  listAgreementReports,
  listOutdatedReports,
  loadResultGrid,
  lockAgreementReport,
} from './report.store.ts'
import {calculatePeriodScore} from './report.ts'
import {withRollUpSourceValues} from './sources.ts'

export const agreementReportFields = {
  achievements: field.textarea(20_000, {rows: 8}),
  obstacles: field.textarea(20_000, {rows: 5, optional: true}),
  plans: field.textarea(20_000, {rows: 5, optional: true}),
}
type ReportInput = VersionedInput<typeof agreementReportFields>

/**
 * Locks an agreement and its report for a period, and checks that the user may perform `action`.
 * @throws Refusal not-found, forbidden or conflict.
 */
async function lockReportForAction(tx: Tx, id: string, period: number, action: Action<'Agreement'>, version: number) {
  const agreement = await agreements.lockForUpdate(tx, id, action, null)
  if (!isAgreementInForce(agreement)) throw conflict('agreement.problem.notSigned')
  const report = orNotFound(await lockAgreementReport(tx.db, id, period))
  assertVersionUnchanged(report, version)
  return {agreement, report, about: {unitId: agreement.unitId, after: {period}}}
}

export async function saveAgreementReportText(tx: Tx, id: string, period: number, {version, ...texts}: ReportInput) {
  const {report, about} = await lockReportForAction(tx, id, period, 'report', version)
  if (report.sentOn !== null) throw conflict('agreement.problem.reported')
  await agreementReports.change(tx, report, {...texts, ...recordedByColumns(tx)}, 'report-written', about)
}

/**
 * Sends the report with the current score. @throws Refusal invalid: results or texts are missing; conflict: the period
 * is not over
 */
export async function submitAgreementReport(
  tx: Tx,
  deps: Deps,
  id: string,
  period: number,
  version: number,
  on = tx.today,
): Promise<void> {
  const {agreement, report, about} = await lockReportForAction(tx, id, period, 'report', version)
  if (report.sentOn !== null) throw conflict('agreement.problem.reported')
  if (tx.today < report.endsOn) throw conflict('agreement.problem.periodNotOver')
  const {rows} = await loadResultGrid(tx.db, agreement, period)
  const progress = rows.map((row) => withRollUpSourceValues(row, row.carriers))
  const changes = rows.flatMap((row) => detectRolledUpResultChange(row, row.carriers)?.message ?? [])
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
  const {score} = calculatePeriodScore(progress)
  const sent = {score, scale: agreement.scale, progress: JSON.stringify(progress), sentOn: on, returnReason: null}
  await agreementReports.change(tx, report, {...sent, ...recordedByColumns(tx)}, 'reported', about)
  await archiveIssuedDocument(tx, deps, agreementReportTemplate, report.id, {on})
}

const recordedByColumns = ({now, actor}: Tx) => ({recordedAt: now, recordedByName: actor.name})

/**
 * Records that HR has checked a submitted report against its evidence.
 * @throws Refusal conflict if the report is not submitted, already verified or outdated.
 */
export async function verifyReport(tx: Tx, id: string, period: number, version: number): Promise<void> {
  const {report, about} = await lockReportForAction(tx, id, period, 'verify', version)
  if (report.sentOn === null) throw conflict('agreement.problem.notReported')
  if (report.verifiedOn !== null) throw conflict('agreement.problem.verified')
  if ((await listOutdatedReports(tx.db, [{id}])).some((each) => each.period === period))
    throw conflict('agreement.problem.outdated')
  await agreementReports.change(
    tx,
    report,
    {verifiedOn: tx.today, verifiedByName: tx.actor.name},
    'report-verified',
    about,
  )
}

const unverified = {verifiedOn: null, verifiedByName: null}

/** Withdraws a verification that was recorded in error. The report stays submitted. */
export async function withdrawVerification(tx: Tx, id: string, period: number, version: number): Promise<void> {
  const {report, about} = await lockReportForAction(tx, id, period, 'verify', version)
  if (report.verifiedOn === null) throw conflict('agreement.problem.notVerified')
  await agreementReports.change(tx, report, unverified, 'verification-withdrawn', about)
}

/** Returns a submitted report for correction. The submitted version stays in the document archive. */
export async function reopenReport(
  tx: Tx,
  id: string,
  period: number,
  {reason, version}: {reason: string; version: number},
): Promise<void> {
  const {report, about} = await lockReportForAction(tx, id, period, 'reopen', version)
  if (report.sentOn === null) throw conflict('agreement.problem.notReported')
  await withdrawPaperEntries(tx, {subject: agreementSubject, id, partId: report.id}, reason)
  const none = {sentOn: null, score: null, scale: null, progress: null, ...unverified, returnReason: reason}
  await agreementReports.change(tx, report, none, 'report-reopened', {...about, reason})
}

/**
 * Records a report that an agency sent by letter. HR enters its results beforehand, as the agency would.
 * @throws Refusal invalid if results are missing or the date is before the period's end; conflict if the report is
 * already submitted.
 */
export async function recordAgreementReportFromLetter(
  tx: Tx,
  deps: Deps,
  id: string,
  period: number,
  input: ScannedPaper & ReportInput,
) {
  const {achievements, obstacles, plans, version, doneOn} = input
  const {agreement, report} = await lockReportForAction(tx, id, period, 'reopen', version)
  await saveAgreementReportText(tx, id, period, {achievements, obstacles, plans, version})
  const on = {subjectId: id, unitId: agreement.unitId, partId: report.id}
  await recordSignature(tx, deps, 'agreement-reported', on, input)
  await submitAgreementReport(tx, deps, id, period, version + 1, doneOn)
}

/**
 * The handlers for a report recorded from a letter. There is no `withdraw` handler, because the record is withdrawn by
 * reopening the report.
 */
export const agreementReportOnPaperHandler: SignatureHandler = {
  label: 'agreement.report.letter.act',
  subject: agreementSubject,
  // Flag a conflict of interest if the user enters the paper report on their own agreement, because the date that they
  // enter decides whether the report was late.
  async power(typing, on) {
    const power = await loadResponsiblePartySigningPolicy(typing, on)
    return {
      ...power,
      isFromAgency: true,
      isOwnMatter: hasInterestInDocument(typing.actor, await loadAgreementConflictsOfInterest(typing, on.subjectId)),
    }
  },
  async mayKeep(db, ability, {subjectId}) {
    const row = await agreementById(db, subjectId)
    return row !== undefined && can(ability, 'reopen', 'Agreement', row)
  },
  async correct(tx, {subjectId, partId}, {doneOn}, deps) {
    const {unitId} = await agreements.locked(tx, subjectId, null)
    const report = (await listAgreementReports(tx.db, subjectId)).find(({id}) => id === partId)
    if (!report) throw notFound()
    await agreementReports.change(tx, report, {sentOn: doneOn}, 'reported', {unitId, after: {period: report.period}})
    await archiveIssuedDocument(tx, deps, agreementReportTemplate, report.id, {on: doneOn, isSamePaper: true})
  },
}

/**
 * Saves all changed rows of the results grid, or none if any is invalid.
 * @returns The number of rows saved.
 * @throws Refusal not-found, forbidden, conflict or invalid.
 */
export async function saveResultGrid(
  tx: Tx,
  id: string,
  period: number,
  {rows, version}: {rows: readonly ResultGridRowInput[]; version: number},
): Promise<number> {
  const agreement = await agreements.lockForUpdate(tx, id, 'report', null)
  await assertReportingPeriodOpen(tx, agreement, period)
  const grid = await loadResultGrid(tx.db, agreement, period)
  if (grid.version !== version) throw conflict('refusal.changed')
  const problems = validateResultGrid(grid, rows)
  if (problems.length > 0) throw invalid(problems)
  const changed = findChangedResultRows(grid, rows)
  for (const {indicator, result, next, evidence} of changed)
    await recordIndicatorResult(tx, indicator.id, period, {...next, version: result?.version ?? 0}, evidence)
  return changed.length
}
