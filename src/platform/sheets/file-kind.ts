// Finds the kind of a file from its content, because names can be wrong.
import {Refusal} from '../refusal.ts'
import {decodeText, utf16Of} from './encoding.ts'
import {encrypted} from './limits.ts'

/** The ending under which a file is stored. A web table is an `xls`, so that a spreadsheet opens it and no browser. */
export type SheetKind = 'xlsx' | 'csv' | 'ods' | 'xls' | 'xlsb' | 'xml'

export const mediaTypes: Record<SheetKind, string> = {
  xlsx: 'application/vnd.openxmlformats-officedocument.spreadsheetml.sheet',
  csv: 'text/csv',
  ods: 'application/vnd.oasis.opendocument.spreadsheet',
  xls: 'application/vnd.ms-excel',
  xlsb: 'application/vnd.ms-excel.sheet.binary.macroEnabled.12',
  xml: 'application/vnd.ms-excel',
}

/** For the `accept` attribute of a file field. */
export const acceptedSheets = '.xlsx,.xls,.xlsb,.ods,.csv,.tsv,.txt,.xml'

const zipMarks = ['504b0304', '504b0506']
const oldOfficeMark = 'd0cf11e0a1b11ae1'
/** The name of the stream that holds an encrypted workbook. */
const encryptedPackage = Buffer.from('EncryptedPackage', 'utf16le')
const markup = /^\s*<(?:!doctype|html|table|head|body|\?xml|meta|style)/i
const unreadableBytes = new Set([
  0, 1, 2, 3, 4, 5, 6, 7, 8, 14, 15, 16, 17, 18, 19, 20, 21, 22, 23, 24, 25, 28, 29, 30, 31, 127,
])
const looked = 64 * 1024

/**
 * Whether the file is a workbook or a CSV file. @throws Refusal invalid for any other, saying what it is and how to get
 * a workbook
 */
export async function sheetKind(bytes: Uint8Array): Promise<SheetKind> {
  const file = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length)
  if (file.length === 0) throw refused('empty')
  const begins = file.subarray(0, 8).toString('hex')
  if (zipMarks.some((mark) => begins.startsWith(mark))) return 'xlsx'
  if (begins === oldOfficeMark) throw file.includes(encryptedPackage) ? encrypted() : refused('oldWorkbook')
  const head = file.subarray(0, looked)
  const text = decodeText(head)
  if (!isText(utf16Of(head) ? Buffer.from(text) : head)) throw await otherKind(file)
  if (text.startsWith('{\\rtf') || text.startsWith('%PDF-')) throw await otherKind(file)
  if (markup.test(text)) throw refused('markup')
  return 'csv'
}

const isText = (file: Buffer) => !file.some((byte) => unreadableBytes.has(byte))

/** The library that knows many kinds is loaded only for a file that is refused. */
async function otherKind(file: Buffer): Promise<Refusal> {
  const {fileTypeFromBuffer} = await import('file-type')
  const known = await fileTypeFromBuffer(file)
  return known ? refused('otherKind', {kind: known.ext}) : refused('unknownKind')
}

const refused = (reason: string, values?: Record<string, string>) =>
  new Refusal('invalid', values ? {key: `sheet.${reason}`, values} : {key: `sheet.${reason}`})
