import test from 'ava'
import {readText} from '#lib'
import {parseDocumentHtml} from '#services/documents'
import {withThaiDigits} from '#services/documents/digits.ts'
import {landscapeMargins, portraitMargins} from '#services/documents/page-setup.ts'
import {buildWordFile} from '#services/documents/word/word.ts'
import {readWordPart, readWordXml} from '../../support/formats/word.ts'

const sheet = (inside: string) => parseDocumentHtml(`<main class="sheet">${inside}</main>`)
const written = async (inside: string) => readWordXml(await buildWordFile(sheet(inside), 'คำสั่ง'))
const all = (xml: string, pattern: RegExp) => [...xml.matchAll(pattern)].map(([, found]) => found)

const order =
  '<header class="memo"><p class="memo-name">คำสั่งจังหวัด</p></header><ol><li>ให้ ก</li><li>ให้ ข</li></ol><p class="paper-text">สั่ง</p><ol><li>อีก</li></ol><ul><li>และ</li></ul><div class="page-break"></div><div class="sheet-wide"><h2 class="slip-name">บัญชีแนบท้าย</h2></div>'

test('each numbered list starts at one, and uses Thai digits when they are requested', async (t) => {
  const lists = all(await written(order), /<w:numId w:val="(\d+)"\/>/g)
  t.is(lists.length, 4)
  t.is(lists[0], lists[1])
  t.is(new Set(lists).size, 3)
  const thai = await readWordPart(await buildWordFile(withThaiDigits(sheet(order)), 'คำสั่ง'), 'word/numbering.xml')
  t.regex(thai, /<w:numFmt w:val="thaiNumbers"\/>/)
})

test('a landscape annex gets its own section, and a page break starts a new page', async (t) => {
  const xml = await written(order)
  t.deepEqual(all(xml, /<w:pgSz [^>]*w:orient="(\w+)"/g), ['portrait', 'landscape'])
  t.regex(xml, /<w:pageBreakBefore\/>/)
  t.is((await written(order.replace('<div class="page-break"></div>', ''))).includes('pageBreakBefore'), false)
})

test('a Word file defaults to the Thai language and a 16-point Thai font', async (t) => {
  const styles = await readWordPart(await buildWordFile(sheet(order), 'คำสั่ง'), 'word/styles.xml')
  const defaults = /<w:docDefaults>.*<\/w:docDefaults>/s.exec(styles)?.[0] ?? ''
  for (const found of ['w:cs="TH SarabunPSK"', '<w:sz w:val="32"/>', '<w:szCs w:val="32"/>', 'w:bidi="th-TH"'])
    t.true(defaults.includes(found), found)
})

test('converting invalidly nested elements or an external image to Word throws an error', async (t) => {
  for (const inside of [
    '<p><p>ก</p></p>',
    '<li>ก</li>',
    '<dl class="paper-facts"><dt>ก</dt></dl>',
    '<p><img class="qr" src="/x.png" alt=""></p>',
    '<table><tbody><tr><td>ก</td></tr></tbody></table><td>ข</td>',
  ])
    await t.throwsAsync(
      async () => buildWordFile(sheet(inside), 'ก'),
      {message: /paper holds|cannot hold|A fact/},
      inside,
    )
})

test('characters that are invalid in a Word file are removed or replaced', async (t) => {
  const xml = await written('<p>ก\u0000ข\u000b\ufffeค\ud800</p>')
  t.deepEqual(all(xml, /<w:t(?: [^>]*)?>([^<]*)</g), ['กขค\ufffd'])
})

test('the print page has the margins of the Word file', (t) => {
  const css = ['sheet', 'sheet-margins.page', 'schedule'].map((name) => readText(`views/assets/${name}.css`)).join('')
  const millimetres = (twips: number) => `${Math.round((twips * 254) / 1440) / 100}cm`
  const {top, right, bottom, left} = portraitMargins
  t.true(css.includes(`margin: ${[top, right, bottom, left].map(millimetres).join(' ')};`))
  t.true(css.includes(`margin-block: ${millimetres(landscapeMargins.top)};`))
  t.true(css.includes(`margin-inline: ${millimetres(landscapeMargins.left)};`))
})

test('a table row in Word is not split across pages unless its text is too long for one page', async (t) => {
  const whole = async (text: string) =>
    /<w:cantSplit\/>/.test(await written(`<table><tbody><tr><td>${text}</td></tr></tbody></table>`))
  t.true(await whole('ข้อสังเกต '.repeat(20)))
  t.false(await whole('ข้อสังเกต '.repeat(800)))
})

test('table rows that are written one at a time equal those that the library writes itself', async (t) => {
  const row = `<tr><th>ก &amp; ข</th><td class="number">1,200</td><td></td><td>&lt;deferred-rows&gt;0&lt;/deferred-rows&gt;</td>
    <td><p><strong>ข้อ 1</strong></p><table><tbody><tr><td>ใน</td></tr></tbody></table></td></tr>`
  // The library must write a table that holds a numbered list.
  const [deferred, direct] = await Promise.all(
    ['<p>ก</p>', '<p></p><ol><li>ก</li></ol>'].map(async (cell) => {
      const xml = await written(`<table><tbody>${row.repeat(3)}<tr><td>${cell}</td></tr></tbody></table>`)
      return xml.slice(xml.indexOf('<w:tr>'), xml.lastIndexOf('<w:tr>'))
    }),
  )
  t.is(deferred?.split('ใน').length, 4)
  t.is(deferred, direct)
})
