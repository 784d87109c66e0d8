// Plans a new value for one field of the affiliation entries of many officials.
import {mapInBatches, type Reader, type Tx} from '#core'
import {type Message, pluckIds} from '#lib'
import type {Day} from '#thai'
import type {OfficialRow} from '../official/official-row.ts'
import {findEntryIdsWrittenByOrders, loadValidEntriesByOfficial} from './entry.store.ts'
import {listEntriesAsOf} from './entry.ts'
import {correctEntries, recordEntries} from './entry-batch.actions.ts'
import {toEntryInput, validateFileEntry} from './entry-input.ts'
import {type EntryKind, findEntryKind} from './entry-kind.ts'

export const affiliationKind = findEntryKind('belonging') as EntryKind

type AffiliationChange = {name: string; value: string; isCorrection: boolean; since: Day | null}

/** A correction replaces the current entry, if there is one. A change adds an entry that has its other values. */
export async function planAffiliationChanges(
  {db, today}: {db: Reader; today: Day},
  officials: readonly OfficialRow[],
  {name, value, isCorrection, since}: AffiliationChange,
) {
  const kind = affiliationKind
  const entries = await loadValidEntriesByOfficial(db, pluckIds(officials), kind.name)
  const entryIds = isCorrection ? [...entries.values()].flat().map(({entryId}) => entryId) : []
  const ordered = await findEntryIdsWrittenByOrders(db, entryIds)
  return mapInBatches(officials, (official) => {
    const current = listEntriesAsOf(entries.get(official.id) ?? [], kind, {asOf: today, knownOn: null})[0]?.entry
    const before = isCorrection ? current : undefined
    const details = kind.fields.map(({name: key}) => ({
      key,
      value: key === name ? value : (current?.details[key] ?? null),
    }))
    const days = {validFrom: since ?? before?.validFrom ?? null, validTo: null}
    const bounds = {birthDate: official.birthDate, today}
    const problems: Message[] = validateFileEntry(kind, {...days, details}, bounds).map(({message}) => message)
    if (before && ordered.has(before.entryId)) problems.push({key: 'entry.problem.ordered'})
    if (!isCorrection && since && current?.validFrom && since < current.validFrom)
      problems.push({key: 'official.file.sinceBeforeLast', values: {day: current.validFrom}})
    const input = toEntryInput(kind, {...days, details})
    return {official, kind, given: input, before, oldValue: current?.details[name] ?? null, problems}
  })
}

export async function saveAffiliationChanges(
  tx: Tx,
  planned: Awaited<ReturnType<typeof planAffiliationChanges>>,
  reason: string,
): Promise<void> {
  await recordEntries(
    tx,
    planned.filter(({before}) => !before),
    reason,
  )
  await correctEntries(
    tx,
    planned.flatMap(({before, ...entry}) => (before ? {...entry, before} : [])),
    reason,
  )
}
