import test, {type ExecutionContext} from 'ava'
import {newId} from '#lib'
import {runJobs} from '#services/jobs'
import type {TestResponse} from '../../support/app.ts'
import {setUpAuditUnitWithDraftPlan} from '../../support/modules/audit/audit-paper.ts'
import {setUpWorkingPaperWithSampleTests} from '../../support/modules/audit/tick-sheets.ts'
import {setUpDamrongthamCentre} from '../../support/modules/damrongtham/centre.ts'
import {agreementIndicatorInputs, setUpAgreementOffice} from '../../support/modules/performance/agreements.ts'
import {buildCsvUploads, planItemCsvLines} from '../../support/services/moving-in/audit.ts'
import {followToImportPreview, setUpTableImportOffice, uploadAndPreview} from '../../support/services/sent-tables.ts'
import {type ApiClient, answerAll, createApiClient} from '../../support/services/tokens.ts'

const agency = 'สำนักงานคลังจังหวัดมุกดาหาร'
const [heading = '', first = '', second = ''] = planItemCsvLines(agency)

const send = (program: ApiClient, path: string, lines: string[], answers?: object, fields = {}) =>
  program.upload(path, {...fields, ...(answers && {answers: JSON.stringify(answers)})}, buildCsvUploads(lines))

const listQuestionIds = ({json}: TestResponse): string[] => json().error.questions.map(({id}: {id: string}) => id)

async function setUpPlanImport(t: ExecutionContext) {
  const {deps, chief, auditor, plan} = await setUpAuditUnitWithDraftPlan(t)
  const program = await createApiClient(chief.client)
  const path = `${plan}/import`
  const count = async (table: 'planItem' | 'sentTable' | 'tableAnswer') =>
    (await deps.db.selectFrom(table).select('id').execute()).length
  return {
    ...{deps, chief, auditor, plan, program, path},
    upload: (lines: string[], answers?: object, fields = {}) => send(program, path, lines, answers, fields),
    /** Counts what imports have stored. The plan begins with one item. */
    stored: async () => [(await count('planItem')) - 1, await count('sentTable'), await count('tableAnswer')],
  }
}

test('a program’s table is imported at once, and the answer says what was skipped or differs', async (t) => {
  const {upload, stored} = await setUpPlanImport(t)
  const sent = await upload([`${heading},สีที่ชอบ`, `${first},ฟ้า`])
  t.like(sent.json().imported, {rowsRead: 1, rowsImported: 1, unreadColumns: ['สีที่ชอบ']})
  const {imported} = (await upload([heading, first.replace(',30,', ',40,'), second])).json()
  t.like(imported, {rowsRead: 2, rowsImported: 1})
  t.like(
    imported.notes.find(({kind}: {kind: string}) => kind === 'differs'),
    {count: 1, rows: [{row: '2', text: 'ต่างกันที่ คนวัน'}]},
  )
  t.deepEqual(await stored(), [2, 0, 0])
})

test('a missing column or an unusable row imports nothing, and every such row is named', async (t) => {
  const {upload, stored} = await setUpPlanImport(t)
  const lacking = await upload(['หน่วยรับตรวจ,คนวัน', `${agency},3`])
  t.is(lacking.status, 422)
  t.regex(lacking.json().error.fields.file, /เรื่องที่ตรวจสอบ/)
  const wrong = [1, 2].map((at) => `${agency},เรื่อง ${at},ตรวจสอบทางการเงิน,มีนาคม,มาก,ถูกต้อง`)
  const refused = await upload([heading, first, ...wrong])
  t.is(refused.status, 422)
  t.regex(refused.json().error.fields.file, /^แถว 3 /)
  t.regex(refused.json().error.fields['file.2'], /^แถว 4 /)
  t.deepEqual(await stored(), [0, 0, 0])
  t.is((await upload([heading, first])).status, 200)
})

