import test, {type ExecutionContext} from 'ava'
import {runJobs, scheduleJob} from '#services/jobs'
import {parseSealReference} from '#services/seals'
import {serve, testDeps} from '../../support/app.ts'
import {onceOf} from '../../support/database.ts'
import {listHtmlValidationErrors} from '../../support/pages/html.ts'
import {createTestPerson} from '../../support/people.ts'
import {startTestMailServer} from '../../support/services/smtp.ts'
import {dropTrailTriggers} from './support.ts'

const add = '/seals/recipients/new'
const named = {name: 'กลุ่มตรวจสอบภายในระดับกระทรวง', address: 'audit@example.go.th', namedOn: '10/1/2570'}

async function office(t: ExecutionContext) {
  const deps = await testDeps(t)
  const smtp = await startTestMailServer(t, deps)
  const nobody = await serve(t, deps)
  const as = async (who: Parameters<typeof createTestPerson>[1]) =>
    nobody.as((await createTestPerson(deps, who)).cookie)
  async function night() {
    await scheduleJob(deps.db, {kind: 'trail.mail-seal'})
    await runJobs(deps)
    return smtp.deliver()
  }
  return {deps, smtp, as, night, governor: await as({roles: ['governor']})}
}

test('a recipient named by the governor and entered by the Chief of the Provincial Office is emailed the audit trail’s seal daily, and is notified on removal', async (t) => {
  const {smtp, as, night, governor} = await office(t)
  const chief = await as({roles: ['head-of-office']})
  const admin = await as({roles: ['administrator']})
  t.is((await (await as({roles: ['hr-head']})).get('/seals/newest.txt')).status, 403)
  t.is((await admin.post(add, named)).status, 403)
  t.regex((await chief.post(add, {...named, namedOn: '16/1/2570'})).text, /href="#f-namedIn".*href="#f-namedOn"/s)
  t.is((await chief.post(add, {...named, namedIn: 'มห 0017/12'})).status, 303)
  t.regex((await governor.post(add, named)).text, /อยู่ในรายชื่อผู้รับแล้ว/)

  const [mail, ...more] = [...(await night()), ...(await night())]
  t.deepEqual([mail?.rcpt, more], [named.address, []])
  t.deepEqual(parseSealReference(String(mail?.attachments[0]?.content)), parseSealReference(mail?.text ?? ''))
  t.regex((await admin.post('/seals/verification', {seal: mail?.text ?? ''})).location ?? '', /^\/jobs\//)
  t.deepEqual(await listHtmlValidationErrors((await chief.get('/seals')).text), [])

  const {recipients, verification} = (await chief.getJson('/seals')).json()
  t.is(verification.tone, 'good')
  t.is((await admin.post(recipients[0].remove, {reason: 'ไม่ต้องการ'})).status, 403)
  await chief.post(recipients[0].remove, {reason: 'ย้ายหน่วยงาน'})
  t.regex((await smtp.deliver())[0]?.text ?? '', /ได้ยกเลิกการส่งตราผนึก/)
  t.is((await admin.getJson('/trail?subject=SealRecipient')).json().items.length, 2)
})

onceOf(test)('an altered trail is reported on the seals page, in the nightly email and as a failed job', async (t) => {
  const {deps, night, governor} = await office(t)
  await governor.post(add, named)
  const seal = (await governor.get('/seals/newest.txt')).text
  const verify = (text: string) => governor.post('/seals/verification', {seal: text})
  t.regex((await verify(seal.slice(0, 100))).text, /ไม่พบตราผนึกที่ครบถ้วน/)
  t.regex((await verify(seal.replace('events: ', 'events: 1'))).text, /ไม่ตรงกับที่อยู่ในระบบ/)
  await dropTrailTriggers(deps)
  await deps.db.updateTable('event').set({actor: 'คนอื่น'}).execute()
  const {location} = await verify(seal)
  await runJobs(deps)
  t.regex((await governor.get(location ?? '')).text, /พบข้อมูลไม่ตรงกัน 1 รายการ/)
  t.regex((await governor.get('/seals')).text, /\w{26}: เหตุการณ์ถูกแก้ไขหลังจากผนึกแล้ว/)
  t.regex((await night())[0]?.subject ?? '', /ไม่ตรงกับตราผนึก/)
  t.deepEqual(await deps.db.selectFrom('job').select('kind').where('state', '=', 'failed').execute(), [
    {kind: 'trail.mail-seal'},
  ])
})
