import {readFile} from 'node:fs/promises'
import test from 'ava'
import type {Page} from 'playwright-core'
import {readWordXml} from '../support/formats/word.ts'
import {setUpUnitUnderAssessment} from '../support/modules/quality/assessors.ts'
import {setUpBrowserApp} from './support.ts'
import {confirmAction, fillAndSubmit, followLinkTo} from './typing.ts'
import {clickMenuEntry} from './user-actions.ts'

const house = setUpBrowserApp({seed: async () => undefined})
const today = '15/1/2570'
const quality = '/audit/quality'

/** Gives every practice of an assessment the same score and reason, and saves the table. */
async function scoreAll(page: Page, assessment: string, points: string): Promise<void> {
  await page.goto(`${assessment}/scores`)
  const table = page.locator('form.score-table')
  for (const select of await table.locator('select').all()) await select.selectOption(points)
  for (const reason of await table.locator('input[name^="reason-"]').all()) await reason.fill('มีหลักฐานในระบบ')
  await table.locator('button[type=submit]').click()
  await page.waitForURL((url) => url.pathname === assessment)
}

/** Gives a practice a score of 2, and records its gap and remedy. */
async function lacking(page: Page, assessment: string, code: string, gap: string, remedy: string): Promise<void> {
  await page.goto(assessment)
  await followLinkTo(page, `/practices/${code}`)
  await followLinkTo(page, `/practices/${code}/edit`)
  await fillAndSubmit(page, {score: '2', gap, remedy})
}

async function conclude(page: Page, assessment: string, summary: string): Promise<void> {
  await page.goto(assessment)
  await followLinkTo(page, '/conclusion')
  await fillAndSubmit(page, {verdict: 'เป็นไปตามมาตรฐาน', summary})
}

/** Submits the assessment report to the governor, who takes note of it. */
async function report(chief: Page, governor: Page, assessment: string): Promise<void> {
  await chief.goto(assessment)
  await followLinkTo(chief, '/proposal')
  await fillAndSubmit(chief, {note: 'โปรดทราบผลการประเมิน'})
  await governor.goto('/decisions')
  await governor.locator('tbody tr', {hasText: 'ประเมินคุณภาพ'}).getByRole('link').first().click()
  await governor.getByRole('radio', {name: /^รับทราบ/}).check()
  await governor.locator('main').getByRole('button', {name: 'ลงนาม'}).click()
  await governor.getByText('บันทึกผลการพิจารณาแล้ว').waitFor()
}

