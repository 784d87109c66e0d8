// Extracts a stored file's pages and text once. The result, its rendition, is stored so that the page count is the same
// on every server.
import {extname} from 'node:path'
import {type Caller, type Deps, type Tx, transact} from '#core'
import {addMs, conflict, notFound, sealBytes} from '#lib'
import type {Examined, Foreign, NotConverted} from '#lib/pdf'
import {searchText} from '#thai'
import {
  chunkSize,
  fileEventPayload,
  fileName,
  opened,
  placeOf,
  plainTitle,
  unlessUnreadable,
  wholeFile,
} from './file.actions.ts'
import {
  addChunk,
  addRendition,
  chunkOf,
  deleteRendition,
  lockedFile,
  type Rendition,
  renditionsOf,
} from './file.store.ts'
import type {FileTable} from './tables.ts'

const directKinds: Record<string, Foreign['kind']> = {
  'application/pdf': 'pdf',
  'image/jpeg': 'picture',
  'image/png': 'picture',
}

/** Whether the file must be converted to PDF by LibreOffice before it can be shown as pages, which takes seconds. */
export const isConverted = ({mediaType}: Pick<FileTable, 'mediaType'>): boolean =>
  /officedocument|opendocument|msword|ms-excel|ms-powerpoint|image\/webp/.test(mediaType)

/**
 * Normalises text for searching in files. The Thai vowels sara am and sara aa are treated as equal, because PDFs from
 * Word confuse them.
 */
export const searchKey = (text: string): string => searchText(text).replaceAll('\u0e33', '\u0e32')

export const searchTextOf = (file: FileTable, text: string): string =>
  [file.name, plainTitle(file), text].map(searchKey).join(' ').trim()

type Rendering = {
  /**
   * Runs in the transaction that stores the file's rendition. `isChanged` is true if the pages differ from those of the
   * previous rendition.
   */
  stored?(tx: Tx, file: FileTable, isChanged: boolean): Promise<void>
  progress?(done: number): void
}

const underWay = new Map<string, Promise<void>>()
const bytesAtOnce = 32 * 1024 * 1024
const maxFailures = 3
const retryAfterMs = {failed: 2 * 60_000, missing: 30 * 60_000}

