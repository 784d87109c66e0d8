// Finds the kind of a file from its content, because names can be wrong.
import {Refusal} from '#lib'
import {decodeText} from './encoding.ts'
import {binaryWorkbookTooLargeRefusal, encryptedSheetRefusal, sheetLimits} from './limits.ts'

/**
 * The extension under which a spreadsheet file is stored. An HTML table is stored as `xls`, so that it opens in a
 * spreadsheet program and not in a browser.
 */
export type SheetKind = 'xlsx' | 'csv' | 'ods' | 'xls' | 'xlsb' | 'xml'

/** The detected format, which selects the parser. `web` is an HTML table. */
export type SheetFormat = SheetKind | 'web'

export const sheetMediaTypes: Record<SheetKind, string> = {
  xlsx: 'application/vnd.openxmlformats-officedocument.spreadsheetml.sheet',
  csv: 'text/csv',
  ods: 'application/vnd.oasis.opendocument.spreadsheet',
  xls: 'application/vnd.ms-excel',
  xlsb: 'application/vnd.ms-excel.sheet.binary.macroEnabled.12',
  xml: 'application/vnd.ms-excel',
}

/** The spreadsheet file extensions, for the `accept` attribute of a file field. */
export const acceptedSheetExtensions = '.xlsx,.xls,.xlsb,.ods,.csv,.tsv,.txt,.xml'

const zipMarks = ['504b0304', '504b0506']
/** The signature of an .xls without its compound file container, as simple export scripts write it. */
const bareRecords = /^090[0248][01].00/
const oldOfficeMark = 'd0cf11e0a1b11ae1'
/** The name of the stream that holds an encrypted workbook. */
const encryptedPackage = Buffer.from('EncryptedPackage', 'utf16le')
/**
 * The names of the workbook stream inside an .xls file. Old Word files use the same container format, so this stream is
 * what distinguishes a spreadsheet.
 */
const workbookStreams = ['Workbook', 'WORKBOOK', 'Book', 'BOOK'].map((name) => Buffer.from(`${name}\0`, 'utf16le'))
const odsMark = `mimetype${sheetMediaTypes.ods}`
const markup =
  /^\s*(?:MIME-Version:|<(?:!--|(?:!doctype|\?xml|html|head|body|meta|link|title|style|script|table|div|form|center|font|span|h\d|p|b|br|(?:ss:)?workbook)[\s/>]))/i
const unreadableBytes = new Set([
  0, 1, 2, 3, 4, 5, 6, 7, 8, 14, 15, 16, 17, 18, 19, 20, 21, 22, 23, 24, 25, 28, 29, 30, 31, 127,
])
const sampleBytes = 64 * 1024

/**
 * Detects the extension under which to store a spreadsheet file.
 * @throws Refusal invalid if it is not a spreadsheet, naming its type; too-large for a large .xls or .xlsb
 */
export async function detectSheetKind(bytes: Uint8Array): Promise<SheetKind> {
  const format = await detectSheetFormat(bytes)
  if ((format === 'xls' || format === 'xlsb') && bytes.length > sheetLimits.binaryBytes)
    throw binaryWorkbookTooLargeRefusal(sheetLimits.binaryBytes)
  return format === 'web' ? 'xls' : format
}

/**
 * Detects a spreadsheet's format from its content.
 * @throws Refusal invalid
 */
export async function detectSheetFormat(bytes: Uint8Array): Promise<SheetFormat> {
  const file = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length)
  if (file.length === 0) throw sheetRefusal('empty')
  const begins = file.subarray(0, 8).toString('hex')
  if (zipMarks.some((mark) => begins.startsWith(mark))) return zipFormat(file)
  if (begins === oldOfficeMark) return oldFormat(file)
  if (bareRecords.test(begins)) return 'xls'
  const text = decodeText(file.subarray(0, sampleBytes))
  if (!isText(Buffer.from(text))) throw await wrongKindRefusal(file)
  if (text.startsWith('{\\rtf') || text.startsWith('%PDF-')) throw await wrongKindRefusal(file)
  return markup.test(text) ? markupFormat(decodeText(file.subarray(0, 16 * sampleBytes))) : 'csv'
}

/**
 * Detects the format of a zipped spreadsheet from the part names, which are uncompressed at the end of the file. A
 * damaged file is left to the .xlsx parser.
 */
function zipFormat(file: Buffer): SheetFormat {
  const names = file.subarray(-4 * sampleBytes)
  if (names.includes('xl/workbook.bin')) return 'xlsb'
  const head = file.toString('latin1', 0, 200)
  if (head.includes('mimetypeapplication/')) return head.includes(odsMark) ? 'ods' : 'xlsx'
  return names.includes('META-INF/manifest.xml') && names.includes('content.xml') ? 'ods' : 'xlsx'
}

function oldFormat(file: Buffer): SheetFormat {
  if (file.includes(encryptedPackage)) throw encryptedSheetRefusal()
  if (!workbookStreams.some((name) => file.includes(name))) throw sheetRefusal('unknownKind')
  return 'xls'
}

function markupFormat(text: string): SheetFormat {
  if (/<(?:ss:)?Workbook\s/.test(text) && text.includes('urn:schemas-microsoft-com:office:spreadsheet')) return 'xml'
  if (!/<t[dh][\s>]/i.test(text) || /^\s*MIME|<frameset/i.test(text)) throw sheetRefusal('markup')
  return 'web'
}

const isText = (file: Buffer) => !file.some((byte) => unreadableBytes.has(byte))

/**
 * Builds the refusal for a file that is not a spreadsheet, naming its type if known. The `file-type` library is loaded
 * only in this case.
 */
async function wrongKindRefusal(file: Buffer): Promise<Refusal> {
  const {fileTypeFromBuffer} = await import('file-type')
  const known = await fileTypeFromBuffer(file)
  return known ? sheetRefusal('otherKind', {kind: known.ext}) : sheetRefusal('unknownKind')
}

const sheetRefusal = (reason: string, values?: Record<string, string>) =>
  new Refusal('invalid', values ? {key: `sheet.${reason}`, values} : {key: `sheet.${reason}`})
