import test, {type ExecutionContext} from 'ava'
import {transact} from '#core'
import {findAccountIdByEmail, type Mail, queueMail, sendDueMail} from '#services/mail'
import {type Client, serve, testDeps} from '../../support/app.ts'
import {createTestPerson} from '../../support/people.ts'
import {
  advanceClockMinutes,
  type ReceivedMail,
  setConfirmedEmail,
  startTestMailServer,
} from '../../support/services/smtp.ts'

async function office(t: ExecutionContext, demo = false) {
  const deps = await testDeps(t, {demo})
  const nobody = await serve(t, deps)
  const somchai = await createTestPerson(deps, {name: 'สมชาย ใจดี'})
  const administrator = await createTestPerson(deps, {roles: ['administrator']})
  const queue = (mail: Partial<Mail> = {}) =>
    transact(deps, somchai.caller, (tx) =>
      queueMail(tx, deps, {to: {accountId: somchai.accountId}, subject: 'หัวเรื่องลับ', text: 'เนื้อความลับ', ...mail}),
    )
  return {deps, queue, id: somchai.accountId, he: nobody.as(somchai.cookie), admin: nobody.as(administrator.cookie)}
}

const tokenOf = (mail?: ReceivedMail) => new URL(mail?.links[0] ?? '').searchParams.get('token') ?? ''
const confirm = (client: Client, mail?: ReceivedMail) =>
  client.post('/account/mail/confirmation', {token: tokenOf(mail)})

test('a new email address takes effect once its owner confirms the link, and the old address is notified', async (t) => {
  const {deps, id, he, admin} = await office(t)
  t.notRegex((await he.get('/account')).text, /\/account\/mail/)
  const smtp = await startTestMailServer(t, deps)
  await setConfirmedEmail(deps, id, 'old@example.go.th')
  t.is((await he.post('/account/mail', {email: ' สมชาย ใจดี <New@Example.go.th> '})).status, 303)
  const [link] = await smtp.deliver()
  t.is(link?.rcpt, 'new@example.go.th')
  t.regex((await he.get('/account')).text, /รอท่านยืนยัน new@example/)
  t.is((await he.get(`/account/mail/confirmation?token=${tokenOf(link)}`)).status, 200)
  t.is((await confirm(admin, link)).status, 409)
  t.is((await he.post('/account/mail/confirmation', {token: 'x'})).status, 409)
  t.is(await findAccountIdByEmail(deps.db, 'new@example.go.th'), null)
  t.is((await confirm(he, link)).status, 303)
  t.is(await findAccountIdByEmail(deps.db, 'NEW@example.go.th'), id)
  t.is((await confirm(he, link)).status, 409)
  const [told] = await smtp.deliver()
  t.is(told?.rcpt, 'old@example.go.th')
  t.regex(told?.text ?? '', /ถูกเปลี่ยนเป็น n…@example\.go\.th/)
  await he.post('/account/mail/removal')
  t.like(await smtp.deliver(), [{rcpt: 'new@example.go.th'}])
  t.is(await findAccountIdByEmail(deps.db, 'new@example.go.th'), null)
})

test('an email address shared by two accounts resolves to neither account', async (t) => {
  const {deps, id} = await office(t)
  for (const each of [id, (await createTestPerson(deps)).accountId])
    await setConfirmedEmail(deps, each, 'desk@example.go.th')
  t.is(await findAccountIdByEmail(deps.db, 'desk@example.go.th'), null)
})

test('an invalid address gets a field error, only the latest confirmation link works and only for a day, and at most five links are sent a day', async (t) => {
  const {deps, he} = await office(t)
  const smtp = await startTestMailServer(t, deps)
  for (const email of [
    '',
    'สมชาย@example.go.th',
    'a@b',
    'a@b.th,c@d.th',
    'a@b.th\nBcc: c@d.th',
    `${'a'.repeat(300)}@b.th`,
  ])
    t.deepEqual(Object.keys((await he.postJson('/account/mail', {email})).json().error.fields), ['email'], email)
  for (const at of [1, 2, 3, 4, 5]) {
    await he.post('/account/mail', {email: `a${at}@example.go.th`})
    await smtp.deliver()
  }
  const sixth = await he.post('/account/mail', {email: 'a6@example.go.th'})
  t.is(sixth.status, 429)
  t.regex(sixth.text, /value="a6@example.go.th"/)
  t.is((await confirm(he, smtp.received[3])).status, 409)
  await deps.db
    .updateTable('mailConfirmation')
    .set({askedAt: new Date(Date.now() - 86_500_000).toISOString()})
    .execute()
  t.is((await confirm(he, smtp.received[4])).status, 409)
  t.is((await he.post('/account/mail', {email: 'a6@example.go.th'})).status, 303)
})

