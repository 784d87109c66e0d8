import test from 'ava'
import {hashPassword} from '#services/accounts/password/password.ts'
import {postAndAssertAccepted} from '../support/modules/audit/audit-plans.ts'
import {setUpAuditedAgency} from '../support/modules/audit/follow-up.ts'
import {sampleFileBytes} from '../support/services/files.ts'
import {enableTestEmailNotifications, testEmailAddress} from '../support/services/notices.ts'
import {getSharedBrowser} from './browser.ts'

test.serial(
  'an auditee is emailed about a document request, follows the link, signs in and answers the request',
  async (t) => {
    const {deps, auditor, contact, address: path} = await setUpAuditedAgency(t)
    const password = 'ม้าสีหมอก ข้ามโขง 2570 x'
    const known = {accountName: 'contact', passwordHash: await hashPassword(password)}
    await deps.db.updateTable('account').set(known).where('id', '=', contact.accountId).execute()
    const {soon} = await enableTestEmailNotifications(t, deps, contact.client.url)
    await postAndAssertAccepted(t, auditor, `${path}/requests`, {
      what: 'ทะเบียนคุมเงิน',
      askedOn: '15/1/2570',
      dueOn: '29/1/2570',
    })
    const mail = (await soon()).find(({rcpt}) => rcpt === testEmailAddress(contact.accountId))
    t.is(mail?.subject, 'มุกดา: ส่งเอกสารให้ผู้ตรวจสอบภายใน · วันที่ 29 ม.ค. 2570')
    const [link = '', choices = ''] = mail?.links ?? []

    const context = await (await getSharedBrowser()).newContext({locale: 'th-TH', viewport: {width: 375, height: 800}})
    t.teardown(() => context.close())
    const page = await context.newPage()
    const submit = () => page.locator('main form.form button[type=submit]').first().click()
    await page.goto(link)
    await page.fill('[name=accountName]', known.accountName)
    await page.fill('[name=password]', password)
    await submit()
    await page.getByRole('heading', {name: 'ทะเบียนคุมเงิน'}).waitFor()
    await page.setInputFiles('input[type=file]', {
      name: 'ทะเบียน.pdf',
      mimeType: 'application/pdf',
      buffer: sampleFileBytes.pdf,
    })
    await submit()
    await page.getByRole('link', {name: 'ทะเบียน.pdf'}).waitFor()
    t.is((await auditor.client.getJson(`${path}/requests`)).json().items[0].files.length, 1)

    await page.goto(choices)
    await page.check('[name=asked][value=day]')
    await submit()
    await page.getByText('บันทึกการตั้งค่าการแจ้งเตือนแล้ว').waitFor()
    await postAndAssertAccepted(t, auditor, `${path}/requests`, {
      what: 'ใบสำคัญ',
      askedOn: '15/1/2570',
      dueOn: '29/1/2570',
    })
    t.false((await soon()).some(({rcpt}) => rcpt === testEmailAddress(contact.accountId)))
  },
)
