// Builds small files with an author's name in their metadata, for testing metadata removal.
import {crc32, deflateSync} from 'node:zlib'

export const metadataAuthorName = 'Somsri Klaphut'

const join = (...pieces: (Buffer | string)[]) =>
  Buffer.concat(pieces.map((piece) => (typeof piece === 'string' ? Buffer.from(piece, 'latin1') : piece)))
const hex = (digits: string) => Buffer.from(digits, 'hex')
const big = (value: number, bytes = 4) => hex(value.toString(16).padStart(bytes * 2, '0'))

const segment = (marker: number, body: Buffer) => join(Buffer.of(0xff, marker), big(body.length + 2, 2), body)
export const exifRotationBytes = hex('4d4d002a0000000800010112000300000001000600000000' + '0000')
export const jpegImageDataBytes = join(
  segment(0xdb, hex('00010203')),
  segment(0xda, hex('0101')),
  hex('12ff0034ffd056ffd9'),
)
export const buildJpegWithMetadata = () =>
  join(
    hex('ffd8'),
    segment(0xe1, join('Exif\0\0', exifRotationBytes, metadataAuthorName)),
    segment(0xfe, join(metadataAuthorName)),
    jpegImageDataBytes,
    metadataAuthorName,
  )

const chunk = (name: string, body: Buffer) => join(big(body.length), name, body, big(crc32(join(name, body))))
export const buildPngWithMetadata = (...more: string[]) =>
  join(
    hex('89504e470d0a1a0a'),
    chunk('IHDR', hex('00000001000000010800000000')),
    ...more.map((text) => chunk('tEXt', join('Author\0', text))),
    chunk('IDAT', deflateSync(hex('0000'))),
    chunk('IEND', join()),
  )

const riffChunk = (name: string, body: Buffer) => join(name, big(body.length).reverse(), body)
export const buildRiffFile = (kind: string, chunks: Record<string, string>) =>
  riffChunk('RIFF', join(kind, ...Object.entries(chunks).map(([name, body]) => riffChunk(name, join(body)))))

export const mp3AudioFrameBytes = join(hex('fffb9064'), 'sound'.repeat(90))
export const buildMp3WithMetadata = () =>
  join(
    'ID3',
    hex('030000'),
    big(metadataAuthorName.length),
    metadataAuthorName,
    mp3AudioFrameBytes,
    `TAG${metadataAuthorName}`.padEnd(128),
  )

const box = (name: string, ...body: (Buffer | string)[]) => join(big(join(...body).length + 8), name, ...body)
const track = (kind: string) => box('trak', box('mdia', box('hdlr', big(0, 8), kind, big(0, 12), metadataAuthorName)))
export const buildM4aWithMetadata = (...tracks: string[]) =>
  join(
    box('ftyp', 'M4A ', big(0), 'isom'),
    box('mdat', mp3AudioFrameBytes),
    box(
      'moov',
      box('mvhd', big(0), 'MADEMADE', 'rate'),
      ...['soun', ...tracks].map(track),
      box('udta', metadataAuthorName),
    ),
  )

export const buildPdfWithMetadata = (more = '') =>
  join(
    `%PDF-1.4\n1 0 obj\n<</Type/Catalog/Metadata 4 0 R>>\nendobj\n2 0 obj\n<</Author 3 0 R/Company(${metadataAuthorName})>>\nendobj\n`,
    `3 0 obj\n(${metadataAuthorName})\nendobj\n4 0 obj\n<</Type/Metadata/Subtype/XML/Length 14>>\nstream\n${metadataAuthorName}\nendstream\nendobj\n`,
    more,
    'trailer\n<</Root 1 0 R/Info 2 0 R>>\n%%EOF',
  )

export const buildCompressedPdfObjectStream = (text: string) =>
  `5 0 obj\n<</Type/ObjStm/Filter/FlateDecode>>\nstream\n${deflateSync(text).toString('latin1')}\nendstream\nendobj\n`
