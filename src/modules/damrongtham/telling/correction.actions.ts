// Tellings and notes that were mistyped, or put on the wrong matter.

import type {Reasoned, Tx} from '#core'
import {conflict} from '#lib'
import {archiveIssued} from '#services/documents'
import {editableMatter} from '../matter/matter.actions.ts'
import {matters, notes} from '../matter/matter.store.ts'
import {isWithdrawableNote} from '../matter/matter.ts'
import type {NoteTable} from '../matter/tables.ts'
import {tellingLetter} from './letter.ts'
import type {TellingCorrection} from './telling.fields.ts'
import {tellings, tellingsOf, withCopies} from './telling.store.ts'
import type {TellingTable} from './telling.ts'

type Change = {telling: Partial<TellingTable>; note: Partial<NoteTable>; verb: string; reason: string}

/** Changes a telling with its note, and works out anew when its petitioner first heard. */
async function changeTelling(tx: Tx, row: TellingTable, {telling, note, verb, reason}: Change): Promise<void> {
  const matter = await matters.locked(tx, row.matterId, null)
  const more = {unitId: matter.unitId, reason}
  const changed = await notes.update(tx, await notes.locked(tx, row.noteId, null), note)
  await tellings.change(tx, row, telling, verb, {...changed, ...more})
  const days = (await tellingsOf(tx.db, [matter.id])).flatMap(({onDay, withdrawnOn}) => (withdrawnOn ? [] : onDay))
  // a telling by the HR group has no row here
  if (matter.toldOn && matter.toldOn < row.onDay) days.push(matter.toldOn)
  await matters.change(tx, matter, {toldOn: days.sort()[0] ?? null}, 'changed', more)
}

/** No petitioner reads it any more. @throws Refusal not-found; forbidden; conflict */
export const noteWithdrawal = notes.withdrawal({
  parent: editableMatter,
  version: 'none',
  async apply(tx, row, {reason}: Reasoned, {parent: {unitId}}) {
    if (!isWithdrawableNote(row.kind)) throw conflict('centreCorrection.problem.withdrawn')
    const note = {kind: 'mistaken'} as const
    const own = (await tellingsOf(tx.db, [row.matterId])).find(({noteId}) => noteId === row.id)
    if (!own) return notes.change(tx, row, note, 'entry-withdrawn', {unitId, reason})
    const telling = {withdrawnOn: tx.today, stands: 0, helped: null}
    for (const each of await withCopies(tx.db, own.id))
      await changeTelling(tx, each, {telling, note, verb: 'entry-withdrawn', reason})
  },
})

/** @throws Refusal not-found; forbidden; conflict */
export const tellingCorrection = tellings.correction({
  parent: editableMatter,
  version: 'parent',
  async apply(tx, own, input: TellingCorrection, {deps}) {
    if (own.withdrawnOn) throw conflict('centreCorrection.problem.withdrawn')
    const {letter, helped, reason} = input
    const onDay = input.onDay ?? own.onDay
    for (const each of await withCopies(tx.db, own.id)) {
      const telling = each.id === own.id ? {onDay, letter, helped} : {onDay}
      await changeTelling(tx, each, {telling, note: {onDay}, verb: 'telling-corrected', reason})
    }
    if (own.way === 'letter' && (onDay !== own.onDay || letter !== own.letter))
      await archiveIssued(tx, deps, tellingLetter, own.id, {on: onDay, reason})
  },
})
