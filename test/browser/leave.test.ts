import test from 'ava'
import {insertTestOfficial} from '../support/modules/personnel/officials.ts'
import {seedTestUnits} from '../support/modules/personnel/units.ts'
import {createTestPerson} from '../support/people.ts'
import {findHorizontalOverflow} from './checks.ts'
import {phoneScreen} from './screen-checks.ts'
import {setUpBrowserApp} from './support.ts'
import {textboxByLabel} from './user-actions.ts'

let cookies = {official: '', head: ''}
const house = setUpBrowserApp({
  async seed(deps) {
    const unitId = (await seedTestUnits(deps)).named('สำนักงานคลังจังหวัดมุกดาหาร').id
    cookies = {
      official: (await createTestPerson(deps, {officialId: await insertTestOfficial(deps, unitId)})).cookie,
      head: (await createTestPerson(deps, {roles: ['unit-head'], unitId, name: 'นางคลัง จังหวัด'})).cookie,
    }
  },
})

test.serial(
  'an official requests leave on a phone and sees the number of days while typing; the unit head approves the request',
  async (t) => {
    const own = await house().holding(cookies.official)
    await own.setViewportSize(phoneScreen.viewport)
    const asked: string[] = []
    own.on('request', (request) => asked.push(decodeURIComponent(request.url())))
    await own.goto('/personnel/leave')
    await own.getByRole('link', {name: 'ยื่นใบลา'}).click()
    t.false(await textboxByLabel(own, 'วันที่ภริยาคลอดบุตร').isVisible())
    await textboxByLabel(own, 'เนื่องจาก').fill('กลับบ้าน')
    await textboxByLabel(own, 'ตั้งแต่วันที่').fill('9/4/2570')
    await own.getByText('นับเป็นวันลา 1 วัน').waitFor()
    await textboxByLabel(own, 'ถึงวันที่').fill('19/4/2570')
    await own.getByText('นับเป็นวันลา 4 วัน (ติดต่อกัน 11 วัน)').waitFor()
    await own.getByText('จะเหลือวันลาพักผ่อน 6 วันทำการ').waitFor()
    await own.getByLabel('วันสุดท้ายลาเฉพาะครึ่งวันเช้า').check()
    await own.getByText('นับเป็นวันลา 3.5 วัน').waitFor()
    t.deepEqual(await findHorizontalOverflow(own), [])
    t.notRegex(asked.join(' '), /กลับบ้าน/)
    await own.getByRole('button', {name: 'ยื่นใบลา'}).click()
    await own.getByText('ยื่นใบลาแล้ว').waitFor()

    const head = await house().holding(cookies.head)
    await head.goto('/')
    await head.getByRole('link', {name: 'พิจารณาใบลาหรือบันทึกผลการพิจารณา'}).click()
    await head.getByRole('radio', {name: 'อนุญาต', exact: true}).check()
    await head.getByRole('button', {name: 'บันทึกคำสั่ง'}).click()

    await own.goto('/personnel/leave')
    t.regex(await own.locator('#own').innerText(), /ลาพักผ่อน.*3\.5.*อนุญาตแล้ว/s)
  },
)
