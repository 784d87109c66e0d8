import test from 'ava'
import type {Page} from 'playwright-core'
import {seedProvince} from '#example/province.ts'
import {findAxeViolations, findHorizontalOverflow} from './checks.ts'
import {setUpBrowserApp} from './support.ts'
import {openActionsMenu} from './user-actions.ts'

const house = setUpBrowserApp({seed: seedProvince})
const viewport = {width: 375, height: 700}

const press = (page: Page, name: string) => page.getByRole('button', {name, exact: true}).click()
const go = (page: Page, name: string) => page.getByRole('link', {name}).first().click()

/**
 * Submits a matter through the public form without scripts, and opens it as the head of the centre. Both pages are
 * phone-sized.
 */
async function sent(title: string) {
  const {as, visitor, url} = house()
  const {request} = await as('admin')
  for (const [key, value] of Object.entries({'centre.open': 'on', 'centre.places': 'ดอนตาล: ป่าไร่'}))
    await request.post(`/settings/${key}`, {form: {value, reason: 'เปิดรับเรื่อง'}, headers: {origin: url}})
  const villager = await visitor({viewport, scripts: 'aborted'})
  await villager.goto('/sign-in')
  await go(villager, 'ร้องทุกข์ต่อศูนย์ดำรงธรรม')
  await villager.getByLabel('เรื่องที่ต้องการแจ้ง').fill(title)
  await villager.getByLabel('เหตุการณ์ที่เกิดขึ้น').fill('เดือดร้อนทั้งหมู่บ้าน')
  await villager.getByLabel('ตำบลและอำเภอ').selectOption('ดอนตาล ป่าไร่')
  await villager.getByLabel('ระบุชื่อ แต่ขอให้ปกปิด').check()
  await villager.getByLabel('ชื่อและนามสกุล').fill('นางบัวลา ผาสุข')
  await villager.getByLabel('ที่อยู่สำหรับส่งหนังสือ').fill('12 หมู่ 3 ตำบลป่าไร่')
  await press(villager, 'ส่งเรื่อง')
  await villager.getByLabel('รหัสติดตามเรื่อง').waitFor()
  const head = await as('centre-head')
  await head.setViewportSize(viewport)
  await head.goto('/damrongtham/matters')
  await go(head, title)
  await go(head, 'คัดกรองเรื่อง')
  return {villager, head}
}

test.serial(
  'a villager petitions the centre online, gets a letter, reads the result and rates it as helpful',
  async (t) => {
    const {villager, head} = await sent('ฝายแตก')
    await head.selectOption('[name=topic]', 'ที่ทำกิน', {force: true})
    await head.check('[name=named][value=nobody]')
    t.deepEqual([...(await findAxeViolations(head)), ...(await findHorizontalOverflow(head))], [])
    await press(head, 'บันทึกการคัดกรอง')
    await go(head, 'แจ้งผู้ร้อง')
    await head.getByRole('radio', {name: 'หนังสือ'}).check()
    await press(head, 'บันทึกการแจ้ง')
    await go(head, 'พิมพ์ฉบับที่มีชื่อและที่อยู่')
    await press(head, 'เปิดดูและพิมพ์')
    t.regex(await head.locator('header.letter').innerText(), /นางบัวลา[\s\S]*12 หมู่ 3/)
    await head.goto(head.url().replace(/\/telling\/.*/, ''))
    await openActionsMenu(head)
    await go(head, 'ยุติเรื่อง')
    await head.getByRole('radio', {name: 'แก้ไขแล้ว'}).check()
    await head.getByLabel('ผลและเหตุผล').fill('ซ่อมฝายเสร็จแล้ว')
    await press(head, 'ยุติเรื่อง')
    await head.getByText('ยุติเรื่องแล้ว').waitFor()
    await villager.reload()
    t.regex(await villager.locator('main').innerText(), /แก้ไขแล้ว[\s\S]*ซ่อมฝายเสร็จแล้ว/)
    t.deepEqual(await findHorizontalOverflow(villager), [])
    await villager.getByRole('radio', {name: 'ช่วยได้', exact: true}).check()
    await press(villager, 'ส่งคำตอบ')
    await villager.getByText('ขอบคุณสำหรับความคิดเห็นของท่าน').waitFor()
    await head.reload()
    t.regex(await head.locator('#told').innerText(), /ช่วยได้/)
  },
)

test.serial('after the centre hands an accusation over to HR, the centre can no longer see its content', async (t) => {
  const {villager, head} = await sent('ปลัดเรียกเงิน')
  await head.getByRole('radio', {name: 'กล่าวหาเจ้าหน้าที่'}).check()
  await press(head, 'บันทึกการคัดกรอง')
  await head.getByLabel('กล่าวหาผู้ใด').fill('ปลัดอำเภอ')
  await head.getByRole('radio', {name: 'ทุจริต'}).check()
  await press(head, 'ส่งมอบเรื่อง')
  await head.getByText('ส่งมอบเรื่องแล้ว').waitFor()
  t.notRegex(await head.content(), /ปลัด|ป่าไร่|ทั้งหมู่บ้าน/)
  t.deepEqual([...(await findAxeViolations(head)), ...(await findHorizontalOverflow(head))], [])
  await villager.reload()
  t.regex(await villager.locator('main').innerText(), /ส่งให้กลุ่มงานบริหารทรัพยากรบุคคล/)
  const hr = await house().as('hr-head')
  await hr.goto('/integrity/complaints')
  t.regex(await hr.locator('main').innerText(), /ปลัดเรียกเงิน/)
})
