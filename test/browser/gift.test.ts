import test from 'ava'
import {seedProvince} from '#example/province.ts'
import {findAxeViolations, findHorizontalOverflow} from './checks.ts'
import {setUpBrowserApp} from './support.ts'
import {clickMenuEntry} from './user-actions.ts'

const house = setUpBrowserApp({seed: seedProvince})
const viewport = {width: 375, height: 700}

test.serial(
  'an official declares a gift on a phone, and records its return after the governor’s decision',
  async (t) => {
    const page = await house().as('official', {viewport})
    const governor = await house().as('governor', {viewport})
    const fill = async (fields: Record<string, string>) => {
      for (const [name, value] of Object.entries(fields)) await page.locator(`#f-${name}`).fill(value)
    }
    await page.goto('/')
    await clickMenuEntry(page, '/integrity/gifts')
    await page.getByRole('link', {name: 'รายงานของขวัญ', exact: true}).click()
    await fill({what1: 'ผ้าไหม', value1: '4500', giver: 'ร้านโขงทอง', occasion: 'ปีใหม่'})
    await page.getByLabel('ผู้เกี่ยวข้องกับการปฏิบัติหน้าที่').check()
    await page.getByText('บุคคลในครอบครัวเป็นผู้รับ').click()
    await fill({receiver: 'นางดี มีสุข', relation: 'มารดา'})
    t.deepEqual([...(await findHorizontalOverflow(page)), ...(await findAxeViolations(page))], [])
    await page.getByRole('button', {name: 'ส่งรายงาน'}).click()
    await page.getByText('รอวินิจฉัย').waitFor()

    await governor.goto('/')
    await governor.getByRole('link', {name: 'วินิจฉัยรายงานการรับของขวัญ'}).click()
    await governor.getByLabel('ให้ส่งคืนผู้ให้').check()
    await governor.getByRole('button', {name: 'ยืนยันคำวินิจฉัย'}).click()
    await governor.getByText('รอส่งคืน').waitFor()

    await page.reload()
    await page.getByRole('link', {name: 'บันทึกการส่งคืนหรือส่งมอบ'}).click()
    await page.getByLabel('ส่งคืนผู้ให้แล้ว').check()
    await page.getByRole('button', {name: 'บันทึกการดำเนินการ'}).click()
    await page.getByText('บันทึกการดำเนินการแล้ว').waitFor()
    t.deepEqual([...(await findHorizontalOverflow(page)), ...(await findAxeViolations(page))], [])
  },
)
