import test from 'ava'
import {serve} from '../../../support/app.ts'
import {createTestPerson} from '../../../support/people.ts'
import {openReleasedDatabase, upgradeTestDatabase} from '../../../support/releases/released.ts'

const december = (end = '') => `/damrongtham/reports${end}?month=2026-12`

test('reminders from before the upgrade are archived without a number and marked as generated later', async (t) => {
  const deps = await upgradeTestDatabase(await openReleasedDatabase(t, 2))
  const {db} = deps
  const reminders = await db.selectFrom('linkEntry').selectAll().where('kind', '=', 'reminder').execute()
  const kept = await db.selectFrom('issuedPaper').selectAll().where('kind', '=', 'link-reminder').execute()
  t.true(reminders.length > 0)
  t.deepEqual(
    kept.map(({afterwards}) => afterwards),
    reminders.map(() => 1),
  )
  const [first] = reminders
  const {unitId} = await db.selectFrom('link').select('unitId').executeTakeFirstOrThrow()
  const officer = (await serve(t, deps)).as((await createTestPerson(deps, {roles: ['centre-officer'], unitId})).cookie)
  t.regex(
    (await officer.get(`/damrongtham/links/${first?.linkId}/reminders/${first?.nth}`)).text,
    /ออกก่อนที่ระบบจะเริ่มออกเลขที่ให้/,
  )
  t.regex((await officer.get(december())).text, /ระบบไม่มีบันทึกการส่งรายงานของงวดนี้/)
  const sent = await db.selectFrom('agreementReport').select('id').where('sentOn', 'is not', null).execute()
  const reports = await db.selectFrom('issuedPaper').select('id').where('kind', '=', 'agreement-report').execute()
  t.true(sent.length > 0)
  t.is(reports.length, sent.length)
})
