import {defineInvariant, type Violation} from '#core'
import {type MandateTable, parseMandateAgencies, parseMandateDocumentTypes} from '#services/accounts'
import {registerYear} from '#services/registers'
import {arabicDigits, type Day, toIdentifierComparisonKey} from '#thai'
import {listMandatesOfHolders} from './mandate.store.ts'
import {mandateEndDate} from './mandate.ts'

type MandateState = {
  [Name in 'orderedOn' | 'fromDay' | 'toDay']?: Day | null | undefined
} & {
  /** The number of other mandates with the same holder, order and terms. */
  duplicateCount?: number
  /** Whether a personnel order with the same number and year gave the holder this authority. */
  isInRegister?: boolean
  /** The holder's mandates from other orders that cover the same matter and agency on some day. */
  overlapping?: readonly Pick<MandateTable, 'id' | 'orderNumber'>[]
}

const toTermsKey = (row: MandateTable): string =>
  JSON.stringify([
    [row.accountId, row.orderNumber, row.orderedOn, row.kind, row.office, row.unitId],
    [row.fromDay, row.toDay, row.matters, row.amountLimit, row.agencies],
  ])

/**
 * Identifies an order by its running number and the last two digits of its year. Unlike `parseDocumentNumber`, it
 * ignores the words around them, such as the issuer and the date.
 */
function toOrderKey({orderNumber, orderedOn}: MandateTable): string {
  const text = arabicDigits(orderNumber)
  const [, number, year] = /(\d+) *[/-] *(?:25)?(\d\d)(?!\d)/.exec(text) ?? /(\d[\d/]*)/.exec(text) ?? []
  return number ? `${toIdentifierComparisonKey(number)}/${Number(year ?? registerYear(orderedOn) % 100)}` : text
}

function overlaps(one: MandateTable, other: MandateTable): boolean {
  const firstDay = one.fromDay > other.fromDay ? one.fromDay : other.fromDay
  const isInForce = (row: MandateTable) =>
    (mandateEndDate(row) ?? firstDay) >= firstDay && (row.endedOn === null || row.endedOn > firstDay)
  const shares = (some: string[] | null, others: string[] | null) =>
    !some || !others || some.some((each) => others.includes(each))
  const limitedAgencies = (row: MandateTable) =>
    parseMandateAgencies(row).includes(row.unitId) ? null : parseMandateAgencies(row)
  return (
    one.kind === other.kind &&
    [one, other].every(isInForce) &&
    shares(parseMandateDocumentTypes(one), parseMandateDocumentTypes(other)) &&
    shares(limitedAgencies(one), limitedAgencies(other))
  )
}

const isOpenManualMandate = ({orderId, endedOn}: MandateTable): boolean => orderId === null && endedOn === null

/** Compares a mandate with all mandates that its holder has for the same position. */
function compareMandate(row: MandateTable, all: readonly MandateTable[]): MandateTable & MandateState {
  const others = all.filter(({id}) => id !== row.id)
  const isSameOrder = (other: MandateTable) => toOrderKey(other) === toOrderKey(row)
  return {
    ...row,
    duplicateCount: others.filter((other) => isOpenManualMandate(other) && toTermsKey(other) === toTermsKey(row))
      .length,
    isInRegister: others.some((other) => other.orderId !== null && isSameOrder(other)),
    overlapping: others.filter((other) => !isSameOrder(other) && overlaps(row, other)),
  }
}

function checkMandate(state: MandateState, today: Day): Violation[] {
  const {orderedOn, fromDay, toDay, duplicateCount = 0, isInRegister, overlapping = []} = state
  const violations: Violation[] = []
  if (fromDay && toDay && toDay < fromDay)
    violations.push({field: 'toDay', message: {key: 'mandate.problem.endsBeforeItBegins'}})
  if (fromDay && orderedOn && fromDay < orderedOn)
    violations.push({field: 'fromDay', message: {key: 'mandate.problem.beforeOrder'}})
  if (duplicateCount > 0)
    violations.push({field: 'orderNumber', message: {key: 'mandate.problem.twice'}, isDuplicate: true})
  if (isInRegister && (toDay ?? today) >= today)
    violations.push({field: 'orderNumber', message: {key: 'mandate.problem.inRegister'}, isDuplicate: true})
  for (const {id, orderNumber: order} of overlapping)
    violations.push({key: id, message: {key: 'mandate.problem.overlaps', values: {order}}, asks: true})
  return violations
}

/**
 * A mandate that was recorded by hand has its dates in order. It is recorded once, so that revoking it or cancelling
 * its order ends the authority. A mandate from a personnel order is checked with that order.
 */
export const mandateConsistency = defineInvariant({
  name: 'mandate.mandate',
  record: 'Mandate',
  table: 'mandate',
  correctedBy: 'end',
  async load(db, ids) {
    const all = await listMandatesOfHolders(db, ids)
    return [...Map.groupBy(all, ({accountId, office, unitId}) => [accountId, office, unitId].join()).values()].flatMap(
      (group) =>
        group
          .filter((row) => ids.includes(row.id) && isOpenManualMandate(row))
          .map((row) => compareMandate(row, group)),
    )
  },
  check: checkMandate,
})
