import test, {type ExecutionContext} from 'ava'
import type {Role} from '#core'
import {runJobs} from '#services/jobs'
import type {Client} from '../../../../support/app.ts'
import {serve, testDeps} from '../../../../support/app.ts'
import {insertOfficialFromForm} from '../../../../support/modules/personnel/official-form.ts'
import {treasuryOfficeName} from '../../../../support/modules/personnel/personnel-file.ts'
import {insertExampleUnits} from '../../../../support/modules/personnel/province.ts'
import {createTestPerson} from '../../../../support/people.ts'

async function house(t: ExecutionContext) {
  const deps = await testDeps(t)
  const {id, units} = await insertExampleUnits(deps)
  const unitId = units[0]?.provinceId ?? ''
  const nobody = await serve(t, deps)
  const as = async (role: Role) => nobody.as((await createTestPerson(deps, {roles: [role], unitId})).cookie)
  const hr = await as('hr-head')
  const official = await insertOfficialFromForm(deps, 1, id(treasuryOfficeName))
  return {deps, hr, as, official, id}
}

type Line = {outcome: string; said: string; citation: string | null; doubt: string | null; mend: {href: string} | null}

async function said(client: Client, page: string): Promise<Line[]> {
  const {panels} = (await client.getJson(page)).json() as {panels: {model: {lines?: Line[]}}[]}
  return panels.flatMap(({model}) => model.lines ?? [])
}

const line = {toPositionType: 'วิชาการ', consent: ''}

/** Creates a draft provincial order with one line, and returns its path. */
async function drafted({hr, official}: Awaited<ReturnType<typeof house>>, head: object, more: object) {
  const {location} = await hr.post('/personnel/orders', {subject: 'คำสั่ง', effectiveOn: '20/2/2570', ...head})
  const added = await hr.post(`${location}/lines`, {officialId: official.id, ...more})
  if (added.status !== 303) throw new Error(added.text)
  return location ?? ''
}

const answers = async (client: Client, place: string): Promise<Record<string, string>> => {
  const {form} = (await client.getJson(place)).json()
  const fields = Object.values(form.fields) as {
    name: string
    value?: string
    options: {value: string; selected: boolean}[]
  }[]
  return {
    version: String(form.version),
    ...Object.fromEntries(
      fields.map(({name, value, options}) => [name, value ?? options?.find(({selected}) => selected)?.value ?? '']),
    ),
  }
}

test('a draft promotion order by the governor breaches the rule on appointing authority until it cites a delegation from the department', async (t) => {
  const all = await house(t)
  const {deps, hr, as} = all
  const order = await drafted(all, {kind: 'promote', delegationCited: 'no'}, {...line, toPositionLevel: 'ชำนาญการพิเศษ'})
  t.true((await hr.get(order)).text.includes('กำลังตรวจรายการนี้ตามเกณฑ์'))
  await runJobs(deps)
  const breached = (await said(hr, order)).find(({outcome}) => outcome === 'breached')
  t.regex(breached?.said ?? '', /เลื่อน ซึ่งเป็นอำนาจของกรม แต่คำสั่งไม่ได้อ้างการมอบอำนาจ/)
  t.regex(breached?.citation ?? '', /ระเบียบข้าราชการพลเรือน พ.ศ. 2551 มาตรา 57 \(9\) และ \(10\)/)
  t.regex((await hr.get(order)).text, /เลื่อนระดับ 20 ก.พ. 2570/)
  const [place = '', anchor] = breached?.mend?.href.split('#') ?? []
  t.is(anchor, 'f-delegationCited')
  t.true((await hr.get(place)).text.includes(`id="${anchor}"`))
  t.is((await (await as('governor')).get(place)).status, 404)
  t.is(
    (await hr.post(place, {...(await answers(hr, place)), delegationCited: 'yes', administration: 'provincial'}))
      .status,
    303,
  )
  await runJobs(deps)
  t.deepEqual([...new Set((await said(hr, order)).map(({outcome}) => outcome))], ['met'])
})

test('the approver of an order sees its rule breaches on the approval request', async (t) => {
  const all = await house(t)
  const {deps, hr, as} = all
  const governor = await as('governor')
  const deputy = await as('deputy-governor')
  const order = await drafted(
    all,
    {kind: 'promote', delegationCited: 'no', secret: 'yes'},
    {...line, toPositionLevel: 'ชำนาญการพิเศษ'},
  )
  await runJobs(deps)
  const list = async (client: Client) =>
    (await client.getJson('/compliance/results?outcome=breached&subject=appointment')).json().items.length
  t.deepEqual([await list(hr), await list(governor), await list(deputy)], [1, 0, 0])
  const {location: paper} = await hr.post(`${order}/proposal`, {route: 'governor'})
  await runJobs(deps)
  t.true((await said(governor, paper ?? '')).some(({outcome}) => outcome === 'breached'))
  t.deepEqual([await list(governor), await list(deputy)], [1, 0])
})

