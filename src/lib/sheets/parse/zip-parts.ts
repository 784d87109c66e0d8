// The parts of a zip file, inflated piece by piece and counted against one limit for the whole file.
import {crc32, createInflateRaw} from 'node:zlib'
import {type Entry, fromBufferPromise} from 'yauzl'
import {corruptSheetRefusal, encryptedSheetRefusal, unzippedSizeTooLargeRefusal} from '#lib/sheets'

export type ZipParts = {
  /** The names of all parts, in lower case. */
  names: readonly string[]
  /** The uncompressed size that the file declares. Use it only for estimates, never to enforce a limit. */
  size(name: string): number
  /** Whether the file has a part with this name, ignoring case. */
  has(name: string): boolean
  /** The part's bytes as they are inflated. @throws Refusal too-large; invalid when the data is damaged */
  read(name: string): AsyncGenerator<Uint8Array>
}

const stored = 0
const deflated = 8
const maxParts = 10_000
/**
 * The decompression chunk size. The string of a larger chunk would be allocated as a large object and stay in memory
 * longer.
 */
const pieceBytes = 48 * 1024

/** Opens a zip file. Nothing is inflated before it is read. */
export async function openZipParts(bytes: Uint8Array, maxInflated: number): Promise<ZipParts> {
  const found = await listParts(bytes)
  let inflated = 0
  const count = (piece: Uint8Array) => {
    inflated += piece.length
    if (inflated > maxInflated) throw unzippedSizeTooLargeRefusal(maxInflated)
  }
  return {
    names: [...found.keys()],
    size: (name) => found.get(name.toLowerCase())?.entry.uncompressedSize ?? 0,
    has: (name) => found.has(name.toLowerCase()),
    read: (name) => {
      const part = found.get(name.toLowerCase())
      if (!part) throw corruptSheetRefusal()
      return inflate(part, count)
    },
  }
}

type Part = {entry: Entry; data: Uint8Array}

async function listParts(bytes: Uint8Array): Promise<Map<string, Part>> {
  const found = new Map<string, Part>()
  const zip = await open(bytes)
  if (zip.entryCount > maxParts) throw corruptSheetRefusal()
  try {
    for await (const entry of zip.eachEntry()) {
      const {fileDataStart} = await zip.readLocalFileHeaderPromise(entry, {minimal: true})
      const data = bytes.subarray(fileDataStart, fileDataStart + entry.compressedSize)
      found.set(entry.fileName.toLowerCase(), {entry, data})
    }
  } catch {
    throw corruptSheetRefusal()
  }
  return found
}

async function open(bytes: Uint8Array) {
  try {
    return await fromBufferPromise(Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length), {lazyEntries: true})
  } catch {
    throw corruptSheetRefusal()
  }
}

async function* inflate({entry, data}: Part, count: (piece: Uint8Array) => void): AsyncGenerator<Uint8Array> {
  if (entry.isEncrypted()) throw encryptedSheetRefusal()
  if (entry.compressionMethod !== stored && entry.compressionMethod !== deflated) throw corruptSheetRefusal()
  let sum = 0
  for await (const piece of entry.compressionMethod === stored ? [data] : inflated(data)) {
    count(piece)
    sum = crc32(piece, sum)
    yield piece
  }
  if (sum !== entry.crc32) throw corruptSheetRefusal()
}

async function* inflated(data: Uint8Array): AsyncGenerator<Uint8Array> {
  const inflater = createInflateRaw({chunkSize: pieceBytes})
  inflater.end(data)
  try {
    for await (const piece of inflater) yield piece
  } catch {
    throw corruptSheetRefusal()
  }
}
