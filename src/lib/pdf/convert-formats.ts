// Rewrites Excel number formats into the syntax that LibreOffice understands. Otherwise it prints dates as 46390 or
// 3/1/bbbb.

const localeIds = new Map([
  ['', '0000'],
  ['th', '041E'],
  ['th-th', '041E'],
  ['en-us', '0409'],
  ['en-gb', '0809'],
  ['lo-la', '0454'],
  ['x-sysdate', 'F800'],
  ['x-systime', 'F400'],
])
const thaiLetters: Record<string, string> = {ว: 'd', ด: 'm', ป: 'b', ช: 'h', น: 'm', ท: 's'}

/** Matches the parts of a format that are not date codes: quoted text, escaped characters and bracketed sections. */
const literal = /("[^"]*"|[\\_*].|\[[^\]]*\])/
const section = new RegExp(`(?:${literal.source}|[^;])+`, 'g')
/**
 * Matches a locale tag in an Excel number format that uses a hexadecimal locale ID. In `[$-107041E]`, `041E` is Thai
 * and `107` selects the digits and calendar. With a locale name the order is reversed: `[$-th-TH,107]`.
 */
const numberedLocale = /\[\$-([\da-f]{3,8})\]/i
const namedLocale = /\[\$-(?![\da-f]{3,8}\])([\w-]*)(?:,([\da-f]{1,4}))?\]/gi

function convertFormatSection(format: string): string {
  const pieces = format.split(literal)
  const codes = pieces.filter((_, at) => at % 2 === 0).join(' ')
  const isThai = /วว|ดด|ปป|นน/.test(codes)
  if (!isThai && !/bb/i.test(codes)) return format
  const latin = (piece: string) =>
    piece
      .replace(/[ก-๎]+/g, (word) => (isThai && /^[วดปชนท]+$/.test(word) ? inLatin(word) : `"${word}"`))
      .replace(/b/gi, 'y')
  const rest = pieces.map((piece, at) => (at % 2 === 0 ? latin(piece) : piece)).join('')
  // As in Excel, Thai format codes produce Thai digits.
  const digits = numberedLocale.exec(format)?.[1]?.slice(0, -6) || (isThai || /^t/.test(rest) ? 'D' : '1')
  return `[$-${digits}07041E]${rest.replace(numberedLocale, '').replace(/^t/, '')}`
}

const inLatin = (word: string) => Array.from(word, (letter) => thaiLetters[letter]).join('')

/** Converts an Excel number format for LibreOffice. Returns null if the format names an unknown locale. */
export function toLibreOfficeFormat(format: string): string | null {
  const numbered = format.replace(/^B1/, '').replace(namedLocale, (whole, name: string, calendar = '') => {
    const id = /^[\da-f]{3,4}$/i.test(name) ? name.padStart(4, '0') : localeIds.get(name.toLowerCase())
    return id ? `[$-${calendar}${id}]` : whole
  })
  return numbered.search(namedLocale) < 0 ? numbered.replace(section, convertFormatSection) : null
}

/**
 * Yields the number formats in an .xls file. Each 0x041E record holds its length, an ID, a character count and the
 * character width.
 */
export function* readXlsNumberFormats(file: Buffer): Generator<string> {
  for (let at = file.indexOf('\x1e\x04'); at >= 0 && at + 9 < file.length; at = file.indexOf('\x1e\x04', at + 1)) {
    const isWide = file[at + 8] === 1
    const length = file.readUInt8(at + 6) * (isWide ? 2 : 1)
    if (file.readUInt16LE(at + 2) !== length + 5) continue
    yield file.toString(isWide ? 'utf16le' : 'latin1', at + 9, at + 9 + length)
    at += length
  }
}
