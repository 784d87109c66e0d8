import test, {type ExecutionContext} from 'ava'
import {sessionCookie} from '#services/accounts'
import {literalMessage} from '#services/briefing'
import {briefingSections} from '#services/briefing/briefing.ts'
import type {Client} from '../support/app.ts'
import {setUpMeetingForToday} from '../support/modules/committee/meetings.ts'
import {createTestPerson} from '../support/people.ts'
import {setConfirmedEmail, startTestMailServer} from '../support/services/smtp.ts'
import {getSharedBrowser} from './browser.ts'

async function pageOf(t: ExecutionContext, {url, cookie}: Client) {
  const context = await (await getSharedBrowser()).newContext({baseURL: url, locale: 'th-TH'})
  t.teardown(() => context.close())
  await context.addCookies([{name: sessionCookie, value: cookie?.slice(sessionCookie.length + 1) ?? '', url}])
  return context.newPage()
}

test.serial(
  'the secretary emails a meeting notice and learns of a rejected address; a full Monday briefing prints on one sheet',
  async (t) => {
    const {deps, secretary, meeting, members, unitId} = await setUpMeetingForToday(t, {there: 0})
    const smtp = await startTestMailServer(t, deps)
    smtp.refuse.set('typo@example.go.th', 550)
    await setConfirmedEmail(deps, members[0]?.accountId ?? '', 'chair@example.go.th')
    const page = await pageOf(t, secretary)
    await page.goto(meeting)
    await page.getByRole('link', {name: 'ส่งทางอีเมล: หนังสือเชิญประชุม'}).click()
    await page.getByLabel('อีเมลของผู้รับที่ไม่มีในรายชื่อ').fill('typo@example.go.th')
    await page.getByRole('button', {name: 'ส่งอีเมล'}).click()
    await page.getByText('กำลังส่งอีเมล').waitFor()
    t.like(await smtp.deliver(), [{rcpt: 'chair@example.go.th'}])
    await page.goto('/')
    await page.getByRole('link', {name: 'ส่งหนังสืออีกครั้ง เนื่องจากครั้งก่อนส่งไม่สำเร็จ'}).click()
    t.regex(await page.locator('#dispatch').innerText(), /ส่งฉบับนี้แล้ว 1 ราย[\s\S]*ไม่รับที่อยู่นี้/)

    const governor = await pageOf(t, secretary.as((await createTestPerson(deps, {roles: ['governor'], unitId})).cookie))
    const {modules} = deps
    for (const text of ['สั้น', 'รายงานผลการตรวจสอบ '.repeat(40)]) {
      const lines = Array(99).fill({text: literalMessage(text), note: literalMessage('28 เม.ย. 2570'), href: '/'})
      const news = briefingSections.map((part) => ({part, count: 99, list: 'monday.list.papers', href: '/', lines}))
      deps.modules = [...modules, {name: 'much', briefing: async () => news}]
      await governor.goto('/monday/print')
      t.regex((await governor.pdf({preferCSSPageSize: true})).toString('latin1'), /\/Count 1\b/)
    }
  },
)
