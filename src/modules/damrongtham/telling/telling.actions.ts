import type {z} from 'zod'
import type {Deps, Reader, Work} from '#core'
import {conflict, invalid, type Problem} from '#lib'
import {keepIssued} from '#services/documents'
import {searchText} from '#thai'
import type {Upload} from '#web'
import {addNote} from '../matter/matter.actions.ts'
import {matters, petitionerOf} from '../matter/matter.store.ts'
import {identityOf} from '../matter/petitioner.ts'
import type {MatterTable} from '../matter/tables.ts'
import {wordsForEach} from '../petitioner/naming.ts'
import {petitionersWith} from '../petitioner/petitioner.store.ts'
import {tellDoor} from '../tell/tell.door.ts'
import {tellingLetter} from './letter.ts'
import {joinedTo, notesOfKind, overtakenResults, resultOf, resultsWith, tellings} from './telling.store.ts'
import {type Helped, type TellingTable, tellable, type tellingInput, thai, type Way, ways} from './telling.ts'

/** The ways by which he can be reached. The page counts only for one who said that he would look there. */
export async function waysTo({keys, clock}: Deps, db: Reader, matter: MatterTable): Promise<Way[]> {
  const identity = identityOf(keys, await petitionerOf(db, matter.id))
  const reaches = {
    phone: Boolean(identity?.phone),
    letter: Boolean(identity?.address),
    page: matter.replyWay === 'page' && (await tellDoor.isOpen({db, clock})),
    'in-person': true,
  }
  return ways.filter((way) => reaches[way])
}

/** Whether he has heard these words. */
export const wasTold = async (db: Reader, matterId: string, words: string): Promise<boolean> =>
  (await notesOfKind(db, [matterId], ['told'])).some((note) => searchText(note.words) === searchText(words))

/** Words as the petitioner of a matter may read them. */
export const wordsTo = async ({db}: Work, {keys}: Deps, matter: MatterTable, words: string): Promise<string> =>
  wordsForEach(words, await petitionersWith(db, keys, matter))(matter.id)

export const problemIf = (field: string, key: string, isSo: boolean): Problem[] =>
  isSo ? [{field, message: {key}}] : []

/** @throws Refusal not-found; forbidden; conflict; invalid */
export async function tell(work: Work, deps: Deps, id: string, given: z.output<typeof tellingInput>): Promise<void> {
  const {what, way, letter, alone = false, version} = given
  const matter = await matters.held(work, id, 'keep', version)
  const hasResult = (await resultOf(work.db, id)) !== undefined
  if (!tellable(matter, hasResult).includes(what))
    throw conflict(`telling.problem.${matter.state === 'joined' ? 'joined' : hasResult ? 'hasResult' : 'unchecked'}`)
  // free words could give away the answer that waits for its check
  const words = matter.state === 'answered' ? thai('telling.usual.answered') : (given.words ?? '')
  const onDay = way === 'page' ? work.today : given.onDay
  const problems = [
    ...problemIf('way', 'telling.problem.way', !(await waysTo(deps, work.db, matter)).includes(way)),
    ...problemIf(
      'onDay',
      'telling.problem.day',
      onDay > work.today || (onDay < matter.receivedOn && onDay < work.today),
    ),
    ...problemIf('words', 'form.required', words === ''),
    ...problemIf('alone', 'telling.problem.alone', alone && what === 'result'),
  ]
  if (problems.length > 0) throw invalid(problems)
  if (await wasTold(work.db, id, await wordsTo(work, deps, matter, words))) throw conflict('telling.problem.twice')
  await writeTelling(work, deps, matter, {what, way, onDay, words, letter: way === 'letter' ? letter : null}, alone)
}

type Told = Pick<TellingTable, 'what' | 'way' | 'onDay'> & {words: string; letter?: string | null}

/** Of a locked matter. Unless it is for him `alone`, all that are joined to it get it too. Nobody reads another's name. */
export async function writeTelling(work: Work, deps: Deps, matter: MatterTable, {words, ...told}: Told, alone = false) {
  const {id: matterId, unitId} = matter
  const wordsOf = wordsForEach(words, await petitionersWith(work.db, deps.keys, matter))
  const noteId = await addNote(work, deps, matter, {kind: 'told', words: wordsOf(matterId), onDay: told.onDay})
  const stands = Number(told.what === 'result')
  const id = await tellings.add(work, {...told, matterId, noteId, stands}, 'told', {unitId})
  if (told.way === 'letter') await keepIssued(work, deps, tellingLetter, id, {on: told.onDay})
  const first = (toldOn: string | null) => (toldOn !== null && toldOn < told.onDay ? toldOn : told.onDay)
  // its version moves on in any case, so that a second tab is told
  await matters.update(work, await matters.locked(work, matterId, null), {toldOn: first(matter.toldOn)})
  for (const joined of alone ? [] : await joinedTo(work.db, matterId))
    await passOn(work, deps, joined.id, {what: told.what, onDay: told.onDay, stands, words: wordsOf(joined.id)})
}

type Passed = Pick<TellingTable, 'what' | 'onDay' | 'stands'> & {words: string}

/** Puts a telling of the leading matter on the page of a joined one, where it stays when that is parted. */
export async function passOn(work: Work, deps: Deps, matterId: string, {what, onDay, stands, words}: Passed) {
  const matter = await matters.locked(work, matterId, null)
  const isOpenResult = stands === 1 && (await resultOf(work.db, matterId)) === undefined
  if (!isOpenResult && (await wasTold(work.db, matterId, words))) return
  const noteId = await addNote(work, deps, matter, {kind: 'told', words, onDay})
  const row = {matterId, noteId, what, way: 'page' as const, onDay, stands: Number(isOpenResult)}
  await tellings.add(work, row, 'told', {unitId: matter.unitId})
  if (matter.toldOn === null) await matters.change(work, matter, {toldOn: onDay}, 'told')
}

/** His answer about the result of a locked matter. @throws Refusal conflict: none was told, or he has answered */
export async function writeHelped(work: Work, matter: MatterTable, helped: Helped): Promise<void> {
  const result = await resultOf(work.db, matter.id)
  if (!result) throw conflict('telling.problem.noResult')
  if (result.helped !== null && result.helped !== 'unreached') throw conflict('telling.problem.asked')
  await tellings.change(work, result, {helped}, 'asked', {unitId: matter.unitId})
}

export async function noteHelped(work: Work, deps: Deps, id: string, given: {helped: Helped; words: string | null}) {
  const matter = await matters.held(work, id, 'keep', null)
  await writeHelped(work, matter, given.helped)
  if (given.words !== null) await addNote(work, deps, matter, {kind: 'note', words: given.words})
}

export async function note(work: Work, deps: Deps, id: string, words: string, uploads: readonly Upload[]) {
  await addNote(work, deps, await matters.held(work, id, 'keep', null), {kind: 'note', words, uploads})
}

/** The result of a matter no longer stands, nor that of those joined to it. */
export async function lapseResultsOf(work: Work, matterId: string): Promise<void> {
  for (const result of await resultsWith(work.db, matterId)) await tellings.update(work, result, {stands: 0})
}

/** A matter that goes to an agency again will have another result. */
export async function lapseResults(work: Work, matterIds: string[]): Promise<void> {
  for (const {matterId} of await overtakenResults(work.db, matterIds)) await lapseResultsOf(work, matterId)
}
