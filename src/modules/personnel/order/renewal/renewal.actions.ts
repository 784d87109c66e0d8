// Checks renewals against the current contracts, and writes the new contracts when the order takes effect.
import type {Reader, Tx} from '#core'
import type {Message} from '#lib'
import {insertEntryVersions, loadContractEntries, supersedeEntry} from '../../entry/entry.store.ts'
import {buildNewEntryRow} from '../../entry/entry-batch.actions.ts'
import {buildEntryEvent, toEntryEventFields} from '../../entry/entry-event.ts'
import type {OfficialRow} from '../../official/official-row.ts'
import {formatOrderNumber} from '../order.ts'
import type {OrderLineTable, OrderTable} from '../tables.ts'
import {listPromisedContracts} from './renewal.store.ts'
import {parseRenewalDetails, validateContractRenewal} from './renewal.ts'

const kind = 'contract'
const isRenewal = ({action}: OrderLineTable): boolean => action === 'renew'

/** Validates contract renewal entries and returns the problems by entry id. Its queries run in batches. */
export async function validateRenewalLines(
  db: Reader,
  order: OrderTable,
  lines: readonly OrderLineTable[],
  people: ReadonlyMap<string, OfficialRow>,
  replaced: readonly OrderLineTable[],
): Promise<Map<string, Message[]>> {
  const replacedIds = new Set(replaced.map(({id}) => id))
  const renewals = lines.filter(isRenewal)
  const ids = renewals.map(({officialId}) => officialId)
  const contracts = await loadContractEntries(db, ids)
  const promised = Map.groupBy(await listPromisedContracts(db, order, ids), ({officialId}) => officialId)
  return new Map(
    renewals.flatMap((line): [string, Message[]][] => {
      const row = people.get(line.officialId)
      const standing = (contracts.get(line.officialId) ?? []).filter(({id}) => !replacedIds.has(id))
      const all = [...standing, ...(promised.get(line.officialId) ?? []).map((each) => ({...each, isPromised: true}))]
      return row ? [[line.id, validateContractRenewal(line, row, all, order.effectiveOn)]] : []
    }),
  )
}

/**
 * Creates the employment contracts that a renewal order grants. Each new contract uses the ID of its order line, and
 * copies the pay group and insurance from the employee's previous contract.
 */
export async function renewContracts(
  tx: Tx,
  order: OrderTable,
  lines: readonly OrderLineTable[],
  people: ReadonlyMap<string, OfficialRow>,
): Promise<void> {
  const renewals = lines.filter(isRenewal)
  const contracts = await loadContractEntries(
    tx.db,
    renewals.map(({officialId}) => officialId),
  )
  const rows = renewals.map((line) => {
    const before = contracts.get(line.officialId)?.at(-1)?.details ?? {payGroup: null, insured: null}
    const contractNumber = parseRenewalDetails(line)?.contractNumber ?? formatOrderNumber(order)
    return {line, details: {...before, contractNumber}}
  })
  await insertEntryVersions(
    tx.db,
    rows.map(({line: {id, officialId, untilOn: validTo}, details}) =>
      buildNewEntryRow(tx, id, {officialId, kind, validFrom: order.effectiveOn, validTo, details}),
    ),
  )
  for (const {line, details} of rows) {
    const payload = {kind, validFrom: order.effectiveOn, validTo: line.untilOn, details}
    tx.record({
      ...buildEntryEvent('recorded', {entryId: line.id, kind}, people.get(line.officialId)?.unitId ?? null),
      after: {...toEntryEventFields(payload), orderId: order.id},
    })
  }
}

/**
 * Removes from the personnel files the employment contracts that these order lines created. Called when a renewal order
 * is undone.
 */
export async function undoRenewals(
  tx: Tx,
  lines: readonly OrderLineTable[],
  reason: string,
  people: ReadonlyMap<string, OfficialRow>,
): Promise<void> {
  for (const {id, officialId} of lines.filter(isRenewal)) {
    await supersedeEntry(tx.db, id, {at: tx.now, name: tx.actor.name, removed: {reason}})
    const unitId = people.get(officialId)?.unitId ?? null
    tx.record({...buildEntryEvent('removed', {entryId: id, kind}, unitId), reason})
  }
}

/**
 * Finds the order lines that renewed a contract which is no longer the employee's latest. The contract has since been
 * corrected or followed by another.
 */
export async function findSupersededRenewals(db: Reader, lines: readonly OrderLineTable[]): Promise<OrderLineTable[]> {
  const renewals = lines.filter(isRenewal)
  const contracts = await loadContractEntries(
    db,
    renewals.map(({officialId}) => officialId),
  )
  return renewals.filter(({id, officialId}) => contracts.get(officialId)?.at(-1)?.id !== id)
}
