import {buffer} from 'node:stream/consumers'
import {read, write} from '@e965/xlsx'
import test from 'ava'
import {Document, ExternalHyperlink, ImageRun, InsertedTextRun, Packer, Paragraph, type ParagraphChild} from 'docx'
import * as fc from 'fast-check'
import {readWholeContent} from '#lib'
import {openZipParts} from '#lib/sheets/parse/zip-parts.ts'
import {stripUploadMetadata} from '#services/files'
import {stripFileMetadata} from '#services/files/clean/index.ts'
import * as made from '../../support/formats/files-with-metadata.ts'
import {toUpload} from '../../support/services/uploads.ts'

const {metadataAuthorName} = made

const telling = () => ({
  jpg: made.buildJpegWithMetadata(),
  png: made.buildPngWithMetadata(metadataAuthorName),
  webp: made.buildRiffFile('WEBP', {VP8X: '\x1c\0\0\0\0\0\0\0\0\0', 'VP8 ': 'draw', EXIF: metadataAuthorName}),
  wav: made.buildRiffFile('WAVE', {'fmt ': 'form', LIST: metadataAuthorName, data: 'play'}),
  mp3: made.buildMp3WithMetadata(),
  m4a: made.buildM4aWithMetadata(),
  pdf: made.buildPdfWithMetadata(),
})

test('cleaning removes the author metadata and the original file name from pictures, recordings and PDFs', async (t) => {
  const uploads = Object.entries(telling()).map(([kind, bytes]) => ({
    field: 'files',
    name: `${metadataAuthorName}.${kind}`,
    bytes,
  }))
  for (const {bytes} of uploads) t.true(bytes.includes(metadataAuthorName))
  for (const {name, content, isClean} of await stripUploadMetadata(uploads.map(toUpload))) {
    const bytes = await readWholeContent(content)
    t.deepEqual([isClean, bytes.includes(metadataAuthorName), /^ไฟล์-\d\.\w+$/.test(name)], [true, false, true], name)
  }
})

test('cleaning preserves a file’s content, image orientation and byte offsets', async (t) => {
  const files = telling()
  const cleaned = async (kind: keyof typeof files) => (await stripFileMetadata(kind, Buffer.from(files[kind]))).bytes
  t.deepEqual((await cleaned('jpg')).subarray(12), Buffer.concat([made.exifRotationBytes, made.jpegImageDataBytes]))
  t.deepEqual(await cleaned('png'), made.buildPngWithMetadata())
  t.deepEqual(await cleaned('webp'), made.buildRiffFile('WEBP', {VP8X: '\x10\0\0\0\0\0\0\0\0\0', 'VP8 ': 'draw'}))
  t.deepEqual(await cleaned('wav'), made.buildRiffFile('WAVE', {'fmt ': 'form', data: 'play'}))
  t.deepEqual(await cleaned('mp3'), made.mp3AudioFrameBytes)
  t.is((await cleaned('m4a')).indexOf(made.mp3AudioFrameBytes), files.m4a.indexOf(made.mp3AudioFrameBytes))
  t.false((await cleaned('m4a')).includes('MADE'))
  t.is((await cleaned('pdf')).indexOf('trailer'), files.pdf.indexOf('trailer'))
})