/** The renditions of all these files; those that are missing are made first. */
export async function renderFiles(deps: Deps, caller: Caller, files: readonly FileTable[], how: Rendering = {}) {
  const known = await renditionsOf(deps.db, files)
  const missing = files.filter(({id}) => !known.has(id))
  if (missing.length === 0) return known
  const batches = batchesOf(missing)
  for (const [at, batch] of batches.entries()) {
    // Waits for any rendering of these files that is in progress, because many users may request the same files at
    // once.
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

/**
 * Renders a file again once its rendition's `retryAt` has passed. The old rendition stays available until it is
 * replaced.
 */
export const renderAgain = (deps: Deps, caller: Caller, file: FileTable, how: Rendering) =>
  renderBatch(deps, caller, [file], how, deps.clock.now())

/**
 * Groups files into batches that share a worker thread, because starting a thread takes longer than reading a typical
 * PDF.
 */
function batchesOf(files: readonly FileTable[]): FileTable[][] {
  const batches: FileTable[][] = []
  for (const file of files.filter((each) => !isConverted(each))) {
    const last = batches.at(-1)
    if (last && last.reduce((sum, {size}) => sum + size, file.size) <= bytesAtOnce) last.push(file)
    else batches.push([file])
  }
  return [...batches, ...files.filter(isConverted).map((file) => [file])]
}

async function renderBatch(deps: Deps, caller: Caller, batch: FileTable[], {stored}: Rendering, dueBy?: string) {
  const isDue = (old?: Rendition) => !old || (dueBy && old.retryAt && old.retryAt <= dueBy)
  const known = await renditionsOf(deps.db, batch)
  const sources = new Map<FileTable, Source>()
  for (const file of batch) if (isDue(known.get(file.id))) sources.set(file, await sourceOf(deps, file))
  const foreign = [...sources.values()].filter((source) => typeof source !== 'string')
  const results = await (await import('#lib/pdf')).examine(foreign)
  for (const [{id}, source] of sources)
    await transact(deps, caller, async (tx) => {
      // The file is reloaded, because it may have been deleted, encrypted or rendered by another process in the
      // meantime.
      const file = await lockedFile(tx.db, id)
      const old = (await renditionsOf(tx.db, [{id}])).get(id)
      if (!file || !isDue(old)) return
      const reading =
        typeof source === 'string'
          ? unread(deps, source, old)
          : readingOf(file, source, results[foreign.indexOf(source)])
      if (old) await deleteRendition(tx.db, file)
      await store(tx, deps, file, reading)
      const isChanged = old !== undefined && (old.pages !== (reading.pages ?? 0) || reading.outcome === 'converted')
      const {subject, subjectId, unitId} = file
      if (isChanged)
        tx.record({type: 'files.file.read-again', subject, subjectId, unitId, after: fileEventPayload(file)})
      await stored?.(tx, file, isChanged)
    })
}

/** A file's content as a PDF or image, or the reason why it could not be converted. */
type Source = Foreign | NotConverted | 'other'

async function sourceOf(deps: Deps, file: FileTable): Promise<Source> {
  const kind = directKinds[file.mediaType]
  const content = async () => (await wholeFile(deps, file.id).catch(unlessUnreadable)) ?? new Uint8Array()
  if (kind) return {kind, bytes: await content()}
  if (!isConverted(file)) return 'other'
  if (!deps.config.libreOffice) return 'missing'
  const extension = extname(fileName(deps, file)).slice(1).toLowerCase()
  const pdf = await (await import('#lib/pdf')).convertToPdf(deps.config.libreOffice, await content(), extension)
  return typeof pdf === 'string' ? pdf : {kind: 'pdf', bytes: new Uint8Array(pdf)}
}

type Reading = Pick<Rendition, 'outcome' | 'retryAt' | 'failures'> & {
  pages?: number
  text?: string
  converted?: Uint8Array
}

function unread({config, clock}: Deps, reason: NotConverted | 'other', old?: Rendition): Reading {
  if (reason === 'other' || reason === 'unfaithful' || reason === 'linked') return {outcome: reason}
  const failures = (old?.failures ?? 0) + (reason === 'failed' ? 1 : 0)
  if (failures >= maxFailures) return {outcome: 'unfaithful', failures}
  // If LibreOffice is disabled, the file is not marked as waiting, so that users do not expect pages to appear.
  const outcome = config.libreOffice ? 'waiting' : 'other'
  return {outcome, failures, retryAt: addMs(clock.now(), retryAfterMs[reason])}
}

/** What LibreOffice prints for a number that its column is too narrow for, or a formula or format that it does not know. */
const lostCell = /###|#NAME\?|Err:5\d\d|\bbbbb\b|ดดด ปป/

function readingOf(file: FileTable, {kind, bytes}: Foreign, examined: Examined = {outcome: 'broken'}): Reading {
  if (examined.outcome !== 'pages') return {outcome: isConverted(file) ? 'unfaithful' : examined.outcome}
  const {pages, text, flat} = examined
  if (!isConverted(file)) return {outcome: kind, pages, text, converted: flat}
  if (/spreadsheet|ms-excel/.test(file.mediaType) && lostCell.test(text)) return {outcome: 'unfaithful'}
  return {outcome: 'converted', pages, text, converted: bytes}
}

async function store({db}: Tx, {keys}: Deps, file: FileTable, {converted, ...reading}: Reading): Promise<void> {
  const chunks = Math.ceil((converted?.length ?? 0) / chunkSize)
  for (let at = 0; converted && at < chunks; at += 1) {
    const position = file.chunks + at
    const piece = converted.subarray(at * chunkSize, (at + 1) * chunkSize)
    await addChunk(db, {fileId: file.id, position, bytes: sealBytes(keys.file, placeOf(file.id, position), piece)})
  }
  const text = file.sealed ? null : (reading.text ?? '')
  await addRendition(db, {
    ...reading,
    fileId: file.id,
    pages: reading.pages ?? 0,
    chunks,
    text,
    searchText: text === null ? null : searchTextOf(file, text),
  })
}

/**
 * Loads and decrypts the PDF that a file was converted to.
 * @throws Refusal not-found if the file was not converted; conflict if its key is lost
 */
export async function convertedPdf({db, keys}: Pick<Deps, 'db' | 'keys'>, file: FileTable): Promise<Uint8Array> {
  const rendition = (await renditionsOf(db, [file])).get(file.id)
  if (!rendition?.chunks) throw notFound()
  const pieces: Buffer[] = []
  for (let position = file.chunks; position < file.chunks + rendition.chunks; position += 1) {
    const stored = await chunkOf(db, file.id, position)
    const piece = stored && opened(keys, placeOf(file.id, position), stored)
    if (!piece) throw conflict('file.keyLost')
    pieces.push(piece)
  }
  return new Uint8Array(Buffer.concat(pieces))
}

/**
 * Loads the PDF or image that shows a file's pages into a dedicated buffer. Returns null if it can no longer be read.
 */
export const pagesOf = (deps: Pick<Deps, 'db' | 'keys'>, file: FileTable, {outcome}: Rendition) =>
  (outcome === 'converted' ? convertedPdf(deps, file) : wholeFile(deps, file.id)).catch(unlessUnreadable)
