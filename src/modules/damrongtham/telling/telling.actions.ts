import type {Deps, Reader, Reasoned, Tx} from '#core'
import {conflict, invalid, orNotFound, type Problem} from '#lib'
import {archiveIssued} from '#services/documents'
import {searchText} from '#thai'
import type {Upload} from '#web'
import {assertSignedBetween, type Numbered, numberingReason} from '../letters/numbering.ts'
import {addNote, editableMatter} from '../matter/matter.actions.ts'
import {matters, notes, petitionerOf} from '../matter/matter.store.ts'
import {isWithdrawableNote} from '../matter/matter.ts'
import {identityOf} from '../matter/petitioner.ts'
import type {MatterTable, NoteTable} from '../matter/tables.ts'
import {redactForEach} from '../petitioner/naming.ts'
import {petitionersWith} from '../petitioner/petitioner.store.ts'
import {tellPortal} from '../tell/tell.portal.ts'
import {tellingLetter} from './letter.ts'
import type {Telling, TellingCorrection} from './telling.fields.ts'
import {
  joinedTo,
  notesOfKind,
  overtakenResults,
  resultOf,
  resultsWith,
  tellingForLetter,
  tellings,
  tellingsOf,
  withCopies,
} from './telling.store.ts'
import {type Helped, type TellingChannel, type TellingTable, tellable, tellingChannels, thai} from './telling.ts'

/**
 * Lists the channels by which a matter's petitioner can be notified. The public page is included only if the petitioner
 * chose it.
 */
export async function replyChannelsOf({keys, clock}: Deps, db: Reader, matter: MatterTable): Promise<TellingChannel[]> {
  const identity = identityOf(keys, await petitionerOf(db, matter.id))
  const reaches = {
    phone: Boolean(identity?.phone),
    letter: Boolean(identity?.address),
    page: matter.replyWay === 'page' && (await tellPortal.isOpen({db, clock})),
    'in-person': true,
  }
  return tellingChannels.filter((channel) => reaches[channel])
}

/** Whether the matter's petitioner has already been notified with this text. */
export const wasTold = async (db: Reader, matterId: string, text: string): Promise<boolean> =>
  (await notesOfKind(db, [matterId], ['told'])).some((note) => searchText(note.words) === searchText(text))

/** Returns the text as this matter's petitioner may read it, with the petitioners of joined matters redacted. */
export const redactFor = async ({db}: Tx, {keys}: Deps, matter: MatterTable, text: string): Promise<string> =>
  redactForEach(text, await petitionersWith(db, keys, matter))(matter.id)

export const problemIf = (field: string, key: string, isSo: boolean): Problem[] =>
  isSo ? [{field, message: {key}}] : []

/**
 * Validates and records that the petitioner was notified of progress or of the result.
 * @throws Refusal not-found; forbidden; conflict; invalid
 */
export async function tell(tx: Tx, deps: Deps, id: string, input: Telling): Promise<void> {
  const {what, way, letter, alone = false, version} = input
  const matter = await matters.lockForUpdate(tx, id, 'edit', version)
  const hasResult = (await resultOf(tx.db, id)) !== undefined
  if (!tellable(matter, hasResult).includes(what))
    throw conflict(`telling.problem.${matter.state === 'joined' ? 'joined' : hasResult ? 'hasResult' : 'unchecked'}`)
  // While an agency's answer awaits review, a standard text is used, because free text could disclose that answer.
  const text = matter.state === 'answered' ? thai('telling.usual.answered') : (input.words ?? '')
  const onDay = way === 'page' ? tx.today : input.onDay
  const problems = [
    ...problemIf('way', 'telling.problem.way', !(await replyChannelsOf(deps, tx.db, matter)).includes(way)),
    ...problemIf('onDay', 'telling.problem.day', onDay > tx.today || (onDay < matter.receivedOn && onDay < tx.today)),
    ...problemIf('words', 'form.required', text === ''),
    ...problemIf('alone', 'telling.problem.alone', alone && what === 'result'),
  ]
  if (problems.length > 0) throw invalid(problems)
  if (await wasTold(tx.db, id, await redactFor(tx, deps, matter, text))) throw conflict('telling.problem.twice')
  await writeTelling(tx, deps, matter, {what, way, onDay, words: text, letter: way === 'letter' ? letter : null}, alone)
}

type TellingInput = Pick<TellingTable, 'what' | 'way' | 'onDay'> & {words: string; letter?: string | null}

/**
 * Stores a notification on a locked matter and, unless `alone` is set, copies it to the joined matters. Each copy has
 * the other petitioners' details redacted.
 */
export async function writeTelling(
  tx: Tx,
  deps: Deps,
  matter: MatterTable,
  {words: text, ...told}: TellingInput,
  alone = false,
) {
  const {id: matterId, unitId} = matter
  const textOf = redactForEach(text, await petitionersWith(tx.db, deps.keys, matter))
  const noteId = await addNote(tx, deps, matter, {kind: 'told', words: textOf(matterId), onDay: told.onDay})
  const stands = Number(told.what === 'result')
  const id = await tellings.add(tx, {...told, matterId, noteId, stands}, 'told', {unitId})
  if (told.way === 'letter') await archiveIssued(tx, deps, tellingLetter, id, {on: told.onDay})
  const first = (toldOn: string | null) => (toldOn !== null && toldOn < told.onDay ? toldOn : told.onDay)
  // Always update the matter to increase its version, so that a form open in another tab gets a conflict.
  await matters.update(tx, await matters.locked(tx, matterId, null), {toldOn: first(matter.toldOn)})
  for (const joined of alone ? [] : await joinedTo(tx.db, matterId))
    await passOn(tx, deps, joined.id, {what: told.what, onDay: told.onDay, stands, words: textOf(joined.id)}, id)
}

