// Writes entries for many officials at once, such as a gazette's decorations or the results of a course.
import {inBatches, insertMany, type Tx} from '#core'
import {newId} from '#lib'
import type {Day} from '#thai'
import type {PersonnelFileEntryTable} from '../tables.ts'
import {removeEntry} from './entry.actions.ts'
import {insertEntryVersions, loadValidEntriesByOfficial, supersedeEntries, supersedeEntry} from './entry.store.ts'
import type {PersonnelEntry} from './entry.ts'
import {buildEntryEvent, toEntryEventFields} from './entry-event.ts'
import type {EntryInput} from './entry-input.ts'
import {type EntryKind, findEntryKind} from './entry-kind.ts'

export type NewEntry = {official: {id: string; unitId: string}; kind: EntryKind; given: EntryInput}

/**
 * Adds already validated entries to personnel files.
 * @throws Refusal forbidden unless the user may correct all the files.
 */
export async function recordEntries(tx: Tx, entries: readonly NewEntry[], reason?: string): Promise<void> {
  const rows = entries.map(({official, kind, given: {validFrom, validTo, details}}) => {
    tx.require('correct', 'Official', official)
    return buildNewEntryRow(tx, newId(), {officialId: official.id, kind: kind.name, validFrom, validTo, details})
  })
  await insertMany(tx.db, 'officialEntry', rows)
  for (const [at, {official, kind, given: input}] of entries.entries())
    tx.record({
      ...buildEntryEvent('recorded', {entryId: rows[at]?.entryId ?? '', kind: kind.name}, official.unitId),
      after: toEntryEventFields({kind: kind.name, ...input}),
      ...(reason && {reason}),
    })
}

/**
 * Replaces entries by already validated corrections. The officials' rows must be locked.
 * @throws Refusal forbidden unless the user may correct all the files.
 */
export async function correctEntries(
  tx: Tx,
  entries: readonly (NewEntry & {before: PersonnelEntry})[],
  reason: string,
) {
  const rows = entries.map(({official, before, given: input}) => {
    tx.require('correct', 'Official', official)
    const {entryId, officialId, kind, version} = before
    const after = {officialId, kind, ...input}
    tx.record({
      ...buildEntryEvent('corrected', before, official.unitId),
      before: toEntryEventFields(before),
      after: toEntryEventFields(after),
      reason,
    })
    return {...buildNewEntryRow(tx, newId(), after), entryId, deed: 'corrected' as const, reason, version: version + 1}
  })
  const by = {at: tx.now, name: tx.actor.name}
  await inBatches(
    entries.map(({before}) => before.id),
    (batch) => supersedeEntries(tx.db, batch, by),
  )
  await insertMany(tx.db, 'officialEntry', rows)
}

type NewEntryColumns = Pick<PersonnelEntry, 'officialId' | 'kind' | 'validFrom' | 'validTo' | 'details'>

/** The row of a new entry. */
export const buildNewEntryRow = (
  tx: Tx,
  id: string,
  {details, ...columns}: NewEntryColumns,
): PersonnelFileEntryTable => ({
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

type GrantedDecoration = {official: {id: string; unitId: string}; decoration: string}

/**
 * Adds the decorations announced in one gazette to the officials' personnel files.
 * @throws Refusal forbidden.
 */
export const recordDecorations = (
  tx: Tx,
  granted: readonly GrantedDecoration[],
  on: Day,
  gazette: string,
): Promise<void> =>
  recordEntries(
    tx,
    granted.map(({official, decoration}) => ({
      official,
      kind: findEntryKind('decoration') as EntryKind,
      given: {validFrom: on, validTo: null, details: {decoration, gazette}},
    })),
  )

type GazettedDecoration = {officialId: string; decoration: string; gazette: string | null; grantedOn: Day | null}

/**
 * Removes the personnel file entry that exactly matches this decoration, gazette and date, if there is one.
 * @throws Refusal forbidden.
 */
export async function removeDecoration(
  tx: Tx,
  {officialId, decoration, gazette, grantedOn}: GazettedDecoration,
  reason: string,
) {
  const place = {officialId, kind: findEntryKind('decoration') as EntryKind}
  const entry = (await loadValidEntriesByOfficial(tx.db, [officialId], 'decoration'))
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
export async function syncTrainingEntries(tx: Tx, course: Training, results: readonly Result[], reason: string) {
  const kind = 'training'
  const {title, trainingKind, organiser, hours, startsOn: validFrom, endsOn: validTo} = course
  const people = results.map(({officialId}) => officialId)
  const files = await loadValidEntriesByOfficial(tx.db, people, kind)
  const by = {at: tx.now, name: tx.actor.name}
  const rows = []
  for (const {id: entryId, officialId, unitId, passed, certificate} of results) {
    const own = files.get(officialId) ?? []
    const was = own.find((entry) => entry.entryId === entryId)
    const details = {course: title, trainingKind, organiser, hours, certificate}
    const is = {officialId, kind, validFrom, validTo, details}
    const event = (verb: string) => buildEntryEvent(verb, {entryId, kind}, unitId)
    const isTyped = own.some((entry) => entry.validFrom === validFrom && entry.details.course === title)
    if (!was) {
      if (!passed || isTyped) continue
      rows.push({...buildNewEntryRow(tx, newId(), is), entryId})
      tx.record({...event('recorded'), after: toEntryEventFields(is)})
    } else if (!passed) {
      await supersedeEntry(tx.db, was.id, {...by, removed: {reason}})
      tx.record({...event('removed'), before: toEntryEventFields(was), reason})
    } else if (JSON.stringify(toEntryEventFields(was)) !== JSON.stringify(toEntryEventFields(is))) {
      await supersedeEntry(tx.db, was.id, by)
      rows.push({...buildNewEntryRow(tx, newId(), is), entryId, deed: 'corrected' as const, reason})
      tx.record({...event('corrected'), before: toEntryEventFields(was), after: toEntryEventFields(is), reason})
    }
  }
  await insertEntryVersions(tx.db, rows)
}
