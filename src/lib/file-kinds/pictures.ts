// Pictures are rebuilt from only the segments needed to display them.
import {assertChunkInBounds, type CleanedFile, filterRiffChunks} from './cleaned.ts'

const exif = 0xe1
const adobe = 0xee
const comment = 0xfe
const scan = 0xda
const ending = 0xd9

/**
 * Removes a JPEG's metadata, except its orientation. Data after the end marker is removed too, because phones append
 * further images and videos there.
 */
export function stripJpegMetadata(bytes: Buffer): CleanedFile {
  const segments = [bytes.subarray(0, 2)]
  for (let at = 2, count = 0; bytes.readUInt8(at + 1) !== ending; count++) {
    const marker = bytes.readUInt8(at + 1)
    if (bytes[at] !== 0xff) throw new RangeError('damaged')
    const head = marker === 0xff ? at + 1 : at + 2 + bytes.readUInt16BE(at + 2)
    const end = marker === scan ? endOfScan(bytes, head) : head
    assertChunkInBounds(end, bytes.length, count)
    if (marker === exif) segments.push(...buildOrientationSegment(bytes.subarray(at + 4, end)))
    else if (marker < 0xe0 || (marker === adobe && end - at === 16)) segments.push(bytes.subarray(at, end))
    else if (marker > 0xef && marker < comment) throw new RangeError('unknown')
    at = end
  }
  return {bytes: Buffer.concat([...segments, Buffer.of(0xff, ending)]), isClean: true}
}

function endOfScan(bytes: Buffer, from: number): number {
  for (let at = from; at < bytes.length - 1; at++) {
    const next = bytes[at + 1] ?? 0
    if (bytes[at] === 0xff && next !== 0 && (next < 0xd0 || next > 0xd7)) return at
  }
  throw new RangeError('damaged')
}

/** Builds an Exif segment that holds only the original's orientation, without which the image could appear rotated. */
function buildOrientationSegment(segment: Buffer): Buffer[] {
  if (segment.length < 16 || segment.toString('latin1', 0, 4) !== 'Exif') return []
  const tiff = new DataView(segment.buffer, segment.byteOffset + 6, segment.length - 6)
  const isLittle = segment[6] === 0x49
  const first = tiff.getUint32(4, isLittle) + 2
  const end = first > tiff.byteLength ? 0 : first + 12 * tiff.getUint16(first - 2, isLittle)
  for (let at = first; at + 12 <= Math.min(end, tiff.byteLength); at += 12) {
    const turn = tiff.getUint16(at + 8, isLittle)
    if (tiff.getUint16(at, isLittle) === 0x0112 && turn >= 2 && turn <= 8)
      return [Buffer.from(`ffe100224578696600004d4d002a0000000800010112000300000001000${turn}000000000000`, 'hex')]
  }
  return []
}

const displayChunks = ['IHDR', 'PLTE', 'tRNS', 'gAMA', 'cHRM', 'sRGB', 'IDAT', 'IEND']

export function stripPngMetadata(bytes: Buffer): CleanedFile {
  const chunks = [bytes.subarray(0, 8)]
  for (let at = 8, count = 0, name = ''; name !== 'IEND'; count++) {
    const end = at + 12 + bytes.readUInt32BE(at)
    assertChunkInBounds(end, bytes.length, count)
    name = bytes.toString('latin1', at + 4, at + 8)
    if (displayChunks.includes(name)) chunks.push(bytes.subarray(at, end))
    at = end
  }
  return {bytes: Buffer.concat(chunks), isClean: true}
}

/**
 * The WebP header flags to keep: transparency and animation. The other flags announce metadata chunks, which are
 * removed.
 */
const displayFlags = 0x12

export function stripWebpMetadata(input: Buffer): CleanedFile {
  const bytes = filterRiffChunks(input, ['VP8X', 'VP8 ', 'VP8L', 'ALPH', 'ANIM', 'ANMF'])
  if (bytes.toString('latin1', 12, 16) === 'VP8X') bytes.writeUInt8(bytes.readUInt8(20) & displayFlags, 20)
  return {bytes, isClean: true}
}
