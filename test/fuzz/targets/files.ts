// Fuzzes uploads, from file type detection to the removal of author metadata. An input counts as accepted if it could
// be cleaned.
import {Refusal} from '#lib'
import {writeWorkbook} from '#lib/sheets'
import {cleanUploads} from '#services/files/clean/index.ts'
import {jpeg, m4a, maker, mp3, packedObject, pdf, png, riff} from '../../support/files-with-metadata.ts'
import {buildTestZip} from '../../support/formats/zip.ts'
import {createFileMutator} from '../mutate.ts'
import type {FuzzTarget} from '../watch.ts'

const word = 'application/vnd.openxmlformats-officedocument.wordprocessingml.document.main+xml'

const files = await Promise.all(
  [
    jpeg(),
    png(maker),
    riff('WEBP', {VP8X: '\x2c'.padEnd(10, '\0'), 'VP8 ': 'picture.', EXIF: maker}),
    riff('WAVE', {'fmt ': 'f'.repeat(16), LIST: maker, data: 'sounds'}),
    mp3(),
    m4a('vide'),
    pdf(),
    pdf(packedObject('<</Type/Page/T()>>')),
    await writeWorkbook({sheet: 'แผ่นงาน', headings: ['ชื่อ'], rows: [[maker]]}),
    await buildTestZip({
      '[Content_Types].xml': `<Types><Override PartName="/word/document.xml" ContentType="${word}"/></Types>`,
      'word/document.xml': `<w:document><w:ins w:author="${maker}" w:date="2026"/><x15ac:absPath url="a"/></w:document>`,
      'word/media/1.jpg': jpeg(),
      'docProps/core.xml': `<cp:coreProperties><dc:creator>${maker}</dc:creator></cp:coreProperties>`,
      'customXml/item1.xml': '<b:Sources a="b"/>',
    }),
    await buildTestZip({
      mimetype: 'application/vnd.oasis.opendocument.text',
      'content.xml': `<office:text><dc:creator>${maker}</dc:creator></office:text>`,
      'Thumbnails/thumbnail.png': png(maker),
    }),
  ].map(createFileMutator),
)

export const target: FuzzTarget = {
  make: (random) => random.pick(files)(random),
  async read(bytes) {
    try {
      return (await cleanUploads([{field: 'files', name: 'ภาพ.jpg', bytes}]))[0]!.isClean
    } catch (error) {
      if (error instanceof Refusal) return false
      throw error
    }
  },
}
