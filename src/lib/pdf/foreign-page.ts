// Takes a page of somebody else's PDF as a drawing alone, so that its links, scripts, actions and attachments stay behind.
import {deflateSync} from 'node:zlib'
import {
  decodePDFRawStream,
  PDFArray,
  type PDFContext,
  PDFDict,
  PDFDocument,
  PDFName,
  PDFNumber,
  type PDFObject,
  PDFObjectCopier,
  type PDFPage,
  PDFRawStream,
} from '@cantoo/pdf-lib'

/** `formIn` copies it into another PDF, upright and with its lower left corner at the origin. It throws if it is unreadable. */
export type Drawing = {width: number; height: number; formIn(context: PDFContext): PDFRawStream}

type Box = [left: number, bottom: number, right: number, top: number]

const name = PDFName.of

export const openPdf = (bytes: Uint8Array) =>
  PDFDocument.load(bytes, {updateMetadata: false, parseSpeed: Number.POSITIVE_INFINITY})

function numbersOf(array: PDFObject | undefined, count: number): number[] | null {
  if (!(array instanceof PDFArray) || array.size() !== count) return null
  const numbers = array.asArray().map((_, at) => array.lookup(at))
  return numbers.every((each) => each instanceof PDFNumber) ? numbers.map((each) => each.asNumber()) : null
}

function boxOf(array: PDFObject | undefined): Box | null {
  const [x1 = 0, y1 = 0, x2 = 0, y2 = 0] = numbersOf(array, 4) ?? []
  if (x1 === x2 || y1 === y2) return null
  return [Math.min(x1, x2), Math.min(y1, y2), Math.max(x1, x2), Math.max(y1, y2)]
}

/** By the page's rotation, the matrix that turns it upright. */
const uprightBy = ([left, bottom, right, top]: Box): Record<number, number[]> => ({
  0: [1, 0, 0, 1, -left, -bottom],
  90: [0, -1, 1, 0, -bottom, right],
  180: [-1, 0, 0, -1, right, top],
  270: [0, 1, -1, 0, top, -left],
})

/** @throws Error if a page has no size */
export function drawingsOf(source: PDFDocument): Drawing[] {
  // one copier for all pages, so that they go on sharing their fonts
  let copier: PDFObjectCopier | undefined
  return source.getPages().map((page) => {
    const box = boxOf(page.node.CropBox()) ?? boxOf(page.node.MediaBox())
    if (!box) throw new Error('A page has no size')
    const turn = ((page.getRotation().angle % 360) + 360) % 360
    const across = box[2] - box[0]
    const up = box[3] - box[1]
    const isTurned = turn === 90 || turn === 270
    return {
      width: isTurned ? up : across,
      height: isTurned ? across : up,
      formIn(context) {
        copier ??= PDFObjectCopier.for(source.context, context)
        return formOf(page, context, copier, {BBox: box, Matrix: uprightBy(box)[turn] ?? uprightBy(box)[0]})
      },
    }
  })
}

type Frame = {BBox: Box; Matrix: number[] | undefined}

function formOf(page: PDFPage, context: PDFContext, copier: PDFObjectCopier, frame: Frame): PDFRawStream {
  const form = {Type: 'XObject', Subtype: 'Form'}
  const marks = marksOf(page)
  const resources = page.node.getInheritableAttribute(name('Resources'))
  const {bytes, coding} = contentOf(page)
  const content = context.stream(bytes, {
    ...form,
    ...(marks.length > 0 ? {BBox: frame.BBox} : frame),
    ...Object.fromEntries(coding.map(([key, value]) => [key, copier.copy(value)])),
    Resources: resources ? copier.copy(resources) : {},
  })
  if (marks.length === 0) return content
  const looks = marks.map(({look}, at) => {
    const copy = copier.copy(look)
    copy.dict.set(name('Subtype'), name('Form'))
    return [`Mark${at}`, context.register(copy)]
  })
  const drawn = ['/Page Do', ...marks.map(({place}, at) => `q ${place} cm /Mark${at} Do Q`)].join('\n')
  const XObject = {Page: context.register(content), ...Object.fromEntries(looks)}
  return context.stream(drawn, {...form, ...frame, Resources: {XObject}})
}

function streamsOf({node}: PDFPage): PDFRawStream[] {
  const contents = node.lookup(name('Contents'))
  const parts = contents instanceof PDFArray ? contents.asArray().map((_, at) => contents.lookup(at)) : [contents]
  return parts.filter((part) => part instanceof PDFRawStream)
}

export const unpackedContent = (page: PDFPage): Buffer =>
  Buffer.concat(streamsOf(page).flatMap((stream) => [decodePDFRawStream(stream).decode(), Buffer.from('\n')]))

/** A single stream is taken as it is packed; several must be unpacked to be joined. */
function contentOf(page: PDFPage): {bytes: Uint8Array; coding: [string, PDFObject][]} {
  const [only, second] = streamsOf(page)
  if (only && !second) {
    const coding = ['Filter', 'DecodeParms'].flatMap((key): [string, PDFObject][] => {
      const value = only.dict.get(name(key))
      return value ? [[key, value]] : []
    })
    return {bytes: only.getContents(), coding}
  }
  return {bytes: deflateSync(unpackedContent(page)), coding: [['Filter', name('FlateDecode')]]}
}

const hiddenFlags = 0b100010

/** How the page's annotations look, and where: signatures, stamps and filled-in fields are annotations. */
function marksOf({node}: PDFPage): {look: PDFRawStream; place: string}[] {
  const annotations = node.lookup(name('Annots'))
  if (!(annotations instanceof PDFArray)) return []
  return annotations.asArray().flatMap((_, at) => {
    const annotation = annotations.lookup(at)
    if (!(annotation instanceof PDFDict)) return []
    const flags = annotation.lookup(name('F'))
    if (flags instanceof PDFNumber && flags.asNumber() & hiddenFlags) return []
    const look = lookOf(annotation)
    const to = boxOf(annotation.lookup(name('Rect')))
    const from = look && extentOf(look)
    if (!look || !to || !from) return []
    const x = (to[2] - to[0]) / (from[2] - from[0])
    const y = (to[3] - to[1]) / (from[3] - from[1])
    const place = [x, 0, 0, y, to[0] - from[0] * x, to[1] - from[1] * y]
    return place.every(Number.isFinite) ? {look, place: place.map((each) => each.toFixed(4)).join(' ')} : []
  })
}

function lookOf(annotation: PDFDict): PDFRawStream | null {
  const looks = annotation.lookup(name('AP'))
  const normal = looks instanceof PDFDict ? looks.lookup(name('N')) : null
  const state = annotation.lookup(name('AS'))
  // a tick box has a look for each of its states
  const look = normal instanceof PDFDict && state instanceof PDFName ? normal.lookup(state) : normal
  return look instanceof PDFRawStream ? look : null
}

/** The box that a form covers once its own matrix is applied. */
function extentOf({dict}: PDFRawStream): Box | null {
  const box = boxOf(dict.lookup(name('BBox')))
  if (!box) return null
  const [a = 1, b = 0, c = 0, d = 1, e = 0, f = 0] = numbersOf(dict.lookup(name('Matrix')), 6) ?? []
  const corners = [box[0], box[2]].flatMap((x) =>
    [box[1], box[3]].map((y) => ({x: a * x + c * y + e, y: b * x + d * y + f})),
  )
  const xs = corners.map(({x}) => x)
  const ys = corners.map(({y}) => y)
  return [Math.min(...xs), Math.min(...ys), Math.max(...xs), Math.max(...ys)]
}
