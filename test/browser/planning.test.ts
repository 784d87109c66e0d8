import test from 'ava'
import type {Page} from 'playwright-core'
import type {Deps} from '#core'
import {createBackdatedRunner} from '#example/acting.ts'
import {signedApprovalSlipPdf} from '#example/audit/planning.ts'
import {findUnitByName} from '#modules/personnel'
import {findOpenAccountId} from '#services/accounts'
import {runJobs} from '#services/jobs'
import {confirmMandate, recordMandate} from '#services/mandates'
import {setUpBrowserApp} from './support.ts'
import {mainHeading, textboxByLabel} from './user-actions.ts'

const house = setUpBrowserApp()

const link = (page: Page, name: string) => page.locator('main').getByRole('link', {name})
const button = (page: Page, name: string) => page.locator('main').getByRole('button', {name})

/** Locates the project name field, a text input with suggestions. */
const named = (page: Page) => page.getByRole('combobox', {name: 'ชื่อโครงการ/กิจกรรม'})

/** Selects an option of a searchable select by typing the option's text. */
async function choose(page: Page, label: string, option: string): Promise<void> {
  await page.getByRole('combobox', {name: label, exact: true}).fill(option)
  await page.getByRole('option', {name: option, exact: true}).first().click()
}

/** Clicks an action that asks for confirmation, and confirms it. */
async function confirm(page: Page, name: string): Promise<void> {
  const params = page.locator('details.confirm', {has: page.locator('summary', {hasText: name})})
  await params.locator('summary').click()
  await params.getByRole('button').click()
}

/** Gives an auditable area the same score for every risk factor. */
async function score(page: Page, thing: string, value: string): Promise<void> {
  await page.goto(`/audit/universe?year=2571&q=${encodeURIComponent(thing)}`)
  await page.locator('tbody tr').first().click()
  await mainHeading(page, thing).waitFor()
  await link(page, 'ให้คะแนนความเสี่ยง').click()
  for (const choice of await page.locator(`input[type=radio][value="${value}"]`).all()) await choice.check()
  await textboxByLabel(page, 'เหตุผล').fill('วงเงินสูงและไม่เคยตรวจ')
  await button(page, 'บันทึกคะแนน').click()
  await page.getByText('บันทึกคะแนนแล้ว').waitFor()
}

/** Fills in the remaining fields of the form for a new plan item, and submits it. */
async function addAudit(page: Page): Promise<void> {
  await choose(page, 'ประเภทการตรวจสอบ', 'ตรวจสอบการปฏิบัติตามกฎระเบียบ')
  await textboxByLabel(page, 'วัตถุประสงค์').fill('ให้มั่นใจว่าจัดซื้อจัดจ้างถูกต้อง')
  await page.getByLabel('พ.ย.').check()
  await page.getByRole('group', {name: 'ผู้ตรวจสอบ'}).getByRole('checkbox').first().check()
  await textboxByLabel(page, 'คนวัน').first().fill('30')
  await button(page, 'เพิ่มรายการ').click()
  await page.getByText('เพิ่มรายการแล้ว').waitFor()
}

async function propose(page: Page): Promise<void> {
  await link(page, 'เสนอพิจารณา').click()
  await button(page, 'เสนอพิจารณา').click()
  await page.getByText('เสนอพิจารณาแล้ว').waitFor()
}

/** Locates an outcome's radio button by the start of its label, because the label continues with a hint. */
const answer = (page: Page, outcome: string) => page.getByRole('radio', {name: new RegExp(`^${outcome}`)})

async function decide(page: Page, outcome: string, text = ''): Promise<void> {
  await page.goto('/decisions')
  await page.locator('tbody tr', {hasText: '2571'}).getByRole('link').first().click()
  await answer(page, outcome).check()
  if (text) {
    await textboxByLabel(page, 'ข้อความของท่าน').fill(text)
    await page.getByRole('group', {name: 'ส่งกลับไปที่'}).getByRole('radio').first().check()
  }
  await button(page, 'ลงนาม').click()
  await page.getByText('บันทึกผลการพิจารณาแล้ว').waitFor()
}

const road = 'โครงการก่อสร้างสะพานข้ามห้วย'
const dam = 'โครงการก่อสร้างเขื่อนป้องกันตลิ่งริมแม่น้ำโขง'

