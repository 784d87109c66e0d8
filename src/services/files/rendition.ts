// Extracts a stored file's pages and text once. The result, its rendition, is stored so that the page count is the same
// on every server.
import {extname} from 'node:path'
import {type Caller, type Deps, type Tx, transact} from '#core'
import {addMs, conflict, encryptBytes, fileChunkSize, notFound} from '#lib'
import type {ConversionFailure, ImportedPdfOrPicture, PdfInspectionResult} from '#lib/pdf'
import {buildNormalisedSearchText} from '#thai'
import {
  buildFileEventPayload,
  chunkEncryptionContext,
  fileTitleOrName,
  nullIfUnreadable,
  readFileName,
  readWholeFile,
  tryDecryptFileBytes,
} from './file.actions.ts'
import {
  addRendition,
  deleteRendition,
  type FileConversionMetadata,
  insertFileChunk,
  loadRenditions,
  lockFileRow,
  readFileChunk,
} from './file.store.ts'
import type {FileTable} from './tables.ts'

const directKinds: Record<string, ImportedPdfOrPicture['kind']> = {
  'application/pdf': 'pdf',
  'image/jpeg': 'picture',
  'image/png': 'picture',
}

/** Whether the file must be converted to PDF by LibreOffice before it can be shown as pages, which takes seconds. */
export const needsPdfConversion = ({mediaType}: Pick<FileTable, 'mediaType'>): boolean =>
  /officedocument|opendocument|msword|ms-excel|ms-powerpoint|image\/webp/.test(mediaType)

/**
 * Normalises text for searching in files. The Thai vowels sara am and sara aa are treated as equal, because PDFs from
 * Word confuse them.
 */
export const toFileSearchKey = (text: string): string => buildNormalisedSearchText(text).replaceAll('\u0e33', '\u0e32')

export const buildFileSearchText = (file: FileTable, text: string): string =>
  [file.name, fileTitleOrName(file), text].map(toFileSearchKey).join(' ').trim()

type RenderHooks = {
  /**
   * Called in the transaction that stores the pages and text extracted from a file. `isChanged` is true if the pages
   * differ from those of the previous extraction.
   */
  stored?(tx: Tx, file: FileTable, isChanged: boolean): Promise<void>
  progress?(done: number): void
}

const rendersInProgress = new Map<string, Promise<void>>()
const maxBatchBytes = 32 * 1024 * 1024
const maxFailures = 3
const retryAfterMs = {failed: 2 * 60_000, missing: 30 * 60_000}

/**
 * Returns each file's rendition, the stored result of extracting its pages and text. Files without a rendition are
 * processed first.
 */
export async function loadOrCreateFileRenditions(
  deps: Deps,
  caller: Caller,
  files: readonly FileTable[],
  how: RenderHooks = {},
) {
  const known = await loadRenditions(deps.db, files)
  const missing = files.filter(({id}) => !known.has(id))
  if (missing.length === 0) return known
  const batches = splitIntoBatches(missing)
  for (const [at, batch] of batches.entries()) {
    // Waits for any rendering of these files that is in progress, because many users may request the same files at
    // once.
    await Promise.allSettled(batch.map(({id}) => rendersInProgress.get(id)))
    const work = renderBatch(deps, caller, batch, how)
    for (const {id} of batch) rendersInProgress.set(id, work)
    await work.finally(() => {
      for (const {id} of batch) rendersInProgress.delete(id)
    })
    how.progress?.((at + 1) / batches.length)
  }
  return loadRenditions(deps.db, files)
}

/**
 * Renders a file again once its rendition's `retryAt` has passed. The old rendition stays available until it is
 * replaced.
 */
export const retryRendition = (deps: Deps, caller: Caller, file: FileTable, how: RenderHooks) =>
  renderBatch(deps, caller, [file], how, deps.clock.now())

/**
 * Groups files into batches that share a worker thread, because starting a thread takes longer than reading a typical
 * PDF.
 */
function splitIntoBatches(files: readonly FileTable[]): FileTable[][] {
  const batches: FileTable[][] = []
  for (const file of files.filter((each) => !needsPdfConversion(each))) {
    const last = batches.at(-1)
    if (last && last.reduce((sum, {size}) => sum + size, file.size) <= maxBatchBytes) last.push(file)
    else batches.push([file])
  }
  return [...batches, ...files.filter(needsPdfConversion).map((file) => [file])]
}

async function renderBatch(deps: Deps, caller: Caller, batch: FileTable[], {stored}: RenderHooks, dueBy?: string) {
  const isDue = (old?: FileConversionMetadata) => !old || (dueBy && old.retryAt && old.retryAt <= dueBy)
  const known = await loadRenditions(deps.db, batch)
  const sources = new Map<FileTable, Source>()
  for (const file of batch) if (isDue(known.get(file.id))) sources.set(file, await loadSource(deps, file))
  const foreign = [...sources.values()].filter((source) => typeof source !== 'string')
  const results = await (await import('#lib/pdf')).examineFilesForCombinedPdf(foreign)
  for (const [{id}, source] of sources)
    await transact(deps, caller, async (tx) => {
      // The file is reloaded, because it may have been deleted, encrypted or rendered by another process in the
      // meantime.
      const file = await lockFileRow(tx.db, id)
      const old = (await loadRenditions(tx.db, [{id}])).get(id)
      if (!file || !isDue(old)) return
      const reading =
        typeof source === 'string'
          ? buildFailedResult(deps, source, old)
          : buildRenderResult(file, source, results[foreign.indexOf(source)])
      if (old) await deleteRendition(tx.db, file)
      await storeRendition(tx, deps, file, reading)
      const isChanged = old !== undefined && (old.pages !== (reading.pages ?? 0) || reading.outcome === 'converted')
      const {subject, subjectId, unitId} = file
      if (isChanged)
        tx.record({type: 'files.file.read-again', subject, subjectId, unitId, after: buildFileEventPayload(file)})
      await stored?.(tx, file, isChanged)
    })
}

