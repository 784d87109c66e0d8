import test, {type ExecutionContext} from 'ava'
import {findAllViolations, transact} from '#core'
import {fixedDateClock} from '#lib'
import {importOfficials} from '#modules/personnel'
import {applyOrders} from '#modules/personnel/order/effect/effect.actions.ts'
import {createPosition} from '#modules/personnel/position/position.actions.ts'
import {type JobRun, runJobs} from '#services/jobs'
import {consoleCaller} from '../../../support/console.ts'
import {downloadWorkbookAsCsv} from '../../../support/modules/integrity/traces.ts'
import {recordedOrderInput, setUpPersonnelOrderOffice} from '../../../support/modules/personnel/hr-desk.ts'
import {
  type Fields,
  insertOfficialFromForm,
  postOfficialCorrection,
} from '../../../support/modules/personnel/official-form.ts'
import {buildPersonnelWorkbook, personnelWorkbookRow} from '../../../support/modules/personnel/personnel-file.ts'
import {positionInput} from '../../../support/modules/personnel/positions.ts'
import {findTodayTaskLinkingTo} from '../../../support/services/tasks.ts'

/** The first official holds position 1001, the second 1002 and the third 1003. Positions 1124 and 1125 are vacant. */
async function setUp(t: ExecutionContext) {
  const office = await setUpPersonnelOrderOffice(t)
  const {deps, hr, treasury, send, page} = office
  const caller = await consoleCaller(deps)
  const governor = await office.as({roles: ['governor'], name: 'นายวิชัย ปกครองดี'})
  const [first, second, third] = [
    office.official.id,
    (await insertOfficialFromForm(deps, 2, treasury, {firstName: 'มานี', positionNumber: '1002'})).id,
    (await insertOfficialFromForm(deps, 3, treasury, {firstName: 'ปิติ', positionNumber: '1003'})).id,
  ]
  const register = (number: string) =>
    transact(deps, caller, (tx) => createPosition(tx, {...positionInput(treasury, {number}), since: null}))
  const posts: Fields = {}
  for (const number of ['1001', '1002', '1003', '1124', '1125']) posts[number] = await register(number)
  let count = 0
  async function record(heading: Fields, line?: Fields) {
    const at = (await office.record({number: String(++count), ...heading})).location?.split('?')[0] ?? ''
    if (line) t.is((await hr.post(`${at}/lines`, {unusualConfirmed: 'yes', ...line})).status, 303)
    t.is(await office.enforce(at), 303)
    return at
  }
  async function draft(heading: Fields, line?: Fields) {
    const at = (await hr.post('/personnel/orders', {subject: 'ย้าย', ...heading})).location?.split('?')[0] ?? ''
    if (line) t.is((await hr.post(`${at}/lines`, {unusualConfirmed: 'yes', ...line})).status, 303)
    return at
  }
  const move = (officialId: string, toPositionNumber: string, effectiveOn: string) =>
    [
      {kind: 'relocate', effectiveOn},
      {officialId, toPositionNumber},
    ] as const
  const cancel = (at: string) => ({kind: 'cancel', effectiveOn: '12/1/2570', correctsOrderId: at.slice(-26)})
  const propose = (at: string) => hr.post(`${at}/proposal`, {route: 'governor'})
  async function sign(at: string, request: string | null | undefined) {
    t.is((await governor.post(`${request}/signature`, {outcome: 'approve', version: '1'})).status, 303)
    t.is((await send(`${at}/issue`, {})).status, 303)
    await runJobs(deps)
  }
  const night = (day: string) =>
    applyOrders({...deps, clock: fixedDateClock(day)}, {caller, signal: new AbortController().signal} as JobRun)
  const numbers = () => Array.fromAsync([first, second, third], async (id) => (await office.file(id))?.positionNumber)
  const notice = async (at: string) => JSON.stringify((await page(at)).notice ?? null)
  const violations = async () => (await findAllViolations(deps.db, deps.invariants, deps.clock.today())).length
  const actions = {record, draft, move, cancel, propose, sign, night, register}
  return {...office, ...actions, first, second, third, posts, numbers, notice, violations}
}

