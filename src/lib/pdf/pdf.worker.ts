import {answer} from '#lib/sheets'
import {bind, pageCounts} from './bind.ts'
import type {Book, BoundBook, Examined, Section, Stamps} from './book.ts'
import {examineFile, type Foreign} from './examine.ts'
import {removeLinks, type UnlinkedFile} from './links/remove-links.ts'
import {stampedEnd} from './stamp.ts'

export type Task =
  | {foreign: readonly Foreign[]}
  | {officeFile: Uint8Array; extension: string}
  | {book: Book; files: Uint8Array[]}
  | {contents: Section['content'][]}
  | {bound: Omit<BoundBook, 'body'>; stamps: Stamps}

// Silence pdf-lib, which warns about every flaw that it skips and quotes the file's content.
console.warn = () => {}

await answer<Task, Examined | 'begun' | number, BoundBook | Uint8Array | UnlinkedFile | number[] | null>(
  async (task, send) => {
    if ('officeFile' in task) return removeLinks(task.officeFile, task.extension)
    if ('book' in task) return bind(task.book, task.files, send)
    if ('contents' in task) return pageCounts(task.contents)
    if ('bound' in task) return stampedEnd(task.bound, task.stamps)
    send('begun')
    for (const file of task.foreign) send(await examineFile(file))
    return null
  },
  (result) => (result && typeof result === 'object' && 'body' in result ? [result.body.buffer] : []),
)
