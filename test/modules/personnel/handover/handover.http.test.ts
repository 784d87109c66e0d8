import test from 'ava'
import {loadRecordEvents, translator} from '#core'
import {conflict} from '#lib'
import type {ResponsibilityKind} from '#services/handover'
import {rowField} from '#web'
import {setUpWorkHandoverOffice} from '../../../support/modules/personnel/handover.ts'
import {insertOfficialFromForm, prefilledValues} from '../../../support/modules/personnel/official-form.ts'
import {replaceAccountRoles} from '../../../support/people.ts'

const th = translator('th')
const successor = 'มานะ ใจดี'
const resigns = {kind: 'resign'}

test('HR proposes a handover, the chief auditor confirms it, and work that cannot be reassigned in advance moves on the handover date', async (t) => {
  const o = await setUpWorkHandoverOffice(t, {task: {}, team: {dated: true}})
  const {hr, chief, path} = o
  const own = await o.as(null, o.desk.official.id)
  const steps = () => Promise.all([hr, chief, own].map(o.step))
  const paper = async (client = chief) => JSON.stringify((await client.getJson(`${path}/print`)).json().document)
  t.deepEqual(await steps(), [undefined, undefined, undefined])
  await o.order(resigns)
  t.deepEqual(await steps(), ['arrange', 'arrange', 'arrange'])
  t.regex(await paper(), /ยังไม่มีผู้รับมอบ.*thing-task/)
  t.is((await o.send(hr, {successor})).status, 303)
  t.deepEqual(o.calls, [])
  t.deepEqual(await steps(), ['waiting', 'confirm', 'waiting'])
  t.regex(await paper(hr), /เสนอไว้.*มานะ.*2 รายการ/)
  t.is((await o.send(chief)).location, path)
  t.deepEqual(await o.heldBy(o.heir.id), ['team'])
  t.deepEqual(await steps(), [undefined, undefined, undefined])
  t.notRegex(await paper(), /ส่งมอบแล้ว|เสนอไว้/)
  await o.night('2027-02-28')
  t.deepEqual(await o.heldBy(o.heir.id), ['team'])
  await o.night('2027-03-01')
  t.deepEqual(await o.heldBy(o.heir.id), ['task', 'team'])
  t.regex(String(o.calls.at(-1)), /^task 2027-03-01 chief-auditor .*77\/2570/)
  t.regex(await paper(), /77\/2570.*ส่งมอบแล้ว.*thing-task.*thing-team/)
  t.is((await paper()).match(/บันทึกโดย/g)?.length, 1)
  t.notRegex((await hr.get(path)).text + (await paper(hr)), /thing-/)
  t.is((await chief.get(`${path}/print?as=word`)).status, 200)
  t.regex((await hr.get((await o.page(hr)).history)).text, /เสนอการส่งมอบงาน/)
  await replaceAccountRoles(o.deps, chief.accountId)
  t.is((await chief.get(path)).status, 404)
})

test('the personnel file links to the handover page, which a unit head can open and unrelated users cannot', async (t) => {
  const o = await setUpWorkHandoverOffice(t, {task: {}, mandate: {pass: undefined}})
  t.true((await o.hr.get(o.path.replace('/handover', ''))).text.includes(o.path))
  t.is((await (await o.as('unit-head')).get(o.path)).status, 200)
  for (const client of [await o.as('committee-secretary'), await o.as(null, o.heir.id)])
    for (const answer of [client.get(o.path), client.get(`${o.path}/print`), client.post(o.path)])
      t.is((await answer).status, 404)
  t.like((await o.rows(o.chief))[1], {href: '/mandate', way: null, to: null})
})

test('handover errors are all shown at their rows and nothing is saved, for both immediate and future handovers', async (t) => {
  const o = await setUpWorkHandoverOffice(t, {
    task: {},
    team: {dated: true},
    seat: {mayLapse: true},
    role: {dated: true},
  })
  const [, task, team, seat] = (await o.rows(o.chief)).map(({key}) => key)
  o.barred.add('task').add('team')
  for (const fromDay of ['15/1/2570', '1/3/2570']) {
    const {status, text} = await o.send(o.chief, {fromDay, successor, [`to-${seat}`]: 'ไม่มี คนนี้'})
    t.is(status, 422)
    t.true(text.includes(`#f-to-${task}">thing-task`))
    for (const key of [task, team, seat]) t.true(text.includes(`id="f-to-${key}-error"`))
    t.deepEqual(await o.heldBy(o.heir.id), [])
  }
  o.barred.clear()
  t.is((await o.send(o.chief, {successor, [`way-${task}`]: 'end'})).status, 422)
  o.calls.length = 0
  t.is(
    (await o.send(o.chief, {successor, fromDay: '4/1/2570', [`way-${seat}`]: 'end', [`way-${team}`]: 'leave'})).status,
    303,
  )
  t.regex(String(o.calls[0]), /^role 2027-01-15/)
  t.deepEqual([await o.heldBy(o.heir.id), await o.heldBy(o.desk.official.id)], [['role', 'task'], ['team']])
})

