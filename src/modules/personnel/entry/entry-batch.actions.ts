// Writes entries for many officials at once, such as a gazette's decorations or the results of a course.
import {insertMany, type Tx} from '#core'
import {newId} from '#lib'
import type {Day} from '#thai'
import type {EntryTable} from '../tables.ts'
import {removeEntry} from './entry.actions.ts'
import {entriesOfKind, insertOrdered, supersedeEntry} from './entry.store.ts'
import type {Entry} from './entry.ts'
import {entryEvent, fieldsOfEntry} from './entry-event.ts'
import type {EntryInput} from './entry-input.ts'
import {type EntryKind, entryKind} from './entry-kind.ts'

export type NewEntry = {official: {id: string; unitId: string}; kind: EntryKind; given: EntryInput}

/**
 * Adds already validated entries to personnel files.
 * @throws Refusal forbidden unless the user may correct all the files.
 */
export async function recordEntries(tx: Tx, entries: readonly NewEntry[]): Promise<void> {
  const rows = entries.map(({official, kind, given: {validFrom, validTo, details}}) => {
    tx.require('correct', 'Official', official)
    return addedRow(tx, newId(), {officialId: official.id, kind: kind.name, validFrom, validTo, details})
  })
  await insertMany(tx.db, 'officialEntry', rows)
  for (const [at, {official, kind, given: input}] of entries.entries())
    tx.record({
      ...entryEvent('recorded', {entryId: rows[at]?.entryId ?? '', kind: kind.name}, official.unitId),
      after: fieldsOfEntry({kind: kind.name, ...input}),
    })
}

type Added = Pick<Entry, 'officialId' | 'kind' | 'validFrom' | 'validTo' | 'details'>

/** The row of a new entry. */
export const addedRow = (tx: Tx, id: string, {details, ...columns}: Added): EntryTable => ({
  id,
  entryId: id,
  ...columns,
  details: JSON.stringify(details),
  deed: 'added',
  reason: null,
  recordedAt: tx.now,
  recordedByName: tx.actor.name,
  supersededAt: null,
  supersededByName: null,
  removed: 0,
  version: 1,
})

type Granted = {official: {id: string; unitId: string}; decoration: string}

/**
 * Adds the decorations announced in one gazette to the officials' personnel files.
 * @throws Refusal forbidden.
 */
export const recordDecorations = (tx: Tx, granted: readonly Granted[], on: Day, gazette: string): Promise<void> =>
  recordEntries(
    tx,
    granted.map(({official, decoration}) => ({
      official,
      kind: entryKind('decoration') as EntryKind,
      given: {validFrom: on, validTo: null, details: {decoration, gazette}},
    })),
  )

type Announced = {officialId: string; decoration: string; gazette: string | null; grantedOn: Day | null}

/**
 * Removes the personnel file entry that exactly matches this decoration, gazette and date, if there is one.
 * @throws Refusal forbidden.
 */
export async function removeDecoration(
  tx: Tx,
  {officialId, decoration, gazette, grantedOn}: Announced,
  reason: string,
) {
  const place = {officialId, kind: entryKind('decoration') as EntryKind}
  const entry = (await entriesOfKind(tx.db, [officialId], 'decoration'))
    .get(officialId)
    ?.find(
      ({validFrom, details}) =>
        validFrom === grantedOn && details.decoration === decoration && details.gazette === gazette,
    )
  if (entry) await removeEntry(tx, place, entry.entryId, {version: entry.version, reason})
}


type Training = {
  title: string
  trainingKind: string
  organiser: string | null
  hours: number
  startsOn: Day
  endsOn: Day
}
/** A participant's course result. Its `id` is also used as the entry's ID, so that the entry can be found again. */
type Result = {id: string; officialId: string; unitId: string; passed: boolean; certificate: string | null}

/**
 * Synchronises training entries with a course's results. Each participant who passed gets one entry, unless the course
 * was already entered by hand. If a result changes, its entry is corrected or removed with `reason`. The caller must
 * check the user's permission.
 */
export async function recordTraining(tx: Tx, course: Training, results: readonly Result[], reason: string) {
  const kind = 'training'
  const {title, trainingKind, organiser, hours, startsOn: validFrom, endsOn: validTo} = course
  const people = results.map(({officialId}) => officialId)
  const files = await entriesOfKind(tx.db, people, kind)
  const by = {at: tx.now, name: tx.actor.name}
  const rows = []
  for (const {id: entryId, officialId, unitId, passed, certificate} of results) {
    const own = files.get(officialId) ?? []
    const was = own.find((entry) => entry.entryId === entryId)
    const details = {course: title, trainingKind, organiser, hours, certificate}
    const is = {officialId, kind, validFrom, validTo, details}
    const event = (verb: string) => entryEvent(verb, {entryId, kind}, unitId)
    const isTyped = own.some((entry) => entry.validFrom === validFrom && entry.details.course === title)
    if (!was) {
      if (!passed || isTyped) continue
      rows.push({...addedRow(tx, newId(), is), entryId})
      tx.record({...event('recorded'), after: fieldsOfEntry(is)})
    } else if (!passed) {
      await supersedeEntry(tx.db, was.id, {...by, removed: {reason}})
      tx.record({...event('removed'), before: fieldsOfEntry(was), reason})
    } else if (JSON.stringify(fieldsOfEntry(was)) !== JSON.stringify(fieldsOfEntry(is))) {
      await supersedeEntry(tx.db, was.id, by)
      rows.push({...addedRow(tx, newId(), is), entryId, deed: 'corrected' as const, reason})
      tx.record({...event('corrected'), before: fieldsOfEntry(was), after: fieldsOfEntry(is), reason})
    }
  }
  await insertOrdered(tx.db, rows)
}
