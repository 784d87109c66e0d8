import type {Deps, NewRow, Tx} from '#core'
import {lockProvince} from '#modules/personnel'
import {
  attachUploads,
  type CleanedUpload,
  copyFiles,
  type FileTable,
  quarantineFilesWithMetadata,
  removeFile,
  stripUploadMetadata,
} from '#services/files'
import {hashReceiptCode, newReceiptCode} from '#services/portal'
import {buildNormalisedSearchText, fiscalYearOf} from '#thai'
import type {Upload} from '#web'
import {barMentionedPeople, barPeopleFromMatter} from '../concern/concern.actions.ts'
import type {MatterAccessBar} from '../concern/concern.ts'
import {matterNotes, matters, nextMatterNumber, petitioners} from './matter.store.ts'
import {matterNoteSubject, matterSubject} from './matter.ts'
import {
  encryptPetitionerIdentity,
  isProtectedPetitioner,
  type PetitionerIdentity,
  petitionerSubject,
} from './petitioner.ts'
import type {MatterNoteTable, MatterTable} from './tables.ts'

export type NewMatter = Omit<NewRow<'matter'>, 'fiscalYear' | 'number' | 'state' | 'searchText'> & {number?: number}

/** Builds a matter's `searchText` column. Update that column whenever `title`, `what` or `spot` changes. */
export const buildMatterSearchText = ({title, what, spot}: Pick<NewMatter, 'title' | 'what' | 'spot'>): string =>
  buildNormalisedSearchText(title, spot ?? '', what.slice(0, 2000))

/**
 * Creates a matter under the next number of its fiscal year, unless `entry` has a number. The caller must check
 * permission first. The people in `concerns` are barred from the matter immediately; if `concerns` is null, the people
 * mentioned in its text are barred.
 * @returns the matter and its receipt code, of which only a hash is stored
 */
export async function createMatter(
  tx: Tx,
  {keys}: Pick<Deps, 'keys'>,
  entry: NewMatter,
  {
    identity = null,
    uploads = [],
    code = newReceiptCode(),
    concerns = null,
  }: {
    identity?: PetitionerIdentity | null
    uploads?: readonly Upload[]
    code?: string
    concerns?: MatterAccessBar[] | null
  } = {},
): Promise<{matter: MatterTable; code: string}> {
  const {unitId} = entry
  await lockProvince(tx.db, unitId)
  const fiscalYear = fiscalYearOf(entry.receivedOn)
  const number = entry.number ?? (await nextMatterNumber(tx.db, unitId, fiscalYear))
  const id = await matters.add(
    tx,
    null,
    {
      ...entry,
      fiscalYear,
      number,
      state: 'new',
      searchText: buildMatterSearchText(entry),
      concernAskedOn: concerns && tx.today,
    },
    'received',
  )
  if (concerns) await barPeopleFromMatter(tx, {id, unitId}, concerns)
  else await barMentionedPeople(tx, {id, unitId}, `${entry.title}\n${entry.what}`)
  await petitioners.insert(tx, {
    matterId: id,
    receiptHash: hashReceiptCode(keys, code),
    ...(identity && encryptPetitionerIdentity(keys, id, identity)),
  })
  const open = isProtectedPetitioner(entry)
    ? await quarantineMatterUploads(tx, keys, id, await stripUploadMetadata(uploads))
    : uploads
  await attachUploads(tx, open, {subject: matterSubject, subjectId: id, unitId, sealWith: keys})
  return {matter: await matters.locked(tx, id, null), code}
}

/**
 * Sets aside the uploads whose metadata could not be removed. They are stored encrypted among the petitioner's
 * confidential files.
 * @returns the remaining uploads, which may be attached to the matter
 */
export const quarantineMatterUploads = (
  tx: Tx,
  keys: Deps['keys'],
  matterId: string,
  files: readonly CleanedUpload[],
) => quarantineFilesWithMetadata(tx, files, {subject: petitionerSubject, subjectId: matterId, sealWith: keys})

type Note = Pick<MatterNoteTable, 'kind' | 'words'> & {onDay?: string; uploads?: readonly Upload[]}

/** Adds a note to a matter. The caller must have locked the matter. */
export async function addMatterNote(
  tx: Tx,
  {keys}: Pick<Deps, 'keys'>,
  {id, unitId}: MatterTable,
  note: Note,
): Promise<string> {
  const {kind, words: text, onDay = tx.today, uploads = []} = note
  const subjectId = await matterNotes.add(tx, {matterId: id, kind, onDay, words: text}, 'noted', {unitId})
  if (kind === 'added') await barMentionedPeople(tx, {id, unitId}, text)
  await attachUploads(tx, uploads, {subject: matterNoteSubject, subjectId, unitId, sealWith: keys})
  return subjectId
}

/** Moves the text and files of a withdrawn entry into an internal note, because the audit trail stores neither. */
export async function saveFormerTextAsNote(
  tx: Tx,
  deps: Pick<Deps, 'keys'>,
  matter: MatterTable,
  text: string,
  files: FileTable[] = [],
) {
  const subjectId = await addMatterNote(tx, deps, matter, {kind: 'mistaken', words: text})
  await copyFiles(tx, deps.keys, files, {subject: matterNoteSubject, subjectId, unitId: matter.unitId})
  for (const {id} of files) await removeFile(tx, id)
}

/** Locks a matter for a change of one of its entries. @throws Refusal not-found; forbidden; conflict */
export const lockEditableMatter = (tx: Tx, id: string, version: number | null) =>
  matters.lockForUpdate(tx, id, 'edit', version)
