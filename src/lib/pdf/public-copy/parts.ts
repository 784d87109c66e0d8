// Reads and edits the parts of a zipped office file, whichever its format.
import {stripJpegMetadata, stripPngMetadata, stripWebpMetadata} from '#lib/file-kinds'
import {decodeEntities, scanXmlText} from '#lib/sheets/parse'
import {readXml} from '../links/xml-tags.ts'
import {type Colours, hasContent, hasNoContrast} from './colours.ts'
import type {Findings, PublicationObstacle} from './findings.ts'

/**
 * An XML element, named without its prefix. `hides` is set by a rule if the reader does not see the element's content,
 * and is false if the element is shown although a surrounding one is hidden. `colours` begin as those of the parent.
 */
export type XmlElement = {
  name: string
  attributes: string
  parent: XmlElement | undefined
  hides?: {cause: PublicationObstacle; place?: string} | false
  colours?: Colours | undefined
}

export function addColours(element: XmlElement | undefined, colours: Colours | null): void {
  if (element && colours) element.colours = {...element.colours, ...colours}
}

const attributePattern = /(?:^|\s)(?:[\w.-]+:)?([\w.-]+)\s*=\s*(?:"([^"]*)"|'([^']*)')/g

/** The decoded value of an attribute, named without its prefix. */
export function readAttribute(element: XmlElement | undefined, wanted: string): string | undefined {
  if (!element?.attributes.includes(wanted)) return undefined
  for (const [, name, double, single] of element.attributes.matchAll(attributePattern))
    if (name === wanted) return decodeEntities(double ?? single ?? '')
  return undefined
}

export function findAncestor(element: XmlElement | undefined, name: string): XmlElement | undefined {
  let ancestor = element
  while (ancestor && ancestor.name !== name) ancestor = ancestor.parent
  return ancestor
}

/** Returns XML as text, or null if the part is not XML. */
export function readXmlPart(part: Buffer): string | null {
  const xml = readXml(part)
  return xml && new TextDecoder('utf-8', {fatal: true}).decode(Buffer.from(xml, 'latin1'))
}

/** `text` may return what to search for national IDs instead of the text itself. */
export type XmlRules = {
  open(element: XmlElement): void
  text?(text: string, element: XmlElement): string | undefined
  close?(element: XmlElement): void
}

const maxDepth = 500

