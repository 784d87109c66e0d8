// Combines text, PDFs and pictures into one PDF, called a book. Uploaded files are opened only in a worker thread with
// time and memory limits.
import {Refusal} from '#lib'
import type {PublishableKind} from '#lib/file-kinds'
import {createWorkerQueue, runInWorker} from '#lib/sheets'
import type {CombinedPdfDefinition, PdfInspectionResult, PdfSection, PdfStampTexts, UnstampedPdf} from './book.ts'
import type {ImportedPdfOrPicture} from './examine.ts'
import {type FlowPages, flowLimits} from './flow/flow.ts'
import type {PdfWorkerTask} from './pdf.worker.ts'
import {pdfWorkerLimits, pdfWorkerUrl} from './pdf-thread.ts'
import type {PublicCopy} from './public-copy/findings.ts'

export type {
  CombinedPdfDefinition,
  PdfInspectionResult,
  PdfParagraph,
  PdfSection,
  PdfStampTexts,
  UnstampedPdf,
} from './book.ts'
export {type ConversionFailure, convertToPdf, listMissingLibreOfficeComponents} from './convert.ts'
export type {TextStyle} from './text-outline.ts'
export type {FlowPages, ImportedPdfOrPicture}

/** Loads the fonts, which takes too long for the thread that serves pages. */
export const loadTextOutlines = () => import('./text-outline.ts')

/**
 * Extracts the page count and text of each file in a worker thread. A file that crashes the thread counts as broken,
 * and the remaining files get a new thread.
 */
export async function examineFilesForCombinedPdf(
  files: readonly ImportedPdfOrPicture[],
  limits: Partial<typeof pdfWorkerLimits> = {},
): Promise<PdfInspectionResult[]> {
  const found: PdfInspectionResult[] = []
  while (found.length < files.length) {
    let hasBegun = false
    const note = (piece: PdfInspectionResult | 'begun') => {
      if (piece === 'begun') hasBegun = true
      else found.push(piece)
    }
    const task = {foreign: files.slice(found.length)} satisfies PdfWorkerTask
    await runInWorker(pdfWorkerUrl, task, note, {...pdfWorkerLimits, ...limits}).catch((error: unknown) => {
      // A thread that failed to start does not mean that the file is broken.
      if (!hasBegun) throw error
      found.push({outcome: 'broken'})
    })
  }
  return found.slice(0, files.length)
}

/** Makes the public copy of a file in a worker thread. A file that exceeds the thread's limits counts as unreadable. */
export const makePublicCopyInWorker = (publicFile: Uint8Array, kind: PublishableKind): Promise<PublicCopy> =>
  runInWorker<PdfWorkerTask, never, PublicCopy>(pdfWorkerUrl, {publicFile, kind}, undefined, pdfWorkerLimits).catch(
    (error: unknown) => {
      if (!(error instanceof Refusal)) throw error
      return {obstacles: [{cause: 'unreadable', place: ''}]}
    },
  )

/** A reader must not wait behind an import or a book. */
const runForReader = createWorkerQueue()
const maxWaitingReaders = 40
let waitingReaders = 0
let lastReading: Promise<unknown> = Promise.resolve()

/**
 * Reads the visible text of a file in a worker thread. A file is loaded only in its turn, and has no text if it exceeds
 * the limits. Returns null if too many files are waiting.
 */
export async function readFlowInWorker(
  kind: 'pdf' | 'docx',
  load: () => Promise<Uint8Array | null>,
): Promise<FlowPages | null> {
  if (waitingReaders >= maxWaitingReaders) return null
  waitingReaders += 1
  const reading = lastReading.then(async () => {
    const flowFile = await load()
    if (!flowFile || flowFile.length > flowLimits.megabytes * 1024 * 1024) return []
    return runForReader<PdfWorkerTask, never, FlowPages>(
      pdfWorkerUrl,
      {flowFile, kind},
      undefined,
      pdfWorkerLimits,
    ).catch(() => [])
  })
  lastReading = Promise.allSettled([reading]).then(() => (waitingReaders -= 1))
  return reading
}

/** Counts the pages that each section's content takes in a book. */
export const countPdfSectionPagesInWorker = (contents: PdfSection['content'][]): Promise<number[]> =>
  runInWorker<PdfWorkerTask, never, number[]>(pdfWorkerUrl, {contents}, undefined, pdfWorkerLimits)

/**
 * Builds a combined PDF in a worker thread. The buffers of `files` are transferred to the thread, so each file needs
 * its own buffer.
 * @throws Refusal too-large
 */
export function buildCombinedPdfInWorker(
  book: CombinedPdfDefinition,
  files: Uint8Array[],
  progress = (_done: number) => {},
): Promise<UnstampedPdf> {
  const handed = files.map(({buffer}) => buffer as ArrayBuffer)
  return runInWorker(pdfWorkerUrl, {book, files} satisfies PdfWorkerTask, progress, {...pdfWorkerLimits, handed})
}

/**
 * Completes one copy of a combined PDF by adding that copy's stamp texts. Returns two chunks to be sent in order: the
 * body that all copies share, and this copy's stamps with the PDF trailer.
 */
export async function buildStampedPdfCopy(
  {body, ...bound}: UnstampedPdf,
  stamps: PdfStampTexts,
): Promise<Uint8Array[]> {
  return [
    body,
    await runInWorker<PdfWorkerTask, never, Uint8Array>(pdfWorkerUrl, {bound, stamps}, undefined, pdfWorkerLimits),
  ]
}
