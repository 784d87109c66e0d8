import {can, type Tx} from '#core'
import {conflict, forbidden, invalidField, notFound} from '#lib'
import {storeFile} from '#services/files'
import type {Upload} from '#web'
import {agreements} from '../agreement/agreement.store.ts'
import {isInForce} from '../agreement/agreement.ts'
import {lockedReport, reportsOf} from '../report/report.store.ts'
import type {AgreementTable, IndicatorTable} from '../tables.ts'
import type {ResultInput} from './indicator.fields.ts'
import {visibleIndicator} from './indicator.store.ts'
import {isDropped, targetsOf} from './indicator.ts'
import {lockedResult, results} from './result.store.ts'
import {resultSubject} from './result.ts'
import {scoreOf} from './score.ts'

export const mayReport = (ability: Tx['ability'], agreement: AgreementTable, indicator: IndicatorTable): boolean =>
  can(ability, 'report', 'Agreement', agreement) || can(ability, 'report', 'Indicator', indicator)

/**
 * Records what was reached in a period, with its evidence, and scores it by the current targets.
 * @throws Refusal not-found, forbidden; conflict: the period has not begun, or its report was sent; invalid at `note`:
 * there is neither a value nor a reason why not
 */
export async function recordResult(
  tx: Tx,
  indicatorId: string,
  period: number,
  input: ResultInput,
  evidence: readonly Upload[],
): Promise<void> {
  const indicator = await visibleIndicator(tx.db, tx.ability, indicatorId)
  if (!indicator) throw notFound()
  const agreement = await agreements.locked(tx, indicator.agreementId, null)
  if (!mayReport(tx.ability, agreement, indicator)) throw forbidden()
  await assertOpen(tx, agreement, period)
  if (isDropped(indicator)) throw conflict('agreement.problem.dropped')
  if (input.value === null && input.note === null) throw invalidField('note', 'agreement.problem.noData')
  const {direction} = indicator
  const {value, note} = input
  const score = scoreOf({scale: agreement.scale, direction, targets: targetsOf(indicator), value})
  const before = await lockedResult(tx.db, indicatorId, period)
  if ((before?.version ?? 0) !== input.version) throw conflict('refusal.changed')
  const {id: agreementId, unitId} = agreement
  const result = {indicatorId, agreementId, period, value, score, note}
  const about = {unitId, after: {indicator: indicator.name, period}, ...(note !== null && {reason: note})}
  const id = await results.put(tx, before, result, 'result-recorded', about)
  for (const {name, bytes} of evidence)
    await storeFile(tx, {name, bytes, subject: resultSubject, subjectId: id, unitId, field: 'evidence'})
}

/** Results can be recorded from the first day of a period until its report is sent. */
async function assertOpen(tx: Tx, agreement: AgreementTable, period: number): Promise<void> {
  if (!isInForce(agreement)) throw conflict('agreement.problem.notSigned')
  const report = await lockedReport(tx.db, agreement.id, period)
  if (!report) throw notFound()
  if (report.sentOn !== null) throw conflict('agreement.problem.reported')
  const earlier = (await reportsOf(tx.db, agreement.id)).filter((row) => row.period < period).at(-1)
  if (earlier && earlier.endsOn >= tx.today) throw conflict('agreement.problem.periodToCome')
}
