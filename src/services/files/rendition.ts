// Reads a stored file once for its pages and its text. The result is stored, so that its pages count the same on every server.
import {extname} from 'node:path'
import {type Caller, type Deps, type Tx, transact} from '#core'
import {conflict, notFound, sealBytes} from '#lib'
import type {Examined, Foreign} from '#lib/pdf'
import {searchText} from '#thai'
import {chunkSize, fileName, opened, placeOf, plainTitle, unlessUnreadable, wholeFile} from './file.actions.ts'
import {addChunk, addRendition, chunkOf, lockedFile, type Rendition, renditionsOf} from './file.store.ts'
import type {FileTable} from './tables.ts'

const directKinds: Record<string, Foreign['kind']> = {
  'application/pdf': 'pdf',
  'image/jpeg': 'picture',
  'image/png': 'picture',
}

/** Whether only LibreOffice can make pages of it, which takes seconds. */
export const isConverted = ({mediaType}: Pick<FileTable, 'mediaType'>): boolean =>
  /officedocument|opendocument|image\/webp/.test(mediaType)

/** Word's PDFs confuse sara am and sara aa, so the search in files does not tell them apart. */
export const searchKey = (text: string): string => searchText(text).replaceAll('\u0e33', '\u0e32')

export const searchTextOf = (file: FileTable, text: string): string =>
  [file.name, plainTitle(file), text].map(searchKey).join(' ').trim()

type Rendering = {
  /** Runs in the transaction that stores the file's rendition. */
  stored?(tx: Tx, file: FileTable): Promise<void>
  progress?(done: number): void
}

const underWay = new Map<string, Promise<void>>()
const bytesAtOnce = 32 * 1024 * 1024

/** The renditions of all these files; those that are missing are made first. */
export async function renderFiles(deps: Deps, caller: Caller, files: readonly FileTable[], how: Rendering = {}) {
  const known = await renditionsOf(deps.db, files)
  const missing = files.filter(({id}) => !known.has(id))
  if (missing.length === 0) return known
  const batches = batchesOf(missing)
  for (const [at, batch] of batches.entries()) {
    // many readers may ask for the same files at once
    await Promise.allSettled(batch.map(({id}) => underWay.get(id)))
    const work = renderBatch(deps, caller, batch, how)
    for (const {id} of batch) underWay.set(id, work)
    await work.finally(() => {
      for (const {id} of batch) underWay.delete(id)
    })
    how.progress?.((at + 1) / batches.length)
  }
  return renditionsOf(deps.db, files)
}

/** Starting a thread takes longer than reading a usual PDF, so several share one. */
function batchesOf(files: readonly FileTable[]): FileTable[][] {
  const batches: FileTable[][] = []
  for (const file of files.filter((each) => !isConverted(each))) {
    const last = batches.at(-1)
    if (last && last.reduce((sum, {size}) => sum + size, file.size) <= bytesAtOnce) last.push(file)
    else batches.push([file])
  }
  return [...batches, ...files.filter(isConverted).map((file) => [file])]
}

async function renderBatch(deps: Deps, caller: Caller, batch: FileTable[], {stored}: Rendering): Promise<void> {
  const known = await renditionsOf(deps.db, batch)
  const files = batch.filter(({id}) => !known.has(id))
  const foreign = new Map<FileTable, Foreign>()
  for (const file of files) {
    const each = await foreignOf(deps, file)
    if (each) foreign.set(file, each)
  }
  const results = await (await import('#lib/pdf')).examine([...foreign.values()])
  const examined = new Map([...foreign.keys()].map((file, at) => [file, results[at]]))
  for (const file of files)
    await transact(deps, caller, async (tx) => {
      // it may have been deleted, encrypted or read elsewhere meanwhile
      const now = await lockedFile(tx.db, file.id)
      if (!now || (await renditionsOf(tx.db, [file])).size > 0) return
      await store(tx, deps, now, foreign.get(file), examined.get(file))
      await stored?.(tx, now)
    })
}

/** The file as a PDF or picture; null if it cannot be had as one. */
async function foreignOf(deps: Deps, file: FileTable): Promise<Foreign | null> {
  const kind = directKinds[file.mediaType]
  const {libreOffice} = deps.config
  if (!kind && !(libreOffice && isConverted(file))) return null
  const bytes = await wholeFile(deps, file.id).catch(unlessUnreadable)
  if (kind) return {kind, bytes: bytes ?? new Uint8Array()}
  if (!bytes || !libreOffice) return null
  const extension = extname(fileName(deps, file)).slice(1).toLowerCase()
  const pdf = await (await import('#lib/pdf')).convertToPdf(libreOffice, bytes, extension)
  return pdf && {kind: 'pdf', bytes: new Uint8Array(pdf)}
}

async function store({db}: Tx, {keys}: Deps, file: FileTable, foreign?: Foreign, examined?: Examined): Promise<void> {
  const read = examined?.outcome === 'pages' ? examined : null
  const converted = read && isConverted(file) ? foreign?.bytes : undefined
  const chunks = Math.ceil((converted?.length ?? 0) / chunkSize)
  for (let at = 0; converted && at < chunks; at += 1) {
    const position = file.chunks + at
    const piece = converted.subarray(at * chunkSize, (at + 1) * chunkSize)
    await addChunk(db, {fileId: file.id, position, bytes: sealBytes(keys.file, placeOf(file.id, position), piece)})
  }
  const text = file.sealed ? null : (read?.text ?? '')
  await addRendition(db, {
    fileId: file.id,
    outcome: outcomeOf(file, examined),
    pages: read?.pages ?? 0,
    chunks,
    text,
    searchText: text === null ? null : searchTextOf(file, text),
  })
}

function outcomeOf(file: FileTable, examined?: Examined): Rendition['outcome'] {
  const kind = directKinds[file.mediaType]
  if (examined?.outcome === 'pages') return kind ?? 'converted'
  return kind && examined ? examined.outcome : 'other'
}

/** @throws Refusal not-found: the file was not converted; conflict: its key is lost */
export async function convertedPdf({db, keys}: Pick<Deps, 'db' | 'keys'>, file: FileTable): Promise<Uint8Array> {
  const rendition = (await renditionsOf(db, [file])).get(file.id)
  if (rendition?.outcome !== 'converted') throw notFound()
  const pieces: Buffer[] = []
  for (let position = file.chunks; position < file.chunks + rendition.chunks; position += 1) {
    const stored = await chunkOf(db, file.id, position)
    const piece = stored && opened(keys, placeOf(file.id, position), stored)
    if (!piece) throw conflict('file.keyLost')
    pieces.push(piece)
  }
  return new Uint8Array(Buffer.concat(pieces))
}

/** The bytes that show the file's pages, in memory of their own; null if they can no longer be read. */
export const pagesOf = (deps: Pick<Deps, 'db' | 'keys'>, file: FileTable, {outcome}: Rendition) =>
  (outcome === 'converted' ? convertedPdf(deps, file) : wholeFile(deps, file.id)).catch(unlessUnreadable)