test('the successor must match exactly one other official, who is in service on the handover date', async (t) => {
  const o = await setUpWorkHandoverOffice(t)
  await insertOfficialFromForm(o.deps, 3, o.desk.treasury, {firstName: 'มานะ'})
  await insertOfficialFromForm(o.deps, 4, o.desk.treasury, {firstName: 'ปิติ', status: 'พ้นจากราชการ'})
  for (const [name, problem] of Object.entries({
    '': 'unnamed',
    'สมชาย ใจดี': 'himself',
    'ปิติ ใจดี': 'out',
    [successor]: 'several',
  }))
    t.true(
      (await o.send(o.hr, {successor: name})).text.includes(th(`succession.problem.${problem}`, {which: ''})),
      problem,
    )
  await o.send(o.hr, {successor: `${successor} (1002)`})
  await o.send(o.chief)
  t.deepEqual(await o.heldBy(o.heir.id), ['task'])
})

test('a departing official can hand over to a successor who joins the unit only on the handover date', async (t) => {
  const o = await setUpWorkHandoverOffice(t, {task: {}, team: {dated: true}})
  const leaver = await o.as('chief-auditor', o.desk.official.id)
  const {id} = await insertOfficialFromForm(o.deps, 3, o.elsewhere, {firstName: 'ปิติ'})
  await o.order(resigns)
  t.true((await o.send(leaver, {successor: 'ปิติ ใจดี'})).text.includes(th('succession.problem.unfit')))
  await o.order({kind: 'relocate', number: '78'}, {officialId: id, toUnitId: o.desk.treasury})
  t.is((await o.send(leaver, {successor: 'ปิติ ใจดี'})).status, 303)
  t.is((await o.desk.file(id))?.unitId, o.elsewhere)
  await o.night('2027-03-01')
  t.deepEqual(await o.heldBy(id), ['task', 'team'])
  t.is(await o.step(o.hr), undefined)
})

for (const problem of ['improvement.problem.over', 'succession.problem.powerless'])
  test(`a scheduled handover that fails on its date reappears on the Today page: ${problem}`, async (t) => {
    const o = await setUpWorkHandoverOffice(t)
    await o.send(o.chief, {successor, fromDay: '1/3/2570'})
    if (problem.endsWith('over')) o.barred.add('task')
    else await replaceAccountRoles(o.deps, o.chief.accountId)
    const next = await o.as('chief-auditor')
    await o.night('2027-03-01')
    t.deepEqual([await o.step(next), await o.step(o.hr), await o.heldBy(o.heir.id)], ['failed', 'failed', []])
    t.true((await next.get(o.path)).text.includes(th(problem)))
    t.false((await o.hr.get(o.path)).text.includes(th(problem)))
    o.barred.clear()
    await o.send(next)
    t.deepEqual([await o.step(next), await o.heldBy(o.heir.id)], [undefined, ['task']])
  })

test('a confirmed handover can be withdrawn only by a user who may confirm it, and not from a stale form', async (t) => {
  const o = await setUpWorkHandoverOffice(t)
  const leave = {[`way-${(await o.rows(o.hr))[0]?.key}`]: 'leave'}
  const stale = prefilledValues((await o.page(o.chief)).form)
  await o.send(o.chief, {successor, fromDay: '1/3/2570'})
  await o.send(o.hr, leave)
  t.is((await o.chief.post(o.path, {...stale, ...leave})).status, 409)
  t.like(await o.rows(o.hr), [{section: 'agreed'}])
  await o.send(o.chief, leave)
  await o.night('2027-03-01')
  t.deepEqual(await o.heldBy(o.heir.id), [])
})

test('cancelling the order stops pending handovers, and warns about items already handed over', async (t) => {
  const o = await setUpWorkHandoverOffice(t, {task: {}, team: {dated: true}})
  const at = await o.order(resigns)
  await o.send(o.chief, {successor})
  await o.order({kind: 'cancel', number: '78', effectiveOn: '10/1/2570', correctsOrderId: at.slice(-26)}, null)
  t.is(await o.step(o.chief), 'undone')
  t.true((await o.chief.get(o.path)).text.includes(th('succession.undone')))
  await o.night('2027-03-01')
  t.deepEqual(await o.heldBy(o.heir.id), ['team'])
})