test('the cancellation of a transfer is not submitted while somebody else holds the former position', async (t) => {
  const {first, second, record, draft, move, cancel, propose, numbers} = await setUp(t)
  const out = await record(...move(first, '1124', '10/1/2570'))
  const into = await record(...move(second, '1001', '11/1/2570'))
  const cancellation = await draft(cancel(out))
  const refused = await propose(cancellation)
  t.is(refused.status, 422)
  t.regex(refused.text, /กลับไปครองตำแหน่งเลขที่ 1001 .*มานี.*คำสั่งที่ 2\/2570/)
  await record(cancel(into))
  t.deepEqual(await numbers(), ['1124', '1002', '1003'])
  t.is((await propose(cancellation)).status, 303)
})

test('a signed cancellation that would give a position two holders is recorded, and applies once the position is free', async (t) => {
  const {hr, first, second, record, move, cancel, numbers, violations} = await setUp(t)
  const out = await record(...move(first, '1124', '10/1/2570'))
  const into = await record(...move(second, '1001', '11/1/2570'))
  const cancellation = await record(cancel(out))
  t.deepEqual(await numbers(), ['1124', '1001', '1003'])
  t.regex(await findTodayTaskLinkingTo(hr, cancellation), /กลับไปครองตำแหน่งเลขที่ 1001/)
  t.is(await violations(), 0)
  await record(cancel(into))
  t.deepEqual(await numbers(), ['1001', '1002', '1003'])
})

test('an order is not submitted for a position that another order promises, or that is out for signature', async (t) => {
  const {first, second, draft, move, propose, sign} = await setUp(t)
  const earlier = await draft(...move(first, '1124', '1/2/2570'))
  const later = await draft(...move(second, '1124', '15/2/2570'))
  const {location} = await propose(earlier)
  t.regex((await propose(later)).text, /ยังไม่ได้ออก.*1124/)
  await sign(earlier, location)
  t.regex((await propose(later)).text, /คำสั่งที่ 1\/2570 .*1124/)
  t.is((await propose(await draft(...move(second, '1125', '15/2/2570')))).status, 303)
})

test('the second signed order for one position is held at once, and released when the first is cancelled', async (t) => {
  const {hr, first, second, record, move, cancel, night, numbers, notice, violations} = await setUp(t)
  const earlier = await record(...move(first, '1124', '1/2/2570'))
  const later = await record(...move(second, '1124', '15/2/2570'))
  t.regex(await findTodayTaskLinkingTo(hr, later), /คำสั่งที่ 1\/2570 .*1124/)
  t.is(await notice(earlier), 'null')
  t.is(await violations(), 0)
  await record(cancel(earlier))
  t.is(await notice(later), 'null')
  await night('2027-02-15')
  t.deepEqual(await numbers(), ['1001', '1124', '1003'])
})

test('of two orders for one position that an earlier release issued, the nightly job holds the later one', async (t) => {
  const {deps, first, second, record, move, night, numbers, notice} = await setUp(t)
  await record(...move(first, '1124', '1/2/2570'))
  const later = await record(...move(second, '1124', '15/2/2570'))
  await deps.db.updateTable('personnelOrder').set({heldUp: null}).execute()
  await night('2027-02-15')
  t.deepEqual(await numbers(), ['1124', '1002', '1003'])
  t.regex(await notice(later), /1124/)
})

test('two officials exchange their positions by two signed orders', async (t) => {
  const {first, second, record, move, numbers, violations} = await setUp(t)
  await record(...move(first, '1002', '10/1/2570'))
  t.deepEqual(await numbers(), ['1001', '1002', '1003'])
  await record(...move(second, '1001', '10/1/2570'))
  t.deepEqual(await numbers(), ['1002', '1001', '1003'])
  t.is(await violations(), 0)
})

test('a correction of a file cannot take a promised position, or bring back a holder whose position was filled', async (t) => {
  const {hr, first, second, third, record, move} = await setUp(t)
  await record(...move(first, '1124', '1/2/2570'))
  const change = {postingManner: 'change', postingSince: '12/1/2570'}
  t.is((await postOfficialCorrection(hr, second, {...change, positionNumber: '1124'})).status, 422)
  const status = (status: string, statusSince: string) =>
    postOfficialCorrection(hr, third, {status, statusManner: 'change', statusSince})
  t.is((await status('พ้นจากราชการ', '5/1/2570')).status, 303)
  t.is((await postOfficialCorrection(hr, second, {...change, positionNumber: '1003'})).status, 303)
  const refused = await status('ปฏิบัติราชการ', '14/1/2570')
  t.is(refused.status, 422)
  t.regex(refused.text, /ตำแหน่งเลขที่ 1003 .*มากกว่าหนึ่งคน/)
})

