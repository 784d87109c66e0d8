// Keeps an official's history of names equal to the name in the register, whichever form or file changed that name.
// The caller locks the officials, checks the permission and writes the new names.
import {type Listener, type Tx, translator} from '#core'
import {newId, pluckIds} from '#lib'
import type {Day} from '#thai'
import {lockOfficials} from '../official/official-batch.store.ts'
import {deriveOfficialColumns, type OfficialRow} from '../official/official-row.ts'
import {updateOfficialRows} from '../official/official-write.store.ts'
import {insertEntry, loadNameChangeEntries, supersedeEntry} from './entry.store.ts'
import {listEntriesAsOf, type PersonnelEntry} from './entry.ts'
import {buildEntryEvent, toEntryEventFields} from './entry-event.ts'
import {
  buildFormerNamesSearchText,
  getNameAfterChange,
  getNameBeforeChange,
  type OfficialNameParts,
  officialNameParts,
  toNameChangeDetails,
} from './name-history.ts'

type Renaming = {row: OfficialRow; values: OfficialNameParts}

const listChangedParts = (one: OfficialNameParts, other: OfficialNameParts) =>
  officialNameParts.filter((part) => one[part] !== other[part])

/** Returns a function that lists an official's name entries, latest first, without superseded versions. */
async function loadHistories({db, today}: Tx, ids: string[]) {
  const entries = await loadNameChangeEntries(db, ids)
  return (id: string) =>
    listEntriesAsOf(entries.get(id) ?? [], {shape: 'succession'}, {asOf: today, knownOn: null}).map(({entry}) => entry)
}

async function loadRenamed(tx: Tx, changes: readonly Renaming[]) {
  const renamed = changes.filter(({row, values}) => listChangedParts(row, values).length > 0)
  const historyOf = await loadHistories(tx, pluckIds(renamed.map(({row}) => row)))
  return renamed.map(({row, values}) => ({row, values, latest: historyOf(row.id)[0]}))
}

const buildRowMetadata = (tx: Tx) =>
  ({
    id: newId(),
    recordedAt: tx.now,
    recordedByName: tx.actor.name,
    supersededAt: null,
    supersededByName: null,
    removed: 0,
  }) as const

async function correctNameChange(
  tx: Tx,
  {unitId}: OfficialRow,
  before: PersonnelEntry,
  [former, next]: [OfficialNameParts, OfficialNameParts],
): Promise<PersonnelEntry> {
  const details = {...before.details, ...toNameChangeDetails(former, next)}
  const version = before.version + 1
  const after: PersonnelEntry = {...before, ...buildRowMetadata(tx), details, deed: 'corrected', reason: null, version}
  await supersedeEntry(tx.db, before.id, {at: tx.now, name: tx.actor.name})
  await insertEntry(tx.db, after)
  const payload = {before: toEntryEventFields(before), after: toEntryEventFields(after)}
  tx.record({...buildEntryEvent('corrected', after, unitId), ...payload})
  return after
}

/**
 * Records the changes of name that arrive in a file. A change starts no earlier than the first appointment and the
 * previous change. It joins a change of the same day, unless HR has stated that one's cause. A change that was moved to
 * that day never replaces a name.
 */
export async function recordNameChanges(tx: Tx, changes: readonly Renaming[], since: Day): Promise<void> {
  for (const {row, values, latest} of await loadRenamed(tx, changes)) {
    const enteredOn = row.enteredOn < tx.today ? row.enteredOn : tx.today
    const validFrom = [since, enteredOn, latest?.validFrom ?? ''].sort().at(-1) ?? since
    if (latest?.validFrom === validFrom && latest.details.nameCause === null) {
      const former = getNameBeforeChange(latest)
      const canJoin = (part: keyof OfficialNameParts) =>
        values[part] !== former[part] && (since === validFrom || row[part] === former[part])
      if (listChangedParts(row, values).every(canJoin)) {
        await correctNameChange(tx, row, latest, [former, values])
        continue
      }
    }
    await addNameChange(tx, row, validFrom, {...toNameChangeDetails(row, values), nameCause: null, nameDocument: null})
  }
}

