import test from 'ava'
import type {Page} from 'playwright-core'
import {runComplianceCheck} from '#modules/compliance'
import {ensureBreachForecastStored} from '#modules/compliance/forecast/make-forecast.ts'
import {runJobs} from '#services/jobs'
import {changeOfficial, depsWithToday} from '../modules/compliance/support.ts'
import {insertTestOfficial} from '../support/modules/personnel/officials.ts'
import {seedTestUnits} from '../support/modules/personnel/units.ts'
import {createTestPerson} from '../support/people.ts'
import {sampleFileBytes} from '../support/services/files.ts'
import {setUpBrowserApp} from './support.ts'
import {openActionsMenu, textboxByLabel} from './user-actions.ts'

let cookies = {head: '', officer: '', governor: ''}

const house = setUpBrowserApp({
  today: '2027-01-15',
  async seed(deps) {
    const {named} = await seedTestUnits(deps)
    const unitId = named('จังหวัดมุกดาหาร').id
    const office = named('สำนักงานคลังจังหวัดมุกดาหาร').id
    const absent = await insertTestOfficial(deps, office, {firstName: 'หายไป'})
    await changeOfficial(deps, absent, {absentSince: '2027-01-05', absenceExcused: 0, noDisciplinaryCase: 1})
    const onProbation = await insertTestOfficial(deps, office, {firstName: 'ทดลอง'})
    await changeOfficial(deps, onProbation, {onProbationSince: '2026-08-01', probationEvaluations: 1})
    cookies = {
      head: (await createTestPerson(deps, {roles: ['hr-head'], unitId})).cookie,
      officer: (await createTestPerson(deps, {roles: ['hr-officer'], unitId, name: 'นางสาวสุดา ใจดี'})).cookie,
      governor: (await createTestPerson(deps, {roles: ['governor'], unitId})).cookie,
    }
    await runComplianceCheck(depsWithToday(deps, '2027-01-12'))
    await runJobs(deps)
    await ensureBreachForecastStored(deps)
  },
})

const follow = (page: Page, name: string) => page.getByRole('main').getByRole('link', {name}).first().click()
const press = (page: Page, name: string) => page.getByRole('button', {name, exact: true}).click()

test.serial(
  'a rule violation that is predicted for the next 90 days is assigned to an officer, who prevents it',
  async (t) => {
    const governor = await house().holding(cookies.governor)
    await governor.goto('/overview')
    await follow(governor, '90 วันข้างหน้า จะมีเรื่องที่ไม่เป็นไปตามเกณฑ์ 2 รายการ')
    const row = governor.locator('tbody tr', {hasText: 'นายทดลอง'})
    t.regex(await row.innerText(), /2 ก.พ. 2570[\s\S]*ยังไม่มอบหมาย/)
    await follow(governor, 'นายทดลอง')
    await follow(governor, 'มอบหมายผู้รับผิดชอบ')
    await governor.locator('[name=assigneeId]').selectOption({label: 'นางสาวสุดา ใจดี'})
    await press(governor, 'บันทึกการมอบหมาย')
    await governor.goto('/compliance/forecast?q=สุดา')
    t.regex(await row.innerText(), /นางสาวสุดา ใจดี/)

    const officer = await house().holding(cookies.officer)
    await officer.goto('/')
    await follow(officer, 'ตามที่ได้รับมอบหมาย')
    await follow(officer, 'แก้ไขที่นี่')
    await textboxByLabel(officer, 'วันที่ประเมิน').fill('15/1/2570')
    await press(officer, 'บันทึกการประเมิน')
    await runJobs(house().deps)
    await governor.goto('/compliance/forecast')
    t.is(await row.count(), 0)
    await officer.goto('/')
    t.is(await officer.getByText('ตามที่ได้รับมอบหมาย').count(), 0)
  },
)

test.serial(
  'a change to a rule’s parameter is previewed, approved and applied from its start date, leaving earlier results unchanged',
  async (t) => {
    const {deps, holding} = house()
    const head = await holding(cookies.head, {refusals: 'expected'})
    await head.goto('/compliance/rules/civil-service/absence-over-15-days')
    await openActionsMenu(head)
    await follow(head, 'แก้ไขตัวเลข')
    const typed = {
      'number-days': '7',
      fromDay: '14/1/2570',
      reason: 'ตามตัวบทฉบับใหม่',
      title: 'ขาดราชการเกิน 7 วัน',
      titleEn: '',
    }
    for (const [name, text] of Object.entries(typed)) await head.locator(`[name=${name}]`).fill(text)
    await head
      .locator('[name=scans]')
      .setInputFiles({name: 'ตัวบท.pdf', mimeType: 'application/pdf', buffer: sampleFileBytes.pdf})
    await press(head, 'บันทึกร่างและดูผลกระทบ')
    await head.getByText('กำลังคำนวณผลกระทบ').waitFor()
    await runJobs(deps)
    t.regex(await head.locator('#impact tbody').innerText(), /นายหายไป[\s\S]*ไม่เข้าเกณฑ์[\s\S]*ไม่เป็นไปตามเกณฑ์/)
    await follow(head, 'เสนออนุมัติ')
    await press(head, 'เสนออนุมัติ')

    const governor = await holding(cookies.governor)
    await governor.goto(head.url())
    t.regex(await governor.getByRole('main').innerText(), /จากเดิม “15” เป็น “7”[\s\S]*เปลี่ยนไป 1 รายการ/)
    await governor.getByRole('radio', {name: /^อนุมัติ/}).check()
    await governor.getByRole('main').getByRole('button', {name: 'ลงนาม'}).click()
    await governor.getByText('บันทึกผลการพิจารณาแล้ว').waitFor()
    await runJobs(deps)

    const differences = async (day: string) => {
      await head.goto('/compliance/look-back')
      await textboxByLabel(head, 'ผล ณ วันที่').fill(day)
      await press(head, 'แสดงผล')
      await press(head, 'ตรวจย้อนหลังด้วยข้อมูลปัจจุบัน')
      await runJobs(deps)
      await head.locator('#job .btn-primary').click()
      return head.locator('#results tr', {hasText: 'นายหายไป'}).count()
    }
    t.deepEqual([await differences('13/1/2570'), await differences('14/1/2570')], [0, 1])
  },
)
