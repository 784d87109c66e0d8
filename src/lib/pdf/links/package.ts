// Removes external links from OpenDocument and Office Open XML files. Parts are recognised by their content, because
// LibreOffice does not rely on their names either.
import {posix} from 'node:path'
import {gunzipSync, gzipSync} from 'node:zlib'
import {maxInflatedBytes, unzipParts, zipParts} from '#lib/zip'
import {rejectHiddenSvgLinks} from './hidden-svg.ts'
import {LinkedContentError} from './linked-content.ts'
import {editXmlTagAttributes, readXml, type XmlAttribute, type XmlTag} from './xml-tags.ts'

/** Replaces every external address. A hyperlink with this address is still printed like a hyperlink. */
const blankAddress = 'about:blank'
const addressAttributes = new Set([
  'href',
  'src',
  'url',
  'base',
  'image-data',
  'database-name',
  'datasource',
  'dde-topic',
])
/** The OpenDocument and SVG elements that cannot be printed correctly without the content that they link to. */
const contentElements =
  /^((background-|fill-|symbol-|list-level-style-)?image|feImage|use|object(-ole)?|floating-frame|table-source)$/
/** The Office Open XML elements that show a picture, which they name by the id of a relationship. */
const pictureElements = new Set(['blip', 'imagedata', 'fill'])
const maxNesting = 4

/** Returns a copy without links. An embedded package is cleaned likewise, or emptied if that is not possible. */
export async function removeLinksFromZippedOfficeFile(file: Buffer, isEmbedded = false): Promise<Buffer> {
  const parts = await unzipParts(file)
  const cleaned = new Map<string, Buffer>()
  for (const [name, part] of parts) {
    const relationships = parts.get(posix.join(posix.dirname(name), '_rels', `${posix.basename(name)}.rels`))
    if (relationships) rejectLinkedPictures(part, relationships)
    if (!isEmbedded && part.toString('latin1', 0, 4) === 'PK\x03\x04')
      cleaned.set(name, await removeLinksFromZippedOfficeFile(part, true).catch(() => Buffer.alloc(0)))
    else cleaned.set(name, name.includes('/embeddings/') ? Buffer.alloc(0) : cleanPart(part, 0))
  }
  return zipParts(cleaned)
}

function cleanPart(part: Buffer, depth: number): Buffer {
  if (depth > maxNesting) throw new Error('nested too deeply')
  if (part[0] === 0x1f && part[1] === 0x8b) {
    const content = gunzipSync(part, {maxOutputLength: maxInflatedBytes})
    const cleaned = cleanPart(content, depth + 1)
    return cleaned.equals(content) ? part : gzipSync(cleaned)
  }
  // Replace an embedded document with empty content, since it may contain links. LibreOffice then prints the preview
  // picture that is stored with it.
  if (isEmbeddedDocument(part)) return Buffer.alloc(0)
  const xml = readXml(part)
  if (xml !== null)
    return Buffer.from(
      editXmlTagAttributes(xml, (tag) => cleanTag(tag, xml, depth)),
      'latin1',
    )
  rejectHiddenSvgLinks(part)
  return part
}

/** Recognises a zip file, a compound file, RTF or a playlist, each of which can have links of its own. */
function isEmbeddedDocument(part: Buffer): boolean {
  const start = part.toString('latin1', 0, 8)
  if (['PK\x03\x04', '\xd0\xcf\x11\xe0', '{\\rtf', '#EXTM3U'].some((signature) => start.startsWith(signature)))
    return true
  // This part contains a zip archive behind other data, so it could be read as a picture or as a document. Keeping it
  // could let links through, and emptying it could lose a picture, so the file is rejected.
  if (['PK\x03\x04', 'PK\x01\x02', 'PK\x05\x06'].every((signature) => part.includes(signature)))
    throw new Error('zip file within a part')
  return false
}

function cleanTag(tag: XmlTag, xml: string, depth: number): void {
  if (tag.name === 'altChunk') throw new Error('text in a foreign format')
  if (tag.name === 'binary-data') checkInlineData(elementText(tag, xml), depth)
  const isExternal = isExternalRelationship(tag)
  for (const attribute of tag.attributes) {
    if (isExternal && attribute.name === 'Target') attribute.value = blankAddress
    else if (addressAttributes.has(attribute.name)) cleanAddress(tag, attribute, depth)
  }
}

function cleanAddress(tag: XmlTag, attribute: XmlAttribute, depth: number): void {
  const {value} = attribute
  // An embedded chart uses the address `..` to take its data from the enclosing document. That is not an external link,
  // so keep it.
  if (isInternalAddress(value) || (tag.name === 'chart' && /^\.\.\/?$/.test(value))) return
  const dataPrefix = /^data:[\w/+.-]*;base64,/.exec(value)?.[0]
  if (dataPrefix) checkInlineData(value.slice(dataPrefix.length), depth)
  else if (contentElements.test(tag.name)) throw new LinkedContentError()
  else attribute.value = blankAddress
}

/** Accepts only a fragment, or a relative path that has no scheme, no parent folder and no escapes. */
const isInternalAddress = (address: string): boolean =>
  /^#[\w:.-]*$/.test(address) || !/^#?[\s/~]|\.\.|[:\\&|$\t\r\n]|%(?!20)/.test(address)

const isExternalRelationship = (tag: XmlTag): boolean =>
  tag.name === 'Relationship' &&
  tag.attributes.some(({name, value}) =>
    name === 'TargetMode' ? value !== 'Internal' : name === 'Target' && /:|&#|^[/\\]{2}/.test(value),
  )

/**
 * Returns the text content of an XML element.
 * @throws if the element contains anything but text, since a comment or child element would hide the rest
 */
function elementText({end}: XmlTag, xml: string): string {
  const start = xml.indexOf('>', end) + 1
  if (xml[start - 2] === '/') return ''
  const next = xml.indexOf('<', start)
  if (xml[next + 1] !== '/') throw new Error('markup within inline data')
  return xml.slice(start, next)
}

/** Throws if a Base64 picture or object embedded in the XML contains links. */
function checkInlineData(text: string, depth: number): void {
  const base64 = text.replace(/\s|&#(10|13|x[ad]);/gi, '')
  if (/[^A-Za-z\d+/=]|=[^=]/.test(base64)) throw new Error('invalid Base64')
  const data = Buffer.from(base64, 'base64')
  if (!cleanPart(data, depth + 1).equals(data)) throw new LinkedContentError()
}

/**
 * Throws if an XML file inside an Office document shows a picture that is only linked, with no copy embedded in the
 * document.
 */
function rejectLinkedPictures(part: Buffer, relationships: Buffer): void {
  const isExternalById = new Map<string | undefined, boolean>()
  editXmlTagAttributes(readXml(relationships) ?? '', (tag) => {
    isExternalById.set(tag.attributes.find(({name}) => name === 'Id')?.value, isExternalRelationship(tag))
  })
  if (!isExternalById.values().some(Boolean)) return
  editXmlTagAttributes(readXml(part) ?? '', ({name, attributes}) => {
    if (!pictureElements.has(name)) return
    const sources = attributes.flatMap(({value}) => isExternalById.get(value) ?? [])
    if (sources.length > 0 && sources.every(Boolean)) throw new LinkedContentError()
  })
}
