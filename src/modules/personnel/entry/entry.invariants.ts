import {defineInvariant, type Violation} from '#core'
import {type Day, endOfTime, fullName} from '#thai'
import {loadNameChangeEntries} from './entry.store.ts'
import {listEntriesAsOf, type PersonnelEntry} from './entry.ts'
import {listOfficialsOfEntries, loadEntryDates} from './entry-dates.store.ts'
import {findEntryKind} from './entry-kind.ts'
import {getNameAfterChange, getNameBeforeChange} from './name-history.ts'

type DatedEntry = {entryId: string; kind: string; validFrom: Day | null; validTo: Day | null}

const overlap = (one: DatedEntry, other: DatedEntry) =>
  (one.validFrom ?? '') <= (other.validTo ?? endOfTime) && (other.validFrom ?? '') <= (one.validTo ?? endOfTime)

/** An entry starts after the official's birth and ends after its start, and contracts do not overlap. */
export const entryDateOrder = defineInvariant({
  name: 'personnel.entry',
  record: 'Official',
  table: 'official',
  correctedBy: 'correct',
  touchedBy: {hears: ['OfficialEntry', 'OfficialFamily'], ids: listOfficialsOfEntries},
  load: (db, ids) => loadEntryDates(db, ids, true),
  check({birthDate, entries}: {birthDate: Day; entries: readonly DatedEntry[]}) {
    const violations: Violation[] = []
    for (const [at, entry] of entries.entries()) {
      const {entryId: key, kind, validFrom, validTo} = entry
      if (validFrom && validFrom < birthDate && kind !== 'family') {
        const message = {key: 'entry.problem.beforeBirth', values: {day: birthDate}}
        violations.push({key, field: ['validFrom', 'birthDate'], message})
      }
      if (validTo && validTo < (validFrom ?? (kind === 'family' ? '' : birthDate)))
        violations.push({key, field: 'validTo', message: {key: 'entry.problem.backward'}})
      if (!findEntryKind(kind)?.exclusive) continue
      for (const other of entries.slice(0, at).filter((each) => each.kind === kind && overlap(each, entry)))
        violations.push({
          key: [key, other.entryId].sort().join(),
          field: ['validFrom', 'validTo'],
          message: {key: 'entry.problem.overlaps', values: {from: other.validFrom ?? '', to: other.validTo ?? ''}},
        })
    }
    return violations
  },
})

/**
 * The former name in a change of name equals the new name in the previous change. A difference only raises a question,
 * because the office may have no record of a change between the two.
 */
export const nameSuccession = defineInvariant({
  name: 'personnel.names',
  record: 'Official',
  table: 'official',
  correctedBy: 'correct',
  touchedBy: {hears: ['OfficialEntry'], ids: listOfficialsOfEntries},
  load: async (db, ids) => [...(await loadNameChangeEntries(db, ids))].map(([id, entries]) => ({id, entries})),
  check({entries}: {entries: readonly PersonnelEntry[]}, today) {
    const latestFirst = listEntriesAsOf(entries, {shape: 'succession'}, {asOf: today, knownOn: null})
    return latestFirst.flatMap(({entry}, at): Violation[] => {
      const previous = latestFirst[at + 1]?.entry
      if (!previous) return []
      const formerName = fullName(getNameBeforeChange(entry))
      const previousNewName = fullName(getNameAfterChange(previous))
      const message = {
        key: 'entry.problem.namesDiffer',
        values: {day: entry.validFrom ?? today, formerName, previousNewName},
      }
      return formerName === previousNewName ? [] : [{key: `${previous.entryId} ${entry.entryId}`, message, asks: true}]
    })
  },
})