type Passed = Pick<TellingTable, 'what' | 'onDay' | 'stands'> & {words: string}

/**
 * Copies a notification from the leading matter to a joined matter's public page. The copy remains if the matters are
 * later separated.
 */
export async function passOn(
  tx: Tx,
  deps: Deps,
  matterId: string,
  {what, onDay, stands, words: text}: Passed,
  copyOfId: string | null = null,
) {
  const matter = await matters.locked(tx, matterId, null)
  const isOpenResult = stands === 1 && (await resultOf(tx.db, matterId)) === undefined
  if (!isOpenResult && (await wasTold(tx.db, matterId, text))) return
  const noteId = await addNote(tx, deps, matter, {kind: 'told', words: text, onDay})
  const row = {matterId, noteId, what, way: 'page' as const, onDay, stands: Number(isOpenResult), copyOfId}
  await tellings.add(tx, row, 'told', {unitId: matter.unitId})
  if (matter.toldOn === null) await matters.change(tx, matter, {toldOn: onDay}, 'told')
}

/**
 * Stores the petitioner's feedback on the result of a locked matter.
 * @throws Refusal conflict if no result was notified, or feedback is already recorded
 */
export async function writeHelped(tx: Tx, matter: MatterTable, helped: Helped): Promise<void> {
  const result = await resultOf(tx.db, matter.id)
  if (!result) throw conflict('telling.problem.noResult')
  if (result.helped !== null && result.helped !== 'unreached') throw conflict('telling.problem.asked')
  await tellings.change(tx, result, {helped}, 'asked', {unitId: matter.unitId})
}

export async function noteHelped(tx: Tx, deps: Deps, id: string, input: {helped: Helped; words: string | null}) {
  const matter = await matters.lockForUpdate(tx, id, 'edit', null)
  await writeHelped(tx, matter, input.helped)
  if (input.words !== null) await addNote(tx, deps, matter, {kind: 'note', words: input.words})
}

export async function note(tx: Tx, deps: Deps, id: string, text: string, uploads: readonly Upload[]) {
  await addNote(tx, deps, await matters.lockForUpdate(tx, id, 'edit', null), {kind: 'note', words: text, uploads})
}

/** Marks the notified result of a matter, and of the matters joined to it, as no longer current. */
export async function lapseResultsOf(tx: Tx, matterId: string): Promise<void> {
  for (const result of await resultsWith(tx.db, matterId)) await tellings.update(tx, result, {stands: 0})
}

/**
 * Voids the notified results of those matters that have been referred to an agency again, because they will get a new
 * result.
 */
export async function lapseResults(tx: Tx, matterIds: string[]): Promise<void> {
  for (const {matterId} of await overtakenResults(tx.db, matterIds)) await lapseResultsOf(tx, matterId)
}


type Change = {telling: Partial<TellingTable>; note: Partial<NoteTable>; verb: string; reason: string}

/** Updates a notification and its note, and recalculates the date on which the petitioner was first notified. */
async function changeTelling(tx: Tx, row: TellingTable, {telling, note, verb, reason}: Change): Promise<void> {
  const matter = await matters.locked(tx, row.matterId, null)
  const more = {unitId: matter.unitId, reason}
  const changed = await notes.update(tx, await notes.locked(tx, row.noteId, null), note)
  await tellings.change(tx, row, telling, verb, {...changed, ...more})
  const days = (await tellingsOf(tx.db, [matter.id])).flatMap(({onDay, withdrawnOn}) => (withdrawnOn ? [] : onDay))
  // Keep an earlier date, because a notification by the HR group has no row in this table.
  if (matter.toldOn && matter.toldOn < row.onDay) days.push(matter.toldOn)
  await matters.change(tx, matter, {toldOn: days.sort()[0] ?? null}, 'changed', more)
}

/**
 * Withdraws a note. If the note is a notification, its copies are withdrawn too, and petitioners no longer see it.
 * @throws Refusal not-found; forbidden; conflict
 */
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

/**
 * Corrects a notification's date, letter number or feedback. The date is also corrected on its copies.
 * @throws Refusal not-found; forbidden; conflict
 */
export const tellingCorrection = tellings.correction({
  parent: editableMatter,
  version: 'parent',
  apply: (tx, own, input: TellingCorrection, {deps}) => correctTelling(tx, deps, own, input),
})

async function correctTelling(tx: Tx, deps: Deps, own: TellingTable, input: TellingCorrection): Promise<void> {
  if (own.withdrawnOn) throw conflict('centreCorrection.problem.withdrawn')
  const {letter, helped, reason} = input
  const onDay = input.onDay ?? own.onDay
  for (const each of await withCopies(tx.db, own.id)) {
    const telling = each.id === own.id ? {onDay, letter, helped} : {onDay}
    await changeTelling(tx, each, {telling, note: {onDay}, verb: 'telling-corrected', reason})
  }
  if (own.way === 'letter' && (onDay !== own.onDay || letter !== own.letter))
    await archiveIssued(tx, deps, tellingLetter, own.id, {on: onDay, reason, isSamePaper: true})
}

/** Records the number and date that a letter got after it was signed. @throws Refusal forbidden; conflict; invalid */
export async function numberTelling(tx: Tx, deps: Deps, id: string, {letter, signedOn}: Numbered): Promise<void> {
  const {matterId} = orNotFound(await tellingForLetter(tx.db, id))
  const {receivedOn} = await editableMatter(tx, matterId, null)
  assertSignedBetween(receivedOn, signedOn)
  const own = await tellings.locked(tx, id, null)
  await correctTelling(tx, deps, own, {onDay: signedOn, letter, helped: own.helped, reason: numberingReason})
}