test('the compliance result for a move to a lower level is undecided until the official’s consent or refusal is recorded', async (t) => {
  const all = await house(t)
  const {deps, hr} = all
  const order = await drafted(
    all,
    {kind: 'relocate'},
    {...line, toPositionLevel: 'ปฏิบัติการ', toPositionTitle: 'นักวิชาการ'},
  )
  await runJobs(deps)
  const open = (await said(hr, order)).find(({outcome}) => outcome === 'undecided')
  const place = open?.mend?.href.split('#')[0] ?? ''
  for (const [consent, outcome] of [
    ['no', 'breached'],
    ['yes', 'met'],
  ] as const) {
    await hr.post(place, {...(await answers(hr, place)), consent})
    await runJobs(deps)
    t.true(
      (await said(hr, order)).some((each) => each.outcome === outcome && /ระดับใหม่ต่ำกว่าระดับเดิม/.test(each.said)),
      outcome,
    )
  }
})

test('a resignation is checked for 30 days’ notice, and checked again when its effective date is edited', async (t) => {
  const all = await house(t)
  const {deps, hr, official} = all
  const order = await drafted(
    all,
    {kind: 'resign'},
    {submittedOn: '10/1/2570', heldDays: '0', politicalOrElection: 'no'},
  )
  await runJobs(deps)
  t.is((await said(hr, order))[0]?.outcome, 'met')
  const late = await hr.getJson(`${order}/heading`)
  const {version} = late.json().form
  const head = {subject: 'ลาออก', effectiveOn: '8/2/2570', version: String(version)}
  t.is((await hr.post(`${order}/heading`, head)).status, 303)
  await runJobs(deps)
  const [breached] = await said(hr, order)
  t.regex(breached?.said ?? '', /ยื่นหนังสือขอลาออกวันที่ 10 มกราคม พ.ศ. 2570 มีผลวันที่ 8 กุมภาพันธ์ พ.ศ. 2570 เร็วกว่า 30 วัน/)
  t.true((await said(hr, `/personnel/officials/${official.id}`)).some(({said: each}) => each === breached?.said))
  t.is(
    (await hr.post(`${order}/heading`, {...head, effectiveOn: '9/2/2570', version: String(version + 1)})).status,
    303,
  )
  await runJobs(deps)
  t.is((await said(hr, order))[0]?.outcome, 'met')
})

test('a backdated resignation letter appears in the auditors’ list of backdated entries, and a date far in the past needs confirmation', async (t) => {
  const all = await house(t)
  const {deps, hr, as} = all
  await drafted(all, {kind: 'resign'}, {submittedOn: '10/1/2570', heldDays: '0', politicalOrElection: 'no'})
  const auditor = await as('auditor')
  t.like((await auditor.getJson('/recorded-later')).json().items, [{days: 5}])
  const {id} = await deps.db.selectFrom('personnelOrderLine').select('id').executeTakeFirstOrThrow()
  const place = `/personnel/orders/lines/${id}/facts`
  const mistyped = {...(await answers(hr, place)), submittedOn: '10/1/2569', confirmed: 'none'}
  t.regex((await hr.post(place, mistyped)).text, /เดือนและปีถูกต้องหรือไม่/)
})

test('changing an entry keeps the answers that were given on the form for the rules’ facts', async (t) => {
  const all = await house(t)
  const {deps, hr} = all
  const entry = {...line, toPositionLevel: 'ปฏิบัติการ', toPositionTitle: 'นักวิชาการ'}
  const order = await drafted(all, {kind: 'relocate'}, entry)
  const stored = () => deps.db.selectFrom('personnelOrderLine').selectAll().executeTakeFirstOrThrow()
  const {id} = await stored()
  const place = `/personnel/orders/lines/${id}/facts`
  const facts = {administration: 'provincial', lowerLevel: 'no'}
  t.is((await hr.post(place, {...(await answers(hr, place)), ...facts})).status, 303)
  t.is((await hr.post(`${order}/lines/${id}/change`, {...entry, toPositionNumber: '7777'})).status, 303)
  t.like(await stored(), {toPositionNumber: '7777', administration: 'provincial', lowerLevel: 0})
})
