// Combines text, PDFs and pictures into one PDF, called a book. Uploaded files are opened only in a worker thread with
// time and memory limits.
import {inWorker} from '#lib/sheets'
import type {Book, BoundBook, Examined, Section, Stamps} from './book.ts'
import type {Foreign} from './examine.ts'
import type {Task} from './pdf.worker.ts'
import {bounds, worker} from './pdf-thread.ts'

export type {Block, Book, BoundBook, Examined, Section, Stamps} from './book.ts'
export {convertToPdf, missingOfficeParts, type NotConverted} from './convert.ts'
export type {Foreign}

/**
 * Extracts the page count and text of each file in a worker thread. A file that crashes the thread counts as broken,
 * and the remaining files get a new thread.
 */
export async function examine(files: readonly Foreign[], limits: Partial<typeof bounds> = {}): Promise<Examined[]> {
  const found: Examined[] = []
  while (found.length < files.length) {
    let hasBegun = false
    const note = (piece: Examined | 'begun') => {
      if (piece === 'begun') hasBegun = true
      else found.push(piece)
    }
    const task = {foreign: files.slice(found.length)} satisfies Task
    await inWorker(worker, task, note, {...bounds, ...limits}).catch((error: unknown) => {
      // A thread that failed to start does not mean that the file is broken.
      if (!hasBegun) throw error
      found.push({outcome: 'broken'})
    })
  }
  return found.slice(0, files.length)
}

/** Counts the pages that each section's content takes in a book. */
export const countPages = (contents: Section['content'][]): Promise<number[]> =>
  inWorker<Task, never, number[]>(worker, {contents}, undefined, bounds)

/**
 * Builds a combined PDF in a worker thread. The buffers of `files` are transferred to the thread, so each file needs
 * its own buffer.
 * @throws Refusal too-large
 */
export function bindBook(book: Book, files: Uint8Array[], progress = (_done: number) => {}): Promise<BoundBook> {
  const handed = files.map(({buffer}) => buffer as ArrayBuffer)
  return inWorker(worker, {book, files} satisfies Task, progress, {...bounds, handed})
}

/** Completes one copy of a book with its stamps. Returns the PDF as chunks: the shared body and this copy's ending. */
export async function copyOf({body, ...bound}: BoundBook, stamps: Stamps): Promise<Uint8Array[]> {
  return [body, await inWorker<Task, never, Uint8Array>(worker, {bound, stamps}, undefined, bounds)]
}