test('handing over a confidential item changes nothing on the pages of users who may not see it', async (t) => {
  const o = await setUpWorkHandoverOffice(t, {secret: {}})
  await o.order(resigns)
  const seen = async () => {
    const {form, ...page} = await o.page(o.hr)
    const others = [`${o.path}/print`, '/trail'].map(async (path) => (await o.hr.getJson(path)).text)
    return [page, prefilledValues(form), await o.step(o.hr), ...(await Promise.all(others))]
  }
  const before = await seen()
  t.deepEqual([await o.rows(o.hr), await o.step(o.hr), await o.step(o.chief)], [[], undefined, 'arrange'])
  const own = await o.as('chief-auditor', o.desk.official.id)
  t.regex((await own.get(o.path)).text, /thing-secret/)
  t.regex((await own.get(`${o.path}/print`)).text, /ไม่มีรายการ/)
  t.is((await o.send(o.chief, {successor, fromDay: '1/2/2570'})).status, 303)
  t.deepEqual(await seen(), before)
  t.is((await o.send(o.chief, {fromDay: '15/1/2570'})).location, '/')
  t.deepEqual(await seen(), before)
  t.deepEqual(await o.heldBy(o.heir.id), ['secret'])
})

test('the handover task for a retirement appears 60 days ahead, and stays while any item remains', async (t) => {
  const o = await setUpWorkHandoverOffice(t)
  await o.give('task', (await insertOfficialFromForm(o.deps, 3, o.desk.treasury, {birthDate: '5/3/2510'})).id)
  for (const [day, step] of [['2027-08-01'], ['2027-08-02', 'arrange'], ['2028-06-01', 'arrange']]) {
    await o.night(String(day))
    t.is(await o.step(o.hr), step)
  }
})

test('an official who moves within the province can keep a responsibility, and work assigned after the move needs no handover', async (t) => {
  const o = await setUpWorkHandoverOffice(t)
  await o.order({kind: 'relocate'}, {toUnitId: o.elsewhere})
  const [old] = await o.rows(o.chief)
  await o.night('2027-03-01')
  await o.give('task')
  await o.night('2027-08-01')
  t.is(await o.step(o.hr), 'arrange')
  t.regex((await o.hr.getJson(`${o.path}/print`)).json().from, /คลัง/)
  t.is((await o.send(o.chief, {[`way-${old?.key}`]: 'stay'})).status, 303)
  t.is(await o.step(o.hr), undefined)
})

test('an official who leaves the province must hand over all work, cannot take over others’ work while away, and needs no handover on returning', async (t) => {
  const o = await setUpWorkHandoverOffice(t)
  const own = await o.as(null, o.desk.official.id)
  await o.order({kind: 'move-out'}, {otherOffice: 'สำนักงานคลังจังหวัดนครพนม'})
  t.deepEqual([await o.step(o.hr), await o.step(own)], ['arrange', 'arrange'])
  t.is((await o.send(o.chief, {[`way-${(await o.rows(o.chief))[0]?.key}`]: 'stay'})).status, 422)
  await o.send(o.chief, {successor})
  await o.night('2027-03-01')
  t.deepEqual([await o.heldBy(o.heir.id), await o.step(o.hr)], [['task'], undefined])
  t.regex(String(o.calls.at(-1)), /77\/2570/)
  await o.order(
    {kind: 'move-in', number: '78', effectiveOn: '1/4/2570'},
    {toUnitId: o.elsewhere, toPositionNumber: '55'},
  )
  const path = `/personnel/officials/${o.heir.id}/handover`
  const form = {...prefilledValues((await o.hr.getJson(path)).json().form), successor: 'สมชาย ใจดี'}
  t.is((await o.hr.post(path, {...form, fromDay: '31/3/2570'})).status, 422)
  await o.give('task')
  await o.night('2027-04-01')
  t.is(await o.step(o.hr), undefined)
  t.is((await o.hr.post(path, {...form, fromDay: '1/4/2570'})).status, 303)
})

test('neither a draft order nor a secret order creates a handover task before it takes effect in the personnel file', async (t) => {
  const o = await setUpWorkHandoverOffice(t)
  const at = await o.desk.draft({...resigns, effectiveOn: '1/3/2570'})
  await o.night('2027-01-15')
  t.is(await o.step(o.hr), undefined)
  await o.deps.db.updateTable('personnelOrder').set({secret: 1}).execute()
  t.is(await o.desk.enforce(at), 303)
  await o.night('2027-02-28')
  t.is(await o.step(o.hr), undefined)
  await o.night('2027-03-01')
  t.is(await o.step(o.hr), 'arrange')
})

