import {assertVersionUnchanged, type Tx} from '#core'
import {conflict, orNotFound} from '#lib'
import {agreements} from '../agreement/agreement.store.ts'
import {lockAgreementReport} from '../report/report.store.ts'
import type {IndicatorTable} from '../tables.ts'
import {listAgreementIndicators} from './indicator.store.ts'
import {getTargetsForPeriod} from './measurement.ts'
import {indicatorResultWriter, lockIndicatorResult} from './result.store.ts'
import {calculateIndicatorScore} from './score.ts'

type Assessment = {value: number | null; reason: string; version: number}

/**
 * Records the value that HR accepts for an indicator when it differs from the reported value. Both values are kept.
 * Entering nothing, or the reported value, removes HR's value.
 * @throws Refusal not-found, forbidden; conflict if the report was not sent or the result is not due
 */
export async function assessIndicatorResult(
  tx: Tx,
  {id, agreementId}: Pick<IndicatorTable, 'id' | 'agreementId'>,
  period: number,
  {value, reason, version}: Assessment,
): Promise<void> {
  const {scale, unitId} = await agreements.lockForUpdate(tx, agreementId, 'verify', null)
  const indicator = orNotFound((await listAgreementIndicators(tx.db, agreementId)).find((row) => row.id === id))
  if (!(await lockAgreementReport(tx.db, agreementId, period))?.sentOn) throw conflict('agreement.problem.notReported')
  const result = await lockIndicatorResult(tx.db, id, period)
  if (!result || result.score === null) throw conflict('agreement.assessment.noResult')
  assertVersionUnchanged(result, version)
  const score = calculateIndicatorScore({
    scale,
    direction: indicator.direction,
    targets: getTargetsForPeriod(indicator, period),
    value,
  })
  const assessment =
    value === null || value === result.value
      ? {assessedValue: null, assessedScore: null, assessmentReason: null}
      : {assessedValue: value, assessedScore: score, assessmentReason: reason}
  const about = {unitId, after: {indicator: indicator.name, period}, reason}
  await indicatorResultWriter.change(tx, result, assessment, 'result-assessed', about)
}