test('the date of a recorded transfer cannot be corrected to a day after the successor arrives', async (t) => {
  const {first, second, record, move, send} = await setUp(t)
  const out = await record(...move(first, '1124', '10/1/2570'))
  await record(...move(second, '1001', '12/1/2570'))
  const redate = (effectiveOn: string) => send(`${out}/correction`, {effectiveOn, reason: 'พิมพ์ผิด'})
  t.regex((await redate('13/1/2570')).text, /ตำแหน่งเลขที่ 1001 .*มากกว่าหนึ่งคน/)
  t.is((await redate('11/1/2570')).status, 303)
})

test('a position that two files already name can be registered, and HR gets a task', async (t) => {
  const {deps, hr, treasury, register} = await setUp(t)
  for (const number of [4, 5]) await insertOfficialFromForm(deps, number, treasury, {positionNumber: '2000'})
  t.regex(await findTodayTaskLinkingTo(hr, `/personnel/positions/${await register('2000')}`), /มากกว่าหนึ่งคน/)
})

test('a vacant position shows that it is promised, and cannot be abolished', async (t) => {
  const {hr, first, posts, record, move, send} = await setUp(t)
  await record(...move(first, '1124', '1/2/2570'))
  const path = `/personnel/positions/${posts['1124']}`
  for (const page of [path, '/personnel/positions'])
    t.regex((await hr.get(page)).text, /มีคำสั่งแต่งตั้งผู้ครองตำแหน่งแล้ว ตั้งแต่วันที่ 1 ก/)
  const abolition = {since: '15/1/2570', reason: 'มติ'}
  t.is((await send(`${path}/abolition`, abolition)).status, 409)
  t.is((await send(`/personnel/positions/${posts['1125']}/abolition`, abolition)).status, 303)
})

test('the staff list and the file for a future date follow issued orders, except secret ones', async (t) => {
  const {hr, first, second, third, record, move, page, named} = await setUp(t)
  const unit = named('สำนักงานจังหวัดมุกดาหาร').id
  await record(
    {kind: 'relocate', effectiveOn: '1/2/2570'},
    {officialId: first, toUnitId: unit, toPositionNumber: '7777'},
  )
  await record({kind: 'salary', effectiveOn: '5/2/2570'}, {officialId: first, toSalary: '26,660'})
  await record({kind: 'resign', effectiveOn: '1/2/2570'}, {officialId: second})
  const [heading, line] = move(third, '1125', '1/2/2570')
  await record({...heading, secret: 'yes'}, line)
  const listed = async (query: string) =>
    (await page(`/personnel/officials?${query}`)).items.map(({id}: {id: string}) => id).sort()
  t.deepEqual(await listed('asOf=2027-01-31'), [first, second, third].sort())
  t.deepEqual(await listed('asOf=2027-02-01'), [first, third].sort())
  t.deepEqual(await listed(`asOf=2027-01-31&unit=${unit}`), [])
  t.deepEqual(await listed(`asOf=2027-02-01&unit=${unit}`), [first])
  const file = async (id: string, day: string) => (await hr.get(`/personnel/officials/${id}?asOf=${day}`)).text
  t.notRegex(await file(first, '2027-01-31'), /7777/)
  t.regex(await file(first, '2027-02-05'), /7777.*26,660|26,660.*7777/s)
  t.notRegex(await file(third, '2027-02-05'), />1125</)
})

test('an import refuses the rows that take an occupied or promised position, or the position of an earlier row', async (t) => {
  const {deps, first, record, move, violations} = await setUp(t)
  await record(...move(first, '1124', '1/2/2570'))
  const rows = ['1002', '1124', '1125', '1125'].map((positionNumber, at) =>
    personnelWorkbookRow(10 + at, {positionNumber}),
  )
  const report = await importOfficials(deps, await consoleCaller(deps), await buildPersonnelWorkbook(rows))
  t.like(report, {created: 1, refused: 3})
  t.is(await violations(), 0)
})