test.serial(
  'the audit unit plans the coming year, and the governor returns the plan once before he approves it',
  async (t) => {
    const {as, deps} = house()
    const chief = await as('chief-auditor')
    await chief.goto('/audit?year=2571')
    await link(chief, 'รวบรวมขอบเขตงานตรวจสอบทั้งหมด').click()
    await chief.getByText('ยังไม่มีรายการ').waitFor()
    await confirm(chief, 'คัดลอกจากปี 2570')
    await chief.getByText('คัดลอกแล้ว 17 เรื่อง').waitFor()

    const auditor = await as('auditor')
    await auditor.goto('/audit/universe?year=2571')
    await link(auditor, 'เพิ่มเรื่อง').click()
    await choose(auditor, 'หน่วยรับตรวจ', 'สำนักงานโยธาธิการและผังเมืองจังหวัดมุกดาหาร')
    await choose(auditor, 'ประเภท', 'โครงการ')
    await named(auditor).fill(road)
    await button(auditor, 'เพิ่มเรื่อง').click()
    await auditor.getByRole('alert').getByText('ต้องระบุแหล่งเงิน').waitFor()
    t.is(await named(auditor).inputValue(), road)
    await auditor.locator('select[name=budgetSource]').selectOption('province')
    await button(auditor, 'เพิ่มเรื่อง').click()
    await mainHeading(auditor, road).waitFor()
    await score(auditor, road, '3')
    await score(chief, road, '3')
    await score(auditor, dam, '3')

    await chief.goto('/audit/risk?year=2571')
    t.is(await link(chief, 'สรุปผลการประเมิน').count(), 0, 'sixteen have no score')
    await link(chief, 'ใช้คะแนนครั้งก่อนต่อ').click()
    await textboxByLabel(chief, 'เหตุผล').fill('งานและผู้รับผิดชอบไม่เปลี่ยน')
    await button(chief, 'ใช้คะแนนครั้งก่อนต่อ').click()
    await link(chief, 'สรุปผลการประเมิน').click()
    await textboxByLabel(chief, 'สรุปผล').fill('สองโครงการเสี่ยงสูง')
    await button(chief, 'สรุปผลการประเมิน').click()
    await chief.getByText('สรุปผลเมื่อ 15 มกราคม พ.ศ. 2570').waitFor()
    await chief.goto('/audit/plans/new')
    await chief.getByLabel('ปีงบประมาณ').selectOption('2571')
    await button(chief, 'เริ่มร่างแผน').click()
    await mainHeading(chief, 'แผนการตรวจสอบประจำปีงบประมาณ 2571').waitFor()
    const plan = new URL(chief.url()).pathname

    await auditor.goto(plan)
    const left = auditor.locator('#left-out')
    await left.locator('tr', {hasText: road}).getByRole('link', {name: 'บรรจุในแผน'}).click()
    await addAudit(auditor)
    for (let explained = 0; (await left.getByText('ยังไม่ได้ระบุเหตุผล').count()) > 0; explained++) {
      await left.locator('tr', {hasText: 'ยังไม่ได้ระบุเหตุผล'}).getByRole('link', {name: 'ระบุเหตุผล'}).first().click()
      await textboxByLabel(auditor, 'เหตุผล').fill('สตง. ตรวจในปีนี้')
      await button(auditor, 'บันทึกเหตุผล').click()
      await left.getByText('สตง. ตรวจในปีนี้').nth(explained).waitFor()
    }
    t.is(await link(auditor, 'เสนอพิจารณา').count(), 0, 'the head proposes')

    await chief.goto(plan)
    await propose(chief)
    const governor = await as('governor')
    await decide(governor, 'ส่งกลับให้แก้ไข', 'ขอให้เพิ่มงานตรวจยานพาหนะ')
    await chief.goto(plan)
    await chief.getByText('ฉบับร่าง', {exact: true}).first().waitFor()
    await link(chief, 'เพิ่มรายการตรวจสอบ').click()
    for (const subject of ['ขยะต้นทาง', 'รถราชการ']) {
      await chief.getByRole('combobox', {name: 'เรื่องในขอบเขตงานตรวจสอบ'}).fill(subject)
      await chief.getByRole('option', {name: subject}).click()
    }
    t.is(await textboxByLabel(chief, 'เรื่องที่ตรวจสอบ').inputValue(), 'การใช้และบำรุงรักษารถราชการ')
    t.is(await chief.getByRole('combobox', {name: 'หน่วยรับตรวจ'}).inputValue(), 'ที่ทำการปกครองจังหวัดมุกดาหาร')
    await addAudit(chief)
    await propose(chief)
    await decide(governor, 'อนุมัติ')
    await runJobs(deps)
    await chief.goto(plan)
    await chief.locator('.law-folded > summary').click()
    await chief.locator('.law', {hasText: 'ผู้มีอำนาจเมื่อ 15 มกราคม'}).waitFor()
    t.is(await chief.locator('.law-breached').count(), 0)
    t.is(await chief.locator('#items tbody th').count(), 2)
  },
)

