import test from 'ava'
import {parseDocumentHtml} from '#services/documents'
import {prepareDocumentForOutput} from '#services/documents/layout/output.ts'
import {serialiseDocumentHtml} from '#services/documents/sheet-html.ts'
import {buildWordFile} from '#services/documents/word/word.ts'
import {cellPadding} from '#services/documents/word/word-flow.ts'
import {estimateLetterWidth} from '#services/documents/word/word-table.ts'
import {readWordXml} from '../../support/formats/word.ts'

function layOut(heading: string, ...cells: string[]) {
  const row = (tag: string, texts: string[]) => `<tr>${texts.map((text) => `<${tag}>${text}</${tag}>`).join('')}</tr>`
  const head = row('th', [heading, ...cells.slice(1).map(() => 'ก')])
  const html = `<main class="sheet"><table><thead>${head}</thead><tbody>${row('td', cells)}</tbody></table></main>`
  return prepareDocumentForOutput({json: JSON.stringify(parseDocumentHtml(html)), emblem: null, thaiDigits: false})
}

const listUnbroken = (heading: string, text: string) =>
  [...serialiseDocumentHtml(layOut(heading, text)).matchAll(/class="nowrap">([^<]*)/g)].map(([, name]) => name)

test('a name in a table is found by its title or by its column, and other text may still break', (t) => {
  const names = ['นางสาวมานี ศรีสุขใจดี', 'ว่าที่ร้อยตรีปิติ ใจงาม']
  t.deepEqual(listUnbroken('ผู้รับผิดชอบ', `${names.join(', ')} นิติกร`), names)
  t.deepEqual(listUnbroken('ชื่อ–นามสกุล', 'ดร.ชูใจ ณ นคร'), ['ดร.ชูใจ ณ นคร'])
  for (const text of ['นายอำเภอเมือง มุกดาหาร', 'สำนักงานคลัง จังหวัด']) t.deepEqual(listUnbroken('หน่วยงาน', text), [])
})

test('in Word, a name has one line if its column has room, and otherwise breaks only before the surname', async (t) => {
  const [first, surname] = ['นางสาวกาญจนาพร', 'ศรีสุวรรณวงศ์เจริญสุข']
  async function listLines(otherColumns: number) {
    const others = Array(otherColumns).fill('1,234,567.00')
    const xml = await readWordXml(await buildWordFile(layOut('ผู้เบิก', `${first} ${surname}`, ...others), 'ก'))
    return xml.split('</w:p>').map((paragraph) => paragraph.replace(/<[^>]*>/g, ''))
  }
  t.true((await listLines(1)).includes(`${first} ${surname}`))
  const narrow = await listLines(6)
  t.true(narrow.includes(first) && narrow.includes(surname))
})

test('in Word, names leave a column of text wide enough to read, in smaller type if necessary', async (t) => {
  const post = 'นักวิเคราะห์นโยบายและแผน สำนักงานพัฒนาสังคมและความมั่นคงของมนุษย์จังหวัดมุกดาหาร'
  const name = 'นางสาวกาญจนาพร ศรีสุวรรณวงศ์'
  for (const cells of [
    [name, post, '500001', name],
    [name, post, post, '500001', '500002', name, name],
  ]) {
    const xml = await readWordXml(await buildWordFile(layOut('ผู้เบิก', ...cells), 'ก'))
    const [, width = 0] = Array.from(xml.matchAll(/<w:gridCol w:w="(\d+)"/g), ([, each]) => Number(each))
    const size = Number(/<w:tbl>.*?<w:sz w:val="(\d+)"/s.exec(xml)?.[1])
    t.true((width - cellPadding * 2 + 1) / estimateLetterWidth(size) >= 12, `${width} twips at size ${size}`)
    t.true(xml.includes('ศรีสุวรรณวงศ์'))
  }
})
