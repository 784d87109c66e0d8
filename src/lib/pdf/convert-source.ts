// Prepares an office file for PDF conversion: fixes what LibreOffice would misread, or detects that the file cannot be
// converted faithfully.

import {unzipParts, zipParts} from '#lib/zip'
import {readXlsNumberFormats, toLibreOfficeFormat} from './convert-formats.ts'
import {readXml} from './links/xml-tags.ts'
import {hasVolatileConditionalFormat} from './saved-values/conditional-formats.ts'
import {freezeFormulas, hasPlaceholderResults} from './saved-values/formulas.ts'
import {freezeOpenDocument} from './saved-values/open-document.ts'
import {freezeWordFields} from './saved-values/word-fields.ts'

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

/** Unicode replacements for the ticks and boxes of Wingdings 2, which LibreOffice renders incorrectly. */
const ticks: Record<string, string> = {'4F': '✗', 50: '✓', 51: '☒', 52: '☑', 53: '☒', 54: '☒', A3: '☐', '2A': '☐'}

const replaceTicks = (xml: string): string =>
  xml.replace(/<w:sym [^<>]*"Wingdings 2"[^<>]*\/>/g, (symbol) => {
    const tick = ticks[/CHAR="..(..)"/.exec(symbol.toUpperCase())?.[1] ?? '']
    return tick ? `<w:t>&#${tick.charCodeAt(0)};</w:t>` : symbol
  })

const thaiDigitFont = '<w:rFonts w:ascii="TH SarabunIT" w:hAnsi="TH SarabunIT" w:cs="TH SarabunIT"/>'

/**
 * LibreOffice numbers a list with 1, 2, 3 where Word uses Thai digits. Such numbers are set in the substitute font that
 * draws Thai digits for them (`convert-fonts.ts`).
 * @throws where that font is not available, and for a list that is numbered in Thai words
 */
const drawThaiListNumbers = (xml: string): string =>
  xml.replace(/<w:lvl\s(?:(?!<w:lvl\s).)*?<\/w:lvl>/gs, (level) => {
    const format = /<w:numFmt w:val="(thaiNumbers|thaiCounting)"/.exec(level)?.[1]
    if (!format) return level
    if (format === 'thaiCounting' || process.platform !== 'linux') throw new Error('Thai list numbers')
    const plain = level.replace(/<w:rFonts\s[^<>]*\/>|<w:rPr\s*\/>/g, '')
    return plain.includes('<w:rPr>')
      ? plain.replace('<w:rPr>', `$&${thaiDigitFont}`)
      : plain.replace('</w:lvl>', `<w:rPr>${thaiDigitFont}</w:rPr>$&`)
  })

/**
 * Replaces the fields in slides, charts and shapes by their saved text. A slide number stays a field where the saved
 * text is only a placeholder, as on a master.
 */
const freezeDrawingFields = (xml: string): string =>
  xml.replace(/<(\w+):fld\s([^<>]*[^<>/])>(.*?)<\/\1:fld>/gs, (field, prefix, attributes: string, content: string) =>
    attributes.includes('slidenum') && !/:t>\d+</.test(content) ? field : `<${prefix}:r>${content}</${prefix}:r>`,
  )

/**
 * Makes LibreOffice print the saved text of every field and formula in a zipped office file. Parts are recognised by
 * their content, because LibreOffice does not rely on their names either.
 */
async function preparePackage(file: Buffer, extension: string): Promise<Buffer | null> {
  const parts = await unzipParts(file)
  const texts = new Map<string, string>()
  for (const [name, part] of parts) {
    const hasFormats = /^xl\/(styles|charts\/\w+)\.xml$/.test(name)
    const xml = readXml(hasFormats ? Buffer.from(withReadableFormats(String(part))) : part)
    if (xml !== null && content.test(name) && unprintable.test(xml)) return null
    if (xml !== null) texts.set(name, xml)
  }
  if (['xlsx', 'ods'].includes(extension) && hasVolatileConditionalFormat([...texts.values()])) return null
  const hasPlaceholders = extension === 'xlsx' && texts.values().some(hasPlaceholderResults)
  function freeze(xml: string): string {
    if (extension === 'odt' || extension === 'ods') return freezeOpenDocument(xml)
    if (extension === 'xlsx') return freezeDrawingFields(freezeFormulas(xml, hasPlaceholders))
    return freezeDrawingFields(extension === 'docx' ? drawThaiListNumbers(replaceTicks(freezeWordFields(xml))) : xml)
  }
  for (const [name, xml] of texts) parts.set(name, Buffer.from(freeze(xml), 'latin1'))
  return zipParts(parts)
}

/**
 * Returns the bytes to pass to LibreOffice. Null if the file is damaged, too large or cannot be converted faithfully.
 * The values of a .doc, .xls or .ppt file are frozen later, when `removeLinks` rebuilds its container.
 */
export async function prepareForConversion(bytes: Uint8Array, extension: string): Promise<Buffer | null> {
  const file = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length)
  if (file.length === 0) return null
  if (['doc', 'ppt', 'webp'].includes(extension)) return file
  if (extension === 'xls')
    return readXlsNumberFormats(file).every((each) => toLibreOfficeFormat(each) === each) ? file : null
  return preparePackage(file, extension).catch(() => null)
}
