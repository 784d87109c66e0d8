import test from 'ava'
import {parseDocumentHtml, serialiseDocumentHtml} from '#services/documents'
import {withThaiDigits} from '#services/documents/digits.ts'
import {buildWordFile} from '#services/documents/word/word.ts'
import {
  buildLongDocuments,
  extractSortedNumbers,
  lacksBodyText,
  numberWrappingTestDocument,
} from '../../support/formats/long-papers.ts'
import {renderWordPages, testIfLibreOfficeInstalled} from '../../support/formats/word.ts'
import {setUpApprovalOffice} from '../../support/services/paper-office.ts'

const sheet = (inside: string) => parseDocumentHtml(`<main class="sheet">${inside}</main>`)

testIfLibreOfficeInstalled(test)(
  'no page of a Word file is blank or has only a signature, and no number is split across lines',
  async (t) => {
    t.timeout(240_000)
    const papers = buildLongDocuments([18, 20, 21])
    const numbered = [sheet(numberWrappingTestDocument), withThaiDigits(sheet(numberWrappingTestDocument))]
    const sheets = [...numbered, ...papers.map(({inside}) => sheet(inside))]
    const printed = renderWordPages(await Promise.all(sheets.map((each) => buildWordFile(each, 'รายงาน'))))
    t.deepEqual(
      papers.filter((_, at) => printed[at + numbered.length]?.some(lacksBodyText)).map(({name}) => name),
      [],
    )
    for (const [at, each] of numbered.entries())
      t.deepEqual(
        extractSortedNumbers(printed[at]?.join('\n') ?? ''),
        extractSortedNumbers(serialiseDocumentHtml(each).replace(/<[^>]*>/g, ' ')),
      )
  },
)

testIfLibreOfficeInstalled(test)(
  'an approval slip keeps its warnings and all its signatures on one page',
  async (t) => {
    t.timeout(240_000)
    const step =
      '<section class="slip-step"><h3>post</h3><p>agreed</p><div class="sign-line"><p>(signer)</p></div></section>'
    const slip = `<section class="slip"><h2 class="slip-name">slip</h2><p>warning</p><div class="slip-columns">${step}${step}<div class="slip-reference"><p>code</p><p>hash</p></div></div></section>`
    const lengths = [10, 15, 20, 25, 30]
    const inside = lengths.map((lines) => '<p>text</p>'.repeat(lines) + slip).join('<div class="page-break"></div>')
    const [pages = []] = renderWordPages([await buildWordFile(sheet(inside), 'บันทึกข้อความ')])
    t.is(pages.filter((page) => /slip.*warning.*signer.*signer.*hash/s.test(page)).length, lengths.length)
  },
)

testIfLibreOfficeInstalled(test)(
  'each letter in a Word file has its own page numbers and keeps its secrecy mark, and no total row starts a page alone',
  async (t) => {
    t.timeout(240_000)
    const pageBreak = '<div class="page-break"></div>'
    const letter = `<div class="garuda-room"></div><p>letter</p>${pageBreak}<p>annex</p>`
    const table = (rows: number) =>
      `<table><tbody>${'<tr><td>item</td></tr>'.repeat(rows)}<tr><td>total</td></tr></tbody></table><p>end</p>`
    const insides = [
      `<p class="secrecy">SECRET</p>${[letter, letter, letter].join(pageBreak)}`,
      Array.from({length: 25}, (_, at) => table(at + 20)).join(pageBreak),
    ]
    const [letters = [], tables = []] = renderWordPages(
      await Promise.all(insides.map((each) => buildWordFile(sheet(each), 'หนังสือ'))),
    )
    t.deepEqual(
      letters.map((page) => page.replace(/\D/g, '')),
      ['', '2', '', '2', '', '2'],
    )
    for (const page of letters) t.is(page.match(/SECRET/g)?.length, 2)
    const withTotal = tables.filter((page) => page.includes('total'))
    t.is(Math.min(...withTotal.map((page) => page.split('item').length - 1)), 1)
  },
)

testIfLibreOfficeInstalled(test)('a short approval slip shares the page of its memorandum', async (t) => {
  t.timeout(240_000)
  const office = await setUpApprovalOffice(t)
  const {text} = await office.governor.client.get(`${await office.proposed()}/print`)
  const [pages = []] = renderWordPages([await buildWordFile(parseDocumentHtml(text), 'บันทึกข้อความ')])
  t.is(pages.length, 1)
})
