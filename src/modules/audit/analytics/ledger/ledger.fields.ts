import type {Translate} from '#core'
import type {Problem} from '#lib'
import {tableUploadField} from '#services/imports'
import {field, type VersionedInput} from '#web'
import {buildFieldError} from '#web/fields'
import {isLedgerReconciled, type LedgerTotals, ledgerKinds, maxLedgerRows} from './ledger.ts'

const kindOptions = (t: Translate) =>
  ledgerKinds.map((value) => ({value, label: t(`ledger.kind.${value}`), help: t(`ledger.kindHelp.${value}`)}))

export const ledgerUploadFields = {
  kind: field.radios(ledgerKinds, 'ledger.kind', {options: kindOptions}),
  title: field.text(240, {help: true}),
  file: tableUploadField('ledger.field.fileName', maxLedgerRows),
}

export const ledgerReconciliationFields = {
  controlTotal: field.money({zero: true}, {label: 'ledger.field.controlAmount', help: true, optional: true}),
  controlCount: field.integer(1, 10 * maxLedgerRows, {optional: true}),
  controlSource: field.text(240, {help: true, optional: true}),
  differenceReason: field.textarea(2000, {help: true, optional: true}),
}
export type LedgerReconciliation = VersionedInput<typeof ledgerReconciliationFields>

/**
 * Validates a ledger's reconciliation. A reason is required if the ledger differs from its control figures or has no
 * control total.
 */
export function validateLedgerReconciliation(
  reconciliation: Partial<LedgerReconciliation>,
  ledger: LedgerTotals,
): Problem[] {
  const {controlTotal, controlCount, controlSource, differenceReason} = reconciliation
  if (controlTotal === undefined || controlCount === undefined || ledger.total === null) return []
  const by = Math.abs(ledger.total - (controlTotal ?? 0))
  const why = controlTotal === null ? 'noControl' : by > 0 ? 'totalDiffers' : 'countDiffers'
  const isUnexplained = differenceReason === null && !isLedgerReconciled(ledger, {controlTotal, controlCount})
  return [
    controlTotal !== null && controlSource === null ? buildFieldError('controlSource', 'ledger.problem.noSource') : [],
    isUnexplained
      ? buildFieldError('differenceReason', `ledger.problem.${why}`, {by, count: ledger.rowCount ?? 0})
      : [],
  ].flat()
}
