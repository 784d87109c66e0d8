import {CFB} from '@e965/xlsx'
import test from 'ava'
import {Paragraph} from 'docx'
import * as fc from 'fast-check'
import {allFileKinds, detectFileKind} from '#lib/file-kinds'
import {toLibreOfficeFormat} from '#lib/pdf/convert-formats.ts'
import {prepareForConversion} from '#lib/pdf/convert-source.ts'
import {
  buildOneColumnWorkbook,
  buildTestWordFile,
  buildWordFileWithTrackedChange,
  dateCellWithFormat,
} from '../../support/formats/office.ts'

test('a file with tracked changes, or with a number format that cannot be rewritten, is not converted', async (t) => {
  t.is(await prepareForConversion(await buildWordFileWithTrackedChange(), 'docx'), null)
  t.truthy(await prepareForConversion(await buildTestWordFile(new Paragraph('ก')), 'docx'))
  t.is(await prepareForConversion(buildOneColumnWorkbook([dateCellWithFormat('[$-ja-JP]d mmm')]), 'xlsx'), null)
  t.is(await prepareForConversion(buildOneColumnWorkbook([dateCellWithFormat('d/m/bb')], 40, 'xls'), 'xls'), null)
  t.truthy(await prepareForConversion(buildOneColumnWorkbook([dateCellWithFormat('d/m/yy')], 40, 'xls'), 'xls'))
})

test('rewriting a number format is idempotent and keeps its quoted text', async (t) => {
  const piece = fc.constantFrom('[$-th-TH,107]', '[Black]', 'bb', 'ปป', 'd', '/', ';', '\\b', '"bb;ปป"', ' ')
  const property = fc.property(fc.array(piece), (pieces) => {
    const mended = toLibreOfficeFormat(pieces.join('')) ?? '?'
    return toLibreOfficeFormat(mended) === mended && mended.includes('"bb;ปป"') === pieces.includes('"bb;ปป"')
  })
  await t.notThrowsAsync(fc.assert(property, {seed: 1}))
})

test('a legacy Office file is accepted only where that format is allowed, and only without macros or a password', async (t) => {
  function fileOf(streams: Record<string, string>): Buffer {
    const container = CFB.utils.cfb_new()
    for (const [name, hex] of Object.entries(streams)) CFB.utils.cfb_add(container, name, Buffer.from(hex, 'hex'))
    return CFB.write(container, {type: 'buffer'})
  }
  const plain = {WordDocument: 'eca5c1000000000000000000'}
  t.like(await detectFileKind('ก.docx', fileOf(plain), allFileKinds), {name: 'ก.doc'})
  t.like(await detectFileKind('ก.doc', fileOf(plain)), {problem: {key: 'file.oldOffice'}})
  const refused: Record<string, string>[] = [
    {...plain, _VBA_PROJECT: '00'},
    {WordDocument: 'eca5c1000000000000000001'},
    {Workbook: `09081000${'00'.repeat(16)}2f00`},
    {'PowerPoint Document': '020000040c0000000500000001000000'},
    {EncryptedPackage: '00'},
  ]
  for (const streams of refused)
    t.like(await detectFileKind('ก.doc', fileOf(streams), allFileKinds), {problem: {key: 'file.lockedOffice'}})
})
