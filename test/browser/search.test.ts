import test from 'ava'
import {setUpAuditInFieldwork} from '../support/modules/audit/findings.ts'
import {findAxeViolations, findHorizontalOverflow} from './checks.ts'
import {setUpBrowserApp} from './support.ts'

const house = setUpBrowserApp({seed: async () => undefined})
const title = 'น้ำมันเชื้อเพลิงขาดบัญชี'

test.serial('a search for part of a word returns a finding only to users who may read that finding', async (t) => {
  const {auditor, add, staff, agency} = await setUpAuditInFieldwork(t)
  const address = await add({title})
  await add({title: 'ครุภัณฑ์สูญหาย'})
  const page = await house().holding(auditor.cookie)
  await page.goto(auditor.client.url)
  // The response to the first query is withheld, so that the second query overtakes it.
  const slow = page.waitForRequest(/\/search\?/)
  await page.route(/\/search\?/, () => {}, {times: 1})
  await page.keyboard.press('/')
  await page.keyboard.insertText('สูญหา')
  const dropped = await slow
  await page.getByRole('searchbox').fill('เชื้อเพ')
  const suggested = page.getByRole('search').getByRole('link', {name: title})
  await suggested.waitFor()
  t.is(await dropped.response(), null)
  t.deepEqual(await findAxeViolations(page, '.topbar'), [])
  await page.keyboard.press('Escape')
  t.false(await suggested.isVisible())
  await page.keyboard.press('ArrowDown')
  await page.keyboard.press('Enter')
  await page.waitForURL(auditor.client.url + address)

  const contact = await staff('auditee-contact', 'ผู้ประสานงาน', {unitId: agency})
  for (const [who, answer] of [
    [auditor, title],
    [contact, 'ไม่พบรายการที่ตรงกับคำค้น'],
  ] as const) {
    const phone = await house().holding(who.cookie, {viewport: {width: 375, height: 700}, scripts: 'aborted'})
    await phone.goto(who.client.url)
    await phone.getByRole('searchbox').fill('เชื้อเพ')
    await phone.keyboard.press('Enter')
    await phone.locator('main').getByText(answer).waitFor()
    t.is(await phone.getByText(title).count(), who === auditor ? 1 : 0)
    t.deepEqual([...(await findHorizontalOverflow(phone)), ...(await findAxeViolations(phone))], [])
  }
})
