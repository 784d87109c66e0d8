import test from 'ava'
import type {Page} from 'playwright-core'
import {insertTestOfficial} from '../support/modules/personnel/officials.ts'
import {seedTestUnits} from '../support/modules/personnel/units.ts'
import {createTestPerson} from '../support/people.ts'
import {setUpBrowserApp} from './support.ts'
import {clickMenuEntry, openTab, textboxByLabel} from './user-actions.ts'

let cookies = {owner: '', officer: ''}
const house = setUpBrowserApp({
  async seed(deps) {
    const {named} = await seedTestUnits(deps)
    const unitId = named('จังหวัดมุกดาหาร').id
    const officialId = await insertTestOfficial(deps, named('สำนักงานคลังจังหวัดมุกดาหาร').id, {})
    cookies = {
      owner: (await createTestPerson(deps, {officialId})).cookie,
      officer: (await createTestPerson(deps, {roles: ['privacy-officer'], unitId})).cookie,
    }
  },
})

const press = (page: Page, name: string) => page.getByRole('button', {name}).click()
const follow = (page: Page, name: string) => page.getByRole('link', {name}).first().click()

test.serial(
  'an official requests a copy of their personal data, and downloads it once the data protection officer grants the request',
  async (t) => {
    const own = await house().holding(cookies.owner)
    await own.goto('/')
    await follow(own, 'ประวัติของฉัน')
    await openTab(own, 'other')
    await follow(own, 'ขอสำเนาข้อมูลทั้งหมด')
    await press(own, 'ส่งคำขอ')
    await own.getByText('รับคำขอแล้ว').waitFor()

    const officer = await house().holding(cookies.officer)
    await officer.goto('/')
    await clickMenuEntry(officer, '/duties/privacy')
    await follow(officer, 'ขอดูและรับสำเนา')
    await officer.getByRole('link', {name: 'ตอบคำขอ', exact: true}).click()
    await officer.getByRole('radio', {name: 'ดำเนินการตามคำขอ'}).check()
    await textboxByLabel(officer, 'เลขที่หนังสือ').fill('มห 0017.5/1')
    await press(officer, 'บันทึกคำตอบและออกหนังสือ')
    await officer.getByRole('link', {name: 'หนังสือแจ้งผล'}).waitFor()

    await own.goto('/')
    await follow(own, 'รับสำเนาข้อมูลส่วนบุคคล')
    const [download] = await Promise.all([own.waitForEvent('download'), follow(own, 'ดาวน์โหลดสำเนาพร้อมเอกสาร')])
    t.is(await download.failure(), null)
    t.regex(download.suggestedFilename(), /\.zip$/)
  },
)
