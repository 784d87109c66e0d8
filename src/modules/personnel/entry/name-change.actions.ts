// Records the changes of name that arrive in a file, so that earlier lists and documents keep the former name. The caller
// locks the officials, checks the permission and writes the new names.
import type {Tx} from '#core'
import {newId, pluckIds} from '#lib'
import type {Day} from '#thai'
import {insertEntryVersions, loadNameChangeEntries, supersedeEntry} from './entry.store.ts'
import type {PersonnelEntry} from './entry.ts'
import {buildEntryEvent, toEntryEventFields} from './entry-event.ts'
import {buildFormerNamesSearchText, type OfficialNameParts, officialNameParts} from './name-history.ts'

type Renaming = {row: OfficialNameParts & {id: string; unitId: string}; values: OfficialNameParts}

/** The new `formerNames` column of each official whose name changes. */
type FormerNames = Map<string, string | null>

const isCurrent = ({supersededAt}: PersonnelEntry) => supersededAt === null

async function loadRenamed({db}: Tx, changes: readonly Renaming[]) {
  const renamed = changes.filter(({row, values}) => officialNameParts.some((part) => row[part] !== values[part]))
  const entries = await loadNameChangeEntries(db, pluckIds(renamed.map(({row}) => row)))
  return renamed.map(({row, values}) => ({row, values, entries: entries.get(row.id) ?? []}))
}

/** Adds an entry from `since`, or from the official's latest change of name if that is later. */
export async function recordNameChanges(tx: Tx, changes: readonly Renaming[], since: Day): Promise<FormerNames> {
  const formerNames: FormerNames = new Map()
  const added = (await loadRenamed(tx, changes)).map(({row, values, entries}) => {
    const days = entries.filter(isCurrent).map(({validFrom}) => validFrom ?? since)
    const entry: PersonnelEntry = {
      id: newId(),
      entryId: newId(),
      officialId: row.id,
      kind: 'name',
      validFrom: days.reduce((one, other) => (one > other ? one : other), since),
      validTo: null,
      details: {
        formerTitle: row.title,
        formerFirstName: row.firstName,
        formerSurname: row.surname,
        newTitle: values.title,
        newFirstName: values.firstName,
        newSurname: values.surname,
        nameCause: null,
        nameDocument: null,
      },
      deed: 'added',
      reason: null,
      version: 1,
      recordedAt: tx.now,
      recordedByName: tx.actor.name,
      supersededAt: null,
      supersededByName: null,
      removed: 0,
    }
    tx.record({...buildEntryEvent('recorded', entry, row.unitId), after: toEntryEventFields(entry)})
    formerNames.set(row.id, buildFormerNamesSearchText([...entries, entry], tx.today, values))
    return {...entry, details: JSON.stringify(entry.details)}
  })
  await insertEntryVersions(tx.db, added)
  return formerNames
}

/** Removes the entries that were added at the instant `addedAt`, also if they have been completed since. */
export async function removeNameChanges(
  tx: Tx,
  changes: readonly Renaming[],
  {addedAt, reason}: {addedAt: string; reason: string},
): Promise<FormerNames> {
  const formerNames: FormerNames = new Map()
  for (const {row, values, entries} of await loadRenamed(tx, changes)) {
    const entryId = entries.find(({recordedAt}) => recordedAt === addedAt)?.entryId
    const entry = entries.filter(isCurrent).find((each) => each.entryId === entryId)
    if (!entry) continue
    await supersedeEntry(tx.db, entry.id, {at: tx.now, name: tx.actor.name, removed: {reason}})
    tx.record({...buildEntryEvent('removed', entry, row.unitId), before: toEntryEventFields(entry), reason})
    const others = entries.filter((each) => each !== entry)
    formerNames.set(row.id, buildFormerNamesSearchText(others, tx.today, values))
  }
  return formerNames
}
