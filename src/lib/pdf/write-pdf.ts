// Writes a PDF in two parts: a body that all copies share, and an ending with each copy's own stamps. pdf-lib cannot do
// this, because it writes only whole files. A standard incremental update is not used, because a recipient could cut it
// off and get a valid PDF without stamps.
import {type PDFContext, PDFRef, PDFTrailer, PDFTrailerDict} from '@cantoo/pdf-lib'
import type {PendingPdfTrailer} from './book.ts'

type Writable = {sizeInBytes(): number; copyBytesInto(buffer: Uint8Array, offset: number): number}
type Part = string | Writable

const partSize = (part: Part) => (typeof part === 'string' ? part.length : part.sizeInBytes())

/** Lists the parts to write for all objects in `context`, and records each object's byte position in `offsets`. */
function listObjectParts(context: PDFContext, start: number, offsets: PendingPdfTrailer['offsets']) {
  const parts: Part[] = []
  let length = start
  for (const [{objectNumber}, object] of context.enumerateIndirectObjects()) {
    offsets[objectNumber] = length
    const own = [`${objectNumber} 0 obj\n`, object, '\nendobj\n']
    parts.push(...own)
    for (const part of own) length += partSize(part)
  }
  return {parts, length}
}

function concatParts(parts: readonly Part[], size: number): Uint8Array<ArrayBuffer> {
  const bytes = Buffer.alloc(size)
  let at = 0
  for (const part of parts)
    at += typeof part === 'string' ? bytes.write(part, at, 'latin1') : part.copyBytesInto(bytes, at)
  return bytes
}

const header = '%PDF-1.7\n%\xe2\xe3\xcf\xd3\n'

export function writePdfBody(context: PDFContext): {body: Uint8Array<ArrayBuffer>; end: PendingPdfTrailer} {
  const offsets: PendingPdfTrailer['offsets'] = []
  const {parts, length} = listObjectParts(context, header.length, offsets)
  const {Root, Info} = context.trailerInfo as {Root: PDFRef; Info: PDFRef}
  return {
    body: concatParts([header, ...parts], length),
    // Copy the offsets, because a sparse array is slow to send between threads.
    end: {offsets: [...offsets], length, root: Root.objectNumber, info: Info.objectNumber},
  }
}

/** Builds the PDF cross-reference table, with one subsection for each run of consecutive object numbers. */
function buildXrefTable(offsets: PendingPdfTrailer['offsets']): string {
  let table = 'xref\n'
  let run = ['0000000000 65535 f \n']
  for (let number = 1; number <= offsets.length; number += 1) {
    if (offsets[number]) run.push(`${String(offsets[number]).padStart(10, '0')} 00000 n \n`)
    else if (run.length > 0) {
      table += `${number - run.length} ${run.length}\n${run.join('')}`
      run = []
    }
  }
  return table
}

/**
 * Writes the end of a PDF: the objects of `context`, the cross-reference table and the trailer. The object numbers must
 * not occur in the body.
 */
export function writePdfXrefAndTrailer(context: PDFContext, end: PendingPdfTrailer): Uint8Array<ArrayBuffer> {
  const offsets = [...end.offsets]
  const {parts, length} = listObjectParts(context, end.length, offsets)
  const Size = offsets.length
  const trailer = PDFTrailerDict.of(context.obj({Size, Root: PDFRef.of(end.root), Info: PDFRef.of(end.info)}))
  const last = [buildXrefTable(offsets), '\n', trailer, '\n', PDFTrailer.forLastCrossRefSectionOffset(length), '\n']
  return concatParts(
    [...parts, ...last],
    last.reduce((sum, part) => sum + partSize(part), length - end.length),
  )
}
