import test from 'ava'
import {runComplianceCheck} from '#modules/compliance'
import {findUnitByName} from '#modules/personnel'
import {serve} from '../../../support/app.ts'
import {submitSetUpForm} from '../../../support/client.ts'
import {setUpAuditOffice} from '../../../support/modules/audit/audit-office.ts'
import {
  readActionsSignedOnPaper,
  setUpAuditUnitWithDraftPlan,
  submitWithScan,
} from '../../../support/modules/audit/audit-paper.ts'
import {replyRow} from '../../../support/modules/audit/follow-up-round.ts'
import {insertTestOfficial} from '../../../support/modules/personnel/officials.ts'
import {createTestPerson} from '../../../support/people.ts'
import {
  buildCsvUploads,
  enterExistingAuditWork,
  findingImportCsvHeader,
} from '../../../support/services/moving-in/audit.ts'
import {setUpEmptyInstallation} from '../../../support/services/new-office.ts'
import {searchResultUrls} from '../../../support/services/search.ts'

const agency = 'สำนักงานคลังจังหวัดมุกดาหาร'

test('an audit unit enters its existing plan, audit and findings with their actual dates, and corrects a mistyped date', async (t) => {
  const {
    chief: {client},
    deps: {db},
  } = await setUpAuditOffice(t, {today: '2027-01-25'})
  const {plan, engagement, underWay} = await enterExistingAuditWork(client, agency)
  const items = await db.selectFrom('planItem').select('months').orderBy('position').execute()
  t.deepEqual(items, [{months: '[11,12,1]'}, {months: '[3]'}])
  t.is((await db.selectFrom('auditable').select('id').execute()).length, 2)
  const findings = await db.selectFrom('finding').selectAll().execute()
  t.like(findings, {length: 20, 0: {source: 'own', issuedOn: '2026-06-15', lastFollowedUpOn: '2026-12-15'}})
  t.is((await submitWithScan(client, `${engagement}/from-paper`, underWay)).status, 409)
  const [{correct = ''} = {}] = await readActionsSignedOnPaper(client, engagement)
  t.is((await submitWithScan(client, correct, {doneOn: '1/10/2569', reason: 'พิมพ์ผิด'}, [])).status, 422)
  t.is((await submitWithScan(client, correct, {doneOn: '19/11/2569', reason: 'พิมพ์ผิด'}, [])).status, 303)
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

test('a findings import with an invalid row is rejected entirely, and importing a file twice adds no duplicates', async (t) => {
  const {deps, record, refused} = await setUpAuditUnitWithDraftPlan(t)
  const row = (day: string) => `${agency},เรื่อง ${day},ยส 1/2,${day},ขาดใบเสร็จ,จัดหา,สูง,31/3/2571,,,`
  const wrong = buildCsvUploads([findingImportCsvHeader, row('15/6/2569'), row('15/6/2570')])
  t.regex(await refused('/audit/findings/import', {}, wrong), /แถว 3 วันที่แจ้ง: ยังไม่ถึงวันที่ที่ระบุ/)
  for (const _ of [1, 2])
    await record('/audit/findings/import', {}, buildCsvUploads([findingImportCsvHeader, row('15/6/2569')]))
  t.is((await deps.db.selectFrom('finding').select('id').execute()).length, 1)
})

test('a findings import knows an office’s former name, and accepts a merged office for the time before its merger', async (t) => {
  const {deps, record, refused} = await setUpAuditUnitWithDraftPlan(t)
  const health = 'สำนักงานสาธารณสุขจังหวัดมุกดาหาร'
  const [merged, renamed] = [(await findUnitByName(deps.db, agency))!, (await findUnitByName(deps.db, health))!]
  const hr = (await serve(t, deps)).as(
    (await createTestPerson(deps, {roles: ['hr-head'], unitId: merged.parentId})).cookie,
  )
  const since = '1/9/2569'
  await submitSetUpForm(hr, `/personnel/units/${renamed.id}/naming`, {
    ...{name: 'สำนักงานสุขภาพ', ministry: renamed.ministry, manner: 'change', since, version: renamed.version},
  })
  await submitSetUpForm(hr, `/personnel/units/${merged.id}/merger`, {
    intoId: renamed.id,
    since,
    version: merged.version,
  })
  const row = (name: string, day: string) => `${name},เรื่อง,ยส 1/2,${day},ขาดใบเสร็จ,จัดหา,สูง,31/3/2571,,,`
  const table = (...rows: string[]) => buildCsvUploads([findingImportCsvHeader, ...rows])
  t.regex(await refused('/audit/findings/import', {}, table(row(agency, since))), /แถว 2 /)
  await record('/audit/findings/import', {}, table(row(agency, '15/3/2569'), row(health, '15/3/2569')))
  const stored = await deps.db.selectFrom('finding').select('agencyId').orderBy('id').execute()
  t.deepEqual(stored, [{agencyId: merged.id}, {agencyId: renamed.id}])
})

test('if the office has no audit unit, the page explains who can create the unit', async (t) => {
  const {deps, as, addUnits} = await setUpEmptyInstallation(t)
  await addUnits()
  await deps.db.updateTable('unit').set({kind: 'group'}).where('kind', '=', 'audit-unit').execute()
  const {provinceId} = await deps.db.selectFrom('unit').select('provinceId').executeTakeFirstOrThrow()
  t.regex((await (await as('chief-auditor', provinceId)).get('/audit')).text, /โปรดแจ้งงานบุคคลให้เพิ่มหน่วยงาน/)
})

test('an auditee’s response and progress letters are recorded with their dates and can be withdrawn, as can a mistaken finding', async (t) => {
  const {deps, chief, record, refused} = await setUpAuditUnitWithDraftPlan(t)
  const table = buildCsvUploads([
    findingImportCsvHeader,
    `${agency},เรื่อง,ยส 1/2,15/6/2569,ขาดใบเสร็จ,จัดหา,สูง,31/3/2571,,,`,
  ])
  await record('/audit/findings/import', {}, table)
  const row = () => deps.db.selectFrom('finding').selectAll().executeTakeFirstOrThrow()
  const path = `/audit/findings/${(await row()).id}`
  const answer = {doneOn: '1/7/2569', signer: 'คลังจังหวัด', stance: 'disagree', reasons: 'มีครบ'}
  const reported = replyRow((await row()).id, {percent: '100', words: 'ครบแล้ว'})
  const progress = {doneOn: '1/8/2569', signer: 'คลังจังหวัด', ...reported}
  t.regex(await refused(`${path}/progress-letter`, progress), /คำชี้แจงของหน่วยรับตรวจก่อน/)
  t.regex(await refused(`${path}/answer-letter`, {...answer, doneOn: '1/6/2569'}), /ต้องเป็นวันเดียวกับหรือหลัง/)
  await record(`${path}/answer-letter`, {...answer, paperNumber: 'ยส 0003/417'})
  t.deepEqual(await searchResultUrls(chief.client, '0003/417'), [path])
  t.regex(await refused(`${path}/answer-letter`, answer), /ชี้แจงแล้ว/)
  await record(`${path}/progress-letter`, progress)
  t.like(await row(), {respondedOn: '2026-07-01', doneReportedOn: '2026-08-01'})
  const [first = '', second = ''] = (await readActionsSignedOnPaper(chief.client, path)).map(({withdraw}) => withdraw)
  t.regex(await refused(first, {reason: 'ผิด'}, []), /มีการบันทึกขั้นตอนถัดไปแล้ว/)
  for (const each of [second, first]) await record(each, {reason: 'ผิด'}, [])
  t.like(await row(), {state: 'issued', respondedOn: null, percent: null, doneReportedOn: null})
  t.deepEqual(await searchResultUrls(chief.client, '0003/417'), [])
  await record(`${path}/mistake`, {reason: 'ผิด'}, [])
  t.like(await row(), {state: 'withdrawn'})
  t.is((await chief.client.get(path)).status, 200)
})

test('entering an existing plan, audit and findings into a new installation causes no breach', async (t) => {
  const {deps, as, start, addUnits} = await setUpEmptyInstallation(t, {today: '2027-01-25'})
  await start()
  await addUnits()
  const unit = await deps.db.selectFrom('unit').selectAll().where('kind', '=', 'audit-unit').executeTakeFirstOrThrow()
  await insertTestOfficial(deps, unit.id, {firstName: 'เที่ยง'})
  await enterExistingAuditWork(await as('chief-auditor', unit.provinceId), 'สำนักงานคลังจังหวัดยโสธร')
  await runComplianceCheck(deps, {full: true})
  const results = await deps.db.selectFrom('ruleResult').select(['subject', 'ruleId', 'outcome']).distinct().execute()
  const own = results.filter(({subject}) => /plan|engagement|finding/i.test(subject))
  t.true(own.length > 5)
  t.deepEqual(
    own.filter(({outcome}) => outcome.startsWith('breach')),
    [],
  )
})
