// Files sent together with a form, none of which is stored twice.
import {createHash} from 'node:crypto'
import type {Deps, Tx} from '#core'
import type {Upload} from '#web'
import {fileName, type NewFile, storeFile, wholeFile} from './file.actions.ts'
import {filesOfRecords} from './file.store.ts'
import type {FileTable} from './tables.ts'

/** `earlier`: other records of the same subject that belong to the same matter. */
type Owner = {subject: string; subjectId: string; unitId: string | null; earlier?: readonly string[]} & Pick<
  NewFile,
  'sealWith' | 'category'
>

/** How many files were stored, and the names of those that were there already. */
export type Attached = {kept: number; repeated: string[]}

/**
 * Stores the files of a record, all or none. Files with content that is there already are skipped.
 * @throws Refusal invalid at `files`: too large, or not an accepted type
 */
export async function attachAll(
  tx: Tx,
  uploads: readonly Upload[],
  {earlier = [], ...owner}: Owner,
): Promise<Attached> {
  const known = uploads.length > 0 ? await filesOfRecords(tx.db, owner.subject, [owner.subjectId, ...earlier]) : []
  const there = new Set(known.map(({sha256}) => sha256))
  // the stored hash of an encrypted file is not that of its content
  for (const {id, sealed, size} of known) {
    if (!owner.sealWith || !sealed || !uploads.some(({bytes}) => bytes.length === size)) continue
    const content = await wholeFile({db: tx.db, keys: owner.sealWith}, id).catch(() => null)
    if (content) there.add(createHash('sha256').update(content).digest('hex'))
  }
  const attached: Attached = {kept: 0, repeated: []}
  for (const {name, bytes} of uploads) {
    const sha256 = createHash('sha256').update(bytes).digest('hex')
    if (there.has(sha256)) {
      attached.repeated.push(name)
      continue
    }
    there.add(sha256)
    await storeFile(tx, {...owner, name, bytes, field: 'files'})
    attached.kept += 1
  }
  return attached
}

/** Stored files as if they were sent again, for another record; one at a time in memory. */
export async function* uploadsFrom(
  deps: Pick<Deps, 'db' | 'keys'>,
  files: readonly FileTable[],
): AsyncIterable<Upload> {
  for (const file of files)
    yield {field: 'files', name: fileName(deps, file), bytes: Buffer.from((await wholeFile(deps, file.id)).buffer)}
}

/** The message after sending, which mentions files that were there already. */
export const attachedFlash = (key: string, {repeated}: Attached) =>
  repeated.length > 0 ? {key: `${key}Repeated`, values: {names: repeated.join(', '), count: repeated.length}} : {key}

/** The uploaded files of the field. */
export const uploadsOf = (uploads: readonly Upload[], field = 'files'): Upload[] =>
  uploads.filter((upload) => upload.field === field)
