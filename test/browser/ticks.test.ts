import test from 'ava'
import {setUpBrowserApp} from './support.ts'

const house = setUpBrowserApp()
const staff = '/personnel/officials?is.kind=ข้าราชการ'

for (const width of [1366, 375])
  test(`ticks survive a turn of the page at ${width} pixels, and are gone once their order is drafted`, async (t) => {
    const page = await house().as('hr-head', {viewport: {width, height: 768}})
    const boxes = page.locator('tbody [form="ticks"]')
    const bar = page.locator('#ticks')
    await page.goto(staff)
    t.false(await bar.isVisible())
    await boxes.nth(0).click()
    await boxes.nth(2).click({modifiers: ['Shift']})
    await page.locator('a[rel="next"]').click()
    await page.waitForURL(/skip=/)
    await boxes.nth(0).click()
    t.regex(await bar.innerText(), /เลือกแล้ว 4 · ไม่อยู่ในหน้านี้ 3/)
    await bar.getByRole('button', {name: 'ร่างคำสั่ง'}).click()
    await page.waitForURL(/selection/)
    await page.locator('#f-kind').click()
    await page.getByRole('option', {name: 'เลื่อนระดับ'}).click()
    await page.locator('#f-effectiveOn').fill('1/2/2570')
    await page.locator('#f-subject').fill('เลื่อนข้าราชการ')
    await page.locator('[name="ids"]').first().uncheck()
    await page.getByRole('button', {name: 'ตรวจสอบก่อนบันทึก'}).click()
    await page.locator('[data-ticks-used]').waitFor()
    t.is(await page.locator('[name="ids"]').count(), 3)
    t.is(await page.evaluate('document.documentElement.scrollWidth'), width)
    await page.locator('[data-ticks-used]').click()
    await page.waitForURL(/orders\/\w{26}/)
    await page.goto(staff)
    t.false(await bar.isVisible())
  })

test('ticks survive searches, also one that finds nobody', async (t) => {
  const page = await house().as('hr-head')
  const names = await page.goto(staff).then(() => page.locator('.row-link').allInnerTexts())
  await page.goto(`${staff}&q=zzz`)
  for (const name of [names[5] ?? '', 'zzz', names[9] ?? '']) {
    await page.locator('#q').fill(name)
    await page.waitForURL((url) => url.searchParams.get('q') === name)
    if (name !== 'zzz') await page.getByLabel(`เลือก ${name}`).check()
  }
  t.true(await page.getByLabel('เลือกทุกรายการในหน้านี้').isChecked())
  t.regex(await page.locator('#ticks').innerText(), /เลือกแล้ว 2 · ไม่อยู่ในหน้านี้ 1/)
  await page.locator('#ticks').getByRole('button', {name: 'ร่างคำสั่ง'}).click()
  await page.waitForURL(/selection/)
  const selected = await page.locator('#preview tbody th').allInnerTexts()
  t.deepEqual(
    selected.map((text) => text.split('\n')[0]),
    [names[5], names[9]],
  )
})

test('without JavaScript, a tick shows the bar, and all matching rows can be selected', async (t) => {
  const page = await house().as('hr-head', {scripts: 'aborted'})
  await page.goto(staff)
  await page.locator('[form="ticks"]').first().check()
  const all = page.getByLabel(/เลือกทั้ง \d+ รายการ/)
  await all.check()
  const [count] = /\d+/.exec(await page.locator('#ticks .form-check').innerText()) ?? []
  await page.locator('#ticks').getByRole('button', {name: 'ร่างคำสั่ง'}).click()
  t.is(await page.locator('#preview').getAttribute('aria-label'), `ที่เลือก ${count} รายการ`)
})
