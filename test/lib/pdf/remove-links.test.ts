import {deflateSync, gzipSync} from 'node:zlib'
import {CFB} from '@e965/xlsx'
import test from 'ava'
import * as fc from 'fast-check'
import {libreOfficeProfileXml} from '#lib/pdf/convert-profile.ts'
import {removeLinks} from '#lib/pdf/links/remove-links.ts'
import {unzipParts} from '#lib/zip'
import {
  buildOdtWithLinkedBackground,
  buildOdtWithPicture,
  buildOleCompoundFile,
  buildWordFileWithPicture,
  createOfficeRelationshipAdder,
  editZipParts,
  embeddedPicture,
  filesWithLinkedPicture,
  svgWithLinkedImage,
} from '../../support/formats/linked-files.ts'
import {getPropertyTestRunCount} from '../../support/property-runs.ts'

const address = 'file:///outside/picture.png'

async function outcome(file: Buffer | Promise<Buffer>, extension = 'odt') {
  const result = await removeLinks(await file, extension)
  return typeof result === 'string' ? result : 'accepted'
}
const cleaned = async (file: Buffer, extension: string) =>
  Buffer.from((await removeLinks(file, extension)) as Uint8Array)
const streamIn = (file: Buffer, name: string) => Buffer.from(CFB.find(CFB.read(file, {type: 'buffer'}), name).content)
const words = (...values: number[]) => Buffer.from(Uint16Array.from(values).buffer)

test('the LibreOffice profile disables link updates in both Writer and Calc, which use different values', (t) => {
  t.regex(libreOfficeProfileXml, /Writer\/Content\/Update.*<value>0</)
  t.regex(libreOfficeProfileXml, /Calc\/Content\/Update.*<value>1</)
})

test('a document with an externally linked picture is rejected wherever the link is, but a picture in a data: URL is accepted', async (t) => {
  for (const [name, file] of Object.entries(await filesWithLinkedPicture(address)))
    t.is(await outcome(file, name.split('.')[1]), 'linked', name)
  t.is(
    await outcome(
      buildOdtWithPicture(svgWithLinkedImage(`data:image/png;base64,${embeddedPicture.toString('base64')}`)),
    ),
    'accepted',
  )
})

test('a picture reference is accepted only if it points inside the document', async (t) => {
  const external = [
    '/a.png',
    '../a.png',
    'Pictures/../../a.png',
    '%2e%2e/a.png',
    '&#47;a.png',
    ' /a.png',
    '\\\\host\\a.png',
    'C:a.png',
    '#../a.png',
  ]
  for (const each of external) t.is(await outcome(buildOdtWithLinkedBackground(each)), 'linked', each)
  for (const each of ['Pictures/own.png', './Pictures/ภาพ 1.png', ''])
    t.is(await outcome(buildOdtWithLinkedBackground(each)), 'accepted', each)
})

test('an external URL is removed and the remaining XML is unchanged, whatever its quoting and spacing', async (t) => {
  const space = fc.constantFrom('', ' ', '\r\n\t')
  const spelling = fc.tuple(
    fc.constantFrom('', '<!-- <a b=" -->', "<![CDATA[<a b=']]>", '<br>', 'ภาพ href="/text"'),
    fc.constantFrom('', 'a=">"', `a='"/>'`, `a=" href='"`),
    fc.constantFrom('', 'xlink:', 'ภ:'),
    fc.constantFrom('"', "'"),
    space,
    space,
  )
  const property = fc.property(spelling, async ([before, other, prefix, quote, left, right]) => {
    const xml = (target: string) =>
      `<root>${before}<${prefix}any ${other} ${prefix}href${left}=${right}${quote}${target}${quote}/></root>`
    const parts = await unzipParts(await cleaned(await buildOdtWithPicture(xml(address)), 'odt'))
    return String(parts.get('Pictures/other.png')) === xml('about:blank')
  })
  await t.notThrowsAsync(fc.assert(property, {seed: 1, numRuns: getPropertyTestRunCount(40)}))
})

