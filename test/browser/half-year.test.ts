import test from 'ava'
import type {Page} from 'playwright-core'
import type {Deps} from '#core'
import {seedAgencyHeads} from '#example/audit/auditors.ts'
import {seedProvince} from '#example/province.ts'
import {setUpBrowserApp} from './support.ts'
import {confirmAction, fillAndSubmit, followLinkTo, setFieldValue} from './typing.ts'
import {mainHeading} from './user-actions.ts'

async function seed(deps: Deps): Promise<void> {
  await seedProvince(deps)
  await seedAgencyHeads(deps)
}

const house = setUpBrowserApp({seed, today: '2027-04-05'})

const agencies = [
  {account: 'unit-head', unit: 'สำนักงานคลังจังหวัดมุกดาหาร', paid: '206', allocated: '250', cases: '12'},
  {account: 'head-of-office', unit: 'สำนักงานจังหวัดมุกดาหาร', paid: '90', allocated: '100', cases: '11'},
  {account: 'health-head', unit: 'สำนักงานสาธารณสุขจังหวัดมุกดาหาร', paid: '34', allocated: '50', cases: '19'},
]
const disbursement = {name: 'ร้อยละของการเบิกจ่ายงบลงทุน', weight: '60', measure: 'ร้อยละ'}
const cases = {name: 'จำนวนเรื่องร้องเรียนที่ยุติ', weight: '40', measure: 'เรื่อง'}

const levels = (prefix: string, ...targets: number[]) =>
  Object.fromEntries(targets.map((target, at) => [`${prefix}${at + 1}`, String(target)]))

async function drafted(hr: Page, kind: string, unitId: string): Promise<string> {
  await hr.goto('/agreements/new?year=2570')
  await fillAndSubmit(hr, {kind, unitId})
  await mainHeading(hr, unitId).waitFor()
  return new URL(hr.url()).pathname
}

async function add(hr: Page, indicator: Record<string, string>, measurement: Record<string, string>): Promise<void> {
  await followLinkTo(hr, '/indicators/new')
  await fillAndSubmit(hr, indicator)
  await hr.getByRole('link', {name: 'กำหนดเป้าหมายรายรอบและสูตร'}).last().click()
  await mainHeading(hr, 'กำหนดเป้าหมายรายรอบและสูตร').waitFor()
  await hr.locator('[name=rollUp]').selectOption('sum')
  await fillAndSubmit(hr, measurement)
}

/** Types into the grid's cells by their labels, and saves. */
async function enter(page: Page, cells: Record<string, string>): Promise<void> {
  for (const [label, value] of Object.entries(cells)) await setFieldValue(page, page.getByLabel(label), value)
  await Promise.all([page.waitForNavigation(), page.getByRole('button', {name: 'บันทึกผล'}).click()])
}

async function send(page: Page): Promise<void> {
  await followLinkTo(page, '/edit')
  await fillAndSubmit(page, {achievements: 'ดำเนินการได้ตามแผน'})
  await confirmAction(page, '/sending')
}

test.serial(
  'the half-year results of three agencies are reported, verified and rolled up into the province’s score',
  async (t) => {
    t.timeout(300_000)
    const hr = await house().as('hr-head', {refusals: 'expected'})
    const province = await drafted(hr, 'ministry.province', 'จังหวัดมุกดาหาร')
    const formula = {numeratorName: 'เงินที่เบิกจ่าย', denominatorName: 'เงินที่ได้รับ'}
    await add(hr, {...disbursement, ...levels('target', 70, 75, 80, 85, 90)}, formula)
    await add(hr, {...cases, ...levels('target', 40, 45, 50, 55, 60)}, levels('target-6-', 20, 25, 30, 35, 40))
    const below: string[] = []
    for (const {unit} of agencies) below.push(await drafted(hr, 'governor.agency', unit))
    for (const {name} of [disbursement, cases]) {
      await hr.goto('/agreements/coverage')
      await hr.locator('.coverage tbody', {hasText: name}).getByRole('link', {name: 'ถ่ายทอดตัวชี้วัด'}).click()
      for (const {unit} of agencies) await hr.getByLabel(unit).check()
      await fillAndSubmit(hr, {})
    }
    for (const path of [province, ...below]) {
      await hr.goto(`${path}/from-paper`)
      await fillAndSubmit(hr, {doneOn: '15/10/2569', signer: 'นายสมชาย ใจดี'}, 'คำรับรอง.pdf')
    }

    const heads: Page[] = []
    for (const [at, {account, paid, allocated, cases}] of agencies.entries()) {
      const head = await house().as(account, {refusals: 'expected'})
      heads.push(head)
      await head.goto(`${below[at]}/reports/6`)
      await followLinkTo(head, '/results')
      if (at === 0) {
        await enter(head, {'ตัวตั้ง ข้อ 1': `${paid}0`, 'ตัวหาร ข้อ 1': allocated})
        await head.getByText('ตัวชี้วัดที่ 1 มีหน่วยเป็นร้อยละ แต่ผลที่กรอกคือ 824').waitFor()
      }
      await enter(head, {'ตัวตั้ง ข้อ 1': paid, 'ตัวหาร ข้อ 1': allocated, 'ผล ข้อ 2': cases})
      await send(head)
    }

    await hr.goto(`${below[2]}/reports/6`)
    await followLinkTo(hr, '/reopening')
    await fillAndSubmit(hr, {reason: 'นับเรื่องของปีก่อนรวมมาด้วย'})
    const health = heads[2] as Page
    await health.reload()
    await health.getByText('นับเรื่องของปีก่อนรวมมาด้วย').waitFor()
    await followLinkTo(health, '/results')
    await enter(health, {'ผล ข้อ 2': '9'})
    await confirmAction(health, '/sending')
    for (const agency of agencies) {
      await hr.goto('/')
      await hr.getByText('ตรวจรายงานผลตามคำรับรอง').first().click()
      // Three reports share a row that unfolds. Fewer reports have a row each, which opens the report directly.
      if (agency === agencies[0]) await hr.locator('main details[open] a').first().click()
      await confirmAction(hr, '/verification')
    }

    await hr.goto(`${province}/reports/6/results`)
    await hr.getByText('มีผลจากผู้รับตัวชี้วัด 3 จาก 3 ราย').first().click()
    await enter(hr, {'ใช้ผลจากผู้รับตัวชี้วัดสำหรับข้อ 1': 'ผลรวม 82.5', 'ใช้ผลจากผู้รับตัวชี้วัดสำหรับข้อ 2': 'ผลรวม 32'})
    const governor = await house().as('governor')
    await governor.goto('/agreements/dashboard')
    t.notRegex(await governor.locator('main').innerText(), /82\.5|3\.46/, 'it is still a draft')
    await send(hr)

    await governor.reload()
    // The expected 3.46 is the weighted mean of two indicators against their half-year targets: a disbursement of 330
    // out of 400 scores 3.5, and a count of 32 cases scores 3.4.
    t.regex(await governor.locator('main').innerText(), /3\.46\s+จาก 5 คะแนน · รอบ 6 เดือน รอตรวจ/)
    t.is(await governor.locator('#agencies').getByText('รอบ 6 เดือน ตรวจแล้ว').count(), 3)
    await governor.goto(`${province}/reports/6/print`)
    t.regex(await governor.locator('main').innerText(), /ได้คะแนน 3\.46 [\s\S]*330 ÷ 400/)
  },
)