test('a second holder whom the preview of an import cannot foresee becomes a task', async (t) => {
  const {deps, hr, posts} = await setUp(t)
  // The holder's own row would have vacated the position, but is refused.
  const rows = [personnelWorkbookRow(10, {positionNumber: '1002'}), personnelWorkbookRow(2, {positionNumber: '1001'})]
  await importOfficials(deps, await consoleCaller(deps), await buildPersonnelWorkbook(rows))
  t.regex(await findTodayTaskLinkingTo(hr, `/personnel/positions/${posts['1002']}`), /มากกว่าหนึ่งคน/)
})

test('the obstacle to a cancellation names neither a secret order nor the person whom it will appoint', async (t) => {
  const {first, second, record, draft, move, cancel, night, notice} = await setUp(t)
  const out = await record(...move(first, '1124', '10/1/2570'))
  const [heading, line] = move(second, '1001', '1/2/2570')
  await record({...heading, secret: 'yes'}, line)
  const cancellation = await draft(cancel(out))
  t.regex(await notice(cancellation), /1001/)
  t.notRegex(await notice(cancellation), /มานี|2\/2570/)
  await night('2027-02-01')
  t.regex(await notice(cancellation), /มานี/)
  t.notRegex(await notice(cancellation), /2\/2570/)
})

test('an outdated request says in the reader’s language whose position is taken', async (t) => {
  const {hr, first, second, record, draft, move, propose} = await setUp(t)
  const {location} = await propose(await draft(...move(first, '1124', '1/2/2570')))
  await record(...move(second, '1124', '10/1/2570'))
  const {differences} = (await hr.getJson(`${location?.split('?')[0]}?lang=en`)).json()
  t.regex(differences.items[0], /^Entry 1, นายสมชาย ใจดี: Position 1124 will still be occupied/)
})

for (const kind of ['cancel', 'correct'])
  test(`an order that a signed paper has cancelled is not undone again by an older draft: ${kind}`, async (t) => {
    const {first, record, draft, move, cancel, propose, page, notice} = await setUp(t)
    const original = await record(...move(first, '1124', '10/1/2570'))
    const undoing = {...cancel(original), kind, copyOriginal: 'yes'}
    const [submitted, waiting] = [await draft(undoing), await draft(undoing)]
    const request = await propose(submitted)
    t.is(request.status, 303)
    t.regex((await propose(waiting)).text, /มีคำสั่งอื่นที่เสนอแล้ว/)
    await record(cancel(original))
    const refused = await propose(waiting)
    t.is(refused.status, 422)
    for (const text of [refused.text, await notice(waiting), (await page(request.location ?? '')).differences.items[0]])
      t.regex(text, /มีคำสั่งอื่นแก้ไขหรือยกเลิกคำสั่งเดิมแล้ว/)
  })

test('a second paper that cancels the same order is not put in force', async (t) => {
  const {hr, first, record, move, cancel, enforce} = await setUp(t)
  const original = await record(...move(first, '1124', '10/1/2570'))
  const paper = {...recordedOrderInput, ...cancel(original)}
  const second = (await hr.post('/personnel/orders/recorded', paper)).location?.split('?')[0] ?? ''
  await record(cancel(original))
  t.is(await enforce(second), 422)
})

test('the staff list, its export and the file for a future date follow an issued cancellation of an applied order', async (t) => {
  const {hr, first, second, record, move, cancel, page} = await setUp(t)
  for (const order of [
    await record(...move(first, '1124', '10/1/2570')),
    await record({kind: 'salary', effectiveOn: '11/1/2570'}, {officialId: first, toSalary: '26,660'}),
    await record({kind: 'resign', effectiveOn: '10/1/2570'}, {officialId: second}),
  ])
    await record({...cancel(order), effectiveOn: '1/2/2570'})
  async function read(day: string) {
    const {items} = await page(`/personnel/officials?asOf=${day}`)
    const file = await page(`/personnel/officials/${first}?asOf=${day}`)
    const {text} = await downloadWorkbookAsCsv(hr, `/personnel/officials/workbook/export.xlsx?asOf=${day}`)
    const numbers = items.map(({positionNumber}: {positionNumber: string}) => positionNumber).sort()
    return [numbers, JSON.stringify(file).includes('26,660'), text.includes('26660')]
  }
  t.deepEqual(await read('2027-01-31'), [['1003', '1124'], true, true])
  t.deepEqual(await read('2027-02-01'), [['1001', '1002', '1003'], false, false])
})