test('a program gets the questions that a person gets, and nothing is stored until it has answered them all', async (t) => {
  const {chief, path, upload, stored} = await setUpPlanImport(t)
  const lines = ['แผนการตรวจสอบ ปีงบประมาณ 2568', heading, first.replace(agency, 'หน่วยเงิน')]
  const aboutYear = await upload(lines)
  t.is(aboutYear.status, 409)
  t.like(aboutYear.json().error.questions, [{field: 'file', choices: ['readAnyway', 'unread']}])
  const aboutUnit = await upload(lines, answerAll(aboutYear))
  const [target = '', unit = ''] = listQuestionIds(aboutUnit)
  t.regex(`${target} ${unit}`, /^target:.* unit:หน่วยเงิน$/)
  t.deepEqual(await stored(), [0, 0, 0])
  const ofPerson = await uploadAndPreview(chief.client, path, lines)
  t.like(ofPerson.questions, [{id: target}])

  const {imported} = (await upload(lines, {[target]: 'readAnyway', [unit]: agency, 'unit:อื่น': agency})).json()
  t.is(imported.rowsImported, 1)
  for (const remark of [/ปีงบประมาณ 2568/, /unit:อื่น/]) t.regex(imported.remarks.join(), remark)
  t.deepEqual(listQuestionIds(await upload(lines)), [target], 'the year is asked for every file')
  t.is((await upload(lines.slice(1))).status, 200, 'the meaning of a word is remembered')
})

test('an answer that is not one of the choices is refused, also where Mukda would not have asked', async (t) => {
  const {chief, path, upload, stored} = await setUpPlanImport(t)
  const lines = ['ปีงบประมาณ 2568', heading, first]
  const [target = ''] = listQuestionIds(await upload(lines))
  const refused = await upload(lines, {[target]: 'readAnyWay'})
  t.is(refused.status, 422)
  t.regex(refused.json().error.fields[`answers.${target}`], /readAnyway/)
  t.deepEqual(await stored(), [0, 0, 0])
  const {id} = (await uploadAndPreview(chief.client, path, [heading, first])).columns.at(-1)
  t.is((await upload([heading, first], {[id]: 'nothing'})).status, 422)
  t.is((await upload(lines, {[target]: 'readAnyway'})).status, 200)
})

test('a table that is sent twice under one submission is imported once', async (t) => {
  const {upload, stored} = await setUpPlanImport(t)
  const fields = {submission: newId()}
  const {href, imported} = (await upload([heading, first], undefined, fields)).json()
  t.is(imported.rowsImported, 1)
  t.deepEqual((await upload([heading, second], undefined, fields)).json(), {href, imported: null})
  t.deepEqual(await stored(), [1, 0, 0])
})

test('a signed-in user gets the preview even when asking for JSON without the form’s hidden fields', async (t) => {
  const {chief, path, stored} = await setUpPlanImport(t)
  const sent = await chief.client.upload(path, {}, buildCsvUploads([heading, first]), {accept: 'application/json'})
  t.like(sent.json().reading, {taken: 1, confirms: true})
  t.deepEqual(await stored(), [0, 1, 0])
})

test('an import needs the permission of its form and a token that may write', async (t) => {
  const {client: hr} = await setUpTableImportOffice(t, 'hr-officer')
  const lines = ['ชื่อหน่วยงาน,อยู่ภายใต้,กระทรวง,ประเภทหน่วยงาน', 'จังหวัดยโสธร,,กระทรวงมหาดไทย,province']
  const status = async (program: ApiClient, path = '/personnel/units/import') =>
    (await send(program, path, lines)).status
  t.is(await status(await createApiClient(hr)), 403)
  t.is(await status(await createApiClient(hr), '/personnel/imports'), 403)
  const {client: admin} = await setUpTableImportOffice(t, 'administrator')
  t.is(await status(await createApiClient(admin, {access: 'read'})), 403)
  t.is(await status(await createApiClient(admin)), 200)
})

test('outside matters are imported for the system that the query names', async (t) => {
  const {officer} = await setUpDamrongthamCentre(t)
  const program = await createApiClient(officer)
  const upload = (query: string) =>
    send(program, `/damrongtham/outside/import${query}`, ['เลขที่เรื่อง,วันที่รับ,ชื่อเรื่อง', 'T-7,18/11/2569,ถนนชำรุด'])
  t.is((await upload('?system=e-CMIS')).json().imported.rowsImported, 1)
  t.is((await upload('?system=e-CMIS')).json().imported.rowsImported, 0)
  t.is((await upload('')).json().imported.rowsImported, 1)
  t.is((await upload('?sytem=e-CMIS')).status, 422)
})

