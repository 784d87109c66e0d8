import type {Deps, NewEvent, Tx} from '#core'
import {newId} from '#lib'
import {buildSignatureEvent, loadSignatureHandler, type PaperEntryTarget, stampRecording} from '#services/signatures'
import type {Day} from '#thai'
import {insertLateEntry} from './late-entry.store.ts'
import {findLateAct, type LateEntryTable} from './late-entry.ts'

const insertBackdatedEntry = (
  tx: Tx,
  entry: Pick<LateEntryTable, 'act' | 'subject' | 'subjectId' | 'unitId' | 'doneOn'>,
) => insertLateEntry(tx.db, {...entry, ...stampRecording(tx), id: newId()})

/**
 * Adds a backdated action to the auditors' list of late entries, without showing a notice on the record's page. Dates
 * typed into a `field.actDay` form field are listed automatically, so call this only for other dates, such as imported
 * ones.
 */
export async function logBackdatedActionForAuditors(
  tx: Tx,
  deps: Deps,
  act: string,
  {subjectId, unitId}: PaperEntryTarget,
  doneOn: Day,
): Promise<void> {
  if (doneOn >= tx.today) return
  const {subject} = findLateAct(deps.modules, act) ?? (await loadSignatureHandler(deps.modules, act))
  await insertBackdatedEntry(tx, {act, subject, subjectId, unitId, doneOn})
  tx.record({...buildSignatureEvent('late', {subject, subjectId, unitId}), after: {paperDay: doneOn}})
}

/**
 * Adds each past date entered in a form to the auditors' list of late entries. The affected records are taken from the
 * form's audit events, using the type of the first event that contains the date. If no event contains it, the type of
 * the form's first event is used.
 */
export async function recordBackdatedEntries(tx: Tx, days: readonly Day[], events: readonly NewEvent[]): Promise<void> {
  const acts = events.filter(({type}) => !/^(files|paper|trail)\./.test(type))
  for (const doneOn of days) {
    // Skip this date if the action has already recorded a signature for it. It would otherwise be listed twice.
    if (events.some(({after}) => after?.paperDay === doneOn)) continue
    const first = acts.find(({after = {}}) => Object.values(after).includes(doneOn)) ?? acts[0]
    const byRecord = new Map(acts.filter(({type}) => type === first?.type).map((event) => [event.subjectId, event]))
    for (const {type: act, subject, subjectId, unitId = null} of byRecord.values())
      await insertBackdatedEntry(tx, {act, subject, subjectId, unitId, doneOn})
  }
}
