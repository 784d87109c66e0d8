// Removes external links from .doc, .xls and .ppt files, and freezes their values. Offsets and record types are those of
// [MS-DOC], [MS-XLS] and [MS-PPT].
import {createRequire} from 'node:module'
import {freezeWordFieldTable, freezeWorkbookRecords, hasCurrentDate} from '../saved-values/old-office.ts'
import {hasThaiListNumbers, hasTrackedChanges} from '../saved-values/word-97.ts'
import {hasZlibHeader, removeDrawingLinks} from './drawing-records.ts'
import {LinkedContentError} from './linked-content.ts'

type Container = {FullPaths: string[]; FileIndex: {name: string; type: number; clsid: string; content?: Uint8Array}[]}
/** The streams of a file, by their paths in lower case. */
type Streams = ReadonlyMap<string, Buffer>

const streamType = 2
/** The name of a stream that SheetJS adds to every container. LibreOffice cannot open a container that has it twice. */
const librarySignature = '\x01Sh33tJ5'
/**
 * Matches the nested streams to keep when links are stripped from a legacy Office file. These are previews and
 * descriptions of embedded objects, form controls, and pivot table caches. An embedded document loses its other
 * streams, so its preview is printed instead.
 */
const keptNestedStreams =
  /\/(.(pic|pict|meta|eprint|print|olepres\d+|objinfo|compobj|ocxname)|contents)$|^_sx_db_cur\/[\da-f]+$/

export function removeCompoundFileLinks(file: Buffer): Buffer {
  const {CFB}: typeof import('@e965/xlsx') = createRequire(import.meta.url)('@e965/xlsx')
  const original: Container = CFB.read(file, {type: 'buffer'})
  const copy: Container = CFB.utils.cfb_new({CLSID: original.FileIndex[0]?.clsid})
  const streams = new Map<string, Buffer>()
  for (const [at, {name, type, content}] of original.FileIndex.entries()) {
    if (type !== streamType || name === librarySignature) continue
    const path = original.FullPaths[at]?.slice(original.FullPaths[0]?.length) ?? ''
    const key = path.toUpperCase().toLowerCase()
    if (key.includes('/') && !keptNestedStreams.test(key)) continue
    if (streams.has(key) || name.includes('/')) throw new Error('ambiguous stream name')
    const stream = Buffer.from(content ?? [])
    streams.set(key, stream)
    CFB.utils.cfb_add(copy, path, stream, {unsafe: true})
  }
  for (const [key, stream] of streams) {
    if (key === 'worddocument') removeWordLinks(stream, streams)
    if (key === 'powerpoint document') removeSlideObjects(stream)
    if (key === 'workbook' || key === 'book') removeWorkbookLinks(stream)
    else removeDrawingLinks(stream)
  }
  return CFB.write(copy, {type: 'buffer'})
}

/**
 * Byte offsets in a .doc file's header, each holding the location of one table of Word fields. There are separate
 * tables for the body, headers, footnotes, comments, endnotes and text boxes.
 */
const fieldTableOffsets = [0x11a, 0x122, 0x12a, 0x132, 0x21a, 0x262, 0x272]
/** The field tables of headers and footers, and of the text boxes in them. */
const repeatedFieldTables = [0x122, 0x272]

/** Disables the link fields of a .doc file, together with all other fields that LibreOffice would evaluate. */
function removeWordLinks(document: Buffer, streams: Streams): void {
  const flags = document.readUInt16LE(10)
  const table = streams.get(flags & 0x200 ? '1table' : '0table')
  const isWord97 = document.readUInt16LE(0) === 0xa5ec && document.readUInt16LE(2) >= 0xc0
  if (!table || !isWord97 || flags & 0x100) throw new Error('encrypted, or older than Word 97')
  for (const offset of fieldTableOffsets) {
    // A Word field table with n entries starts with n + 1 positions of four bytes each. Two bytes per entry follow: a
    // marker and the field's type. Its size is therefore 6n + 4 bytes.
    const count = Math.floor((document.readUInt32LE(offset + 4) - 4) / 6)
    const start = document.readUInt32LE(offset) + 4 * (count + 1)
    if (count > 0) freezeWordFieldTable(table.subarray(start, start + 2 * count), repeatedFieldTables.includes(offset))
  }
  rejectPictureFileNames(streams.get('data') ?? document)
  if (hasTrackedChanges(document, table) || hasThaiListNumbers(document, table)) throw new Error('not printed as saved')
}

/**
 * Throws if a Word picture refers to an external file. A picture header begins with the picture's length, the header
 * length 68, and a mode. Modes 94 and 99 name a file.
 */
function rejectPictureFileNames(data: Buffer): void {
  for (const mark of ['44005e00', '44006300'])
    for (let at = data.indexOf(mark, 4, 'hex'); at >= 0; at = data.indexOf(mark, at + 1, 'hex')) {
      const length = data.readUInt32LE(at - 4)
      if (length > 68 && length <= 0xffff) throw new LinkedContentError()
    }
}

const passwordRecord = 0x2f
/** The Excel record types that hold drawing data: MsoDrawingGroup, MsoDrawing, a chart's GelFrame, and Continue. */
const drawingRecords = new Set([0xeb, 0xec, 0x1066, 0x3c])

/**
 * Removes links from the drawings of an .xls workbook. Excel splits drawings over many records, so they are joined,
 * edited and copied back.
 */
function removeWorkbookLinks(workbook: Buffer): void {
  const pieces: Buffer[] = []
  for (let at = 0; at + 4 <= workbook.length; at += 4 + workbook.readUInt16LE(at + 2)) {
    const type = workbook.readUInt16LE(at)
    // Reject encrypted workbooks, because their links cannot be removed. LibreOffice could still open one that uses
    // Excel's default password.
    if (type === passwordRecord) throw new Error('encrypted')
    if (drawingRecords.has(type)) pieces.push(workbook.subarray(at + 4, at + 4 + workbook.readUInt16LE(at + 2)))
  }
  const drawings = Buffer.concat(pieces)
  removeDrawingLinks(drawings)
  let copied = 0
  for (const piece of pieces) copied += drawings.copy(piece, 0, copied)
  freezeWorkbookRecords(workbook)
}

const slideRecords = {mediaAtom: 0x1004, video: 0x1005, embeddedDocument: 0x1011}

/** Clears the type of the records for linked videos and embedded documents, so that LibreOffice skips these records. */
function removeSlideObjects(slides: Buffer): void {
  if (hasCurrentDate(slides)) throw new Error('a date without saved text')
  for (let at = 0; at + 16 <= slides.length; at += 1) {
    const type = slides.readUInt16LE(at + 2)
    const isVideo = type === slideRecords.video && slides.readUInt16LE(at + 10) === slideRecords.mediaAtom
    const isDocument = type === slideRecords.embeddedDocument && hasZlibHeader(slides.subarray(at + 12))
    if (isVideo || isDocument) slides.writeUInt16LE(0, at + 2)
  }
}
