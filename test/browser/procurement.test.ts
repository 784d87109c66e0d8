import test from 'ava'
import {runJobs} from '#services/jobs'
import {buildProcurementExportRow, procurementExportHeadings2568} from '../support/modules/audit/procurement.ts'
import {createEngagementInState} from '../support/modules/audit/working-papers.ts'
import {insertExampleUnits} from '../support/modules/personnel/province.ts'
import {createTestPerson} from '../support/people.ts'
import {desktopScreen, findPageProblems} from './screen-checks.ts'
import {setUpBrowserApp} from './support.ts'
import {mainHeading, textboxByLabel} from './user-actions.ts'

const house = setUpBrowserApp({seed: async () => {}})

const contracts = [
  {name: 'ซื้อเครื่องคอมพิวเตอร์ จำนวน ๑๒ เครื่อง', seller: 'บริษัท ริมโขงไอที จำกัด', baht: 288_000},
  {name: 'ซื้อเครื่องคอมพิวเตอร์ จำนวน ๑๐ เครื่อง ครั้งที่ ๒', seller: 'ร้านหอแก้วคอม', baht: 240_000},
  {name: 'ซื้อเครื่องคอมพิวเตอร์ จำนวน ๑๑ เครื่อง', seller: 'บริษัท ริมโขงไอที จำกัด', baht: 264_000, district: 'คำชะอี'},
  {name: 'จ้างซ่อมหอประชุม', seller: 'หจก. ภูผาก่อสร้าง', baht: 640_000},
  {name: 'จ้างทาสีรั้ว', seller: 'ห้างหุ้นส่วนจำกัด ภูผาก่อสร้าง', baht: 48_000, ceiling: 45_000},
  {name: 'ซื้อวัสดุสำนักงาน', seller: 'ร้านดอนตาลเครื่องเขียน', baht: 12_500},
]

test('an unedited e-GP file is imported, a split purchase becomes a finding, and the ledger can be withdrawn', async (t) => {
  const {deps, holding} = house()
  const {id} = await insertExampleUnits(deps)
  const {cookie} = await createTestPerson(deps, {roles: ['chief-auditor'], unitId: id('จังหวัดมุกดาหาร')})
  const engagement = await createEngagementInState(
    deps,
    id('หน่วยงานตรวจสอบภายใน'),
    id('สำนักงานคลังจังหวัดมุกดาหาร'),
    'fieldwork',
  )
  const page = await holding(cookie)
  const follow = (name: string) => page.getByRole('link', {name, exact: true}).first().click()
  const press = (name: string) => page.getByRole('button', {name, exact: true}).first().click()
  async function jobDone() {
    await page.getByRole('progressbar').waitFor()
    await runJobs(deps)
    await page.getByRole('progressbar').waitFor({state: 'detached'})
  }
  async function sees(text: string) {
    await page.getByText(text).first().waitFor()
    await page.waitForLoadState()
    t.deepEqual(await findPageProblems(page, 'th'), [], text)
    await page.setViewportSize(desktopScreen.viewport)
    await page.reload()
  }

  await page.goto(`/audit/engagements/${engagement}/ledgers/new`)
  await textboxByLabel(page, 'ชื่อชุดข้อมูล').fill('สัญญาจาก e-GP')
  const buffer = Buffer.from([procurementExportHeadings2568, ...contracts.map(buildProcurementExportRow)].join('\r\n'))
  await page.locator('input[type=file]').setInputFiles({name: 'egp.csv', mimeType: 'text/csv', buffer})
  await press('อัปโหลดไฟล์')
  await jobDone()
  await sees('อ่านได้ 6 รายการ จำนวนเงินรวม 1,492,500 บาท')
  const ledger = page.url()
  await follow('กระทบยอดและยืนยัน')
  await page.locator('#f-controlTotal').fill('1,492,500')
  await textboxByLabel(page, 'ที่มาของยอดคุม').fill('ทะเบียนคุมสัญญา')
  await press('ยืนยันชุดข้อมูล')
  await follow('ทดสอบทุกรายการ')
  await press('ทดสอบทั้งหมด')
  await jobDone()
  const found = {
    aboveReference: /สูงกว่าราคากลางรวม 3,000/,
    aboveBudget: /สูงกว่างบประมาณรวม 2,000/,
    methodLimit: /รวม 140,000/,
    sellerShare: /รวม 688,000/,
    splitting: /ไม่พบรายการ/,
    ageing: /ไม่พบรายการ/,
  }
  for (const [kind, text] of Object.entries(found)) t.regex(await page.locator(`#test-${kind}`).innerText(), text)

  await page.locator('#test-splitSubject a').first().click()
  await sees('เกินวงเงิน 28,000 บาท')
  await press('ร่างข้อตรวจพบ')
  await mainHeading(page, 'การแบ่งซื้อเรื่องเดียวกัน').waitFor()
  t.regex(await page.locator('main').innerText(), /ริมโขงไอที.*อำเภอดอนตาล.*288,000.*หอแก้วคอม.*240,000/s)

  await page.goto(ledger)
  await follow('ถอนชุดข้อมูล')
  await sees('ข้อตรวจพบที่ 1')
  await page.locator('[name=reason]').fill('เป็นไฟล์ของหน่วยรับตรวจอื่น')
  await press('ถอนชุดข้อมูล')
  await sees('ถอนชุดข้อมูลเมื่อ')
})
