// The one way in which an uploaded file reaches visitors without an account. The original stays internal. Its public
// copy is stored as its rendition, so it has the same id and is deleted with it.
import {type Deps, type Reader, type Tx, yieldToEventLoop} from '#core'
import {
  conflict,
  createWholeContentQueue,
  encryptBytes,
  type FileContent,
  type Message,
  orNotFound,
  storeTemporarily,
} from '#lib'
import {detectFileKind, findPublishableKind, publishableKinds} from '#lib/file-kinds'
import {findNationalIds, maskNationalId} from '#thai'
import type {Upload} from '#web'
import {chunkEncryptionContext} from './file.actions.ts'
import {
  addRendition,
  deleteRendition,
  type FileConversionMetadata,
  insertFileChunk,
  loadRenditions,
} from './file.store.ts'
import type {FileTable} from './tables.ts'

/**
 * The copies of some files, by the hash of the original. Nothing may be published while there are `problems`, or before
 * a person has answered the `questions`.
 */
export type PublicCopies = {contents: Map<string, FileContent>; problems: Message[]; questions: Message[]}

type Original = Pick<Upload, 'name' | 'content'>

async function addCopy(copies: PublicCopies, original: Original): Promise<void> {
  const known = await detectFileKind(original.name, original.content, publishableKinds)
  if (!known.ok) return void copies.problems.push(known.problem)
  const {name, mediaType} = known
  const {makePublicCopyInWorker} = await import('#lib/pdf')
  const copy = await lendContent(original.content, (bytes) =>
    makePublicCopyInWorker(bytes, orNotFound(findPublishableKind(mediaType))),
  )
  if ('obstacles' in copy) {
    for (const {cause, place} of copy.obstacles)
      copies.problems.push({key: `file.notPublic.${cause}`, values: {name, place: place && ` (${place})`}})
    return
  }
  copies.contents.set(original.content.sha256, await storeTemporarily([copy.bytes]))
  const ids = [...new Set([...findNationalIds(name), ...copy.nationalIds])]
  if (ids[0])
    copies.questions.push({
      key: 'file.hasNationalIds',
      values: {name, count: ids.length, example: maskNationalId(ids[0])},
    })
}

/** A queue of its own, so that a slow inspection does not delay other uploads. */
const lendContent = createWholeContentQueue()

/** Inspects files and makes their public copies. This takes seconds, so it must not run in a transaction. */
export async function preparePublicCopies(
  originals: Iterable<Original> | AsyncIterable<Original>,
): Promise<PublicCopies> {
  const copies: PublicCopies = {contents: new Map(), problems: [], questions: []}
  for await (const original of originals) await addCopy(copies, original)
  return copies
}

/**
 * Stores the public copy of each file.
 * @throws Refusal conflict if a file has no copy
 */
export async function storePublicCopies(
  {db}: Tx,
  {keys}: Pick<Deps, 'keys'>,
  files: readonly FileTable[],
  {contents}: PublicCopies,
): Promise<void> {
  for (const file of files) {
    const content = contents.get(file.sha256)
    if (!content) throw conflict('refusal.changed')
    await deleteRendition(db, file)
    let chunks = 0
    for await (const piece of content.chunks()) {
      const position = file.chunks + chunks++
      const bytes = encryptBytes(keys.file, chunkEncryptionContext(file.id, position), piece)
      await insertFileChunk(db, {fileId: file.id, position, bytes})
      await yieldToEventLoop()
    }
    const {size} = content
    await addRendition(db, {fileId: file.id, outcome: 'public', pages: 0, chunks, size, text: null, searchText: null})
  }
}

export type PublishedFile = {file: FileTable; copy: FileConversionMetadata}

/** Lists those of the files that have a public copy. */
export async function listPublishedFiles(db: Reader, files: readonly FileTable[]): Promise<PublishedFile[]> {
  const renditions = await loadRenditions(db, files)
  return files.flatMap((file) => {
    const copy = renditions.get(file.id)
    return copy?.outcome === 'public' ? {file, copy} : []
  })
}