test('an official past retirement age can be a successor only once a later departure date is recorded', async (t) => {
  const o = await setUpWorkHandoverOffice(t)
  const {id} = await insertOfficialFromForm(o.deps, 3, o.desk.treasury, {firstName: 'ปิติ', birthDate: '5/3/2509'})
  t.is((await o.send(o.chief, {successor: 'ปิติ ใจดี'})).status, 422)
  await o.order({kind: 'retire', effectiveOn: '1/10/2570'}, {officialId: id})
  t.is((await o.send(o.chief, {successor: 'ปิติ ใจดี'})).status, 303)
})

test('a year after a handover, its memorandum shows only the number of items instead of their names', async (t) => {
  const o = await setUpWorkHandoverOffice(t)
  await o.send(o.chief, {successor})
  const paper = async () => (await o.chief.getJson(`${o.path}/print`)).text
  await o.night('2028-01-14')
  t.regex(await paper(), /thing-task/)
  await o.night('2028-01-15')
  t.regex(await paper(), /มานะ.*1 รายการ/)
  t.like(await o.deps.db.selectFrom('succession').selectAll().execute(), [
    {label: null, recordedByName: 'chief-auditor'},
  ])
  t.regex((await o.hr.get((await o.page(o.hr)).history)).text, /ลบชื่อรายการ/)
})

test('work that was not handed over remains a task after the official returns to the province', async (t) => {
  const o = await setUpWorkHandoverOffice(t)
  await o.order({kind: 'move-out'}, {otherOffice: 'สำนักงานคลังจังหวัดนครพนม'})
  await o.night('2027-03-01')
  await o.order(
    {kind: 'move-in', number: '78', effectiveOn: '1/4/2570'},
    {toUnitId: o.desk.treasury, toPositionNumber: '55'},
  )
  t.is(await o.step(o.chief), 'arrange')
  await o.night('2027-08-01')
  t.deepEqual([await o.step(o.chief), await o.step(o.hr)], ['arrange', 'arrange'])
  t.regex((await o.chief.get(o.path)).text, /ระบบจะไม่คืนบทบาทเดิมให้โดยอัตโนมัติ/)
  await o.send(o.chief, {[`way-${(await o.rows(o.chief))[0]?.key}`]: 'stay'})
  t.is(await o.step(o.chief), undefined)
})

test('the reason why a handover failed is erased after a year, without leaving a visible history event if the work was confidential', async (t) => {
  const o = await setUpWorkHandoverOffice(t, {task: {}, secret: {}})
  await o.send(o.chief, {successor, fromDay: '1/3/2570'})
  o.barred.add('task').add('secret')
  await o.night('2027-03-01')
  await o.night('2028-03-01')
  t.like(await o.deps.db.selectFrom('succession').selectAll().execute(), [{problem: null}, {problem: null}])
  t.true((await o.chief.get(o.path)).text.includes(th('succession.problem.failedLongAgo')))
  const history = await loadRecordEvents(o.deps.db, 'Succession', o.desk.official.id)
  t.is(history.filter(({type}) => type.endsWith('label-cleared')).length, 1)
})

test('a user who has lost their role gets an empty handover page until the nightly job removes their task', async (t) => {
  const o = await setUpWorkHandoverOffice(t)
  await o.order(resigns)
  t.regex((await o.chief.get(o.path)).text, /thing-task/)
  await replaceAccountRoles(o.deps, o.chief.accountId)
  t.like(await o.page(o.chief), {groups: [], done: [], print: null})
  await o.night('2027-01-16')
  t.is((await o.chief.get(o.path)).status, 404)
})

test('scheduling the handover of a responsibility is rejected at once if it would conflict with a handover that is already confirmed', async (t) => {
  const onlyOne: ResponsibilityKind['pass'] = async ({db}, {id, to}) => {
    const location = `task ${to?.officialId}`
    if (await db.selectFrom('submission').select('id').where('location', '=', location).executeTakeFirst())
      throw conflict('improvement.problem.over')
    await db.updateTable('submission').set({location}).where('id', '=', id).execute()
  }
  const o = await setUpWorkHandoverOffice(t, {task: {pass: onlyOne}})
  await o.give('task')
  await o.order({kind: 'resign'})
  const [first = '', second = ''] = (await o.rows(o.chief)).map(({key}) => rowField('way', key))
  t.is((await o.send(o.chief, {successor: 'มานะ ใจดี', [second]: 'leave'})).status, 303)
  t.is((await o.send(o.chief, {[second]: 'pass'})).status, 422)
  t.is((await o.send(o.chief, {[first]: 'leave', [second]: 'pass'})).status, 303)
})
