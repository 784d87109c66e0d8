import test from 'ava'
import type {Page} from 'playwright-core'
import {runJobs} from '#services/jobs'
import {insertTestLeave} from '../support/modules/personnel/leave.ts'
import {insertTestOfficial} from '../support/modules/personnel/officials.ts'
import {seedTestUnits} from '../support/modules/personnel/units.ts'
import {createTestPerson} from '../support/people.ts'
import {setUpBrowserApp} from './support.ts'
import {fillAndSubmit, followLinkTo} from './typing.ts'
import {clickMenuEntry, textboxByLabel} from './user-actions.ts'

const office = 'สำนักงานคลังจังหวัดมุกดาหาร'
const name = 'นายขยัน ใจดี'
const today = '20/5/2570'
let cookie = ''
let colleagueId = ''

const house = setUpBrowserApp({
  today: '2027-05-20',
  async seed(deps) {
    const {named} = await seedTestUnits(deps)
    const unitId = named('จังหวัดมุกดาหาร').id
    const governor = {positionTitle: 'ผู้ว่าราชการจังหวัด (นักปกครอง)', positionType: 'บริหาร', positionLevel: 'สูง'} as const
    await insertTestOfficial(deps, unitId, {firstName: 'วิชัย', ...governor})
    await insertTestOfficial(deps, named(office).id, {firstName: 'ขยัน', salary: 2_800_000})
    colleagueId = await insertTestOfficial(deps, named(office).id, {firstName: 'ลาบ่อย', salary: 2_000_000})
    cookie = (await createTestPerson(deps, {roles: ['hr-head'], unitId})).cookie
  },
})

/** Matches the pool's name exactly, because the link to the department's order also contains that name. */
const pool = new RegExp(`^${office}$`)

const textOf = (hr: Page) => hr.getByRole('main').innerText()

async function open(hr: Page, ...links: (string | RegExp)[]) {
  for (const link of links) await hr.getByRole('main').getByRole('link', {name: link}).first().click()
}

async function send(hr: Page, ending: string, typed: Record<string, string> = {}) {
  await followLinkTo(hr, ending)
  await fillAndSubmit(hr, typed)
}

async function issueOnPaper(hr: Page) {
  const order = new URL(hr.url()).pathname
  await send(hr, '/proposal', {route: 'governor'})
  await followLinkTo(hr, '/paper')
  await fillAndSubmit(hr, {signer: 'วิชัย', outcome: 'approve', signedOn: today}, 'ฉบับลงนาม.pdf')
  await followLinkTo(hr, order)
  await send(hr, '/issue')
  await runJobs(house().deps)
}

test.serial(
  'HR corrects a salary round before and after its order is issued, and the governor signs the order on paper',
  async (t) => {
    const hr = await house().holding(cookie)
    await hr.goto('/personnel/salary-rounds')
    await open(hr, 'เริ่มรอบการเลื่อนเงินเดือน')
    await fillAndSubmit(hr, {validFrom: '1/10/2560', source: 'ตารางของสำนักงาน'})
    await clickMenuEntry(hr, '/personnel/salary-rounds')
    await send(hr, '/new', {round: '2026-10-01-officials'})
    await send(hr, '/removal', {reason: 'เลือกผิดรอบ'})
    t.regex(await textOf(hr), /ยังไม่มีรอบการเลื่อนเงินเดือน/)

    await send(hr, '/new', {round: '2027-04-01-officials'})
    const round = new URL(hr.url()).pathname
    await send(hr, '/conditions', {postsDeclared: 'yes', conductDeclared: 'yes'})
    await open(hr, pool, name)
    await send(hr, '/answers', {score: '92', leaveDays: '0', unexcusedAbsenceDays: '0'})
    await hr.goto(round)
    await open(hr, 'ตารางของสำนักงาน')
    await textboxByLabel(hr, 'ฐานล่าง (วิชาการ ชำนาญการ)').first().fill('25,000')
    await fillAndSubmit(hr, {})
    await insertTestLeave(house().deps, colleagueId, ['sick', '2026-11-02', '2026-12-18'])
    await hr.goto(round)
    await open(hr, 'ข้อมูลของบุคลากร 2 คนเปลี่ยนไป')
    await fillAndSubmit(hr, {})
    await send(hr, '/proposal', {reservePercent: '1'})
    await send(hr, '/screening', {screenedOn: '18/5/2570', screening: 'เห็นชอบ'})
    await send(hr, `${round}/orders`)

    await send(hr, '/reopening', {reason: 'ให้เพิ่มจากเงินที่กันไว้'})
    await open(hr, pool, `3.84 กำหนดร้อยละเฉพาะราย ${name}`)
    await textboxByLabel(hr, 'ร้อยละเฉพาะราย').first().fill('4')
    await hr.getByText('ได้เลื่อน 1,000 บาท เป็น 29,000 บาท').waitFor()
    await fillAndSubmit(hr, {remark: 'ผลงานเด่น'})
    await hr.goto(round)
    await send(hr, '/screening', {screenedOn: '19/5/2570'})
    await send(hr, `${round}/orders`)
    await open(hr, /เลื่อนเงินเดือนข้าราชการ ณ วันที่/)
    await issueOnPaper(hr)

    await hr.goto(round)
    for (const ending of ['/publication', '/letters', '/payer']) await send(hr, ending)
    t.notRegex(await textOf(hr), /ประกาศ แจ้งผล และส่งบัญชีให้หน่วยเบิกจ่าย/)

    await open(hr, pool, name)
    t.regex(await textOf(hr), /ผลงานเด่น.*29,000 บาท/s)
    await send(hr, '/amendment', {ownPercent: '5', remark: 'พิมพ์ร้อยละผิด'})
    await issueOnPaper(hr)
    await hr.goto(round)
    t.regex(await textOf(hr), /หนังสือแจ้งผลที่ยังไม่ได้ส่ง\s+1/)
    t.regex(await textOf(hr), /บันทึกการประกาศ การแจ้งผล และการส่งบัญชี/)
    await open(hr, pool, name)
    t.regex(await textOf(hr), /ดูผลก่อนแก้ไข.*29,250 บาท/s)
  },
)
