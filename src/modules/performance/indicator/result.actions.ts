import {can, type Tx, translator} from '#core'
import {conflict, forbidden, invalid, orNotFound} from '#lib'
import {storeFile} from '#services/files'
import type {Upload} from '#web'
import {agreements} from '../agreement/agreement.store.ts'
import {isAgreementInForce} from '../agreement/agreement.ts'
import {formatScore} from '../decimal.ts'
import {validateIndicatorResult} from '../report/grid.ts'
import {listAgreementReports, loadResultGrid, lockAgreementReport} from '../report/report.store.ts'
import {hasReportingPeriodBegun} from '../report/report.ts'
import type {AgreementTable, IndicatorTable} from '../tables.ts'
import {calculateResultValue} from './figures.ts'
import type {IndicatorResultInput} from './indicator.fields.ts'
import {findVisibleIndicator} from './indicator.store.ts'
import {getTargetsForPeriod} from './measurement.ts'
import {indicatorResultWriter, lockIndicatorResult} from './result.store.ts'
import {indicatorResultSubject} from './result.ts'
import {calculateIndicatorScore} from './score.ts'

export const canReportIndicator = (
  ability: Tx['ability'],
  agreement: AgreementTable,
  indicator: IndicatorTable,
): boolean => can(ability, 'report', 'Agreement', agreement) || can(ability, 'report', 'Indicator', indicator)

/**
 * Records an indicator's result for a period with its evidence, and scores it against that period's targets.
 * @throws Refusal not-found, forbidden or invalid; conflict if the period has not begun or its report is submitted.
 */
export async function recordIndicatorResult(
  tx: Tx,
  indicatorId: string,
  period: number,
  input: IndicatorResultInput,
  evidence: readonly Upload[],
): Promise<void> {
  const indicator = orNotFound(await findVisibleIndicator(tx.db, tx.ability, indicatorId))
  const agreement = await agreements.locked(tx, indicator.agreementId, null)
  if (!canReportIndicator(tx.ability, agreement, indicator)) throw forbidden()
  await assertReportingPeriodOpen(tx, agreement, period)
  const row = (await loadResultGrid(tx.db, agreement, period)).rows.find((each) => each.indicator.id === indicatorId)
  if (!row) throw conflict('agreement.problem.dropped')
  const problems = validateIndicatorResult(row, input)
  if (problems.length > 0) throw invalid(problems)
  const {direction} = indicator
  const {note} = input
  const value = calculateResultValue(indicator, input)
  const score = input.notDue
    ? null
    : calculateIndicatorScore({
        scale: agreement.scale,
        direction,
        targets: getTargetsForPeriod(indicator, period),
        value,
      })
  const before = await lockIndicatorResult(tx.db, indicatorId, period)
  if ((before?.version ?? 0) !== input.version) throw conflict('refusal.changed')
  const {id: agreementId, unitId} = agreement
  // A workbook may supply only the value. If the value is unchanged, keep the stored numerator, denominator and roll-up
  // method.
  const basis = before?.value === value ? before : {numerator: null, denominator: null, rollUp: null}
  const {
    numerator = basis.numerator,
    denominator = basis.denominator,
    rollUp = basis.rollUp,
  } = (indicator.rollUp && row.offer) || input
  // The value that HR assessed is kept when the reported figure is corrected. It is cleared only if the result is now
  // marked as not due yet.
  const assessment = input.notDue ? {assessedValue: null, assessedScore: null, assessmentReason: null} : {}
  const result = {indicatorId, agreementId, period, value, numerator, denominator, rollUp, score, note, ...assessment}
  // Always include `score` in the event, even if it is unchanged. The history page recognises events about results by
  // that field. It then hides their note from users who may not see draft results.
  const after = {
    indicator: indicator.name,
    period,
    score: score === null ? translator('th')('agreement.field.notDue') : formatScore(score),
  }
  const about = {unitId, after, ...(note !== null && {reason: note})}
  const id = await indicatorResultWriter.put(tx, before, result, 'result-recorded', about)
  for (const {name, content, field} of evidence)
    await storeFile(tx, {name, content, subject: indicatorResultSubject, subjectId: id, unitId, field})
}

/** Checks that a period accepts results, which it does from its first day until its report is submitted. */
export async function assertReportingPeriodOpen(tx: Tx, agreement: AgreementTable, period: number): Promise<void> {
  if (!isAgreementInForce(agreement)) throw conflict('agreement.problem.notSigned')
  const report = orNotFound(await lockAgreementReport(tx.db, agreement.id, period))
  if (report.sentOn !== null) throw conflict('agreement.problem.reported')
  if (!hasReportingPeriodBegun(await listAgreementReports(tx.db, agreement.id), period, tx.today))
    throw conflict('agreement.problem.periodToCome')
}