/** A file's content as a PDF or image, or the reason why it could not be converted. */
type Source = ImportedPdfOrPicture | ConversionFailure | 'other'

async function loadSource(deps: Deps, file: FileTable): Promise<Source> {
  const kind = directKinds[file.mediaType]
  const content = async () => (await readWholeFile(deps, file.id).catch(nullIfUnreadable)) ?? new Uint8Array()
  if (kind) return {kind, bytes: await content()}
  if (!needsPdfConversion(file)) return 'other'
  if (!deps.config.libreOffice) return 'missing'
  const extension = extname(readFileName(deps, file)).slice(1).toLowerCase()
  const pdf = await (await import('#lib/pdf')).convertToPdf(deps.config.libreOffice, await content(), extension)
  return typeof pdf === 'string' ? pdf : {kind: 'pdf', bytes: new Uint8Array(pdf)}
}

type RenderResult = Pick<FileConversionMetadata, 'outcome' | 'retryAt' | 'failures'> & {
  pages?: number
  text?: string
  converted?: Uint8Array
}

function buildFailedResult(
  {config, clock}: Deps,
  reason: ConversionFailure | 'other',
  old?: FileConversionMetadata,
): RenderResult {
  if (reason === 'other' || reason === 'unfaithful' || reason === 'linked') return {outcome: reason}
  const failures = (old?.failures ?? 0) + (reason === 'failed' ? 1 : 0)
  if (failures >= maxFailures) return {outcome: 'unfaithful', failures}
  // Mark the file as waiting for conversion to PDF only if LibreOffice is enabled. Users would otherwise wait for pages
  // that never appear.
  const outcome = config.libreOffice ? 'waiting' : 'other'
  return {outcome, failures, retryAt: addMs(clock.now(), retryAfterMs[reason])}
}

/**
 * Matches the error markers that LibreOffice prints in a converted spreadsheet: for a number too wide for its column,
 * or for an unsupported formula or format.
 */
const lostCell = /###|#NAME\?|Err:5\d\d|\bbbbb\b|ดดด ปป/

function buildRenderResult(
  file: FileTable,
  {kind, bytes}: ImportedPdfOrPicture,
  examined: PdfInspectionResult = {outcome: 'broken'},
): RenderResult {
  if (examined.outcome !== 'pages') return {outcome: needsPdfConversion(file) ? 'unfaithful' : examined.outcome}
  const {pages, text, flat} = examined
  if (!needsPdfConversion(file)) return {outcome: kind, pages, text, converted: flat}
  if (/spreadsheet|ms-excel/.test(file.mediaType) && lostCell.test(text)) return {outcome: 'unfaithful'}
  return {outcome: 'converted', pages, text, converted: bytes}
}

async function storeRendition(
  {db}: Tx,
  {keys}: Deps,
  file: FileTable,
  {converted, ...reading}: RenderResult,
): Promise<void> {
  const chunks = Math.ceil((converted?.length ?? 0) / fileChunkSize)
  for (let at = 0; converted && at < chunks; at += 1) {
    const position = file.chunks + at
    const piece = converted.subarray(at * fileChunkSize, (at + 1) * fileChunkSize)
    await insertFileChunk(db, {
      fileId: file.id,
      position,
      bytes: encryptBytes(keys.file, chunkEncryptionContext(file.id, position), piece),
    })
  }
  const text = file.sealed ? null : (reading.text ?? '')
  await addRendition(db, {
    ...reading,
    fileId: file.id,
    pages: reading.pages ?? 0,
    chunks,
    text,
    searchText: text === null ? null : buildFileSearchText(file, text),
  })
}

/**
 * Loads and decrypts the PDF that a file was converted to.
 * @throws Refusal not-found if the file was not converted; conflict if its key is lost
 */
export async function loadConvertedPdf({db, keys}: Pick<Deps, 'db' | 'keys'>, file: FileTable): Promise<Uint8Array> {
  const rendition = (await loadRenditions(db, [file])).get(file.id)
  if (!rendition?.chunks || rendition.outcome === 'public') throw notFound()
  return new Uint8Array(Buffer.concat(await Array.fromAsync(streamRendition({db, keys}, file, rendition))))
}

/**
 * Decrypts the chunks of a rendition.
 * @throws Refusal conflict if its key is lost
 */
export async function* streamRendition(
  {db, keys}: Pick<Deps, 'db' | 'keys'>,
  file: FileTable,
  {chunks}: FileConversionMetadata,
): AsyncGenerator<Buffer> {
  for (let position = file.chunks; position < file.chunks + chunks; position += 1) {
    const stored = await readFileChunk(db, file.id, position)
    const piece = stored && tryDecryptFileBytes(keys, chunkEncryptionContext(file.id, position), stored)
    if (!piece) throw conflict('file.keyLost')
    yield piece
  }
}

/**
 * Loads the PDF or image that shows a file's pages into a dedicated buffer. Returns null if it can no longer be read.
 */
export const loadRenditionBytes = (
  deps: Pick<Deps, 'db' | 'keys'>,
  file: FileTable,
  {outcome}: FileConversionMetadata,
) => (outcome === 'converted' ? loadConvertedPdf(deps, file) : readWholeFile(deps, file.id)).catch(nullIfUnreadable)
