import test, {type ExecutionContext} from 'ava'
import type {Role} from '#core'
import {runJobs} from '#services/jobs'
import {serve, testDeps} from '../../../support/app.ts'
import {countQueries} from '../../../support/databases/queries.ts'
import {
  type Fields,
  insertOfficialFromForm,
  postOfficialCorrection,
} from '../../../support/modules/personnel/official-form.ts'
import {treasuryOfficeName} from '../../../support/modules/personnel/personnel-file.ts'
import {insertExampleUnits} from '../../../support/modules/personnel/province.ts'
import {listHtmlValidationErrors} from '../../../support/pages/html.ts'
import {cellOf, type ListCell, parseListWorkbook} from '../../../support/pages/list-rows.ts'
import {createTestPerson} from '../../../support/people.ts'
import {listTodayRows} from '../../../support/services/tasks.ts'
import {checkAndListRuleResults} from '../../../sweeps/duties/scenarios.ts'

const path = '/personnel/officials/probations'
const labour = 'สำนักงานแรงงานจังหวัดมุกดาหาร'

async function house(t: ExecutionContext) {
  const deps = await testDeps(t)
  const {id, units} = await insertExampleUnits(deps)
  const provinceId = units[0]?.provinceId ?? ''
  const served = await serve(t, deps)
  const as = async (role: Role, unitId = provinceId) => {
    const {cookie} = await createTestPerson(deps, {roles: [role], unitId})
    return {cookie, client: served.as(cookie)}
  }
  let number = 0
  const begun = async (firstName: string, since: string, made = 0, more: Fields = {}, unit = treasuryOfficeName) => {
    number += 1
    const official = await insertOfficialFromForm(deps, number, id(unit), {firstName, ...more})
    const probation = {onProbationSince: since, probationEvaluations: made}
    await deps.db.updateTable('official').set(probation).where('id', '=', official.id).execute()
    return official
  }
  return {deps, id, as, begun, hr: (await as('hr-head')).client}
}

type Item = {name: string; state: string; cells: ListCell[]}
const names = (page: {items: Item[]}) => page.items.map(({name}) => name.replace('นาย', '').split(' ')[0])

test('probation evaluations are due after 3 and 6 months, and after 9 if probation is extended, and are not overdue on the due date', async (t) => {
  const {hr, deps, begun} = await house(t)
  await begun('พอดี', '2026-10-15')
  await begun('เกินวัน', '2026-10-14')
  await begun('ครั้งสอง', '2026-08-15', 1)
  const {id} = await begun('ขยาย', '2026-05-15', 2)
  await deps.db.updateTable('official').set({probationExtended: 1}).where('id', '=', id).execute()
  await begun('ครบ', '2026-07-01', 2)
  await begun('ลูกจ้าง', '2026-07-01', 0, {personnelType: 'พนักงานราชการ', positionType: '', positionLevel: ''})
  const {items, total} = (await hr.getJson(path)).json()
  t.is(total, 5)
  t.deepEqual(
    items.map((item: Item) => [...names({items: [item]}), item.state, cellOf(item, 'state').lines[0]?.text]),
    [
      ['เกินวัน', 'เกินกำหนดประเมิน', 'เกินกำหนด 1 วัน'],
      ['พอดี', 'รอประเมิน', 'ครบกำหนดวันนี้'],
      ['ขยาย', 'รอประเมิน', 'เหลือ 31 วัน'],
      ['ครั้งสอง', 'รอประเมิน', 'เหลือ 31 วัน'],
      ['ครบ', 'ประเมินครบ รอคำสั่ง', undefined],
    ],
  )
  t.deepEqual(names((await hr.getJson(`${path}?tab=overdue`)).json()), ['เกินวัน'])
  const {text} = await hr.get(path)
  t.regex(text, /ยังไม่ได้ตรวจสอบกับตัวบทกฎหมาย/)
  t.deepEqual(await listHtmlValidationErrors(text), [])
})

