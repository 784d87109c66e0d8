import test from 'ava'
import {auditOffice} from '../../support/audit-office.ts'
import {fill, marksOf, unitWithPast} from '../../support/audit-paper.ts'
import {auditMovesIn, findingHeadings, tableOf} from '../../support/moving-in/audit.ts'
import {newOffice} from '../../support/new-office.ts'

const agency = 'สำนักงานคลังจังหวัดมุกดาหาร'

test('an audit unit moves in with its true days, and puts a mistyped day right', async (t) => {
  const {
    chief: {client},
    deps: {db},
  } = await auditOffice(t, {today: '2027-01-25'})
  const {plan, engagement, underWay} = await auditMovesIn(client, agency)
  const items = await db.selectFrom('planItem').select('months').orderBy('position').execute()
  t.deepEqual(items, [{months: '[11,12,1]'}, {months: '[3]'}])
  t.is((await db.selectFrom('auditable').select('id').execute()).length, 2)
  const findings = await db.selectFrom('finding').selectAll().execute()
  t.like(findings, {length: 20, 0: {source: 'own', issuedOn: '2026-06-15', lastFollowedUpOn: '2026-12-15'}})
  t.is((await fill(client, `${engagement}/from-paper`, underWay)).status, 409)
  const [{correct = ''} = {}] = await marksOf(client, engagement)
  t.is((await fill(client, correct, {doneOn: '1/10/2569', reason: 'พิมพ์ผิด'}, [])).status, 422)
  t.is((await fill(client, correct, {doneOn: '19/11/2569', reason: 'พิมพ์ผิด'}, [])).status, 303)
  t.like(await db.selectFrom('engagement').selectAll().executeTakeFirst(), {
    state: 'fieldwork',
    programmeApprovedOn: '2026-11-02',
    startedOn: '2026-11-19',
  })
  const finding = `/audit/findings/${findings[0]?.id}`
  for (const path of [
    plan,
    engagement,
    `${engagement}/programme`,
    finding,
    `${finding}/correction`,
    '/audit/findings',
    '/recorded-later',
  ])
    t.is((await client.get(path)).status, 200, path)
})

test('a table of findings with a wrong row is refused whole, and one sent twice adds nothing', async (t) => {
  const {deps, record, refused} = await unitWithPast(t)
  const row = (day: string) => `${agency},เรื่อง ${day},ยส 1/2,${day},ขาดใบเสร็จ,จัดหา,สูง,31/3/2571,,,`
  const wrong = tableOf([findingHeadings, row('15/6/2569'), row('15/6/2570')])
  t.regex(await refused('/audit/findings/import', {}, wrong), /แถว 3 วันที่แจ้ง: ยังไม่ถึงวันนี้/)
  for (const _ of [1, 2]) await record('/audit/findings/import', {}, tableOf([findingHeadings, row('15/6/2569')]))
  t.is((await deps.db.selectFrom('finding').select('id').execute()).length, 1)
})

test('an office without an audit unit is told who adds one', async (t) => {
  const {deps, as, addUnits} = await newOffice(t)
  await addUnits()
  await deps.db.updateTable('unit').set({kind: 'group'}).where('kind', '=', 'audit-unit').execute()
  const {provinceId} = await deps.db.selectFrom('unit').select('provinceId').executeTakeFirstOrThrow()
  t.regex((await (await as('chief-auditor', provinceId)).get('/audit')).text, /โปรดแจ้งงานบุคคลให้เพิ่มหน่วยงาน/)
})
