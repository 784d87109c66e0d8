import {utils, write} from '@e965/xlsx'
import test from 'ava'
import {ImageRun, Paragraph, TextRun} from 'docx'
import type {PublishableKind} from '#lib/file-kinds'
import {makePublicCopyInWorker} from '#lib/pdf'
import {embeddedPicture} from '../../support/formats/linked-files.ts'
import {
  buildTestWordFile,
  buildWordFileWithTrackedChange,
  saveWithLibreOffice,
  slidesXml,
} from '../../support/formats/office.ts'
import {extractPdfPages} from '../../support/formats/pdf.ts'
import {testIfLibreOfficeInstalled} from '../../support/formats/word.ts'
import {tempFolder} from '../../support/system/folder.ts'

function workbook(sheet: object, hasHiddenSheet = false): Buffer {
  const book = utils.book_new()
  const rows = ['First', 'second', 'third'].map((text) => [text, 1, 2])
  utils.book_append_sheet(book, {...utils.aoa_to_sheet(rows), ...sheet}, 'a')
  utils.book_append_sheet(book, utils.aoa_to_sheet(rows), 'b')
  book.Workbook = {Sheets: [{Hidden: 0}, {Hidden: hasHiddenSheet ? 1 : 0}]}
  return write(book, {type: 'buffer', bookType: 'xlsx'})
}

testIfLibreOfficeInstalled(test)(
  'clean files as LibreOffice saves them are accepted, and their copies open',
  async (t) => {
    t.timeout(480_000)
    const folder = tempFolder(t)
    const picture = new ImageRun({type: 'png', data: embeddedPicture, transformation: {width: 9, height: 9}})
    const text = await buildTestWordFile(new Paragraph({children: [new TextRun('First'), picture]}))
    const sources: [string | Buffer, string, PublishableKind[]][] = [
      [text, 'docx', ['odt', 'pdf']],
      [saveWithLibreOffice(folder, text, 'docx', 'odt'), 'odt', ['docx']],
      [workbook({}), 'xlsx', ['ods']],
      [saveWithLibreOffice(folder, workbook({}), 'xlsx', 'ods'), 'ods', ['xlsx']],
      [slidesXml.replace('visibility="hidden"', 'visibility="visible"'), 'fodp', ['pptx']],
    ]
    for (const [source, from, kinds] of sources)
      for (const kind of kinds) {
        const copy = await makePublicCopyInWorker(saveWithLibreOffice(folder, source, from, kind), kind)
        if ('obstacles' in copy) return t.fail(`${kind}: ${JSON.stringify(copy)}`)
        const bytes = Buffer.from(copy.bytes)
        const pdf = kind === 'pdf' ? bytes : saveWithLibreOffice(tempFolder(t), bytes, kind, 'pdf')
        t.regex((await extractPdfPages(pdf)).join(), /First/, kind)
      }
  },
)

testIfLibreOfficeInstalled(test)('hidden content as LibreOffice saves it is found', async (t) => {
  t.timeout(480_000)
  const folder = tempFolder(t)
  async function listCauses(source: string | Buffer, from: string, kind: PublishableKind) {
    const copy = await makePublicCopyInWorker(saveWithLibreOffice(folder, source, from, kind), kind)
    return 'obstacles' in copy ? copy.obstacles.map(({cause}) => cause).sort() : []
  }
  const sheet = {
    '!rows': [{}, {hidden: true}],
    '!cols': [{}, {}, {hidden: true, width: 9}],
    B1: {t: 'n', v: 7, z: ';;;'},
    A3: {t: 's', v: 'third', c: [{a: 'ก', t: 'ข'}]},
  }
  const causes = ['comments', 'hiddenCells', 'hiddenColumns', 'hiddenRows', 'hiddenSheets']
  t.deepEqual(await listCauses(workbook(sheet, true), 'xlsx', 'ods'), causes)
  t.deepEqual(await listCauses(slidesXml, 'fodp', 'pptx'), ['hiddenSlides'])
  t.deepEqual(await listCauses(await buildWordFileWithTrackedChange(), 'docx', 'odt'), ['trackedChanges'])
  const hidden = await buildTestWordFile(
    new Paragraph({children: [new TextRun('ก'), new TextRun({text: 'ข', vanish: true})]}),
  )
  t.deepEqual(await listCauses(hidden, 'docx', 'odt'), ['hiddenText'])
})
