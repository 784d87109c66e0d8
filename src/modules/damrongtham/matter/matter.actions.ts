import type {Deps, NewRow, Tx} from '#core'
import {lockProvince} from '#modules/personnel'
import {
  attachAll,
  type CleanedUpload,
  cleanUploads,
  copyFiles,
  type FileTable,
  removeFile,
  setUncleanAside,
} from '#services/files'
import {newReceiptCode, receiptHash} from '#services/portal'
import {fiscalYearOf, searchText} from '#thai'
import type {Upload} from '#web'
import {addBars, barMentioned} from '../concern/concern.actions.ts'
import type {Bar} from '../concern/concern.ts'
import {matters, nextNumber, notes, petitioners} from './matter.store.ts'
import {matterSubject, noteSubject} from './matter.ts'
import {type Identity, isUnknown, petitionerSubject, sealedIdentity} from './petitioner.ts'
import type {MatterTable, NoteTable} from './tables.ts'

export type Entry = Omit<NewRow<'matter'>, 'fiscalYear' | 'number' | 'state' | 'searchText'> & {number?: number}

/** Builds a matter's `searchText` column. Update that column whenever `title`, `what` or `spot` changes. */
export const searchTextOf = ({title, what, spot}: Pick<Entry, 'title' | 'what' | 'spot'>): string =>
  searchText(title, spot ?? '', what.slice(0, 2000))

/**
 * Creates a matter under the next number of its fiscal year, unless `entry` has a number. The caller must check
 * permission first. The people in `concerns` are barred from the matter immediately; if `concerns` is null, the people
 * mentioned in its text are barred.
 * @returns the matter and its receipt code, of which only a hash is stored
 */
export async function beginMatter(
  tx: Tx,
  {keys}: Pick<Deps, 'keys'>,
  entry: Entry,
  {
    identity = null,
    uploads = [],
    code = newReceiptCode(),
    concerns = null,
  }: {identity?: Identity | null; uploads?: readonly Upload[]; code?: string; concerns?: Bar[] | null} = {},
): Promise<{matter: MatterTable; code: string}> {
  const {unitId} = entry
  await lockProvince(tx.db, unitId)
  const fiscalYear = fiscalYearOf(entry.receivedOn)
  const number = entry.number ?? (await nextNumber(tx.db, unitId, fiscalYear))
  const id = await matters.add(
    tx,
    null,
    {
      ...entry,
      fiscalYear,
      number,
      state: 'new',
      searchText: searchTextOf(entry),
      concernAskedOn: concerns && tx.today,
    },
    'received',
  )
  if (concerns) await addBars(tx, {id, unitId}, concerns)
  else await barMentioned(tx, {id, unitId}, `${entry.title}\n${entry.what}`)
  await petitioners.insert(tx, {
    matterId: id,
    receiptHash: receiptHash(keys, code),
    ...(identity && sealedIdentity(keys, id, identity)),
  })
  const open = isUnknown(entry) ? await sealUnclean(tx, keys, id, await cleanUploads(uploads)) : uploads
  await attachAll(tx, open, {subject: matterSubject, subjectId: id, unitId, sealWith: keys})
  return {matter: await matters.locked(tx, id, null), code}
}

/**
 * Stores the uploads whose metadata could not be removed with the petitioner's sealed files.
 * @returns the remaining uploads, which may be attached to the matter
 */
export const sealUnclean = (tx: Tx, keys: Deps['keys'], matterId: string, files: readonly CleanedUpload[]) =>
  setUncleanAside(tx, files, {subject: petitionerSubject, subjectId: matterId, sealWith: keys})

type Note = Pick<NoteTable, 'kind' | 'words'> & {onDay?: string; uploads?: readonly Upload[]}

/** Adds a note to a matter. The caller must have locked the matter. */
export async function addNote(
  tx: Tx,
  {keys}: Pick<Deps, 'keys'>,
  {id, unitId}: MatterTable,
  note: Note,
): Promise<string> {
  const {kind, words: text, onDay = tx.today, uploads = []} = note
  const subjectId = await notes.add(tx, {matterId: id, kind, onDay, words: text}, 'noted', {unitId})
  if (kind === 'added') await barMentioned(tx, {id, unitId}, text)
  await attachAll(tx, uploads, {subject: noteSubject, subjectId, unitId, sealWith: keys})
  return subjectId
}

/** Moves the text and files of a withdrawn entry into an internal note, because the audit trail stores neither. */
export async function noteFormerText(
  tx: Tx,
  deps: Pick<Deps, 'keys'>,
  matter: MatterTable,
  text: string,
  files: FileTable[] = [],
) {
  const subjectId = await addNote(tx, deps, matter, {kind: 'mistaken', words: text})
  await copyFiles(tx, deps.keys, files, {subject: noteSubject, subjectId, unitId: matter.unitId})
  for (const {id} of files) await removeFile(tx, id)
}

/** Locks a matter for a change of one of its entries. @throws Refusal not-found; forbidden; conflict */
export const editableMatter = (tx: Tx, id: string, version: number | null) =>
  matters.lockForUpdate(tx, id, 'edit', version)