test('the Today page names each official whose first evaluation is due or overdue, and not to the governor', async (t) => {
  const {hr, as, begun} = await house(t)
  const first = async (client = hr) =>
    (await listTodayRows(client))
      .filter(({heading}) => heading !== 'later')
      .map(({note, when, href}) => [note, when, href])
  const late = await begun('เกินวัน', '2026-10-14')
  const due = await begun('พอดี', '2026-10-15')
  const rows = await first()
  t.regex(rows[0]?.[0] ?? '', /เกินวัน.*การประเมินครั้งแรก/)
  t.deepEqual(
    rows.map((row) => row.slice(1)),
    [
      ['เกินกำหนด 1 วัน', `/personnel/officials/${late.id}/probation-evaluation`],
      ['ครบกำหนดวันนี้', `/personnel/officials/${due.id}/probation-evaluation`],
    ],
  )
  t.deepEqual(await first((await as('governor')).client), [])
})

test('each probation extension needs its own evaluation, and a probation with no final decision becomes a breach', async (t) => {
  const {hr, deps, begun} = await house(t)
  const {id} = await begun('ขยาย', '2026-03-15', 2)
  const after = async (stage: string, typed: Fields) => {
    t.is((await postOfficialCorrection(hr, id, typed)).status, 303)
    await runJobs(deps)
    const results = await checkAndListRuleResults({deps}, 'civil-service/probation-evaluated')
    const outcome = results.find((result) => result.occurrence === `1-${stage}`)?.outcome
    const [item] = (await hr.getJson(path)).json().items
    return [outcome, item.last, cellOf(item, 'last').lines[0]?.text === 'ประเมินแล้ว']
  }
  t.deepEqual(await after('extension', {probationExtended: 'yes'}), ['breached', '2026-12-15', false])
  t.deepEqual(await after('extension', {probationEvaluations: '3'}), ['undecided', '2026-12-15', true])
  t.deepEqual(await after('second-extension', {probationExtendedAgain: 'yes'}), ['due', '2027-03-15', false])
  t.regex((await hr.get(`/personnel/officials/${id}`)).text, /ขยายเวลาแล้ว 2 ครั้ง/)
  t.deepEqual(await after('second-extension', {probationEvaluations: '4'}), ['met', '2027-03-15', true])
  t.deepEqual(await after('result', {onProbationSince: '15/10/2568'}), ['breached', '2026-10-15', true])
  const refused = await postOfficialCorrection(hr, id, {probationExtended: ''})
  t.is(refused.status, 422)
  t.regex(refused.text, /href="#f-probationExtendedAgain"/)
})

test('an office-defined probation length changes the due date in the probation calendar', async (t) => {
  const {hr, begun} = await house(t)
  await begun('ช้า', '2027-01-15')
  t.is((await hr.getJson(path)).json().items[0].last, '2027-07-15')
  const rule = '/compliance/rules/civil-service/probation-evaluated/parameters/months'
  const payload = await hr.post(rule, {value: '4', from: '15/1/2570', to: '', reason: 'มติ อ.ก.พ.', version: '0'})
  t.is(payload.status, 303)
  const [item] = (await hr.getJson(path)).json().items
  t.is(item.last, '2027-05-15')
})

test('the probation calendar shows counts per unit and can be filtered by unit, and its export matches the filter', async (t) => {
  const {id, as, begun} = await house(t)
  await begun('คลัง', '2026-10-01')
  await begun('แรงงาน', '2026-12-01', 0, {}, labour)
  const {client, cookie} = await as('hr-officer')
  const {summary} = (await client.getJson((await client.getJson(path)).json().links[0].href)).json()
  t.deepEqual(
    summary.lines.map(({label, count, cells}: {label: string; count: number; cells: {value: number}[]}) => [
      label,
      count,
      cells[0]?.value,
    ]),
    [
      [treasuryOfficeName, 1, 1],
      [labour, 1, 0],
    ],
  )
  const narrowed = `${path}?unit=${id(labour)}`
  t.deepEqual(names((await client.getJson(narrowed)).json()), ['แรงงาน'])
  const file = await fetch(`${client.url}${path}/export.xlsx?unit=${id(labour)}`, {headers: {cookie}})
  const {rows} = await parseListWorkbook(new Uint8Array(await file.arrayBuffer()))
  t.is(rows.length, 2)
  t.is(rows[1]?.cells[0], 'นายแรงงาน ใจดี')
})

