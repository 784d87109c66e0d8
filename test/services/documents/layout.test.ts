import test from 'ava'
import {parseDocumentHtml, serialiseDocumentHtml} from '#services/documents'
import {measurePicture} from '#services/documents/emblem/picture.ts'
import {withDraftMark, withoutDraftMark} from '#services/documents/layout/draft-mark.ts'
import {hashDocumentText, hasSameContent} from '#services/documents/layout/same-content.ts'
import {withWarningsForSigner} from '#services/documents/layout/signer-notes.ts'
import {emptyLayoutModel, renderDocumentForArchive} from '#services/documents/layout/stationery.ts'
import {buildWordFile} from '#services/documents/word/word.ts'
import {createRenderer} from '../../../src/web/rendering/render.ts'
import {readWordXml} from '../../support/formats/word.ts'
import {sampleFileBytes} from '../../support/services/files.ts'

const render = createRenderer()
const stationery = {address: '', phone: '0 4261 0000', emblemId: 'E'}
const document = {opening: 'ตั้งแต่ 1 มกราคม พ.ศ. 2570', blocks: [], closing: ''}
const head = {title: 'ขอเชิญ', from: 'กลุ่มงาน', to: 'ผู้ว่า', letter: null, date: '15 มกราคม พ.ศ. 2570'}
const model = {...head, document, signer: 'หัวหน้า', signerName: 'สมชาย'}
const sheet = (inside: string) => parseDocumentHtml(`<main>${inside}</main>`)

/** Renders a document from the shared partials that `view` lists. */
function renderPartials(view: string, values: object): string {
  const parts = view.split(' ').map((name) => {
    const own = name === 'document' ? document : {...values, hall: false}
    return render(`partials/paper/${name}`, own, 'th')
  })
  return `<main>${parts.join('')}</main>`
}
const memo = 'memo document'
const letter = 'garuda letterhead document sign-off'
const laidOut = (view: string, more = {}) =>
  renderDocumentForArchive({render: renderPartials}, view, {...model, ...more}, stationery)
const urgent = {document: {...document, urgency: 'most-urgent'}}

test('letters and memoranda get the emblem, the urgency mark, the telephone number and a header date without the Buddhist-era label', async (t) => {
  for (const [view, millimetres] of [
    [letter, 30],
    [memo, 15],
  ] as const) {
    const html = serialiseDocumentHtml(laidOut(view, urgent))
    t.regex(html, /class="emblem".*ด่วนที่สุด.*15 มกราคม 2570.*1 มกราคม พ.ศ. 2570/s)
    t.false(html.includes('<p class="paper-text"></p>'))
    const source = `src="data:image/png;base64,${sampleFileBytes.png.toString('base64')}"`
    const xml = await readWordXml(
      await buildWordFile(parseDocumentHtml(html.replace('data-file="E"', source)), 'หนังสือ'),
    )
    t.is(Math.round(Number(/<wp:extent[^>]* cy="(\d+)"/.exec(xml)?.[1]) / 36_000), millimetres)
    t.regex(xml, /"Urgency".*<w:szCs w:val="64"\/>.*ด่วนที่สุด/s)
  }
  t.regex(serialiseDocumentHtml(laidOut(memo)), /กลุ่มงาน<span[^>]*> โทร. 0 4261 0000/)
  t.regex(
    serialiseDocumentHtml(laidOut(letter, {responsibleUnit: 'หน่วยตรวจสอบ'})),
    /"sign-foot">หน่วยตรวจสอบ<br>โทร. 0 4261 0000/,
  )
  t.regex(serialiseDocumentHtml(laidOut(letter)), /"sign-foot">โทร. 0 4261 0000/)
})

test('a document is considered unchanged if only its layout differs, and changed if a date, the urgency or a table column differs', (t) => {
  for (const view of [letter, memo]) {
    const earlier = renderPartials(view, {...model, ...emptyLayoutModel})
    const archived = parseDocumentHtml(earlier.replace('</article>', '<p class="paper-text"></p></article>'))
    t.true(hasSameContent(archived, laidOut(view, {responsibleUnit: 'หน่วยตรวจสอบ'})))
    t.false(hasSameContent(archived, laidOut(view, {date: '16 มกราคม พ.ศ. 2570'})))
    t.false(hasSameContent(archived, laidOut(view, urgent)))
  }
  t.true(hasSameContent(sheet('<ol><li>ก</li></ol>'), sheet('<p>1. ก</p>')))
  t.false(hasSameContent(sheet('<tr><td>5</td><td></td></tr>'), sheet('<tr><td></td><td>5</td></tr>')))
})

test('a template that prints its own draft mark gets no second mark, and the copy for signing has no mark', (t) => {
  for (const mark of ['(ร่าง)', '(ร่าง ยังไม่ได้ลงนาม)', 'ฉบับร่าง ยังไม่ได้ส่ง']) {
    const marked = sheet(`<header><p>${mark}</p></header>`)
    t.deepEqual(withDraftMark(marked), marked)
    t.notRegex(serialiseDocumentHtml(withoutDraftMark(marked)), /ร่าง/)
  }
  t.regex(
    serialiseDocumentHtml(withDraftMark(sheet('<div class="sheet-wide"><p>ก</p></div>'))),
    /"sheet-wide"><p class="draft-mark"/,
  )
})

