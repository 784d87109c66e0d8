// Word, Excel and PowerPoint files from before 2007 share one container, and differ in the names of its streams.

const streams = {ppt: 'PowerPoint Document', doc: 'WordDocument', xls: 'Workbook'}
export const legacyOfficeFileKinds = ['ppt', 'doc', 'xls'] as const

/**
 * Byte signatures that cause a file to be rejected: PowerPoint's `CurrentUserAtom` of an encrypted file, and Excel's
 * `BOF` of a macro sheet.
 */
const refusedRecords = ['14000000dfc4d1f3', '0908100000064000']

/**
 * Whether a Word or Excel file is password-protected. Word flags this in its first record, and Excel has `FilePass` as
 * its second. Streams begin at multiples of 64 bytes.
 */
function hasPassword(file: Buffer): boolean {
  for (let at = 512; at + 64 <= file.length; at += 64) {
    const start = file.readUInt32BE(at)
    if (start === 0xeca5c100 && file.readUInt8(at + 11) & 1) return true
    if (start === 0x09081000 && file.readUInt16LE(at + 20) === 0x2f) return true
  }
  return false
}

/** Whether a PowerPoint file has macros. They are compressed, so the flag in its `VBAInfoAtom` is checked. */
function hasSlideMacros(file: Buffer): boolean {
  const at = file.indexOf('020000040c000000', 0, 'hex')
  return at >= 0 && file[at + 12] === 1
}

/**
 * Detects whether a file is a .doc, .xls or .ppt. Returns null for any other file, and for one with macros or a
 * password, which are not accepted in newer formats either.
 */
export function detectLegacyOfficeFormat(bytes: Uint8Array, extension: string): keyof typeof streams | null {
  const file = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length)
  const has = (stream: string) => file.includes(Buffer.from(`${stream}\0`, 'utf16le'))
  if (has('_VBA_PROJECT') || hasSlideMacros(file) || hasPassword(file)) return null
  if (refusedRecords.some((record) => file.includes(record, 0, 'hex'))) return null
  // Several types can match, because one document may be embedded in another.
  const found = legacyOfficeFileKinds.filter((kind) => has(streams[kind]))
  return found.find((kind) => kind === extension) ?? found[0] ?? null
}
