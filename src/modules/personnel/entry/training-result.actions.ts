// Keeps the training entries of many files in step with the results of one course.

import type {Tx} from '#core'
import {newId} from '#lib'
import type {Day} from '#thai'
import {entriesOfKind, insertOrdered, supersedeEntry} from './entry.store.ts'
import {addedRow} from './entry-batch.actions.ts'
import {entryEvent, fieldsOfEntry} from './entry-event.ts'

const kind = 'training'

type Training = {
  title: string
  trainingKind: string
  organiser: string | null
  hours: number
  startsOn: Day
  endsOn: Day
}
/** `id` is the entry's too, so that a result finds what it wrote before. */
type Result = {id: string; officialId: string; unitId: string; passed: boolean; certificate: string | null}

/**
 * Whoever passed gets one entry, unless the same course was typed into his file already; it is corrected or removed, with
 * `reason`, when the result is. The caller must check that the actor may write them.
 */
export async function recordTraining(tx: Tx, course: Training, results: readonly Result[], reason: string) {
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
