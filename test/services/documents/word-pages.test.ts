import test from 'ava'
import {readSheet, write} from '#services/documents'
import {withThaiDigits} from '#services/documents/digits.ts'
import {wordFile} from '#services/documents/word/word.ts'
import {inLibreOffice, pagesOf} from '../../support/formats/word.ts'
import {isBare, longPapers, numberedPaper, numbersIn} from '../../support/long-papers.ts'

const sheet = (inside: string) => readSheet(`<main class="sheet">${inside}</main>`)

inLibreOffice(test)('no page of a Word file is blank or bears only a signature, and no number is broken', async (t) => {
  t.timeout(240_000)
  const papers = longPapers([18, 20, 21])
  const numbered = [sheet(numberedPaper), withThaiDigits(sheet(numberedPaper))]
  const sheets = [...numbered, ...papers.map(({inside}) => sheet(inside))]
  const printed = pagesOf(await Promise.all(sheets.map((each) => wordFile(each, 'รายงาน'))))
  t.deepEqual(
    papers.filter((_, at) => printed[at + numbered.length]?.some(isBare)).map(({name}) => name),
    [],
  )
  for (const [at, each] of numbered.entries())
    t.deepEqual(numbersIn(printed[at]?.join('\n') ?? ''), numbersIn(write(each).replace(/<[^>]*>/g, ' ')))
})
