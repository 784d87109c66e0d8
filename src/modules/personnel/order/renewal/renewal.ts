// Orders that renew the contract of a government employee (พนักงานราชการ): the new contract begins after the present
// one.

import type {Translate} from '#core'
import {type Message, readJson} from '#lib'
import {addYears, type Day} from '#thai'
import type {Input} from '#web'
import type {PersonnelEntry} from '../../entry/entry.ts'
import {maxEntryYearsAhead} from '../../entry/entry-input.ts'
import type {OfficialRow} from '../../official/official-row.ts'
import type {contractRenewalLineFields} from '../line/line.fields.ts'
import {blankOrderLine, type NewOrderLine} from '../line/line.ts'
import type {OrderLineTable} from '../tables.ts'

/** The staff category 'government employee', whose members are employed on contracts. */
export const contractStaffCategory = 'พนักงานราชการ'

/** The extra data stored in the `details` of an order entry that renews an employment contract. */
type Renewal = {contractNumber: string | null}

type RenewalLine = Input<typeof contractRenewalLineFields>

/** Converts the input of the renewal form to an ordinary order entry, with the contract number in `details`. */
export const buildRenewalOrderLine = ({
  officialId,
  untilOn,
  contractNumber,
}: RenewalLine): NewOrderLine & {details: Renewal} => ({
  ...blankOrderLine(officialId),
  untilOn,
  details: {contractNumber},
})

export const parseRenewalDetails = ({action, details}: Pick<OrderLineTable, 'action' | 'details'>): Renewal | null =>
  action !== 'renew' || details === null ? null : readJson<Renewal>(details)

/** Formats the new contract number of a renewal entry, or returns null if there is none. */
export function formatRenewalContractNumber(
  line: Pick<OrderLineTable, 'action' | 'details'>,
  t: Translate,
): string | null {
  const number = parseRenewalDetails(line)?.contractNumber ?? null
  return number === null ? null : t('order.renewal.contract', {number})
}

/**
 * Lists the reasons why an employee's contract cannot be renewed from the date `on`, such as an overlap with another
 * contract. `contracts` holds the employee's valid contracts, and those that other orders promise.
 */
export function validateContractRenewal(
  {untilOn}: Pick<OrderLineTable, 'untilOn'>,
  {personnelType}: Pick<OfficialRow, 'personnelType'>,
  contracts: readonly (Pick<PersonnelEntry, 'validFrom' | 'validTo'> & {isPromised?: boolean})[],
  on: Day,
): Message[] {
  if (personnelType !== contractStaffCategory) return [{key: 'order.problem.notContracted'}]
  if (untilOn === null) return [{key: 'order.problem.untilMissing'}]
  if (untilOn > addYears(on, maxEntryYearsAhead)) return [{key: 'entry.problem.farAhead', values: {day: untilOn}}]
  const clash = contracts.find(({validFrom, validTo}) => (validFrom ?? '') <= untilOn && (validTo ?? '9') >= on)
  if (!clash) return []
  const key = clash.isPromised ? 'order.problem.renewedAlready' : 'order.problem.contractRuns'
  return [{key, values: {from: clash.validFrom ?? '', to: clash.validTo ?? ''}}]
}
