// Repacks Word, Excel, PowerPoint and LibreOffice files without their document properties and author names.
import {buffer} from 'node:stream/consumers'
import {fromBufferPromise} from 'yauzl'
import {ZipFile} from 'yazl'
import {assertChunkInBounds, type CleanedFile, stripJpegMetadata, stripPngMetadata} from '#lib/file-kinds'

const maxInflatedBytes = 64 * 1024 * 1024
const maxXmlBytes = 8 * 1024 * 1024
const maxParts = 2000

/**
 * Matches the XML files in an office document's zip archive that hold only metadata. They are emptied except for their
 * root element.
 */
const metadataParts = /^(docProps\/(core|app|custom)|word\/people|meta|settings)\.xml$/

/**
 * Matches the files inside an office document whose content can name people or reveal where the document has been.
 * Examples are comments, revisions and external connections.
 */
const identifyingParts =
  /^(xl|ppt)\/.*(comment|author|person|revision|connection|external|pivotCache)|^(customXml\/item\d|_xmlsignatures)/i

/** Matches the empty bibliography that Word writes into most documents, which is harmless. */
const emptyBibliography = /<b:Sources\b[^<>]*(\/>|><\/b:Sources>)/

const authorAttributes = /(\s(?:\w{1,9}:)?(?:author|initials|userName|lastModifiedBy|refreshedBy))="[^"<]*"/g
const dateAttributes = /\s(?:w:date|w16\w{1,9}:dateUtc)="[^"<]*"/g
const authorElements = /(<(dc:creator|meta:creator-initials|loext:sender-initials|text:sender-initials|author)>)[^<]*/g
const folder = /(<x15ac:absPath\s[^<>]{0,200}?url=)"[^"<]*"/g

/** Matches a path on someone's computer or in their cloud account. */
const personalLocation = /file:\/|\b[a-z]:\\|sharepoint\.com|docs\.live\.net/i

function cleanPart(name: string, bytes: Buffer): CleanedFile {
  if (/\.jpe?g$/i.test(name)) return stripJpegMetadata(bytes)
  if (/\.png$/i.test(name)) return stripPngMetadata(bytes)
  if (/printerSettings\d*\.bin$/.test(name)) return {bytes: Buffer.alloc(0), isClean: true}
  if (name === 'mimetype' || bytes.length === 0) return {bytes, isClean: true}
  const isText = /\.(xml|rels|rdf|vml)$/.test(name) && bytes.length <= maxXmlBytes && !bytes.includes(0)
  if (!isText) return {bytes, isClean: false}
  const xml = bytes.toString()
  const root = metadataParts.test(name) && /<[a-z][^<>]*?(?=\/?>)/i.exec(xml.slice(0, 4000))?.[0]
  if (root) return {bytes: Buffer.from(`<?xml version="1.0" encoding="UTF-8"?>\n${root}/>`), isClean: true}
  const rest = xml
    .replace(authorAttributes, '$1=""')
    .replace(dateAttributes, '')
    .replace(authorElements, '$1')
    .replace(folder, '$1""')
  const mayIdentify =
    metadataParts.test(name) || (identifyingParts.test(name) && !emptyBibliography.test(rest.slice(0, 4000)))
  return {bytes: Buffer.from(rest), isClean: !mayIdentify && !personalLocation.test(rest)}
}

export async function stripOfficeFileMetadata(input: Buffer): Promise<CleanedFile> {
  const zip = await fromBufferPromise(input, {lazyEntries: true})
  if (zip.entryCount > maxParts) return {bytes: input, isClean: false}
  const parts: (CleanedFile & {name: string})[] = []
  // Limits the unpacked size, against zip bombs.
  const byteBudget = Math.min(maxInflatedBytes, 30 * input.length + 1024 * 1024)
  let inflated = 0
  for await (const entry of zip.eachEntry()) {
    // A forged size in the ZIP file cannot evade this limit, because the ZIP reader stops if an entry unpacks to more
    // than it declares.
    inflated += entry.uncompressedSize
    assertChunkInBounds(inflated, byteBudget, parts.length)
    const name = entry.fileName
    if (!name.endsWith('/'))
      parts.push({name, ...cleanPart(name, await buffer(await zip.openReadStreamPromise(entry)))})
  }
  const packed = new ZipFile()
  for (const {name, bytes} of parts)
    packed.addBuffer(bytes, name, {mtime: new Date(1980, 0, 1), forceDosTimestamp: true, compress: name !== 'mimetype'})
  packed.end()
  return {bytes: await buffer(packed.outputStream), isClean: parts.every(({isClean}) => isClean)}
}