test('a user sees that their address was rejected, and receives the failed email after confirming another address', async (t) => {
  const {deps, id, he, queue} = await office(t)
  const smtp = await startTestMailServer(t, deps)
  await setConfirmedEmail(deps, id, 'old@example.go.th')
  smtp.refuse.set('old@example.go.th', 550)
  await queue()
  await smtp.deliver()
  t.regex((await he.get('/account')).text, /ปฏิเสธที่อยู่ผู้รับ/)
  await he.post('/account/mail', {email: 'new@example.go.th'})
  await confirm(he, (await smtp.deliver())[0])
  t.like(await smtp.deliver(), [{rcpt: 'new@example.go.th', subject: 'หัวเรื่องลับ'}])
  t.notRegex((await he.get('/account')).text, /ปฏิเสธที่อยู่ผู้รับ/)
})

test('the administrator sees who did not receive email and why, without the content, and can retry delivery', async (t) => {
  const {deps, id, he, admin, queue} = await office(t)
  const smtp = await startTestMailServer(t, deps)
  await setConfirmedEmail(deps, id, 'somchai@example.go.th')
  smtp.refuse.set('somchai@example.go.th', 550).set('outsider@other.example', 550)
  const seen = async () => {
    const {lead, unreached, withoutCount} = (await admin.getJson('/health/mail')).json()
    const check = (await admin.getJson('/health')).json().checks.find(({name}: {name: string}) => name === 'mail')
    return {
      lead,
      unreached,
      withoutCount,
      ok: check.ok,
      tile: (await admin.get('/')).text.includes('ตรวจสอบอีเมลที่ส่งไม่สำเร็จ'),
    }
  }
  const before = await seen()
  t.like(before, {ok: false, tile: false, withoutCount: 1})
  await queue({secret: true})
  await smtp.deliver()
  t.deepEqual(await seen(), before)
  for (const address of ['', '', 'outsider@other.example', 'outsider@other.example'])
    await queue(address ? {to: {address}} : {})
  await smtp.deliver()
  const {unreached, ok, tile} = await seen()
  t.deepEqual(
    [unreached.map(({name}: {name: string}) => name), ok, tile],
    [['สมชาย ใจดี', 'o…@other.example'], false, true],
  )
  t.regex(unreached[0].why, /ปฏิเสธที่อยู่ผู้รับ.*\(550/)
  t.notRegex((await admin.get('/health/mail')).text, /เรื่องลับ|ความลับ|outsider/)
  for (const asked of [
    he.get('/health/mail'),
    he.post('/health/mail/retry'),
    he.post('/health/mail/test', {email: 'a@b.th'}),
  ])
    t.is((await asked).status, 403)
  smtp.refuse.clear()
  await admin.post('/health/mail/retry')
  t.is((await smtp.deliver()).length, 5)
  t.deepEqual(await seen(), {...before, ok: true})
  await queue({})
  await deps.db.updateTable('mail').set({dueAt: '2020-01-01T00:00:00.000Z'}).execute()
  t.false((await seen()).ok, 'mail that nobody tries to send')
})

test('a test email shows the administrator the delivery result', async (t) => {
  const {deps, admin} = await office(t)
  const smtp = await startTestMailServer(t, deps)
  t.is((await admin.post('/health/mail/test', {email: 'x'})).status, 422)
  smtp.mode = 'down'
  await admin.post('/health/mail/test', {email: 'it@example.go.th'})
  await smtp.deliver()
  t.like((await admin.getJson('/health/mail')).json().test, {
    tone: 'attention',
    text: 'ติดต่อเซิร์ฟเวอร์อีเมลไม่ได้ (SMTP_URL)',
  })
  smtp.mode = 'up'
  await admin.post('/health/mail/test', {email: 'it@example.go.th'})
  advanceClockMinutes(deps, 2)
  t.is((await smtp.deliver()).length, 1)
  const page = await admin.get('/health/mail')
  t.regex(page.text, /เซิร์ฟเวอร์อีเมลรับอีเมลที่ส่งถึง it@example/)
  t.notRegex(page.text, /p@ss/)
  t.is((await admin.get('/account/mail/inbox')).status, 404)
})

test('in the demo an email appears on an inbox page that only its recipient can see', async (t) => {
  const {deps, id, he, admin, queue} = await office(t, true)
  await setConfirmedEmail(deps, id, 'somchai@mukdahan.example')
  const attachments = [{name: 'หนังสือ.txt', type: 'text/plain', bytes: Buffer.from('แนบ')}]
  await queue({text: '<b>ดู</b> http://127.0.0.1:3000/jobs', attachments})
  await sendDueMail(deps)
  t.regex((await he.get('/account/mail/inbox')).text, /&lt;b&gt;ดู&lt;\/b&gt; <a href="\/jobs">/)
  const [{files}] = (await he.getJson('/account/mail/inbox')).json().mails
  t.is((await he.get(files[0].href)).text, 'แนบ')
  t.deepEqual((await admin.getJson('/account/mail/inbox')).json().mails, [])
  t.is((await admin.get(files[0].href)).status, 404)
})
