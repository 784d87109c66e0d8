// Makes the copy of an uploaded file that anybody may download. What the author does not see when reading the file is
// removed if that changes nothing visible. Otherwise the file is refused, so that its author decides what remains.
import {type PublishableKind, stripJpegMetadata, stripPngMetadata, stripWebpMetadata} from '#lib/file-kinds'
import {decodeText} from '#lib/sheets'
import {Findings, type PublicCopy} from './findings.ts'
import {copyOfficeFile} from './office-package.ts'
import {copyOpenDocument} from './open-document.ts'
import {copyPdf} from './pdf.ts'

function copyText(file: Buffer, findings: Findings): Buffer {
  findings.search(decodeText(file))
  return file
}

const copiers: Record<PublishableKind, (file: Buffer, findings: Findings) => Uint8Array | Promise<Uint8Array>> = {
  pdf: copyPdf,
  docx: copyOfficeFile,
  xlsx: copyOfficeFile,
  pptx: copyOfficeFile,
  odt: copyOpenDocument,
  ods: copyOpenDocument,
  png: (file) => stripPngMetadata(file).bytes,
  jpg: (file) => stripJpegMetadata(file).bytes,
  webp: (file) => stripWebpMetadata(file).bytes,
  txt: copyText,
  csv: copyText,
}

export async function makePublicCopy(bytes: Uint8Array, kind: PublishableKind): Promise<PublicCopy> {
  const findings = new Findings()
  try {
    const file = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length)
    return findings.toPublicCopy(await copiers[kind](file, findings))
  } catch {
    findings.refuse('unreadable')
    return findings.toPublicCopy(null)
  }
}