test.serial(
  'a quality assessment cycle runs from self-assessment to the start of the next cycle, with every participant using the browser',
  async (t) => {
    const office = await setUpUnitUnderAssessment(t)
    const {assessment, accountNameOf} = office
    const guest = await office.staff(null, 'นางสาวพิมพ์ใจ รัตนากร')
    const people = {chief: office.chief, auditor: office.auditor, governor: office.governor, guest}
    const visit = {baseURL: office.chief.client.url}
    const [chief, auditor, governor, assessor] = (await Promise.all(
      (['chief', 'auditor', 'governor', 'guest'] as const).map((who) => house().holding(people[who].cookie, visit)),
    )) as [Page, Page, Page, Page]

    // The audit unit carries out its self-assessment.
    await auditor.goto(`${quality}/assessments`)
    await followLinkTo(auditor, '/assessments/new')
    await fillAndSubmit(auditor, {year: '2570'})
    const own = new URL(auditor.url()).pathname
    await scoreAll(auditor, own, '4')
    await lacking(auditor, own, '1000.2', 'ไม่ได้ทบทวนกฎบัตรในปีนี้', 'ทบทวนกฎบัตรทุกเดือนตุลาคม')
    t.is(await auditor.locator(`main a[href="${own}/conclusion"]`).count(), 0, 'the head concludes')
    await conclude(chief, own, 'ปฏิบัติตามมาตรฐานเป็นส่วนใหญ่')
    await report(chief, governor, own)

    // An external assessor is appointed, and a sample of engagements is drawn.
    await chief.goto(`${quality}/assessors`)
    await followLinkTo(chief, '/assessors/new')
    const known = {name: 'นางสาวพิมพ์ใจ รัตนากร', office: 'หน่วยตรวจสอบภายในจังหวัดนครพนม', declaredOn: '5/1/2570'}
    await chief.getByLabel('มีประสบการณ์ตรวจสอบภายใน').check()
    await chief.getByLabel('ผ่านการอบรมการประเมินคุณภาพงานตรวจสอบภายใน').check()
    await fillAndSubmit(chief, known)
    await chief.getByText('เป็นอิสระ').first().waitFor()
    await assessor.goto(assessment)
    t.is(await assessor.locator('h1', {hasText: '2570'}).count(), 0, 'nobody asked her yet')
    await chief.goto(`${assessment}/assessors`)
    await followLinkTo(chief, '/assessors/new')
    await chief.getByRole('radio', {name: /พิมพ์ใจ/}).check()
    const params = {role: 'lead', reason: 'ประเมินมาแล้วสามจังหวัด', accountName: await accountNameOf(guest)}
    await fillAndSubmit(chief, {...params, fromDay: today, toDay: '30/6/2570'})
    await chief.goto(`${assessment}/sample`)
    await followLinkTo(chief, '/sample/new')
    await fillAndSubmit(chief, {fromDay: '1/10/2566', toDay: today, size: '3', seed: 'มุกดาหาร 2570'})
    t.is(await chief.locator('main table').first().locator('tbody tr').count(), 3)
    await chief.goto(assessment)
    await confirmAction(chief, '/start')

    // The assessor reviews the sampled engagements, scores the practices, and reads the unit's response.
    await assessor.goto('/')
    await clickMenuEntry(assessor, '/audit/quality')
    await assessor.locator(`main a[href="${assessment}"]`).first().click()
    await followLinkTo(assessor, '/sample')
    await assessor.locator('main tbody a[href^="/audit/engagements/"]').first().click()
    await assessor.locator('h1', {hasText: 'งานที่'}).waitFor()
    await assessor.goto(`${assessment}/notes`)
    await followLinkTo(assessor, '/notes/new')
    await fillAndSubmit(assessor, {about: 'กฎบัตร', words: 'ถามหัวหน้าหน่วยเรื่องการทบทวน'})
    await scoreAll(assessor, assessment, '4')
    await lacking(assessor, assessment, '1000.2', 'ทบทวนกฎบัตรช้า', 'กำหนดเดือนทบทวนในแผน')
    await lacking(assessor, assessment, '2500.1', 'ติดตามไม่ครบทุกเรื่อง', 'ติดตามทุกไตรมาส')
    await assessor.goto(assessment)
    await confirmAction(assessor, '/draft')
    await auditor.goto(assessment)
    await followLinkTo(auditor, '/practices/1000.2')
    await followLinkTo(auditor, '/practices/1000.2/answer')
    await fillAndSubmit(auditor, {answer: 'ทบทวนแล้วเมื่อวันที่ 10 มกราคม'})
    await auditor.goto(assessment)
    await confirmAction(auditor, '/answers')
    await assessor.goto(`${assessment}/practices/1000.2`)
    await assessor.getByText('ทบทวนแล้วเมื่อวันที่ 10 มกราคม').first().waitFor()
    await conclude(assessor, assessment, 'เป็นไปตามมาตรฐานเป็นส่วนใหญ่ ควรติดตามผลให้ครบ')

    // The report goes to the governor, and then to the Comptroller General's Department.
    await report(chief, governor, assessment)
    await chief.goto(`${assessment}/print`)
    const [paper] = await Promise.all([
      chief.waitForEvent('download'),
      chief.getByRole('link', {name: 'ดาวน์โหลดเป็น Word'}).click(),
    ])
    t.regex(await readWordXml(await readFile(await paper.path())), /ติดตามไม่ครบทุกเรื่อง[\s\S]*แผนปรับปรุง/)
    await chief.goto(assessment)
    await followLinkTo(chief, '/sending')
    await fillAndSubmit(chief, {sentLetter: 'มห 0017.6/9', sentOn: today})

    // One improvement action is completed and verified by a second person, and another stays open.
    const plan = async (remedy: string) => {
      await chief.goto(`${quality}/improvements`)
      await chief.locator('main a.row-link', {hasText: remedy}).click()
      await followLinkTo(chief, '/plan')
      await fillAndSubmit(chief, {ownerId: office.auditor.caller.actor.officialId ?? '', dueOn: '30/9/2570'})
      return new URL(chief.url()).pathname
    }
    await plan('ติดตามทุกไตรมาส')
    const reviewed = await plan('กำหนดเดือนทบทวนในแผน')
    await auditor.goto(reviewed)
    await followLinkTo(auditor, '/follow-ups/new')
    await fillAndSubmit(auditor, {outcome: 'done', onDay: today, words: 'ใส่เดือนทบทวนในแผนแล้ว'})
    t.is(await auditor.locator('main a[href$="/verification"]').count(), 0, 'not his own')
    await chief.goto(reviewed)
    await followLinkTo(chief, '/verification')
    await fillAndSubmit(chief, {outcome: 'closed', onDay: today, words: 'ตรวจแผนแล้ว'})

    // The next five-year cycle begins, and lists the improvement actions that are still open.
    await chief.goto(`${quality}/assessments`)
    await chief.getByText('15 มกราคม พ.ศ. 2575').first().waitFor()
    await followLinkTo(chief, '/external-assessments/new')
    t.is(await chief.locator('input[name=dueOn]').inputValue(), '15/1/2575')
    await fillAndSubmit(chief, {kind: 'comptroller-general'})
    await chief.locator('#earlier', {hasText: 'ติดตามทุกไตรมาส'}).waitFor()
    t.is(await chief.locator('#earlier tbody tr').count(), 2, 'one from each assessment')
    await chief.goto(`${quality}/assessments/comparison`)
    t.is(await chief.locator('main thead th').count(), 3, 'both of this cycle, side by side')
  },
)