test('the probation calendar links a fully evaluated official to a prefilled order on the outcome, and drops the official once probation is passed', async (t) => {
  const {deps, hr, begun} = await house(t)
  const official = await begun('ครบ', '2026-07-01', 2)
  const [item] = (await hr.getJson(path)).json().items
  const start: string = item.actions[0].link.href
  const form = (await hr.getJson(start)).json()
  t.regex(form.form.fields.subject.value, /นายครบ ใจดี/)
  t.like(form.hidden, [{value: 'probation-passed'}, {name: 'officialId', value: official.id}])
  const typed = {kind: 'probation-passed', subject: 'พ้นการทดลอง', effectiveOn: '15/1/2570', official: official.id}
  const {location} = await hr.post('/personnel/orders', typed)
  t.is((await hr.getJson(location ?? '')).json().lines[0].name, 'นายครบ ใจดี')
  const [waiting] = (await hr.getJson(path)).json().items
  t.deepEqual(waiting.actions, [{link: {label: 'คำสั่ง · ร่าง', href: location}, confirm: null}])
  const paper = {issuer: 'กรมบัญชีกลาง', number: '1', numberYear: '2570', orderedOn: '10/1/2570'}
  const signed = {signedByName: 'นายก', signedByPost: 'อธิบดี'}
  const recorded = await hr.post('/personnel/orders/recorded', {...typed, ...paper, ...signed})
  await hr.post(`${recorded.location}/enforcement`, {version: '1'})
  await runJobs(deps)
  t.deepEqual(names((await hr.getJson(path)).json()), [])
})

test('creating an order for an official, such as a reassignment, opens the form for its details with that official preselected', async (t) => {
  const {hr, begun} = await house(t)
  const official = await begun('ย้าย', '2026-07-01')
  const head = {kind: 'relocate', subject: 'ย้าย', effectiveOn: '1/2/2570', official: official.id}
  const {location} = await hr.post('/personnel/orders', head)
  t.regex(location ?? '', /\/lines\/new\?official=/)
  const {form} = (await hr.getJson(location ?? '')).json()
  t.true('toUnitId' in form.fields && !('untilOn' in form.fields), 'only what such an order says')
  t.deepEqual(
    form.fields.officialId.options.map(({value, selected}: {value: string; selected: boolean}) => [value, selected]),
    [[official.id, true]],
  )
})

test('the probation calendar hides officials whose probation the reader may not see', async (t) => {
  const {as, begun, id} = await house(t)
  await begun('คลัง', '2026-10-01')
  t.deepEqual(names((await (await as('auditor')).client.getJson(path)).json()), [])
  t.deepEqual(names((await (await as('unit-head', id(treasuryOfficeName))).client.getJson(path)).json()), [])
  const governor = (await as('governor')).client
  t.deepEqual(names((await governor.getJson(path)).json()), ['คลัง'])
  t.is((await governor.get(`${path}/export.xlsx`)).status, 403)
})

test('the probation calendar runs the same number of queries however many officials it lists', async (t) => {
  const {hr, deps, begun} = await house(t)
  await begun('หนึ่ง', '2026-10-01')
  const queries = countQueries(deps)
  const asked = async () => {
    queries.reset()
    await hr.getJson(path)
    return queries.count()
  }
  await asked()
  const few = await asked()
  for (const name of ['สอง', 'สาม', 'สี่']) await begun(name, '2026-11-01')
  await asked()
  t.is(await asked(), few)
})
