import {serveWorkerTasks} from '#lib/sheets'
import {buildBookPdf, countSectionPages} from './bind.ts'
import type {Book, BoundBook, PdfExamination, Section, Stamps} from './book.ts'
import {examineFile, type ImportedPdfOrPicture} from './examine.ts'
import {removeLinks, type UnlinkedFile} from './links/remove-links.ts'
import {buildStampedEnding} from './stamp.ts'

export type PdfWorkerTask =
  | {foreign: readonly ImportedPdfOrPicture[]}
  | {officeFile: Uint8Array; extension: string}
  | {book: Book; files: Uint8Array[]}
  | {contents: Section['content'][]}
  | {bound: Omit<BoundBook, 'body'>; stamps: Stamps}

// Silence pdf-lib, which warns about every flaw that it skips and quotes the file's content.
console.warn = () => {}

await serveWorkerTasks<
  PdfWorkerTask,
  PdfExamination | 'begun' | number,
  BoundBook | Uint8Array | UnlinkedFile | number[] | null
>(
  async (task, send) => {
    if ('officeFile' in task) return removeLinks(task.officeFile, task.extension)
    if ('book' in task) return buildBookPdf(task.book, task.files, send)
    if ('contents' in task) return countSectionPages(task.contents)
    if ('bound' in task) return buildStampedEnding(task.bound, task.stamps)
    send('begun')
    for (const file of task.foreign) send(await examineFile(file))
    return null
  },
  (result) => (result && typeof result === 'object' && 'body' in result ? [result.body.buffer] : []),
)