test('a file that may still contain identifying metadata is not reported as clean', async (t) => {
  const doubtful: [string, Buffer][] = [
    ['heic', Buffer.from('anything')],
    ['mov', made.buildM4aWithMetadata('meta')],
    ['mp3', Buffer.concat([made.mp3AudioFrameBytes, Buffer.from(`${metadataAuthorName}APETAGEX`)])],
    ['jpg', made.buildJpegWithMetadata().subarray(0, 60)],
    ['pdf', made.buildPdfWithMetadata(`5 0 obj\n<</Type/Annot/T(${metadataAuthorName})>>\nendobj\n`)],
    ['pdf', made.buildPdfWithMetadata(made.buildCompressedPdfObjectStream(`<</Type/Annot/T(${metadataAuthorName})>>`))],
    [
      'pdf',
      made.buildPdfWithMetadata(
        `${made.buildCompressedPdfObjectStream(`<</Company(${metadataAuthorName})>>`)}trailer<</Info 9 0 R>>`,
      ),
    ],
    [
      'pdf',
      made.buildPdfWithMetadata(
        `5 0 obj\n<<>>\nstream\n${made.buildJpegWithMetadata().toString('latin1')}\nendstream\nendobj\n`,
      ),
    ],
  ]
  for (const [at, [kind, bytes]] of doubtful.entries())
    t.false((await stripFileMetadata(kind, bytes)).isClean, `${at} ${kind}`)
  t.true(
    (await stripFileMetadata('pdf', made.buildPdfWithMetadata(made.buildCompressedPdfObjectStream('<</Type/Page>>'))))
      .isClean,
  )
})

test('cleaning a Word file removes its authors, including those of comments, tracked changes and pictures', async (t) => {
  const word = (...children: ParagraphChild[]) =>
    Packer.toBuffer(
      new Document({
        creator: metadataAuthorName,
        lastModifiedBy: metadataAuthorName,
        comments: {
          children: [{id: 0, author: metadataAuthorName, date: new Date(0), children: [new Paragraph('ดูหน้านี้')]}],
        },
        sections: [{children: [new Paragraph({children})]}],
      }),
    )
  const input = await word(
    new InsertedTextRun({text: 'ขอเงิน', id: 1, author: metadataAuthorName, date: '2026-01-01T00:00:00Z'}),
    new ImageRun({
      type: 'png',
      data: made.buildPngWithMetadata(metadataAuthorName),
      transformation: {width: 1, height: 1},
    }),
  )
  const {bytes, isClean} = await stripFileMetadata('docx', input)
  const parts = await openZipParts(bytes, 1e7)
  const all = Buffer.concat(await Promise.all(parts.names.map((name) => buffer(parts.read(name)))))
  t.deepEqual(
    [isClean, all.includes(metadataAuthorName), all.includes('ขอเงิน'), all.includes('ดูหน้านี้')],
    [true, false, true, true],
  )
  const linked = await word(new ExternalHyperlink({link: 'file:///C:/Users/somsri/a.xlsx', children: []}))
  t.false((await stripFileMetadata('docx', linked)).isClean)
})

test('cleaning a workbook removes its author, but a workbook with comments is not reported as clean because comments begin with a name', async (t) => {
  const workbook = (cell: object) =>
    write(
      {
        SheetNames: ['a'],
        Sheets: {a: {'!ref': 'A1', A1: {t: 'n', v: 5000, ...cell}}},
        Props: {Author: metadataAuthorName},
      },
      {type: 'buffer', bookType: 'xlsx'},
    )
  const {bytes, isClean} = await stripFileMetadata('xlsx', workbook({}))
  const back = read(bytes)
  t.deepEqual([isClean, back.Props?.Author, back.Sheets.a?.A1.v], [true, undefined, 5000])
  t.false(
    (await stripFileMetadata('xlsx', workbook({c: [{a: metadataAuthorName, t: `${metadataAuthorName}: ดูช่องนี้`}]})))
      .isClean,
  )
})

test('cleaning a corrupted or truncated file never throws', async (t) => {
  const kinds = Object.keys(telling()) as (keyof ReturnType<typeof telling>)[]
  await fc.assert(
    fc.property(fc.constantFrom(...kinds), fc.nat(), fc.nat(255), fc.nat(), async (kind, at, byte, end) => {
      const bytes = telling()[kind]
      bytes[at % bytes.length] = byte
      t.true(Buffer.isBuffer((await stripFileMetadata(kind, bytes.subarray(0, end % (2 * bytes.length)))).bytes))
    }),
    {seed: 55, numRuns: 300},
  )
})
