import test from 'ava'
import type {Page} from 'playwright-core'
import type {Client} from '../support/app.ts'
import {setUpAppraisalScreeningCommittee} from '../support/modules/integrity/screening.ts'
import {provinceName, runJobsOrFail, setUpAppraisalOffice} from '../support/modules/performance/appraisals.ts'
import {setUpBrowserApp} from './support.ts'
import {confirmAction, fillAndSubmit, followLinkTo} from './typing.ts'
import {openUnfoldedToday} from './user-actions.ts'

const house = setUpBrowserApp({seed: async () => undefined})
const today = '5/4/2570'
const phone = {width: 375, height: 740}

/** Opens an appraisal form by clicking the task `tile` on the home page, and then the list row that contains `line`. */
async function take(page: Page, tile: string, line: string): Promise<void> {
  await openUnfoldedToday(page)
  await page.getByRole('link', {name: tile}).first().click()
  await page.locator('main a.row-link', {hasText: line}).first().click()
  await page.waitForURL(/\/appraisals\/\w{26}/)
}

/** Builds form values that set every result and competency field to `level`. */
async function levels(page: Page, level: string): Promise<Record<string, string>> {
  const names = await page
    .locator('main form.form [name^="result"], main form.form [name^="competency"]')
    .evaluateAll((inputs) => inputs.map((input) => input.getAttribute('name') ?? ''))
  return Object.fromEntries(names.filter((name) => !name.endsWith('Note')).map((name) => [name, level]))
}

test.serial(
  'an appraisal round runs from its announcement to the last signature, with every participant using the browser',
  async (t) => {
    const office = await setUpAppraisalOffice(t)
    const {deps, id} = office
    const committee = await setUpAppraisalScreeningCommittee(t, office)
    const pageOf = ({cookie, url}: Client, viewport = {width: 1280, height: 800}) =>
      house().holding(cookie ?? '', {baseURL: url, viewport})
    const hr = await pageOf(office.hr)
    const governor = await pageOf(office.governor)
    const head = await pageOf(office.head.client)
    const official = await pageOf(office.official.client, phone)
    const secretary = await pageOf(committee.secretary)
    const name = 'วีระ ขยันยิ่ง'

    await hr.goto('/appraisal')
    await followLinkTo(hr, '/appraisal/rounds/new')
    await fillAndSubmit(hr, {fiscalYear: '2570', unitId: id(provinceName)})
    await hr.locator('main a.row-link', {hasText: 'ข้าราชการ รอบที่ 1'}).click()
    await hr.locator('h1', {hasText: 'รอบที่ 1'}).waitFor()
    const round = new URL(hr.url()).pathname
    await followLinkTo(hr, '/edit')
    await fillAndSubmit(hr, {lateLimit: '8'})
    await followLinkTo(hr, '/proposal')
    await fillAndSubmit(hr, {route: 'governor'})
    await governor.goto('/decisions')
    await governor.locator('tbody tr', {hasText: 'หลักเกณฑ์และวิธีการ'}).getByRole('link').first().click()
    await governor.getByRole('radio', {name: /^อนุมัติ/}).check()
    await governor.locator('main').getByRole('button', {name: 'ลงนาม'}).click()
    await governor.getByText('บันทึกผลการพิจารณาแล้ว').waitFor()
    await hr.goto(round)
    await followLinkTo(hr, '/announcement')
    await fillAndSubmit(hr, {announcementNumber: '12/2569', announcedOn: today})
    await confirmAction(hr, '/forms')
    await runJobsOrFail(t, deps)

    await official.goto('/')
    await followLinkTo(official, '/indicators')
    await fillAndSubmit(official, {name0: 'เบิกจ่ายงบประมาณตามเป้าหมาย', target0: 'ร้อยละ 95', weight0: '100'})
    await take(head, 'ตกลงตัวชี้วัดกับผู้รับการประเมิน', name)
    await followLinkTo(head, '/indicators')
    await fillAndSubmit(head, {}, undefined, 'ตกลงตัวชี้วัด')

    await official.goto('/appraisal')
    await official.locator('main a.row-link', {hasText: 'รอบที่ 1'}).first().click()
    t.is(await official.locator('.way-current .way-name').innerText(), 'ประเมินตนเอง')
    const form = new URL(official.url()).pathname
    await followLinkTo(official, '/self-assessment')
    const own = {...(await levels(official, '5')), comment: 'เบิกจ่ายได้ครบทุกไตรมาส'}
    await fillAndSubmit(official, own, undefined, 'ส่งให้ผู้ประเมิน')
    await take(head, 'ให้คะแนนการประเมิน', name)
    await followLinkTo(head, '/scores')
    t.regex(await head.locator('main').innerText(), /เบิกจ่ายได้ครบทุกไตรมาส/)
    await fillAndSubmit(head, await levels(head, '4.5'), undefined, 'ยืนยันและส่งคะแนน')
    await take(governor, 'ให้ความเห็นต่อผลการประเมิน', name)
    await followLinkTo(governor, '/review')
    await fillAndSubmit(governor, {agrees: 'yes'})

    await hr.goto(`/appraisal/calibration?round=${round.split('/').at(-1)}`)
    await followLinkTo(hr, '/screening')
    await fillAndSubmit(hr, {committeeId: committee.name})
    await secretary.goto(`/appraisal/calibration?round=${round.split('/').at(-1)}`)
    await followLinkTo(secretary, '/opinions')
    await fillAndSubmit(secretary, {agrees: 'yes', opinion: 'คะแนนสอดคล้องกับผลงาน'})
    await official.goto(form)
    t.notRegex(await official.locator('main').innerText(), /\b90\b|ดีเด่น/, 'not before he is told')
    await hr.goto(round)
    await confirmAction(hr, '/results')

    await take(official, 'รับทราบผลการประเมินของท่าน', 'รอบที่ 1')
    t.regex(await official.locator('main').innerText(), /90\.00[\s\S]*ดีเด่น/)
    for (const part of await official.locator('.item-levels thead').all())
      t.true(
        ((await part.boundingBox())?.height ?? 0) > 20,
        'a phone shows which levels are of results and which of behaviour',
      )
    await confirmAction(official, '/acknowledgement')
    await official.getByText('รับทราบผลการประเมินแล้ว').first().waitFor()
    const colleague = await pageOf(office.colleague.client)
    t.is((await colleague.goto(form))?.status(), 404)
    await hr.goto(`/appraisal/progress?round=${round.split('/').at(-1)}`)
    t.regex(await hr.locator('.lead').innerText(), /เสร็จแล้ว 1 ฉบับ/)
  },
)
