// Removes external links from the drawings in .doc, .xls and .ppt files, which share the format [MS-ODRAW]. A drawing
// record can start anywhere in a stream, so every byte offset is checked. A record's header has 8 bytes: 2 for its
// version and instance fields, 2 for its type and 4 for its length.
import {constants, inflateRawSync} from 'node:zlib'
import {maxInflatedBytes} from '#lib/zip'
import {rejectHiddenSvgLinks} from './hidden-svg.ts'
import {LinkedContentError} from './linked-content.ts'

const headerSize = 8
const propertySize = 6
const propertyTableTypes = new Set([0xf00b, 0xf121, 0xf122])
/**
 * The values of the record header's 'instance' field that identify EMF, WMF and PICT pictures. These formats are stored
 * compressed.
 */
const metafileInstances = new Set([0x3d4, 0x216, 0x542])
const propertyIds = {picture: 0x104, pictureName: 0x105, pictureFlags: 0x106, printName: 0x110}
const pictureFlags = {doNotSave: 4, linkToFile: 8}
/**
 * If this bit is set in a drawing property's code, the property's value field holds the length of its data instead of
 * the data itself.
 */
const complexFlag = 0x8000

/** Removes links to external pictures from a stream's drawing records, in place. */
export function removeDrawingLinks(stream: Buffer): void {
  rejectHiddenSvgLinks(stream)
  for (let at = 0; at + headerSize <= stream.length; at += 1) {
    const type = stream.readUInt16LE(at + 2)
    if (type < 0xf000 || type > 0xf122) continue
    if (propertyTableTypes.has(type)) removePictureName(stream.subarray(at))
    else if (metafileInstances.has((stream.readUInt16LE(at) >> 4) & ~1)) checkMetafile(stream.subarray(at))
  }
}

function readProperties(record: Buffer) {
  const count = Math.min(record.readUInt16LE(0) >> 4, Math.floor((record.length - headerSize) / propertySize))
  return Array.from({length: count}, (_, index) => {
    const at = headerSize + index * propertySize
    const code = record.readUInt16LE(at)
    return {at, id: code & 0x3fff, isComplex: code >= complexFlag, value: record.readUInt32LE(at + 2)}
  })
}

/**
 * Disables a picture's link to an external file, by relabelling its file name as a property that LibreOffice ignores.
 * Deleting the name would change the lengths stored in the document.
 */
function removePictureName(record: Buffer): void {
  const properties = readProperties(record)
  const length = record.readUInt32LE(4)
  // The scan tries every byte position, so image data can look like a record by chance. Treat a property as a file name
  // only if its length is plausible.
  const maxNameLength = length <= record.length ? length : 0xffff
  const names = properties.filter(
    ({id, isComplex, value}) => id === propertyIds.pictureName && isComplex && value <= maxNameLength,
  )
  if (names.length === 0) return
  const hasCopy = properties.some(({id, value}) => id === propertyIds.picture && value > 0)
  for (const {at, id, value} of properties) {
    if (id !== propertyIds.pictureFlags || !(value & pictureFlags.linkToFile)) continue
    if (!hasCopy || value & pictureFlags.doNotSave) throw new LinkedContentError()
    record.writeUInt32LE(0, at + 2)
  }
  for (const {at} of names) record.writeUInt16LE(complexFlag | propertyIds.printName, at)
}

export const hasZlibHeader = (bytes: Buffer): boolean =>
  bytes.length > 2 && (bytes.readUInt8(0) & 0x8f) === 8 && bytes.readUInt16BE(0) % 31 === 0

/**
 * Throws if a compressed metafile hides SVG with links. The picture data follows one or two 16-byte identifiers and a
 * 34-byte description.
 */
function checkMetafile(record: Buffer): void {
  const identifiers = record.readUInt16LE(0) & 0x10 ? 2 : 1
  const data = record.subarray(headerSize + 16 * identifiers + 34)
  if (!hasZlibHeader(data)) return
  let picture: Buffer
  try {
    picture = inflateRawSync(data.subarray(2), {finishFlush: constants.Z_SYNC_FLUSH, maxOutputLength: maxInflatedBytes})
  } catch (error) {
    // The data could not be decompressed. If its declared length also exceeds the remaining bytes, it only resembled a
    // picture record by chance and can be ignored.
    if (record.readUInt32LE(4) > record.length) return
    throw error
  }
  rejectHiddenSvgLinks(picture)
}