test('the preview of positions lists refused rows, and says when it can no longer be applied', async (t) => {
  const {deps, client} = await setUpTableImportOffice(t, 'hr-officer')
  const program = await createApiClient(client)
  const row = (number: string, unit: string) => `ข้าราชการ,${number},นิติกร,${unit},กระทรวงการคลัง,กรมบัญชีกลาง,ปก.,ชก.`
  const lines = [
    'ประเภทบุคลากร,เลขที่ตำแหน่ง,ชื่อตำแหน่ง,หน่วยงาน,กระทรวง,กรม,ระดับต่ำสุด,ระดับสูงสุด',
    ...[row('1', 'หน่วยเงิน'), row('', agency)],
  ]
  const upload = (answers?: object) => send(program, '/personnel/positions/imports', lines, answers)
  t.deepEqual(listQuestionIds(await upload()), ['unit:หน่วยเงิน'])
  t.deepEqual(await deps.db.selectFrom('positionImport').select('id').execute(), [])
  const preview = (await upload({'unit:หน่วยเงิน': agency})).json()
  t.like(preview, {state: 'previewed', counts: {new: 1, refused: 1}, problems: [{row: 3}], blocked: {length: 0}})
  const rival = (await upload()).json()

  t.is((await program.postJson(`${preview.href}/application`, {version: preview.version + 1})).status, 409)
  t.is((await program.postJson(`${preview.href}/application`, {version: preview.version})).json().state, 'applying')
  await runJobs(deps)
  t.is((await program.get(preview.href)).json().state, 'applied')
  const reader = await createApiClient(client, {access: 'read'})
  t.regex((await reader.get(rival.href)).json().blocked.join(), /เลขที่ตำแหน่งมีการเปลี่ยนแปลง/)
  t.like((await upload()).json().counts, {new: 0, same: 1})
})

test('the preview of the audit universe names the columns that differ from a stored area', async (t) => {
  const {program} = await setUpPlanImport(t)
  const upload = async (budget: number) => {
    const lines = ['หน่วยรับตรวจ,ชื่อ,ประเภท,แหล่งเงิน,งบประมาณ', `${agency},ขุดลอกคลอง,โครงการ,งบจังหวัด,${budget}`]
    return (await send(program, '/audit/universe/import', lines, undefined, {year: '2571'})).json()
  }
  await program.postJson(`${(await upload(1000)).href}/application`)
  const {counts, notes} = await upload(2000)
  t.like({counts, notes}, {counts: {new: 0, same: 1}, notes: [{kind: 'differs'}]})
  t.regex(notes[0].rows[0].text, /งบประมาณ/)
})

test('the preview of results warns of a replaced result, and only those who may report can read or apply it', async (t) => {
  const {signed, clerk, auditor} = await setUpAgreementOffice(t, {today: '2027-04-10'})
  const path = `${await signed()}/imports/6`
  const program = await createApiClient(clerk.client)
  const upload = async (value: number) =>
    (await send(program, path, ['ตัวชี้วัด,ผล', `${agreementIndicatorInputs[0]?.name},${value}`])).json()
  const {href, warnings} = await upload(72)
  t.deepEqual(warnings, [])
  const other = await createApiClient(auditor.client)
  t.is((await other.get(href)).status, 404)
  t.is((await other.postJson(`${href}/application`)).status, 404)
  t.is((await program.postJson(`${href.replace('/6/', '/9/')}/application`)).status, 404)
  t.is((await program.get(href)).json().state, 'previewed')
  t.is((await program.postJson(`${href}/application`)).json().state, 'applied')
  const next = await upload(81)
  t.is(next.counts.changed, 1)
  t.regex(next.warnings[0].messages[0], /81.*72/)
})

test('a program is asked before it sends a ledger twice, and the auditor is asked about another year', async (t) => {
  const {deps, auditor, address} = await setUpWorkingPaperWithSampleTests(t, 'paper')
  const program = await createApiClient(auditor.client)
  const lines = ['ปีงบประมาณ 2560', 'เลขที่เอกสาร,วันที่,ผู้รับเงิน,จำนวนเงิน', '1,18/11/2569,ร้านช่าง,500']
  const upload = (answers?: object) => send(program, address.replace(/\w+$/, 'new'), lines, answers, {title: 'จ่าย'})
  const sent = await upload()
  await runJobs(deps)
  t.regex((await followToImportPreview(auditor.client, sent)).questions[0].id, /^target:/)
  const again = await upload()
  t.is(again.status, 409)
  t.is((await upload(answerAll(again))).status, 201)
})
