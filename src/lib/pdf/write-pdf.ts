// Writes a PDF in two parts, so that many copies can share all but their last few objects. pdf-lib writes only whole
// files, and an update appended to one could be cut off again, with the stamps in it.
import {type PDFContext, PDFCrossRefSection, PDFRef, PDFTrailer, PDFTrailerDict} from '@cantoo/pdf-lib'
import type {OpenEnd} from './book.ts'

type Writable = {sizeInBytes(): number; copyBytesInto(buffer: Uint8Array, offset: number): number}
type Part = string | Writable

const sizeOf = (part: Part) => (typeof part === 'string' ? part.length : part.sizeInBytes())

/** `offsets` gets the place of each object. */
function partsOf(context: PDFContext, start: number, offsets: OpenEnd['offsets']) {
  const parts: Part[] = []
  let length = start
  for (const [{objectNumber}, object] of context.enumerateIndirectObjects()) {
    offsets.push([objectNumber, length])
    const own = [`${objectNumber} 0 obj\n`, object, '\nendobj\n']
    parts.push(...own)
    for (const part of own) length += sizeOf(part)
  }
  return {parts, length}
}

function joined(parts: readonly Part[], size: number): Uint8Array<ArrayBuffer> {
  const bytes = Buffer.alloc(size)
  let at = 0
  for (const part of parts)
    at += typeof part === 'string' ? bytes.write(part, at, 'latin1') : part.copyBytesInto(bytes, at)
  return bytes
}

const header = '%PDF-1.7\n%\xe2\xe3\xcf\xd3\n'

export function writeBody(context: PDFContext): {body: Uint8Array<ArrayBuffer>; end: OpenEnd} {
  const offsets: OpenEnd['offsets'] = []
  const {parts, length} = partsOf(context, header.length, offsets)
  const {Root, Info} = context.trailerInfo as {Root: PDFRef; Info: PDFRef}
  return {
    body: joined([header, ...parts], length),
    end: {offsets, length, root: Root.objectNumber, info: Info.objectNumber},
  }
}

/** The objects of `context`, whose numbers the body must not have, and the table of all objects. */
export function writeEnd(context: PDFContext, end: OpenEnd): Uint8Array<ArrayBuffer> {
  const offsets = [...end.offsets]
  const {parts, length} = partsOf(context, end.length, offsets)
  const table = PDFCrossRefSection.create()
  for (const [number, offset] of offsets.sort(([a], [b]) => a - b)) table.addEntry(PDFRef.of(number), offset)
  const Size = (offsets.at(-1)?.[0] ?? 0) + 1
  const trailer = PDFTrailerDict.of(context.obj({Size, Root: PDFRef.of(end.root), Info: PDFRef.of(end.info)}))
  const last = [table, '\n', trailer, '\n', PDFTrailer.forLastCrossRefSectionOffset(length), '\n']
  return joined(
    [...parts, ...last],
    last.reduce((sum, part) => sum + sizeOf(part), length - end.length),
  )
}
