import {defineInvariant, type Violation} from '#core'
import type {MandateTable} from '#services/accounts'
import type {Day} from '#thai'
import {listManualMandatesOfHolders} from './mandate.store.ts'

type MandateState = {
  [Name in 'orderedOn' | 'fromDay' | 'toDay']?: Day | null | undefined
} & {
  /** The number of other mandates with the same holder, order and terms. */
  duplicateCount?: number
}

const toTermsKey = (row: MandateTable): string =>
  JSON.stringify([
    [row.accountId, row.orderNumber, row.orderedOn, row.kind, row.office, row.unitId],
    [row.fromDay, row.toDay, row.matters, row.amountLimit, row.agencies],
  ])

function checkMandate({orderedOn, fromDay, toDay, duplicateCount = 0}: MandateState): Violation[] {
  const violations: Violation[] = []
  if (fromDay && toDay && toDay < fromDay)
    violations.push({field: 'toDay', message: {key: 'mandate.problem.endsBeforeItBegins'}})
  if (fromDay && orderedOn && fromDay < orderedOn)
    violations.push({field: 'fromDay', message: {key: 'mandate.problem.beforeOrder'}})
  if (duplicateCount > 0)
    violations.push({field: 'orderNumber', message: {key: 'mandate.problem.twice'}, isDuplicate: true})
  return violations
}

/**
 * A mandate that was recorded by hand has its dates in order. It is recorded once, so that revoking it ends the
 * authority. A mandate from a personnel order is checked with that order.
 */
export const mandateConsistency = defineInvariant({
  name: 'mandate.mandate',
  record: 'Mandate',
  table: 'mandate',
  correctedBy: 'end',
  load: async (db, ids) =>
    [...Map.groupBy(await listManualMandatesOfHolders(db, ids), toTermsKey).values()].flatMap((group) =>
      group.filter(({id}) => ids.includes(id)).map((row) => ({...row, duplicateCount: group.length - 1})),
    ),
  check: checkMandate,
})
