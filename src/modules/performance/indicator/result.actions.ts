import {can, type Tx, translator} from '#core'
import {conflict, forbidden, invalid, orNotFound} from '#lib'
import {storeFile} from '#services/files'
import type {Upload} from '#web'
import {agreements} from '../agreement/agreement.store.ts'
import {isInForce} from '../agreement/agreement.ts'
import {formatScore} from '../decimal.ts'
import {resultProblems} from '../report/grid.ts'
import {lockedReport, readGrid, reportsOf} from '../report/report.store.ts'
import {hasBegun} from '../report/report.ts'
import type {AgreementTable, IndicatorTable} from '../tables.ts'
import {valueFrom} from './figures.ts'
import type {ResultInput} from './indicator.fields.ts'
import {visibleIndicator} from './indicator.store.ts'
import {targetsIn} from './measurement.ts'
import {lockedResult, results} from './result.store.ts'
import {resultSubject} from './result.ts'
import {scoreOf} from './score.ts'

export const mayReport = (ability: Tx['ability'], agreement: AgreementTable, indicator: IndicatorTable): boolean =>
  can(ability, 'report', 'Agreement', agreement) || can(ability, 'report', 'Indicator', indicator)

/**
 * Records what was reached in a period, with its evidence, and scores it by the targets of that period.
 * @throws Refusal not-found, forbidden; conflict: the period has not begun, or its report was sent; invalid
 */
export async function recordResult(
  tx: Tx,
  indicatorId: string,
  period: number,
  input: ResultInput,
  evidence: readonly Upload[],
): Promise<void> {
  const indicator = orNotFound(await visibleIndicator(tx.db, tx.ability, indicatorId))
  const agreement = await agreements.locked(tx, indicator.agreementId, null)
  if (!mayReport(tx.ability, agreement, indicator)) throw forbidden()
  await assertOpen(tx, agreement, period)
  const row = (await readGrid(tx.db, agreement, period)).rows.find((each) => each.indicator.id === indicatorId)
  if (!row) throw conflict('agreement.problem.dropped')
  const problems = resultProblems(row, input)
  if (problems.length > 0) throw invalid(problems)
  const {direction} = indicator
  const {note} = input
  const value = valueFrom(indicator, input)
  const score = input.notDue
    ? null
    : scoreOf({scale: agreement.scale, direction, targets: targetsIn(indicator, period), value})
  const before = await lockedResult(tx.db, indicatorId, period)
  if ((before?.version ?? 0) !== input.version) throw conflict('refusal.changed')
  const {id: agreementId, unitId} = agreement
  // a workbook gives only the value, and leaves what it was worked out from alone while it stays the same
  const basis = before?.value === value ? before : {numerator: null, denominator: null, rollUp: null}
  const {
    numerator = basis.numerator,
    denominator = basis.denominator,
    rollUp = basis.rollUp,
  } = (indicator.rollUp && row.offer) || input
  // HR's assessment outlasts a corrected figure, but a result that is not due has nothing to assess.
  const assessment = input.notDue ? {assessedValue: null, assessedScore: null, assessmentReason: null} : {}
  const result = {indicatorId, agreementId, period, value, numerator, denominator, rollUp, score, note, ...assessment}
  // the score is always named, so that the history hides the note from those who may not see drafts
  const after = {
    indicator: indicator.name,
    period,
    score: score === null ? translator('th')('agreement.field.notDue') : formatScore(score),
  }
  const about = {unitId, after, ...(note !== null && {reason: note})}
  const id = await results.put(tx, before, result, 'result-recorded', about)
  for (const {name, bytes, field} of evidence)
    await storeFile(tx, {name, bytes, subject: resultSubject, subjectId: id, unitId, field})
}

/** Results can be recorded from the first day of a period until its report is sent. */
export async function assertOpen(tx: Tx, agreement: AgreementTable, period: number): Promise<void> {
  if (!isInForce(agreement)) throw conflict('agreement.problem.notSigned')
  const report = orNotFound(await lockedReport(tx.db, agreement.id, period))
  if (report.sentOn !== null) throw conflict('agreement.problem.reported')
  if (!hasBegun(await reportsOf(tx.db, agreement.id), period, tx.today))
    throw conflict('agreement.problem.periodToCome')
}
