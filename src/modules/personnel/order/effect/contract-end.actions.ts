// Ends an employee's running contract by an order, and restores the contract if the order is undone.
import type {Tx} from '#core'
import {newId} from '#lib'
import {addDays, endOfTime} from '#thai'
import {insertEntry, listOfficialEntries, loadContractEntries, supersedeEntry} from '../../entry/entry.store.ts'
import type {PersonnelEntry} from '../../entry/entry.ts'
import {buildEntryEvent} from '../../entry/entry-event.ts'
import type {OfficialRow} from '../../official/official-row.ts'
import type {OrderLineTable, OrderTable} from '../tables.ts'

type Lines = readonly OrderLineTable[]
type People = ReadonlyMap<string, OfficialRow>

/** Lists the valid contracts of the people in lines that end a contract, each with its line. */
async function listContracts({db}: Tx, all: Lines) {
  const lines = all.filter(({action}) => action === 'end-contract')
  const contracts = await loadContractEntries(
    db,
    lines.map(({officialId}) => officialId),
  )
  return lines.flatMap((line) => (contracts.get(line.officialId) ?? []).map((contract) => ({line, contract})))
}

type Revision = Pick<PersonnelEntry, 'id' | 'validTo' | 'reason'> & {deed: 'ended' | 'corrected'}

async function reviseContract(tx: Tx, contract: PersonnelEntry, revision: Revision, people: People): Promise<void> {
  await supersedeEntry(tx.db, contract.id, {at: tx.now, name: tx.actor.name})
  const recorded = {recordedAt: tx.now, recordedByName: tx.actor.name, version: contract.version + 1}
  await insertEntry(tx.db, {...contract, ...revision, ...recorded})
  tx.record({
    ...buildEntryEvent(revision.deed, contract, people.get(contract.officialId)?.unitId ?? null),
    before: {entryKind: contract.kind, fromDay: contract.validFrom, toDay: contract.validTo},
    after: {entryKind: contract.kind, fromDay: contract.validFrom, toDay: revision.validTo},
  })
}

/** Ends each contract on the day before the order takes effect. The contract's new version has the ID of the line. */
export async function endContracts(tx: Tx, {effectiveOn}: OrderTable, lines: Lines, people: People): Promise<void> {
  const validTo = addDays(effectiveOn, -1)
  for (const {line, contract} of await listContracts(tx, lines))
    if ((contract.validFrom ?? '') <= validTo && validTo < (contract.validTo ?? endOfTime))
      await reviseContract(tx, contract, {id: line.id, validTo, deed: 'ended', reason: null}, people)
}

/** Gives each contract its earlier end again, unless HR has changed the contract since the order ended it. */
export async function undoContractEnds(tx: Tx, lines: Lines, people: People): Promise<void> {
  for (const {line, contract} of await listContracts(tx, lines)) {
    if (contract.id !== line.id) continue
    const earlier = (await listOfficialEntries(tx.db, line.officialId, [contract.kind])).find(
      ({entryId, version}) => entryId === contract.entryId && version === contract.version - 1,
    )
    if (earlier)
      await reviseContract(
        tx,
        contract,
        {id: newId(), validTo: earlier.validTo, deed: 'corrected', reason: null},
        people,
      )
  }
}
