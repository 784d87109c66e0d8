import test from 'ava'
import type {Page} from 'playwright-core'
import {seedProvince} from '#example/province.ts'
import {setUpBrowserApp} from './support.ts'
import {fillAndSubmit, followLinkTo} from './typing.ts'
import {openUnfoldedToday} from './user-actions.ts'

const house = setUpBrowserApp({seed: seedProvince})

async function decided(page: Page, outcome: string): Promise<void> {
  await page.goto('/decisions')
  await page.locator('tbody tr', {hasText: 'PMQA'}).getByRole('link').first().click()
  await page.locator(`[name=outcome][value=${outcome}]`).check()
  await page.locator('main').getByRole('button', {name: 'ลงนาม'}).click()
  await page.getByText('บันทึกผลการพิจารณาแล้ว').waitFor()
}

test.serial(
  'a working group completes a PMQA self-assessment, from the profile to the score and the improvement plan',
  async (t) => {
    const hr = await house().as('hr-officer')
    const owner = await house().as('unit-head')
    const accounts = house().deps.db.selectFrom('account').select('id')
    const {id: ownerId} = await accounts.where('accountName', '=', 'unit-head').executeTakeFirstOrThrow()
    await hr.goto('/duties/years/new')
    await fillAndSubmit(hr, {kind: 'pmqa'})
    const year = new URL(hr.url()).pathname
    await followLinkTo(hr, '/source')
    await fillAndSubmit(hr, {source: 'แบบประเมินของปี'})
    await followLinkTo(hr, '/pmqa/profile')
    await fillAndSubmit(hr, {mission: 'บริหารงานจังหวัดแบบบูรณาการ'})
    await followLinkTo(hr, '/pmqa/owners')
    await fillAndSubmit(hr, {'category-1': ownerId})

    await openUnfoldedToday(owner)
    await owner.getByRole('link', {name: /ระบบการนำองค์การ/}).click()
    await followLinkTo(owner, '/file')
    await fillAndSubmit(owner, {title: 'คำสั่งคณะทำงาน'}, 'คำสั่ง.pdf')
    await followLinkTo(owner, '/pmqa/answer')
    for (const at of [0, 1, 2, 4]) await owner.locator('select[name^=point-]').nth(at).selectOption({index: 1})
    const texts = {approach: 'กำหนดทิศทางร่วมกัน', deployment: 'สื่อสารทุกอำเภอ', outcome: 'บุคลากรรับรู้ร้อยละ 90'}
    await fillAndSubmit(owner, {...texts, ties: 'mission', done: 'yes'})
    await owner.locator('#pmqa-points').getByText('350.00').waitFor()
    await owner.getByText('ผ่าน แต่ยังไม่นับคะแนน').waitFor()

    await hr.reload()
    await followLinkTo(hr, '/pmqa/gap')
    await fillAndSubmit(hr, {action: 'ทบทวนทิศทางประจำปี', dueOn: '30/9/2570'})
    await hr.goto(year)
    await followLinkTo(hr, '/pmqa/review')
    await fillAndSubmit(hr, {note: 'คณะทำงานเห็นชอบ'})
    await decided(await house().as('head-of-office'), 'agree')
    await decided(await house().as('governor'), 'approve')
    await hr.reload()
    await followLinkTo(hr, '/pmqa/submission')
    await fillAndSubmit(hr, {})
    await followLinkTo(hr, '/pmqa/assessor')
    await fillAndSubmit(hr, {'score-1': '280'})
    await hr.getByRole('heading', {name: 'คะแนนรวม 10.00'}).waitFor()
    t.regex(await hr.locator('.way-current').innerText(), /ดำเนินการตามแผน/)

    await openUnfoldedToday(owner)
    await owner.getByRole('link', {name: /ทบทวนทิศทางประจำปี/}).click()
    await owner.getByText('ปิดช่องว่างของข้อ 1.1: ผู้บริหารทบทวนผลและปรับทิศทางทุกปี').first().waitFor()
  },
)
