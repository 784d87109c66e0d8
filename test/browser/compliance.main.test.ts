import test from 'ava'
import {runJobs} from '#services/jobs'
import {setUpBrowserApp} from './support.ts'
import {mainHeading, textboxByLabel} from './user-actions.ts'

const house = setUpBrowserApp()

const misdated = 'นายอัครเดช บุญสาราช'

test.serial(
  'an HR officer opens a breach from Today, reads its explanation and corrects the record, and the rule is then met',
  async (t) => {
    const {as, deps} = house()
    const page = await as('hr-officer')
    await page.goto('/')
    const breaches = page.locator('main details', {has: page.locator('summary', {hasText: 'แก้ไขให้เป็นไปตามเกณฑ์'})})
    await breaches.locator('summary').click()
    t.is(await breaches.getByRole('link').count(), 3)
    // This breach is assigned to the officer, so its row has the assignment's date.
    await page.locator('#later > summary').click()
    await page.locator('#later').getByRole('link', {name: misdated}).click()
    await mainHeading(page, 'วันพ้นจากราชการ').waitFor()
    const told = await page.locator('.law-breached').innerText()
    t.regex(told, /ต้องพ้นจากราชการวันที่ 1 ตุลาคม พ.ศ. 2571 แต่วันพ้นจากราชการที่บันทึกไว้: 1 ตุลาคม พ.ศ. 2572/)
    t.regex(told, /พระราชบัญญัติบำเหน็จบำนาญข้าราชการ พ.ศ. 2494 มาตรา 19 · ยืนยันจากตัวบทแล้ว/)

    await page.getByRole('link', {name: 'แก้ไขที่นี่'}).click()
    const field = textboxByLabel(page, 'วันพ้นจากราชการ')
    t.is(await field.inputValue(), '1/10/2572')
    await field.fill('')
    await textboxByLabel(page, 'เหตุผล').fill('คำนวณใหม่จากวันเกิด')
    await page.getByRole('button', {name: 'บันทึกการแก้ไข'}).click()
    await page.getByText('บันทึกการแก้ไขแล้ว').waitFor()
    await runJobs(deps)
    await page.reload()
    await page.locator('.law-folded > summary').click()
    const panel = page.locator('.law', {hasText: 'พ้นจากราชการวันที่'})
    t.regex(await panel.innerText(), /เป็นไปตามเกณฑ์/)
    t.notRegex(await panel.innerText(), /ไม่เป็นไปตามเกณฑ์/)
    await page.goto('/compliance/results?outcome=breached')
    t.is(await page.locator('tbody tr').count(), 6)
  },
)

test.serial(
  'a draft order shows a breached rule before it is submitted, with a link to the form that fixes the breach',
  async (t) => {
    const {as, deps} = house()
    const page = await as('hr-head')
    await page.goto('/personnel/orders?state=draft&kind=promote')
    await page.locator('tbody tr').getByRole('link').first().click()
    const breached = page.locator('.law-breached')
    t.regex(await breached.innerText(), /อำนาจของกรม แต่คำสั่งไม่ได้อ้างการมอบอำนาจ[\s\S]*มาตรา 57 \(9\) และ \(10\)/)
    await breached.getByRole('link', {name: 'แก้ไขที่นี่'}).click()
    await page.getByRole('group', {name: 'อ้างคำสั่งมอบอำนาจ'}).getByText('ใช่', {exact: true}).click()
    await page.getByRole('button', {name: 'บันทึก'}).click()
    await page.getByText('บันทึกข้อเท็จจริงแล้ว').waitFor()
    await runJobs(deps)
    await page.reload()
    t.is(await breached.count(), 0)
    t.is(await page.locator('.law-met').count(), 3)
  },
)