async function addNameChange(
  tx: Tx,
  row: OfficialRow,
  validFrom: Day | null,
  details: PersonnelEntry['details'],
): Promise<void> {
  const entry: PersonnelEntry = {
    ...buildRowMetadata(tx),
    entryId: newId(),
    officialId: row.id,
    kind: 'name',
    validFrom,
    validTo: null,
    details,
    deed: 'added',
    reason: null,
    version: 1,
  }
  await insertEntry(tx.db, entry)
  tx.record({...buildEntryEvent('recorded', entry, row.unitId), after: toEntryEventFields(entry)})
}

async function removeNameChange(tx: Tx, {unitId}: OfficialRow, entry: PersonnelEntry, reason: string): Promise<void> {
  await supersedeEntry(tx.db, entry.id, {at: tx.now, name: tx.actor.name, removed: {reason}})
  tx.record({...buildEntryEvent('removed', entry, unitId), before: toEntryEventFields(entry), reason})
}

/** Undoes an import's effect on the history of names. `at` is the time at which the import was applied. */
export async function undoNameChanges(
  tx: Tx,
  changes: readonly Renaming[],
  {at, reason}: {at: string; reason: string},
): Promise<void> {
  const renamed = await loadRenamed(tx, changes)
  const versions = await loadNameChangeEntries(tx.db, pluckIds(renamed.map(({row}) => row)))
  for (const {row, latest} of renamed) {
    if (latest?.recordedAt === at && latest.deed === 'added') await removeNameChange(tx, row, latest, reason)
    for (const {removed, supersededAt, validFrom, details} of versions.get(row.id) ?? [])
      if (removed === 1 && supersededAt === at) await addNameChange(tx, row, validFrom, details)
  }
}

/**
 * Copies the corrected `parts` of an official's name, such as the surname, into the name entries that have the wrong
 * value. It goes back from the latest entry, and stops where that part was different. An entry that no longer changes
 * the name is removed.
 */
async function correctHistory(
  tx: Tx,
  row: OfficialRow,
  history: readonly PersonnelEntry[],
  parts: readonly (keyof OfficialNameParts)[],
): Promise<PersonnelEntry[]> {
  const wrong = history[0] ? getNameAfterChange(history[0]) : row
  let open = parts.filter((part) => wrong[part] !== row[part])
  const correct = (name: OfficialNameParts) => {
    open = open.filter((part) => name[part] === wrong[part])
    return {...name, ...Object.fromEntries(open.map((part) => [part, row[part]]))}
  }
  const corrected = await Array.fromAsync(history, async (entry) => {
    const next = correct(getNameAfterChange(entry))
    if (open.length === 0) return entry
    const former = correct(getNameBeforeChange(entry))
    if (listChangedParts(former, next).length > 0) return correctNameChange(tx, row, entry, [former, next])
    await removeNameChange(tx, row, entry, translator('th')('import.nameRestoredReason'))
    return []
  })
  return corrected.flat()
}

/** Passes a corrected name on to the history of names, and keeps the former names that the search finds up to date. */
export const followOfficialNames: Listener = {
  hears: ['Official'],
  async listen(tx, events) {
    const renamings = events.filter(
      ({type, changedFields}) =>
        /^personnel\.official\.(corrected|import)/.test(type) &&
        officialNameParts.some((part) => changedFields?.includes(part)),
    )
    if (renamings.length === 0) return
    const eventsOf = Map.groupBy(renamings, ({subjectId}) => subjectId)
    const historyOf = await loadHistories(tx, [...eventsOf.keys()])
    const outdated: {row: OfficialRow; next: OfficialRow}[] = []
    for (const [id, row] of await lockOfficials(tx.db, [...eventsOf.keys()])) {
      const fields = eventsOf.get(id)?.flatMap(({changedFields = []}) => changedFields)
      const parts = officialNameParts.filter((part) => fields?.includes(part))
      const history = await correctHistory(tx, row, historyOf(id), parts)
      const formerNames = buildFormerNamesSearchText(history, tx.today, row)
      if (formerNames === row.formerNames) continue
      outdated.push({row, next: {...row, formerNames, searchText: deriveOfficialColumns(row, formerNames).searchText}})
    }
    await updateOfficialRows(tx.db, outdated)
    await tx.flush()
  },
}
