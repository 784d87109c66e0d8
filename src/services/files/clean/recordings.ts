// Strips the tags from audio and video files.
import {assertChunkInBounds, type CleanedFile, filterRiffChunks} from '#lib/file-kinds'

export const stripWavMetadata = (bytes: Buffer): CleanedFile => ({
  bytes: filterRiffChunks(bytes, ['fmt ', 'fact', 'data']),
  isClean: true,
})

/**
 * Removes the ID3 tags before and after the audio. Rarer tag formats are not removed, but mark the file as not clean.
 */
export function stripMp3Metadata(input: Buffer): CleanedFile {
  let bytes = input
  for (let count = 0; bytes.toString('latin1', 0, 3) === 'ID3'; count++) {
    const size = bytes.subarray(6, 10).reduce((sum, byte) => sum * 128 + (byte & 0x7f), 0)
    const end = 10 + size + (bytes.readUInt8(5) & 0x10 ? 10 : 0)
    assertChunkInBounds(end, bytes.length, count)
    bytes = bytes.subarray(end)
  }
  if (bytes.length > 128 && bytes.subarray(-128, -125).toString('latin1') === 'TAG') bytes = bytes.subarray(0, -128)
  const tail = bytes.subarray(-256)
  const hasOthers = ['APETAGEX', 'LYRICS', 'TAG+', '3DI\x04'].some((mark) => tail.includes(mark))
  return {bytes, isClean: bytes[0] === 0xff && !hasOthers}
}

const containerBoxes = new Set(['moov', 'trak', 'mdia', 'minf', 'moof', 'traf'])
const timestampedBoxes = new Set(['mvhd', 'tkhd', 'mdhd'])
const playbackBoxes = new Set(
  'ftyp mdat edts tref tapt vmhd smhd nmhd gmhd dinf stbl mvex mfhd tfhd tfdt trun sbgp sgpd sdtp sidx mfra'.split(' '),
)

/**
 * Removes an MP4 file's metadata. Boxes not needed for playback become free space of the same size, because the format
 * uses byte offsets. A track that is neither audio nor video may hold location data, so it marks the file as not clean.
 */
export function stripMp4Metadata(bytes: Buffer): CleanedFile {
  const tracks: string[] = []
  let count = 0
  function blank(name: string, at: number, body: Buffer, holder: string) {
    if (timestampedBoxes.has(name)) body.fill(0, 4, body[0] === 1 ? 20 : 12)
    else if (name === 'hdlr') {
      if (holder === 'mdia') tracks.push(body.toString('latin1', 8, 12))
      body.fill(0, 12)
    } else if (!playbackBoxes.has(name)) {
      bytes.write('free', at + 4, 'latin1')
      body.fill(0)
    }
  }
  function walk(from: number, to: number, holder: string) {
    let at = from
    while (at + 8 <= to) {
      const {name, begin, end} = boxAt(bytes, at, to)
      assertChunkInBounds(end, to, count++)
      if (containerBoxes.has(name)) walk(begin, end, name)
      else blank(name, at, bytes.subarray(begin, end), holder)
      at = end
    }
    bytes.fill(0, at, to)
  }
  walk(0, bytes.length, '')
  return {bytes, isClean: tracks.length > 0 && tracks.every((track) => track === 'soun' || track === 'vide')}
}

function boxAt(bytes: Buffer, at: number, to: number) {
  const size = bytes.readUInt32BE(at)
  const begin = at + (size === 1 ? 16 : 8)
  const end = size === 0 ? to : at + (size === 1 ? Number(bytes.readBigUInt64BE(at + 8)) : size)
  if (end < begin) throw new RangeError('damaged')
  return {name: bytes.toString('latin1', at + 4, at + 8), begin, end}
}
