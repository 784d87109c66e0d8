import test from 'ava'
import {sessionCookie} from '#services/accounts'
import {setUpDamrongthamCentre} from '../support/modules/damrongtham/centre.ts'
import {sampleFileBytes} from '../support/services/files.ts'
import {getSharedBrowser} from './browser.ts'
import {findHorizontalOverflow} from './checks.ts'
import {openActionsMenu, openTab, pictureSize} from './user-actions.ts'

test('on a phone an officer records a site visit with its GPS position, and the result of a mobile service day', async (t) => {
  const {officer, matter} = await setUpDamrongthamCentre(t)
  const {url, cookie} = officer
  const context = await (await getSharedBrowser()).newContext({
    baseURL: url,
    viewport: {width: 375, height: 800},
    geolocation: {latitude: 16.3125, longitude: 104.9, accuracy: 12},
    permissions: ['geolocation'],
  })
  t.teardown(() => context.close())
  await context.addCookies([{name: sessionCookie, value: cookie?.slice(sessionCookie.length + 1) ?? '', url}])
  const page = await context.newPage()
  const follow = (name: string) => page.getByRole('link', {name}).click()
  const press = (name: string) => page.getByRole('button', {name, exact: true}).click()

  await page.goto((await matter()).address)
  await openActionsMenu(page)
  await follow('บันทึกการลงพื้นที่')
  await press('ใช้ตำแหน่งปัจจุบัน')
  await page.getByText('ประมาณ 12 เมตร').waitFor()
  await page.locator('#f-found').fill('คอสะพานทรุด รถผ่านไม่ได้')
  await page
    .locator('#f-files')
    .setInputFiles({name: 'bridge.png', mimeType: 'image/png', buffer: Buffer.from(sampleFileBytes.png)})
  await press('บันทึก')
  await openTab(page, 'visits')
  await page.getByText('ภาพประกอบ (1)').click()
  t.is((await pictureSize(page.locator('.pictures img'))).width, 1)
  t.regex(await page.locator('#visits').innerText(), /16\.312500, 104\.900000/)
  t.deepEqual(await findHorizontalOverflow(page), [])

  const plan = {onDay: '15/1/2570', place: 'ดอนตาล ป่าไร่', villages: 'บ้านนาป่ง หมู่ 4', officers: 'นายก้อง'}
  await page.goto((await officer.post('/damrongtham/mobile/new', plan)).location ?? '')
  await follow('บันทึกผลการออกหน่วย')
  await page.locator('#f-people').fill('40')
  await page.getByLabel('สุขภาพ').fill('31')
  await press('บันทึกผลการออกหน่วย')
  await page.getByText('31 คน').waitFor()
  t.deepEqual(await findHorizontalOverflow(page), [])
})
