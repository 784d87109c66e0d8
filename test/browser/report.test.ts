import test from 'ava'
import {seedProvince} from '#example/province.ts'
import {buildM4aWithMetadata} from '../support/formats/files-with-metadata.ts'
import {listHtmlValidationErrors} from '../support/pages/html.ts'
import {findAxeViolations, findHorizontalOverflow} from './checks.ts'
import {setUpBrowserApp} from './support.ts'

const house = setUpBrowserApp({seed: seedProvince})
const viewport = {width: 375, height: 700}

test.serial(
  'a citizen files a complaint with an audio recording from a phone, and later adds a message without JavaScript',
  async (t) => {
    const {as, visitor, url} = house()
    const form = {value: 'on', reason: 'เปิดรับเรื่อง'}
    await (await as('admin')).request.post('/settings/report.open', {form, headers: {origin: url}})

    const page = await visitor({viewport})
    const problems = async () => [
      ...(await findAxeViolations(page)),
      ...(await findHorizontalOverflow(page)),
      ...(await listHtmlValidationErrors(await (await page.request.get(page.url())).text())),
    ]
    await page.goto('/sign-in')
    await page.getByRole('link', {name: 'ร้องเรียนเจ้าหน้าที่ของรัฐ'}).click()
    await page.getByLabel('เรื่องที่ร้องเรียน').fill('เรียกรับเงิน')
    t.deepEqual(await problems(), [])
    await page.getByLabel('ทุจริต').check()
    await page.getByLabel('เกิดอะไรขึ้น').fill('ขอเงินก่อนเบิกจ่าย')
    await page.getByLabel('ไม่ระบุชื่อ').check()
    await page.getByRole('button', {name: 'ส่งเรื่องร้องเรียน'}).click()
    const code = await page.getByLabel('รหัสติดตามเรื่อง').inputValue()
    await page.setInputFiles('[type=file]', {name: 'เสียง.m4a', mimeType: 'audio/mp4', buffer: buildM4aWithMetadata()})
    await page.getByRole('button', {name: 'ส่งไฟล์หลักฐาน'}).click()
    await page.getByText('ได้รับไฟล์แล้ว 1 ไฟล์').waitFor()
    t.deepEqual(await problems(), [])
    t.is(await page.evaluate('sessionStorage.length'), 0, 'no draft stays on the phone')

    const plain = await visitor({viewport, scripts: 'aborted'})
    await plain.goto('/report/follow')
    await plain.getByLabel('รหัสติดตามเรื่อง').fill(code)
    await plain.getByRole('button', {name: 'ดูความคืบหน้า'}).click()
    await plain.getByLabel('ข้อความ').fill('มีใบโอนเงิน')
    await plain.getByRole('button', {name: 'ส่งข้อความเพิ่มเติม'}).click()
    await plain.getByText('ได้รับข้อความเพิ่มเติมแล้ว').waitFor()

    const head = await as('hr-head')
    await head.goto('/integrity/complaints')
    await head.locator('tr', {hasText: 'เรียกรับเงิน'}).getByRole('link').first().click()
    t.regex(await head.locator('#steps').innerText(), /มีใบโอนเงิน[\s\S]*ไฟล์-1\.m4a/)
  },
)
