// Reads the XML of a spreadsheet's parts as it arrives. Document types are refused, so there are no custom entities and
// nothing is fetched. With `htmlparser2`, a large workbook takes twice as long to read (decision 6).
import {corruptSheetRefusal, sheetLimits} from '#lib/sheets'

const space = 32
const exclamation = 33
const doubleQuote = 34
const singleQuote = 39
const slash = 47
const colon = 58
const greater = 62
const question = 63
const comment = '<!--'
const cdata = '<![CDATA['

/** Receives each tag and text in the order of the file: names without their prefix, texts decoded. */
export type XmlSink = {
  open(name: string, attributes: string): void
  close(name: string): void
  text(text: string): void
}

/**
 * Scans a stream of XML chunks and passes its tags and text to `sink`.
 * @throws Refusal invalid if the XML is too malformed to read
 */
export async function scanXml(pieces: AsyncIterable<Uint8Array>, sink: XmlSink): Promise<void> {
  const decoder = new TextDecoder()
  let rest = ''
  for await (const piece of pieces) {
    rest = scan(rest + decoder.decode(piece, {stream: true}), sink)
    if (rest.length > sheetLimits.runOfCharacters) throw corruptSheetRefusal()
  }
  scanXmlText(rest + decoder.decode(), sink)
}

/** Scans a complete XML string and passes its tags and text to `sink`. */
export function scanXmlText(xml: string, sink: XmlSink): void {
  if (scan(xml, sink).trim() !== '') throw corruptSheetRefusal()
}

/**
 * Passes every complete tag, and the text before it, to `sink`. Returns the unprocessed end of the input, such as a tag
 * that is cut off.
 */
function scan(xml: string, sink: XmlSink): string {
  let at = 0
  for (;;) {
    const start = xml.indexOf('<', at)
    if (start < 0) return xml.slice(at)
    if (start > at) sink.text(decodeEntities(xml.slice(at, start)))
    const end = scanTag(xml, start, sink)
    if (end < 0) return xml.slice(start)
    at = end
  }
}

/** The position after the tag that begins at `start`, or -1 when the text ends before the tag does. */
function scanTag(xml: string, start: number, sink: XmlSink): number {
  const mark = xml.charCodeAt(start + 1)
  if (mark === exclamation) return scanDeclaration(xml, start, sink)
  if (mark === question) return indexAfter(xml, '?>', start)
  const isClosing = mark === slash
  let from = isClosing ? start + 2 : start + 1
  let at = from
  let code = xml.charCodeAt(at)
  while (code > space && code !== slash && code !== greater) {
    at += 1
    if (code === colon) from = at
    code = xml.charCodeAt(at)
  }
  const end = code === greater ? at : tagEnd(xml, at)
  if (end < 0) return -1
  const name = xml.slice(from, at)
  if (isClosing) {
    sink.close(name)
    return end + 1
  }
  const isEmpty = xml.charCodeAt(end - 1) === slash
  sink.open(name, xml.slice(at, isEmpty ? end - 1 : end))
  if (isEmpty) sink.close(name)
  return end + 1
}

/**
 * Handles markup that begins with `<!`. A comment is skipped and a CDATA section is read as text. A DOCTYPE declaration
 * is rejected, because a valid workbook has none.
 */
function scanDeclaration(xml: string, start: number, sink: XmlSink): number {
  if (xml.startsWith(comment, start)) return indexAfter(xml, '-->', start)
  const begun = xml.slice(start, start + cdata.length)
  if (begun !== cdata && (comment.startsWith(begun) || cdata.startsWith(begun))) return -1
  if (begun !== cdata) throw corruptSheetRefusal()
  const end = indexAfter(xml, ']]>', start)
  if (end > 0) sink.text(xml.slice(start + cdata.length, end - 3))
  return end
}

function indexAfter(xml: string, mark: string, start: number): number {
  const found = xml.indexOf(mark, start)
  return found < 0 ? -1 : found + mark.length
}

/** Finds the `>` that ends a tag: one within a quoted value, as in a number format, does not. */
function tagEnd(xml: string, start: number): number {
  const end = xml.indexOf('>', start)
  const last = xml.charCodeAt(end - 1)
  if (end < 0 || last === doubleQuote || last === singleQuote || !xml.slice(start, end).includes('=')) return end
  afterLastValue.lastIndex = start
  return afterLastValue.test(xml) ? afterLastValue.lastIndex - 1 : -1
}

const afterLastValue = /["']\s*[/?]?>/g

const cachedPatterns = new Map<string, RegExp>()

/** The decoded value of an attribute, named with its prefix (`r:id`); null when it is missing. */
export function readXmlAttribute(attributes: string, name: string): string | null {
  const mark = ` ${name}="`
  const start = attributes.indexOf(mark)
  if (start < 0) return unusualAttribute(attributes, name)
  const from = start + mark.length
  return decodeEntities(attributes.slice(from, attributes.indexOf('"', from)))
}

/** Reads an attribute as a positive integer, or returns `otherwise`. */
export function readCountAttribute(attributes: string, name: string, otherwise: number): number {
  const count = Number(readXmlAttribute(attributes, name))
  return Number.isSafeInteger(count) && count > 0 ? count : otherwise
}

export const isXmlTrue = (value: string | null): boolean => value === '1' || value === 'true' || value === 'on'

/**
 * Reads an XML attribute written in a less common form, such as `a='1'` or `a = "1"`. Returns null if the attribute is
 * absent.
 */
function unusualAttribute(attributes: string, name: string): string | null {
  if (!attributes.includes(`${name}=`) && !attributes.includes(' =')) return null
  const pattern = cachedPatterns.get(name) ?? new RegExp(`(?:^|\\s)${name}\\s*=\\s*(?:"([^"]*)"|'([^']*)')`)
  cachedPatterns.set(name, pattern)
  const found = pattern.exec(attributes)
  return found ? decodeEntities(found[1] ?? found[2] ?? '') : null
}

const namedEntities: Record<string, string> = {amp: '&', lt: '<', gt: '>', quot: '"', apos: "'"}

export function decodeEntities(text: string): string {
  if (!text.includes('&')) return text
  return text.replace(/&(?:#(\d{1,7})|#x([0-9a-f]{1,6})|(amp|lt|gt|quot|apos));/gi, (whole, decimal, hex, name) => {
    if (name) return namedEntities[String(name).toLowerCase()] ?? whole
    const code = decimal ? Number(decimal) : Number.parseInt(hex, 16)
    return code <= 0x10ffff ? String.fromCodePoint(code) : whole
  })
}
