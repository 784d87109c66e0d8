import {execFileSync} from 'node:child_process'
import test from 'ava'
import type {Page} from 'playwright-core'
import {translator} from '#core'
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

onPaper('the totals of a table that is longer than a sheet are printed once, after the last row', async (t) => {
  const page = await house().as('hr-head')
  const rows = '<tr><td>row</td><td>1</td></tr>'.repeat(120)
  for (const address of ['/personnel/officials?countBy=agency,level', '/personnel/officials/retirements']) {
    await page.goto(address)
    for (const name of ['list', 'list list-counts']) {
      const table = `<table class="${name}"><tbody>${rows}</tbody><tfoot><tr><th>total</th><td>120</td></tr></tfoot></table>`
      const sheets = await printed(page, table)
      t.true(sheets.length > 1)
      t.deepEqual(sheets.join('').match(/total/g), ['total'], name)
      t.regex(sheets.at(-1) ?? '', /total/)
    }
  }
})

test.serial('a printed finding has no link that changes it, and no card that has nothing to say', async (t) => {
  const page = await house().as('chief-auditor')
  await page.goto('/audit/findings')
  const links = await page.locator('a.row-link').all()
  const addresses = await Promise.all(links.slice(0, 8).map((link) => link.getAttribute('href')))
  const thai = translator('th')
  const prompts = ['auditCorrection.withdrawal.link', 'finding.category.title', 'offer.never'].map((key) => thai(key))
  await page.emulateMedia({media: 'print'})
  const found = new Set<string>()
  for (const address of addresses) {
    await page.goto(address ?? '')
    const text = await page.locator('main').innerText()
    for (const prompt of prompts) if (text.includes(prompt)) found.add(prompt)
  }
  t.true(addresses.length > 3)
  t.deepEqual([...found], [])
})
