// Binds text, PDFs and pictures into one book. Foreign files are opened only in a thread, under limits of time and memory.
import {inWorker} from '#lib/sheets'
import type {Book, BoundBook, Examined, Section, Stamps} from './book.ts'
import type {Foreign} from './examine.ts'
import type {Task} from './pdf.worker.ts'
import {bounds, worker} from './pdf-thread.ts'

export type {Block, Book, BoundBook, Examined, Section, Stamps} from './book.ts'
export {convertToPdf, missingOfficeParts, type NotConverted} from './convert.ts'
export type {Foreign}

/** The pages and the text of each file. One that ends the thread is broken, and the rest get a new thread. */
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
      // a thread that could not start says nothing about the file
      if (!hasBegun) throw error
      found.push({outcome: 'broken'})
    })
  }
  return found.slice(0, files.length)
}

/** How many pages each of these takes in a book. */
export const countPages = (contents: Section['content'][]): Promise<number[]> =>
  inWorker<Task, never, number[]>(worker, {contents}, undefined, bounds)

/** `files` are handed over, so each needs memory of its own. @throws Refusal too-large */
export function bindBook(book: Book, files: Uint8Array[], progress = (_done: number) => {}): Promise<BoundBook> {
  const handed = files.map(({buffer}) => buffer as ArrayBuffer)
  return inWorker(worker, {book, files} satisfies Task, progress, {...bounds, handed})
}

/** The PDF of one copy, in pieces. */
export async function copyOf({body, ...bound}: BoundBook, stamps: Stamps): Promise<Uint8Array[]> {
  return [body, await inWorker<Task, never, Uint8Array>(worker, {bound, stamps}, undefined, bounds)]
}