test('XML with constructs that could conceal an external link, such as DTD entities or UTF-7 encoding, is rejected', async (t) => {
  const unreadable = [
    `<!DOCTYPE svg [<!ATTLIST image href CDATA "${address}">]><svg/>`,
    '<!DOCTYPE svg [<!ENTITY a "b">]><svg/>',
    '<?xml version="1.0" encoding="UTF-7"?><svg/>',
    '<\0\0\0a\0\0\0',
    '<binary-data>AAAA<!---->AAAA</binary-data>',
    '<x:altChunk/>',
  ]
  for (const xml of unreadable) t.is(await outcome(buildOdtWithPicture(xml)), 'unfaithful', xml)
  t.is(
    await outcome(buildOdtWithPicture('<!DOCTYPE svg PUBLIC "-//W3C//DTD SVG 1.1//EN" "svg11.dtd"><svg/>')),
    'accepted',
  )
})

test('sanitising removes the external link of a picture that has an embedded copy, and drops an embedded document that cannot be sanitised', async (t) => {
  const ordinary = await buildOdtWithLinkedBackground('Pictures/own.png')
  const inner = await buildOdtWithLinkedBackground(address)
  const file = await editZipParts(await buildWordFileWithPicture(), {
    'word/document.xml': (xml) => xml.replace('r:embed', 'r:link="added" r:embed'),
    'word/_rels/document.xml.rels': createOfficeRelationshipAdder('image', address),
    zip: () => inner,
    ordinary: () => ordinary,
    rtf: () => '{\\rtf1 text}',
    compound: () => buildOleCompoundFile({Package: inner}),
  })
  const parts = await unzipParts(await cleaned(file, 'docx'))
  t.false(parts.values().some((part) => part.includes(address)))
  t.true(parts.values().some((part) => part.equals(embeddedPicture)))
  t.deepEqual(await unzipParts(parts.get('ordinary')!), await unzipParts(ordinary))
  for (const name of ['zip', 'rtf', 'compound']) t.is(parts.get(name)?.length, 0, name)
})

test('a file whose content does not match its extension is rejected', async (t) => {
  for (const extension of ['doc', 'xls', 'ppt', 'docx', 'xlsx', 'pptx', 'odt', 'ods', 'webp'])
    for (const text of ['{\\rtf1 text}', '<html></html>', svgWithLinkedImage(address)])
      t.is(await outcome(Buffer.from(text), extension), 'failed')
})

/**
 * Builds a binary Office record of drawing properties: the index of an embedded picture, a file name, and the picture's
 * flags.
 */
const pictureProperties = (picture: number, flags: number, nameId = 0xc105) =>
  words(0x33, 0xf00b, 22, 0, 0x4104, picture, 0, nameId, 4, 0, 0x106, flags, 0, 0x61, 0)

test('an external picture link in an .xls file is removed or rejected, even when its data is split across two binary records at any position', async (t) => {
  for (let split = 0; split <= 30; split += 1) {
    const workbook = (drawing: Buffer) =>
      Buffer.concat([words(0xec, split), drawing.subarray(0, split), words(0x3c, 30 - split), drawing.subarray(split)])
    t.is(await outcome(buildOleCompoundFile({Workbook: workbook(pictureProperties(0, 14))}), 'xls'), 'linked')
    const copy = await cleaned(buildOleCompoundFile({Workbook: workbook(pictureProperties(1, 10))}), 'xls')
    t.deepEqual(streamIn(copy, 'Workbook'), workbook(pictureProperties(1, 0, 0x8110)))
  }
})

test('a legacy Office file is rejected if one of its pictures is an SVG with an external link, even a compressed SVG', async (t) => {
  const forms = (picture: Buffer) =>
    [
      picture,
      gzipSync(picture),
      Buffer.concat([words(0x3d40, 0xf01a, 50, 0), Buffer.alloc(50), deflateSync(picture)]),
    ].map((form) => buildOleCompoundFile({Pictures: Buffer.concat([embeddedPicture, form, embeddedPicture])}))
  for (const file of forms(Buffer.from(svgWithLinkedImage(address)))) t.is(await outcome(file, 'ppt'), 'linked')
  for (const file of forms(embeddedPicture)) t.is(await outcome(file, 'ppt'), 'accepted')
})

test('picture data in an old Office file is copied unchanged', async (t) => {
  const property = fc.property(fc.uint8Array({minLength: 1, maxLength: 6000, size: 'max'}), async (bytes) =>
    streamIn(await cleaned(buildOleCompoundFile({Pictures: Buffer.from(bytes)}), 'ppt'), 'Pictures').equals(bytes),
  )
  await t.notThrowsAsync(fc.assert(property, {seed: 1, numRuns: 20}))
})
