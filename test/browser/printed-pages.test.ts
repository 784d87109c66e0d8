import {execFileSync} from 'node:child_process'
import test from 'ava'
import type {Page} from 'playwright-core'
import {thaiDigits} from '#thai'
import {
  buildLongDocuments,
  extractSortedNumbers,
  lacksBodyText,
  numberWrappingTestDocument,
} from '../support/formats/long-papers.ts'
import {findInstalledProgram} from '../support/system/installed.ts'
import {setUpBrowserApp} from './support.ts'

const house = setUpBrowserApp()

const onPaper = findInstalledProgram('pdftotext') || process.env.CI === 'true' ? test.serial : test.serial.skip

/** Replaces the page's content with the HTML `inside`, prints it to PDF, and returns the text of each PDF page. */
async function printed(page: Page, inside: string): Promise<string[]> {
  await page.evaluate(`document.querySelector('main').innerHTML = ${JSON.stringify(inside)}; document.fonts.ready`)
  const input = await page.pdf({preferCSSPageSize: true})
  return execFileSync('pdftotext', ['-raw', '-', '-'], {input}).toString().split('\f').slice(0, -1)
}

onPaper('no printed page is blank or contains only a signature, and no number is split across lines', async (t) => {
  t.timeout(240_000)
  const page = await house().as('chief-auditor')
  await page.goto('/audit/risk/print')
  const bare: string[] = []
  for (const {name, inside} of buildLongDocuments([21, 47]))
    if ((await printed(page, inside)).some(lacksBodyText)) bare.push(name)
  t.is((await printed(page, '<h2 class="paper-heading">ข้อตรวจพบ</h2><p>สั้น</p>')).length, 1, 'begins with a heading')
  t.deepEqual(bare, [])
  const thai = thaiDigits(numberWrappingTestDocument)
  t.deepEqual(
    extractSortedNumbers((await printed(page, thai)).join('\n')),
    extractSortedNumbers(thai.replace(/<[^>]*>/g, ' ')),
  )
})

onPaper('a secret document has its classification mark at the top and bottom of every printed page', async (t) => {
  const page = await house().as('chief-auditor')
  await page.goto('/audit/risk/print')
  for (const mark of ['ลับ', 'ลับมาก']) {
    const marked = `<p class="secrecy" data-label="${mark}"><strong>${mark}</strong></p>`
    const pages = await printed(page, marked + '<p class="paper-text">ข้อความ</p>'.repeat(60) + marked)
    t.true(pages.length > 2)
    for (const text of pages) t.deepEqual(text.match(/ลับ\S*/g), [mark, mark])
  }
})
