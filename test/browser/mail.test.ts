import test from 'ava'
import {seedProvince} from '#example/province.ts'
import {findOpenAccountId} from '#services/accounts'
import {startTestMailServer} from '../support/services/smtp.ts'
import {findAxeViolations, findHorizontalOverflow} from './checks.ts'
import {setUpBrowserApp} from './support.ts'
import {clickMenuEntry} from './user-actions.ts'

const house = setUpBrowserApp({seed: seedProvince})
const viewport = {width: 375, height: 700}

test.serial(
  'an official confirms the email address from their personnel file through a link that requires sign-in',
  async (t) => {
    const {deps, url} = house()
    const smtp = await startTestMailServer(t, deps, url)
    const his = deps.db.selectFrom('account').select('officialId')
    const id = his.where('id', '=', await findOpenAccountId(deps.db, 'official'))
    await deps.db.updateTable('official').set({email: 'Somchai@example.go.th'}).where('id', 'in', id).execute()
    const page = await house().as('official', {viewport})
    await page.goto('/')
    await page.getByRole('link', {name: 'ตั้งค่าอีเมลเพื่อรับการแจ้งเตือน'}).click()
    await page.getByRole('button', {name: 'ส่งลิงก์ยืนยัน'}).click()
    await page.getByText('รอท่านยืนยัน somchai@example.go.th').waitFor()
    t.deepEqual([...(await findHorizontalOverflow(page)), ...(await findAxeViolations(page))], [])

    const link = (await smtp.deliver())[0]?.links[0] ?? ''
    const stranger = await house().visitor()
    await stranger.goto(link)
    t.is(url + new URL(stranger.url()).searchParams.get('to'), link)
    await page.goto(link)
    await page.getByRole('button', {name: 'ยืนยันอีเมล'}).click()
    await page.getByText('ระบบส่งอีเมลถึงท่านที่ somchai@example.go.th').waitFor()
  },
)

test.serial('the administrator sends a test email and sees that the mail server accepted it', async (t) => {
  const {deps, url} = house()
  const smtp = await startTestMailServer(t, deps, url)
  const page = await house().as('admin', {viewport})
  await page.goto('/')
  await clickMenuEntry(page, '/health/mail')
  await page.locator('#f-email').fill('it@example.go.th')
  await page.getByRole('button', {name: 'ส่งอีเมลทดสอบ'}).click()
  await page.getByText('กำลังส่งถึง it@example.go.th').waitFor()
  await smtp.deliver()
  await page.getByText('เซิร์ฟเวอร์อีเมลรับอีเมลที่ส่งถึง it@example.go.th ไว้แล้ว').waitFor()
  t.deepEqual([...(await findHorizontalOverflow(page)), ...(await findAxeViolations(page))], [])
})
