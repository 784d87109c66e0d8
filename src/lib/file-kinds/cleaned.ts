/** A file after metadata removal. If `isClean` is false, metadata that identifies the author may remain. */
export type CleanedFile = {bytes: Buffer; isClean: boolean}

/**
 * Removes the metadata of one file format, possibly modifying the input buffer.
 * @throws if the file is damaged
 */
export type MetadataCleaner = (bytes: Buffer) => CleanedFile | Promise<CleanedFile>

/**
 * The maximum number of chunks parsed in one file. No genuine file has more, and millions of empty chunks would block
 * the server.
 */
const maxChunks = 100_000

/**
 * Checks a parsed chunk's bounds.
 * @throws RangeError if the chunk ends beyond the file or the file has too many chunks
 */
export function assertChunkInBounds(end: number, length: number, count: number): void {
  if (end > length || count > maxChunks) throw new RangeError('damaged')
}

/**
 * Returns a copy of a RIFF file, such as WebP or WAV, that keeps only the chunks whose four-character IDs are in
 * `names`.
 */
export function filterRiffChunks(bytes: Buffer, names: readonly string[]): Buffer {
  const chunks: Buffer[] = []
  const length = Math.min(bytes.length, bytes.readUInt32LE(4) + 8)
  for (let at = 12, count = 0; at + 8 <= length; count++) {
    const size = bytes.readUInt32LE(at + 4)
    assertChunkInBounds(at + 8 + size, length, count)
    const end = at + 8 + size + (size % 2)
    if (names.includes(bytes.toString('latin1', at, at + 4))) chunks.push(bytes.subarray(at, end))
    at = end
  }
  if (chunks.length === 0) throw new RangeError('damaged')
  const whole = Buffer.concat([bytes.subarray(0, 12), ...chunks])
  whole.writeUInt32LE(whole.length - 8, 4)
  return whole
}
