import type {z} from 'zod'
import type {Reader} from '../../platform/db/database.ts'
import {keepIssued} from '../../platform/documents/index.ts'
import type {Upload} from '../../platform/http/context.ts'
import {conflict, invalid, type Problem} from '../../platform/refusal.ts'
import type {Parts} from '../../platform/slice.ts'
import {searchText} from '../../platform/thai/search-key.ts'
import type {Work} from '../../platform/work.ts'
import {addNote} from '../matter/matter.actions.ts'
import {matters, petitionerOf} from '../matter/matter.store.ts'
import {identityOf} from '../matter/petitioner.ts'
import type {MatterTable} from '../matter/tables.ts'
import {tellDoor} from '../tell/tell.door.ts'
import {tellingLetter} from './letter.ts'
import {joinedTo, notesOfKind, overtakenResults, resultOf, tellings} from './telling.store.ts'
import {type Helped, type TellingTable, tellable, type tellingInput, thai, type Way, ways} from './telling.ts'

/** The ways by which he can be reached. The page counts only for one who said that he would look there. */
export async function waysTo({keys, clock}: Parts, db: Reader, matter: MatterTable): Promise<Way[]> {
  const identity = identityOf(keys, await petitionerOf(db, matter.id))
  const reaches = {
    phone: Boolean(identity?.phone),
    letter: Boolean(identity?.address),
    page: matter.replyWay === 'page' && (await tellDoor.isOpen({db, clock})),
    'in-person': true,
  }
  return ways.filter((way) => reaches[way])
}

/** Whether he, or anybody whose matter is joined to his, has heard these words. */
export async function wasTold(db: Reader, matterId: string, words: string): Promise<boolean> {
  const ids = [matterId, ...(await joinedTo(db, matterId)).map(({id}) => id)]
  return (await notesOfKind(db, ids, ['told'])).some((note) => searchText(note.words) === searchText(words))
}

export const problemIf = (field: string, key: string, isSo: boolean): Problem[] =>
  isSo ? [{field, message: {key}}] : []

/** @throws Refusal not-found; forbidden; conflict; invalid */
export async function tell(work: Work, parts: Parts, id: string, given: z.output<typeof tellingInput>): Promise<void> {
  const {what, way, letter, version} = given
  const matter = await matters.held(work, id, 'keep', version)
  const hasResult = (await resultOf(work.db, id)) !== undefined
  if (!tellable(matter, hasResult).includes(what))
    throw conflict(`telling.problem.${matter.state === 'joined' ? 'joined' : hasResult ? 'hasResult' : 'unchecked'}`)
  // free words could give away the answer that waits for its check
  const words = matter.state === 'answered' ? thai('telling.usual.answered') : (given.words ?? '')
  const onDay = way === 'page' ? work.today : given.onDay
  const problems = [
    ...problemIf('way', 'telling.problem.way', !(await waysTo(parts, work.db, matter)).includes(way)),
    ...problemIf(
      'onDay',
      'telling.problem.day',
      onDay > work.today || (onDay < matter.receivedOn && onDay < work.today),
    ),
    ...problemIf('words', 'form.required', words === ''),
  ]
  if (problems.length > 0) throw invalid(problems)
  if (await wasTold(work.db, id, words)) throw conflict('telling.problem.twice')
  await writeTelling(work, parts, matter, {what, way, onDay, words, letter: way === 'letter' ? letter : null})
}

type Told = Pick<TellingTable, 'what' | 'way' | 'onDay'> & {words: string; letter?: string | null}

/** Of a locked matter. It counts for all that are joined to it. */
export async function writeTelling(work: Work, parts: Parts, matter: MatterTable, {words, ...told}: Told) {
  const {id: matterId, unitId} = matter
  const noteId = await addNote(work, parts, matter, {kind: 'told', words, onDay: told.onDay})
  const stands = Number(told.what === 'result')
  const id = await tellings.add(work, {...told, matterId, noteId, stands}, 'told', {unitId})
  if (told.way === 'letter') await keepIssued(work, parts, tellingLetter, id, {on: told.onDay})
  const first = (toldOn: string | null) => (toldOn !== null && toldOn < told.onDay ? toldOn : told.onDay)
  // its version moves on in any case, so that a second tab is told
  await matters.update(work, await matters.locked(work, matterId, null), {toldOn: first(matter.toldOn)})
  for (const joined of await joinedTo(work.db, matterId))
    if (joined.toldOn === null)
      await matters.change(work, await matters.locked(work, joined.id, null), {toldOn: told.onDay}, 'told')
}

/** His answer about the result of a locked matter. @throws Refusal conflict: none was told, or he has answered */
export async function writeHelped(work: Work, matter: MatterTable, helped: Helped): Promise<void> {
  const result = await resultOf(work.db, matter.id)
  if (!result) throw conflict('telling.problem.noResult')
  if (result.helped !== null && result.helped !== 'unreached') throw conflict('telling.problem.asked')
  await tellings.change(work, result, {helped}, 'asked', {unitId: matter.unitId})
}

export async function noteHelped(work: Work, parts: Parts, id: string, given: {helped: Helped; words: string | null}) {
  const matter = await matters.held(work, id, 'keep', null)
  await writeHelped(work, matter, given.helped)
  if (given.words !== null) await addNote(work, parts, matter, {kind: 'note', words: given.words})
}

export async function note(work: Work, parts: Parts, id: string, words: string, uploads: readonly Upload[]) {
  await addNote(work, parts, await matters.held(work, id, 'keep', null), {kind: 'note', words, uploads})
}

/** A matter that goes to an agency again will have another result. */
export async function lapseResults(work: Work, matterIds: string[]): Promise<void> {
  for (const result of await overtakenResults(work.db, matterIds)) await tellings.update(work, result, {stands: 0})
}
