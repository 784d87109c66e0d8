// The content of a file, read in chunks so that it does not have to stay in memory. An upload's content can be read
// until its request ends. Uploaded tables are parsed in a queue of their own, so that a slow workbook does not delay
// the attachments that wait for `withWholeContent`.
import {hash} from 'node:crypto'
import {releaseBuffer} from './release.ts'

/** The bytes in each chunk of a file except the last. One chunk is one row of a stored file. */
export const fileChunkSize = 256 * 1024

/**
 * Content that can be read any number of times, because a transaction may be retried. `chunks` yields `fileChunkSize`
 * bytes at a time, and never uses the database. Each chunk is a new buffer, which the reader should release.
 */
export type FileContent = {size: number; readonly sha256: string; chunks(): AsyncIterable<Buffer>}

/** Wraps bytes that are already in memory. */
export const contentFromBytes = (bytes: Uint8Array): FileContent => ({
  size: bytes.length,
  get sha256() {
    return hash('sha256', bytes)
  },
  async *chunks() {
    for (let at = 0; at < bytes.length; at += fileChunkSize) yield Buffer.from(bytes.subarray(at, at + fileChunkSize))
  },
})

/** Reads content into one buffer. Check the size first; for a file that may be large, use `withWholeContent`. */
export async function readWholeContent(content: FileContent): Promise<Buffer> {
  const whole = Buffer.alloc(content.size)
  let at = 0
  for await (const chunk of content.chunks()) {
    at += chunk.copy(whole, at)
    releaseBuffer(chunk)
  }
  return whole
}

/**
 * Creates a function that lends a file's whole content to `use`, and releases the buffer afterwards. Files of more than
 * one chunk take turns, so that only one is in memory however many requests are running.
 *
 * `use` must not use the database or ask for another turn. A transaction may be waiting for its turn while it holds the
 * database's write lock, so either could deadlock.
 */
export function createWholeContentQueue() {
  let lastTurn: Promise<unknown> = Promise.resolve()
  return function lendContent<T>(content: FileContent, use: (bytes: Buffer) => T | Promise<T>): Promise<T> {
    async function lend(): Promise<T> {
      const bytes = await readWholeContent(content)
      try {
        return await use(bytes)
      } finally {
        releaseBuffer(bytes)
      }
    }
    if (content.size <= fileChunkSize) return lend()
    const result = lastTurn.then(lend)
    lastTurn = Promise.allSettled([result]).then(() => {})
    return result
  }
}

/** The shared queue for short work on a whole file, such as detecting its kind. See `createWholeContentQueue`. */
export const withWholeContent = createWholeContentQueue()
