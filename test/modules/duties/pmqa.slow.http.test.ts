import test from 'ava'
import {addDutyEvidence} from '#modules/duties/evidence/evidence.actions.ts'
import {pmqaPageLimits, pmqaProfileParts} from '#modules/duties/pmqa/pmqa.ts'
import {renderWordPages, testIfLibreOfficeInstalled} from '../../support/formats/word.ts'
import {setUpPmqaYear} from '../../support/modules/duties/pmqa.ts'

const all = [0, 1, 2, 3, 4]

testIfLibreOfficeInstalled(test)('answers of maximum length fit on two pages in LibreOffice', async (t) => {
  t.timeout(180_000)
  const {deps, hr, year, answer, bySystem} = await setUpPmqaYear(t)
  const prose = 'จังหวัดกำหนดแนวทางและมอบหมายหน่วยงานรายงานผลการดำเนินงานตามแผนทุกไตรมาส '.repeat(40)
  const taking = (lines: number) => {
    const letters = prose.match(/\P{Mn}\p{Mn}*/gu) ?? []
    return letters.slice(0, lines * pmqaPageLimits.letters - pmqaPageLimits.indent).join('')
  }
  const cases = {
    '2.2': taking(pmqaPageLimits.lines / 3),
    '7.6': Array(pmqaPageLimits.lines / 3)
      .fill(taking(1))
      .join('\n'),
  }
  async function word(path: string) {
    const file = await fetch(`${hr.url}${path}/pmqa/print?as=word`, {headers: {cookie: hr.cookie}})
    return new Uint8Array(await file.arrayBuffer())
  }
  const files = []
  for (const [code, text] of Object.entries(cases)) {
    const link = {form: 'link', title: prose.slice(0, 240), url: 'https://example.org/a'} as const
    const {id} = await year.item(code)
    await bySystem((tx) => addDutyEvidence(tx, deps, id, link))
    const {address} = await answer(code, all, {
      approach: text,
      deployment: text,
      outcome: text,
      ties: [...pmqaProfileParts],
    })
    files.push(await word(address))
  }
  const [first, second, whole] = renderWordPages([...files, await word(year.address)])
  t.deepEqual([first?.length, second?.length], [2, 2])
  const pageOf = (code: string) => whole?.findIndex((page) => page.includes(`\n${code} `)) ?? 0
  const itemPages = whole?.filter((page) => /[ก-ฮ]/.test(page)) ?? []
  t.deepEqual([pageOf('2.3') - pageOf('2.2'), itemPages.length - pageOf('7.6')], [2, 2])
})