test('notes for the signer are printed in Thai, and on their own page after a letter or an archived document', async (t) => {
  const notes = [
    {text: 'Unverified', href: null, forSigner: 'ยังไม่ได้ตรวจสอบ'},
    {text: 'Screen only', href: null},
  ]
  const inMemo = serialiseDocumentHtml(withWarningsForSigner(laidOut(memo), notes))
  t.regex(inMemo, /ยังไม่ได้ตรวจสอบ/)
  t.notRegex(inMemo, /page-break|Unverified|Screen only/)
  t.regex(serialiseDocumentHtml(withWarningsForSigner(laidOut(letter), notes)), /sign-foot.*page-break.*ยังไม่ได้ตรวจสอบ/s)
  const archived = withWarningsForSigner(sheet('<p>รายงาน</p>'), notes, true)
  t.regex(await readWordXml(await buildWordFile(archived, 'รายงาน')), /<w:sectPr.*ยังไม่ได้ตรวจสอบ/s)
})

test('the dimensions of a JPEG are read from its frame header', (t) => {
  const jpeg = Buffer.from('ffd8ffdb00040000ffc2000b080190016801011100', 'hex')
  t.deepEqual(measurePicture(jpeg), {type: 'jpg', width: 360, height: 400})
  t.is(measurePicture(jpeg.subarray(0, 12)), null)
})

test('rows of signatures make one table in Word, so that the last row cannot begin a page alone', async (t) => {
  const row = `<div class="sign-lines">${'<div class="sign-line"><p>พยาน</p></div>'.repeat(2)}</div>`
  const xml = await readWordXml(await buildWordFile(sheet(`<p>ข้อความ</p>${row}${row}`), 'บันทึก'))
  t.deepEqual([xml.match(/<w:tbl>/g)?.length, xml.match(/พยาน/g)?.length], [1, 4])
})

const wordXml = async (inside: string) => readWordXml(await buildWordFile(sheet(inside), 'หนังสือ'))

test('in a Word file, each additional letter restarts the page numbers, and an annex continues them', async (t) => {
  const first = '<div class="garuda-room"></div><p>ก</p>'
  const starts = async (next: string) =>
    (await wordXml(`${first}<div class="page-break"></div>${next}`)).match(/w:start="1"/g)?.length
  t.is(await starts(first), 2)
  t.is(await starts('<section class="signer-notes"><p>ข</p></section>'), 2)
  t.is(await starts('<h2 class="slip-name">บัญชีแนบท้าย</h2>'), 1)
})

test('the last row of a table is kept on the same page as the row before it', async (t) => {
  const xml = await wordXml(`<table><tbody>${'<tr><td>1</td></tr>'.repeat(3)}</tbody></table>`)
  t.deepEqual(
    xml.match(/<w:tr>.*?<\/w:tr>/g)?.map((row) => row.includes('<w:keepNext/>')),
    [false, true, true],
  )
})

test('two line breaks above a name leave two empty lines in Word, as in a browser', async (t) => {
  t.is((await wordXml('<div class="sign-line"><p><br><br></p><p>(สมชาย)</p></div>')).match(/<w:p>/g)?.length, 3)
})

test('a letter prints dates without the Buddhist-era label (พ.ศ.), and its footer has the office, unit and telephone on separate lines', (t) => {
  const text = '<p>ระเบียบ พ.ศ. 2526 ลงวันที่ 18 พฤศจิกายน พ.ศ. 2569</p>'
  const earlier = `<p class="letter-date"></p>${text}<p class="sign-foot">สำนักงาน กลุ่มงาน ก · โทร. 1</p>`
  const rendered = (inside: string) =>
    renderDocumentForArchive({render: () => `<main>${inside}</main>`}, '', {}, stationery)
  t.regex(serialiseDocumentHtml(rendered(earlier)), /พ.ศ. 2526 ลงวันที่ 18 พฤศจิกายน 2569.*สำนักงาน<br>กลุ่มงาน ก<br>โทร. 1/)
  t.true(hasSameContent(sheet(earlier), rendered(earlier)))
  t.true(serialiseDocumentHtml(rendered(text)).includes(text), 'an order keeps the era')
})

test('the notes for the signer of a memorandum come before its annex', (t) => {
  const annexed = sheet('<div class="sign-line"></div><div class="sheet-wide"><p>ตาราง</p></div>')
  t.regex(
    serialiseDocumentHtml(withWarningsForSigner(annexed, [{text: '', href: null, forSigner: 'คำเตือน'}])),
    /คำเตือน.*sheet-wide/,
  )
})

test('an order has not changed since its printout if only its number was filled in, also above its annex', (t) => {
  const hashOrder = (number: string, name: string) =>
    hashDocumentText(
      sheet(`<p>ที่ ${number}</p><h2 class="slip-name">บัญชีรายละเอียดแนบท้ายคำสั่งจังหวัด ที่ ${number}</h2><p>${name}</p>`),
    )
  t.is(hashOrder('..... / .....', 'สมชาย'), hashOrder('12/2570', 'สมชาย'))
  t.not(hashOrder('..... / .....', 'สมชาย'), hashOrder('12/2570', 'มาลี'))
})
