// Prepares an office file for PDF conversion: fixes what LibreOffice would misread, or detects that the file cannot be
// converted faithfully.
import {readXlsNumberFormats, toLibreOfficeFormat} from './convert-formats.ts'
import {unzipParts, zipParts} from './zip-parts.ts'

/**
 * Matches content that cannot be converted faithfully: tracked changes (which make the text ambiguous), embedded text
 * in another format, and equations.
 */
const unprintable = /<w:(ins|del|moveFrom|moveTo|altChunk)\s|<m:oMath[\s>]|<text:changed-region\s/
const content = /^(word\/(document|header|footer|footnotes|endnotes)\d*|ppt\/slides\/\w+|content)\.xml$/

function withReadableFormats(xml: string): string {
  return xml.replace(/(?<=\sformatCode=")[^"<]{1,2000}|(?<=<c:formatCode>)[^<]{1,2000}/g, (escaped) => {
    const format = escaped
      .replace(/&quot;|&#34;/g, '"')
      .replace(/&#(\d{4}|x0?e[\da-f]{2});/gi, (_, code: string) => String.fromCharCode(Number(`0${code}`)))
    const readable = toLibreOfficeFormat(format)
    if (readable === null) throw new Error('unknown locale')
    return readable.replaceAll('"', '&quot;')
  })
}

/**
 * Matches formulas that have a saved result. They are removed, because recalculation would change TODAY() and garble
 * TEXT() with a Thai format.
 */
const formulaWithResult = /<f(?:\s[^<>]*)?(?:\/>|>[^<]*<\/f>)(?=<v[\s/>])/g
/**
 * Matches the dummy result 0 written by programs that cannot calculate formulas and instead request a calculation on
 * load.
 */
const placeholderResult = /(?<=<\/f>)<v>0<\/v>/g

/** Matches the file name and path codes in a header or footer, which would print the temporary file's name. */
const fileNameCode = /&amp;[FZ](?<!&amp;&amp;.)(?=[^<]{0,2000}<\/\w+(?:Header|Footer)>)/g

async function prepareWorkbook(file: Buffer): Promise<Buffer> {
  const parts = await unzipParts(file)
  const isUncalculated = /fullCalcOnLoad="(1|true)"/.test(String(parts.get('xl/workbook.xml')))
  for (const [name, part] of parts) {
    if (/^xl\/(styles|charts\/\w+)\.xml$/.test(name)) parts.set(name, Buffer.from(withReadableFormats(String(part))))
    if (/^xl\/worksheets\/\w+\.xml$/.test(name))
      parts.set(
        name,
        Buffer.from(
          String(part)
            .replace(isUncalculated ? placeholderResult : formulaWithResult, '')
            .replace(fileNameCode, ''),
        ),
      )
  }
  return zipParts(parts)
}

/**
 * Word field codes that LibreOffice would refresh when converting to PDF. They would then show the conversion's own
 * date, file name or user instead of the saved text.
 */
const volatileFields = 'DATE|TIME|CREATEDATE|PRINTDATE|SAVEDATE|FILENAME|AUTHOR|USERNAME|LASTSAVEDBY'
const wordField = new RegExp(`(?<=<w:instrText[^<>]{0,40}>|\\sw:instr=")\\s*(?:${volatileFields})\\b`, 'gi')
const oldWordField = new RegExp(`\x13 {0,3}(?:${volatileFields}) `)

/** Unicode replacements for the ticks and boxes of Wingdings 2, which LibreOffice renders incorrectly. */
const ticks: Record<string, string> = {'4F': '✗', 50: '✓', 51: '☒', 52: '☑', 53: '☒', 54: '☒', A3: '☐', '2A': '☐'}

/**
 * Stops LibreOffice from refreshing an Office file's date, file name and author fields during PDF conversion. Word
 * fields are given an unknown field type, so their saved text stays. Also replaces Wingdings 2 tick marks, which
 * LibreOffice renders incorrectly.
 */
const freezeVolatileFields = (xml: string): string =>
  xml
    .replace(wordField, 'SAVED')
    .replace(/<a:fld [^<>]*type="datetime[^<>]*>(.{0,2000}?)<\/a:fld>/gs, '<a:r>$1</a:r>')
    .replace(/<w:sym [^<>]*"Wingdings 2"[^<>]*\/>/g, (symbol) => {
      const tick = ticks[/CHAR="..(..)"/.exec(symbol.toUpperCase())?.[1] ?? '']
      return tick ? `<w:t>${tick}</w:t>` : symbol
    })

async function prepareDocument(file: Buffer): Promise<Buffer | null> {
  const parts = await unzipParts(file)
  const texts = [...parts].flatMap(([name, part]) => (content.test(name) ? {name, xml: String(part)} : []))
  if (texts.some(({xml}) => unprintable.test(xml))) return null
  const changed = texts.filter(({xml}) => freezeVolatileFields(xml) !== xml)
  for (const {name, xml} of changed) parts.set(name, Buffer.from(freezeVolatileFields(xml)))
  return changed.length > 0 ? zipParts(parts) : file
}

/**
 * Returns the bytes to pass to LibreOffice. Null if the file is damaged, too large or cannot be converted faithfully.
 */
export async function prepareForConversion(bytes: Uint8Array, extension: string): Promise<Buffer | null> {
  const file = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length)
  if (file.length === 0) return null
  if (extension === 'doc') return oldWordField.test(file.toString('latin1').replaceAll('\0', '')) ? null : file
  if (['ppt', 'webp'].includes(extension)) return file
  if (extension === 'xls')
    return readXlsNumberFormats(file).every((each) => toLibreOfficeFormat(each) === each) ? file : null
  return (extension === 'xlsx' ? prepareWorkbook(file) : prepareDocument(file)).catch(() => null)
}
