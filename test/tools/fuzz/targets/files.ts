// Fuzzes uploads, from file type detection to the removal of author metadata. An input counts as accepted if it could
// be cleaned.

import {Refusal} from '#lib'
import {writeWorkbook} from '#lib/sheets'
import {stripUploadMetadata} from '#services/files/clean/index.ts'
import {
  buildCompressedPdfObjectStream,
  buildJpegWithMetadata,
  buildM4aWithMetadata,
  buildMp3WithMetadata,
  buildPdfWithMetadata,
  buildPngWithMetadata,
  buildRiffFile,
  metadataAuthorName,
} from '../../../support/formats/files-with-metadata.ts'
import {buildTestZip} from '../../../support/formats/zip.ts'
import {toUpload} from '../../../support/services/uploads.ts'
import {createFileMutator} from '../mutate.ts'
import type {FuzzTarget} from '../watch.ts'

const word = 'application/vnd.openxmlformats-officedocument.wordprocessingml.document.main+xml'

const files = await Promise.all(
  [
    buildJpegWithMetadata(),
    buildPngWithMetadata(metadataAuthorName),
    buildRiffFile('WEBP', {VP8X: '\x2c'.padEnd(10, '\0'), 'VP8 ': 'picture.', EXIF: metadataAuthorName}),
    buildRiffFile('WAVE', {'fmt ': 'f'.repeat(16), LIST: metadataAuthorName, data: 'sounds'}),
    buildMp3WithMetadata(),
    buildM4aWithMetadata('vide'),
    buildPdfWithMetadata(),
    buildPdfWithMetadata(buildCompressedPdfObjectStream('<</Type/Page/T()>>')),
    await writeWorkbook({sheet: 'แผ่นงาน', headings: ['ชื่อ'], rows: [[metadataAuthorName]]}),
    await buildTestZip({
      '[Content_Types].xml': `<Types><Override PartName="/word/document.xml" ContentType="${word}"/></Types>`,
      'word/document.xml': `<w:document><w:ins w:author="${metadataAuthorName}" w:date="2026"/><x15ac:absPath url="a"/></w:document>`,
      'word/media/1.jpg': buildJpegWithMetadata(),
      'docProps/core.xml': `<cp:coreProperties><dc:creator>${metadataAuthorName}</dc:creator></cp:coreProperties>`,
      'customXml/item1.xml': '<b:Sources a="b"/>',
    }),
    await buildTestZip({
      mimetype: 'application/vnd.oasis.opendocument.text',
      'content.xml': `<office:text><dc:creator>${metadataAuthorName}</dc:creator></office:text>`,
      'Thumbnails/thumbnail.png': buildPngWithMetadata(metadataAuthorName),
    }),
  ].map(createFileMutator),
)

export const target: FuzzTarget = {
  make: (random) => random.pick(files)(random),
  async read(bytes) {
    try {
      return (await stripUploadMetadata([toUpload({field: 'files', name: 'ภาพ.jpg', bytes})]))[0]!.isClean
    } catch (error) {
      if (error instanceof Refusal) return false
      throw error
    }
  },
}
