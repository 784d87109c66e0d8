// Writes a ZIP file as a stream, and closes the sources of its entries however the stream ends.
import {Readable} from 'node:stream'
import {type Options, ZipFile} from 'yazl'

export {maxInflatedBytes, unzipParts, zipParts} from './parts.ts'

type ZipEntry = {name: string; content: Buffer | AsyncIterable<Uint8Array>; options?: Partial<Options>}

/**
 * Yields a ZIP file in pieces. No entry is read before the first piece is asked for, and an entry's error is thrown to
 * the reader. yazl itself neither passes on the error of an entry's stream nor closes that stream.
 */
export async function* streamZip(entries: readonly ZipEntry[]): AsyncGenerator<Uint8Array> {
  const zip = new ZipFile()
  const pieces = zip.outputStream as Readable
  const fail = (error: Error) => pieces.destroy(error)
  const sources: Readable[] = []
  zip.on('error', fail)
  try {
    for (const {name, content, options} of entries) {
      if (Buffer.isBuffer(content)) zip.addBuffer(content, name, options)
      else {
        const source = Readable.from(content, {highWaterMark: 1}).on('error', fail)
        sources.push(source)
        zip.addReadStream(source, name, options)
      }
    }
    zip.end()
    yield* pieces
  } finally {
    for (const stream of [pieces, ...sources]) stream.destroy()
  }
}
