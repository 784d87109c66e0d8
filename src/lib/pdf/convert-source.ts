// Mends what LibreOffice would misread in a file, or finds that it cannot be printed truly.
import {buffer} from 'node:stream/consumers'
import {fromBufferPromise} from 'yauzl'
import {ZipFile} from 'yazl'
import {binaryFormats, readableFormat} from './convert-formats.ts'

const maxInflated = 128 * 1024 * 1024
const maxParts = 10_000

/** Tracked changes, which leave open what the text is; text in a foreign format; a picture that is only linked. */
const unprintable =
  /<w:(ins|del|moveFrom|moveTo|altChunk)\s|<text:changed-region\s|<a:blip r:link="\w{1,20}"(?! r:embed)/
const content = /^(word\/(document|header|footer|footnotes|endnotes)\d*|ppt\/slides\/\w+|content)\.xml$/

async function partsOf(file: Buffer, isWanted = (_name: string) => true): Promise<Map<string, Buffer>> {
  const zip = await fromBufferPromise(file, {lazyEntries: true})
  const parts = new Map<string, Buffer>()
  let inflated = 0
  for await (const entry of zip.eachEntry()) {
    // the reader stops at a part that exceeds its declared size
    inflated += entry.uncompressedSize
    if (inflated > maxInflated || zip.entryCount > maxParts) throw new Error('too large')
    if (isWanted(entry.fileName) && !entry.fileName.endsWith('/'))
      parts.set(entry.fileName, await buffer(await zip.openReadStreamPromise(entry)))
  }
  return parts
}

function withReadableFormats(xml: string): string {
  return xml.replace(/(?<=\sformatCode=")[^"<]{1,2000}|(?<=<c:formatCode>)[^<]{1,2000}/g, (escaped) => {
    const format = escaped
      .replace(/&quot;|&#34;/g, '"')
      .replace(/&#(\d{4}|x0?e[\da-f]{2});/gi, (_, code: string) => String.fromCharCode(Number(`0${code}`)))
    const readable = readableFormat(format)
    if (readable === null) throw new Error('unknown locale')
    return readable.replaceAll('"', '&quot;')
  })
}

/** Calculated again, TODAY() would be another day, and TEXT() with a Thai format nonsense. */
const formulaWithResult = /<f(?:\s[^<>]*)?(?:\/>|>[^<]*<\/f>)(?=<v[\s/>])/g
/** Programs that cannot calculate write this, and ask for a calculation on loading. */
const placeholderResult = /(?<=<\/f>)<v>0<\/v>/g

async function readableWorkbook(file: Buffer): Promise<Buffer> {
  const parts = await partsOf(file)
  const isUncalculated = /fullCalcOnLoad="(1|true)"/.test(String(parts.get('xl/workbook.xml')))
  for (const [name, part] of parts) {
    if (/^xl\/(styles|charts\/\w+)\.xml$/.test(name)) parts.set(name, Buffer.from(withReadableFormats(String(part))))
    if (/^xl\/worksheets\/\w+\.xml$/.test(name))
      parts.set(name, Buffer.from(String(part).replace(isUncalculated ? placeholderResult : formulaWithResult, '')))
  }
  const zip = new ZipFile()
  for (const [name, part] of parts) zip.addBuffer(part, name)
  zip.end()
  return buffer(zip.outputStream)
}

/** What to give LibreOffice; null if the file is damaged or too large, or its pages would not be true. */
export async function printableSource(bytes: Uint8Array, extension: string): Promise<Buffer | null> {
  const file = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length)
  if (file.length === 0) return null
  if (['doc', 'ppt', 'webp'].includes(extension)) return file
  if (extension === 'xls') return binaryFormats(file).every((each) => readableFormat(each) === each) ? file : null
  if (extension === 'xlsx') return readableWorkbook(file).catch(() => null)
  const parts = await partsOf(file, (name) => content.test(name)).catch(() => null)
  return parts?.values().every((part) => !unprintable.test(String(part))) ? file : null
}
