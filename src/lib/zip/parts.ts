// Reads and writes the zip container of OpenDocument and Office Open XML files.
import {buffer} from 'node:stream/consumers'
import {fromBufferPromise} from 'yauzl'
import {ZipFile} from 'yazl'

export const maxInflatedBytes = 128 * 1024 * 1024
const maxParts = 10_000

/** Returns the parts by their names. @throws if the file is damaged or too large */
export async function unzipParts(file: Buffer): Promise<Map<string, Buffer>> {
  const zip = await fromBufferPromise(file, {lazyEntries: true})
  const parts = new Map<string, Buffer>()
  let inflated = 0
  for await (const entry of zip.eachEntry()) {
    // Limit the total unzipped size. Each entry's declared size can be trusted, because the zip reader stops if the
    // entry turns out to be larger.
    inflated += entry.uncompressedSize
    if (inflated > maxInflatedBytes || zip.entryCount > maxParts) throw new Error('too large')
    if (!entry.fileName.endsWith('/')) parts.set(entry.fileName, await buffer(await zip.openReadStreamPromise(entry)))
  }
  return parts
}

/** Writes the parts as a zip file without dates. OpenDocument requires its part `mimetype` to be uncompressed. */
export function zipParts(parts: ReadonlyMap<string, Buffer>): Promise<Buffer> {
  const zip = new ZipFile()
  for (const [name, part] of parts)
    zip.addBuffer(part, name, {compress: name !== 'mimetype', mtime: new Date(1980, 0, 1), forceDosTimestamp: true})
  zip.end()
  return buffer(zip.outputStream)
}