export function walkXml(xml: string, rules: XmlRules): void {
  let current: XmlElement | undefined
  let depth = 0
  // The drawings of Excel and SVG pictures have declarations that the scanner refuses, and Excel leaves `br` open.
  scanXmlText(xml.replace(/<!(?:DOCTYPE|\[if|\[endif)[^<>]*>|<br>/g, ''), {
    open(name, attributes) {
      if (++depth > maxDepth) throw new Error('nested too deeply')
      current = {name, attributes, parent: current, colours: current?.colours}
      rules.open(current)
    },
    close() {
      if (current) rules.close?.(current)
      current = current?.parent
      depth -= 1
    },
    text: (text) => void (current && rules.text?.(text, current)),
  })
}

/** The elements that end a paragraph, a cell or a value. Within them, formatting may split a number into runs. */
const textBlocks = /^(p|h|si|c|v|f|definedName|instrText|posOffset|table-cell|text|\w+(Header|Footer))$/
const spaces = /^(s|tab|br|line-break|noBreakHyphen)$/
const pictureElements = /^(blip|imagedata|image)$/
/** The attributes that hold text that somebody typed, or a cell's value. */
const textAttributes =
  /\s(?:\w+:)?(?:descr|title|name|val|value|string-value|string|Target|href|instr|prompt)=["'][^<]{13}/

/** Walks a part with the rules of its format, refuses content that they call hidden, and searches the text. */
export function inspectXml(xml: string, findings: Findings, rules: XmlRules): void {
  const texts: string[] = []
  function refuseIfHidden(element: XmlElement | undefined): void {
    let holder = element
    while (holder && holder.hides === undefined) holder = holder.parent
    if (holder?.hides) findings.refuse(holder.hides.cause, holder.hides.place)
  }
  walkXml(xml, {
    open(element) {
      rules.open(element)
      if (pictureElements.test(element.name)) refuseIfHidden(element)
      if (spaces.test(element.name)) texts.push(' ')
      if (textAttributes.test(element.attributes)) findings.search(element.attributes)
    },
    text(text, element) {
      // Word hides the codes of index entries, which repeat visible text.
      if (text.trim() !== '' && element.name !== 'instrText') refuseIfHidden(element)
      // The first characters let the author search for the text, without repeating it in the message.
      if (element.colours && element.name !== 'instrText' && hasNoContrast(element.colours) && hasContent(text))
        findings.refuse('concealedText', text.trim().slice(0, 10))
      texts.push(rules.text?.(text, element) ?? text)
      return undefined
    },
    close(element) {
      rules.close?.(element)
      if (textBlocks.test(element.name)) texts.push('\n')
    },
  })
  findings.search(texts.join(''))
}

/** Returns a function that removes the elements with these names, whatever their prefix. They must not be nested. */
export function createElementRemover(names: string): (xml: string) => string {
  const element = new RegExp(
    `<((?:[\\w.-]+:)?(?:${names}))(?:\\s(?:"[^"]*"|'[^']*'|[^<>"'])*?)?(?:/>|>.*?</\\1\\s*>)`,
    'gs',
  )
  return (xml) => xml.replace(element, '')
}

/** Matches a quoted path on the author's computer or network, as in a link or in the description of a picture. */
const localPath = /(?<=="|PICTURE +"|TEXT +"|LINK +")(?:file:|[a-z]:[\\/]|\\\\)[^"<]*(?=")|(?<=href=")\.\.\/[^"<]+/gi

export const blankLocalPaths = (xml: string): string => xml.replace(localPath, 'about:blank')

/** Trimming the edges of a logo leaves at least this share of it. */
const minPictureShare = 0.8

/** Refuses a substantially cropped picture, given the shares that are cut off its left, top, right and bottom. */
export function inspectCrop(shares: number[], place: string | undefined, findings: Findings): void {
  const [left = 0, top = 0, right = 0, bottom = 0] = shares.map((share) => Math.max(share || 0, 0))
  if (Math.max(1 - left - right, 0) * (1 - top - bottom) < minPictureShare) findings.refuse('croppedPictures', place)
}

/** The beginnings of GIF, BMP, WMF, EMF and StarView pictures, which have no place of their own for an author. */
const plainPicture = /^(GIF8|BM|\xd7\xcd\xc6\x9a|[^\0]\0\t\0|[^\0]\0\0\0.{36} EMF|VCLMTF)/s
const metadataMarks = ['Exif\0\0', 'Photoshop 3.0\0', '<x:xmpmeta', '%PDF-']

export const hasMetadataMarks = (picture: Buffer): boolean => metadataMarks.some((mark) => picture.includes(mark))

/** Returns a JPEG picture without its metadata. Scanners write pictures with small flaws, which matter only with metadata. */
export function copyJpeg(picture: Buffer): Buffer {
  try {
    return stripJpegMetadata(picture).bytes
  } catch (error) {
    if (hasMetadataMarks(picture)) throw error
    return picture
  }
}

/** Some pictures lack their last chunk, and are displayed nevertheless. Whatever follows the first such chunk is ignored. */
const pngEnd = Buffer.from('0000000049454e44ae426082', 'hex')

/** Returns a picture in an office file without its metadata. Refuses a picture whose metadata cannot be removed. */
export function copyPicture(name: string, picture: Buffer, findings: Findings): Buffer {
  const start = picture.toString('latin1', 0, 44)
  if (start.startsWith('\xff\xd8')) return copyJpeg(picture)
  if (start.startsWith('\x89PNG')) return stripPngMetadata(Buffer.concat([picture, pngEnd])).bytes
  if (/^RIFF.{4}WEBP/s.test(start)) return stripWebpMetadata(picture).bytes
  if (picture.length > 0 && (!plainPicture.test(start) || hasMetadataMarks(picture)))
    findings.refuse('pictures', name.split('/').at(-1))
  // A table that was pasted as a metafile holds its cells as text.
  findings.search(picture.toString('utf16le'))
  return picture
}