/** Records a delegation order that lets the deputy governor sign annual audit plans. */
async function delegate(deps: Deps): Promise<void> {
  const act = createBackdatedRunner(deps, deps.clock.today())
  const accountId = (await findOpenAccountId(deps.db, 'deputy-governor')) ?? ''
  const unitId = (await findUnitByName(deps.db, 'จ.มห'))?.id ?? ''
  const mandate = await act('front-office', (tx, then) =>
    recordMandate(tx, then, {
      ...{kind: 'delegated', office: 'governor', unitId, accountId, position: 'รองผู้ว่าราชการจังหวัดมุกดาหาร'},
      ...{matters: ['annual-audit-plan'], limit: null, agencies: [], orderNumber: 'คำสั่งจังหวัด ที่ 12/2570'},
      ...{orderedOn: '2027-01-15', fromDay: '2027-01-15', toDay: null},
    }),
  )
  await act('governor', (tx) => confirmMandate(tx, mandate, {version: 1}))
}

test.serial(
  'a changed plan is signed by a deputy on paper, and the front office records it with its scan',
  async (t) => {
    const {as, deps} = house()
    await delegate(deps)
    const chief = await as('chief-auditor')
    await chief.goto('/audit/plans')
    await link(chief, 'แผนการตรวจสอบประจำปีงบประมาณ 2571').click()
    await link(chief, 'แก้ไขแผนที่อนุมัติแล้ว').click()
    await textboxByLabel(chief, 'รายละเอียดการแก้ไขและเหตุผล').fill('เลื่อนงานไปไตรมาสสาม')
    await button(chief, 'สร้างฉบับแก้ไข').click()
    await chief.getByText('สร้างร่างฉบับแก้ไขแล้ว').waitFor()
    const plan = new URL(chief.url()).pathname
    await propose(chief)

    const office = await as('front-office')
    await office.goto('/decisions/paper')
    await office
      .locator('tbody tr', {hasText: '2571'})
      .getByRole('link', {name: /^บันทึกผล/})
      .click()
    await office.locator('[data-other]').check()
    await office.locator('[name=signerCapacity]').selectOption('acting-for')
    await office.locator('[name=signerPost]').fill('ปลัดจังหวัด')
    await office.getByRole('radio', {name: 'ปฏิบัติราชการแทน'}).check()
    const hidden = await Array.fromAsync(['signerCapacity', 'signerPost'], (name) =>
      office.locator(`[name=${name}]`).inputValue(),
    )
    t.deepEqual(hidden, ['holder', ''], 'a listed signer does not inherit what was typed for another')
    await textboxByLabel(office, 'วันที่ลงนามบนกระดาษ').fill('15 ม.ค. 2570')
    await answer(office, 'อนุมัติ').check()
    await button(office, 'บันทึกผล').click()
    await office.getByText('บันทึกผลการพิจารณาตามเอกสารที่ลงนามแล้ว').waitFor()
    await link(office, 'แนบภาพสแกน').click()
    await office
      .locator('input[type=file]')
      .setInputFiles({name: 'slip.pdf', mimeType: 'application/pdf', buffer: signedApprovalSlipPdf})
    await button(office, 'บันทึก').click()
    await office.getByText('แก้ไขรายการแล้ว').waitFor()

    await chief.goto(plan)
    await chief.getByText('อนุมัติแล้ว', {exact: true}).first().waitFor()
    t.is((await chief.getByText('เลื่อนงานไปไตรมาสสาม').count()) > 0, true)
    await link(chief, 'ฉบับที่ 1').click()
    await chief.getByText('ใช้ฉบับใหม่แทนแล้ว').first().waitFor()
  },
)

test.serial(
  'the audit plan’s capacity panel is below the table on a 1280-pixel screen, and beside the table on a wider screen',
  async (t) => {
    const page = await house().as('chief-auditor', {viewport: {width: 1280, height: 900}})
    await page.goto('/audit/plans')
    await page.locator('tbody tr', {hasText: 'ปีงบประมาณ 2570'}).getByRole('link').first().click()
    const items = await page.locator('#items').boundingBox()
    const capacity = await page.locator('#capacity').boundingBox()
    if (!items || !capacity) return t.fail('both are there')
    t.true(items.width > 900, `${items.width}`)
    t.true(capacity.y > items.y + items.height)
    await page.setViewportSize({width: 1800, height: 900})
    const beside = await page.locator('#capacity').boundingBox()
    t.true((beside?.x ?? 0) > items.x + 900, 'on a wide screen beside it')
  },
)
