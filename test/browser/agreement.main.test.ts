import test from 'ava'
import type {Page} from 'playwright-core'
import {seedProvince} from '#example/province.ts'
import {setUpBrowserApp} from './support.ts'
import {confirmAction, fillAndSubmit, followLinkTo} from './typing.ts'
import {mainHeading, pasteText} from './user-actions.ts'

const house = setUpBrowserApp({seed: seedProvince})

const province = 'จังหวัดมุกดาหาร'
const treasury = 'สำนักงานคลังจังหวัดมุกดาหาร'
const disbursement = 'ร้อยละของการเบิกจ่ายงบลงทุน'
const targets = {target1: '70', target2: '75', target3: '80', target4: '85', target5: '90'}

async function drafted(hr: Page, kind: string, unit: string): Promise<string> {
  await hr.goto('/agreements')
  await followLinkTo(hr, '/agreements/new?year=2570')
  await fillAndSubmit(hr, {kind, unitId: unit})
  await mainHeading(hr, unit).waitFor()
  return new URL(hr.url()).pathname
}

async function add(hr: Page, indicator: Record<string, string>): Promise<void> {
  await followLinkTo(hr, '/indicators/new')
  await fillAndSubmit(hr, {measure: 'ร้อยละ', ...targets, ...indicator})
  await hr
    .locator('#indicators')
    .getByText(indicator.name ?? '')
    .waitFor()
}

/** Opens the pending approval request whose row contains `subject`, and signs it. */
async function signed(page: Page, subject: string): Promise<void> {
  await page.goto('/decisions')
  await page.locator('tbody tr', {hasText: subject}).getByRole('link').first().click()
  await page.getByRole('radio', {name: /^ลงนาม/}).check()
  await page.locator('main').getByRole('button', {name: 'ลงนาม'}).click()
  await page.getByText('บันทึกผลการพิจารณาแล้ว').waitFor()
}

test.serial(
  'a performance agreement is cascaded from the province to an agency, signed by both parties, reported and scored',
  async (t) => {
    const hr = await house().as('hr-head')
    await drafted(hr, 'ministry.province', province)
    await add(hr, {name: disbursement, weight: '60'})
    await add(hr, {name: 'ร้อยละของโครงการที่แล้วเสร็จ', weight: '40'})
    const agreement = await drafted(hr, 'governor.agency', treasury)

    await hr.getByRole('link', {name: 'คำรับรอง', exact: true}).first().click()
    await hr.getByRole('link', {name: 'การถ่ายทอดตัวชี้วัด'}).click()
    await hr.getByText('ตัวชี้วัดที่ยังไม่มีผู้รับไปดำเนินการ 2 ตัว น้ำหนักรวมร้อยละ 100').waitFor()
    await hr.locator('.coverage tbody', {hasText: disbursement}).getByRole('link', {name: 'ถ่ายทอดตัวชี้วัด'}).click()
    await hr.getByLabel(treasury).check()
    await fillAndSubmit(hr, {weight: '100'})
    await hr.getByText('ตัวชี้วัดที่ยังไม่มีผู้รับไปดำเนินการ 1 ตัว น้ำหนักรวมร้อยละ 40').waitFor()

    await hr.goto(agreement)
    await followLinkTo(hr, '/proposal')
    await fillAndSubmit(hr, {note: 'ตามที่หารือในที่ประชุมหัวหน้าส่วนราชการ'})
    const head = await house().as('unit-head')
    const governor = await house().as('governor')
    await signed(head, treasury)
    await signed(governor, treasury)

    house().deps.clock.today = () => '2027-04-05'
    await head.goto('/')
    await head.getByRole('link', {name: 'ส่งรายงานผลตามคำรับรอง'}).click()
    await head.waitForURL(/\/reports\/6$/)
    await head.goto(agreement)
    await head
      .locator('#indicators')
      .getByRole('link', {name: new RegExp(disbursement)})
      .click()
    await head.locator('a[href*="/reports/6/results#"]').click()
    await head.getByLabel('ผล ข้อ 1').focus()
    await pasteText(head, '82\tตามแผน\n')
    t.is(await head.locator('[name^="note-"]').first().inputValue(), 'ตามแผน')
    await head.getByText('แนบหลักฐาน', {exact: true}).click()
    await fillAndSubmit(head, {}, 'รายงานการเบิกจ่าย.pdf')
    await head.getByRole('link', {name: new RegExp(disbursement)}).click()
    await head.getByText('รายงานการเบิกจ่าย.pdf').waitFor()
    await head.goto(`${agreement}/reports/6`)
    await followLinkTo(head, '/edit')
    await fillAndSubmit(head, {achievements: 'เบิกจ่ายได้ตามแผนทุกเดือน'})
    await confirmAction(head, '/sending')
    await head.getByText('คะแนนรวม 3.40').waitFor()

    await governor.goto('/agreements/dashboard')
    const agency = governor.locator('#agencies tbody tr', {hasText: treasury})
    t.regex(await agency.innerText(), /รายงานครบ[\s\S]*3\.40/)
    await agency.getByRole('link').click()
    t.regex(await governor.locator('#reports').innerText(), /รอบ 6 เดือน[\s\S]*3\.40[\s\S]*ส่งแล้ว/)

    const official = await house().as('official')
    t.is((await official.goto(agreement))?.status(), 404, 'nobody else finds it')
  },
)
