import test, {type ExecutionContext} from 'ava'
import {runJobs} from '#services/jobs'
import type {Client} from '../../../../support/client.ts'
import {setUpPersonnelOrderOffice} from '../../../../support/modules/personnel/hr-desk.ts'
import {insertOfficialFromForm} from '../../../../support/modules/personnel/official-form.ts'
import {fetchPrintedDocumentText} from '../../../../support/services/wording.ts'

type Link = {label: string; href: string}

async function setUp(t: ExecutionContext) {
  const office = await setUpPersonnelOrderOffice(t)
  const {deps, hr, page, send} = office
  const governor = await office.as({roles: ['governor'], name: 'นายวิชัย ปกครองดี'})
  const deputy = await office.as({roles: ['deputy-governor']})
  async function issue(at: string) {
    const {location, status} = await hr.post(`${at}/proposal`, {route: 'governor'})
    t.is(status, 303)
    t.is((await governor.post(`${location}/signature`, {outcome: 'approve', version: '1'})).status, 303)
    t.is((await send(`${at}/issue`, {})).status, 303)
    await runJobs(deps)
    return at
  }
  async function draft(officialIds: string[], more = {}) {
    const heading = {kind: 'salary', subject: 'ปรับเงินเดือน', effectiveOn: '10/1/2570', ...more}
    const at = (await hr.post('/personnel/orders', heading)).location?.split('?')[0] ?? ''
    for (const officialId of officialIds)
      t.is((await hr.post(`${at}/lines`, {officialId, toSalary: '26000', unusualConfirmed: 'yes'})).status, 303)
    return at
  }
  /** Follows an order's button, and saves the form with its proposed values. */
  async function draftUndoing(at: string, kind: 'correct' | 'cancel', typed = {}) {
    const {href} = (await page(at)).undo.find((link: Link) => link.href.includes(`kind=${kind}`))
    const {status, location, text} = await send(href, {effectiveOn: '10/1/2570', copyOriginal: 'yes', ...typed})
    t.is(status, 303, text)
    return location?.split('?')[0] ?? ''
  }
  /** Lists the places that connect the cancelling order with the official, for this reader. */
  async function listPlaces(client: Client, cancellation: string) {
    const {id, firstName} = office.official
    const listed = async (query: string) =>
      (await client.getJson(`/personnel/orders${query}`)).json().items.find(({href}: Link) => href === cancellation)
    const row = await listed('')
    const places = {
      page: (await client.get(cancellation)).text.includes(firstName),
      names: row?.names?.includes(firstName),
      count: row?.people > 0,
      search: await listed(`?q=${encodeURIComponent(firstName)}`),
      filter: await listed(`?official=${id}`),
      file: (await client.get(`/personnel/officials/${id}`)).text.includes(cancellation),
    }
    return Object.entries(places).flatMap(([name, isFound]) => (isFound ? name : []))
  }
  return {...office, governor, deputy, issue, draft, draftUndoing, listPlaces}
}

const everywhere = ['page', 'names', 'count', 'search', 'filter', 'file']

test('an order’s page offers HR only the ways in which the order can still be undone', async (t) => {
  const {hr, governor, official, page, draft, issue, draftUndoing, inForce} = await setUp(t)
  const offers = async (at: string, client = hr) => (await client.getJson(at)).json().undo.map(({label}: Link) => label)
  const original = await draft([official.id])
  t.deepEqual(await offers(original), [])
  await issue(original)
  t.deepEqual(await offers(original), ['ร่างคำสั่งแก้ไข', 'ร่างคำสั่งยกเลิก'])
  t.deepEqual(await offers(original, governor), [])
  const correction = await issue(await draftUndoing(original, 'correct'))
  t.like(await page(correction), {title: 'แก้ไขคำสั่งจังหวัดมุกดาหาร ที่ 1/2570 (2/2570)', total: 1})
  t.deepEqual(await offers(original), [])
  t.deepEqual(await offers(correction), ['ร่างคำสั่งยกเลิก'])
  t.deepEqual(await offers(await issue(await draftUndoing(correction, 'cancel'))), [])
  const recorded = await inForce({kind: 'resign', effectiveOn: '1/3/2570'})
  t.deepEqual(await offers(recorded), ['บันทึกคำสั่งแก้ไข', 'บันทึกคำสั่งยกเลิก'])
  t.regex((await page(recorded)).undo[1].href, /recorded\/new\?kind=cancel/)
})

test('the form offers the chosen order even if it is older than the orders in its list', async (t) => {
  const {deps, hr, official, page, draft, issue} = await setUp(t)
  const original = await issue(await draft([official.id]))
  const row = await deps.db.selectFrom('personnelOrder').selectAll().executeTakeFirstOrThrow()
  for (let at = 0; at < 200; at++)
    await deps.db
      .insertInto('personnelOrder')
      .values({...row, id: `7${String(at).padStart(25, '0')}`, number: `${at + 2}`})
      .execute()
  t.false((await hr.get('/personnel/orders/new')).text.includes(row.id))
  t.regex((await hr.get((await page(original)).undo[1].href)).text, new RegExp(`value="${row.id}" selected`))
})

test('a cancelling order and a correcting order name their person, and appear in that person’s file', async (t) => {
  const {hr, deputy, official, draft, issue, draftUndoing, listPlaces} = await setUp(t)
  const correction = await issue(await draftUndoing(await issue(await draft([official.id])), 'correct'))
  const cancellation = await issue(await draftUndoing(correction, 'cancel'))
  for (const order of [correction, cancellation]) {
    t.true((await fetchPrintedDocumentText(hr, `${order}/print`)).includes(official.firstName))
    for (const reader of [hr, deputy]) t.deepEqual(await listPlaces(reader, order), everywhere)
  }
})

test('the cancellation of an order about several people lists them in an annex, without their pay', async (t) => {
  const {deps, hr, treasury, official, draft, issue, draftUndoing} = await setUp(t)
  const people = [official]
  for (const [at, firstName] of ['มานี', 'ปิติ', 'ชูใจ'].entries())
    people.push(await insertOfficialFromForm(deps, at + 2, treasury, {firstName, positionNumber: `30${at}`}))
  const cancellation = await draftUndoing(await issue(await draft(people.map(({id}) => id))), 'cancel')
  const text = await fetchPrintedDocumentText(hr, `${cancellation}/print`)
  t.regex(text, /จำนวน 4 ราย ดังบัญชีรายละเอียดแนบท้าย.*สมชาย.*มานี.*ปิติ.*ชูใจ/s)
  t.notRegex(text, /บาท/)
  t.regex((await hr.getJson('/personnel/orders')).json().items[0].names, /ปิติ.* และอีก 1 ราย$/)
})

test('a cancellation that was submitted without its people is issued without them', async (t) => {
  const {deps, hr, governor, official, draft, issue, draftUndoing, send} = await setUp(t)
  const cancellation = await draftUndoing(await issue(await draft([official.id])), 'cancel')
  const {location} = await hr.post(`${cancellation}/proposal`, {route: 'governor'})
  const namesPerson = async () =>
    (await fetchPrintedDocumentText(hr, `${cancellation}/print`)).includes(official.firstName)
  t.true(await namesPerson())
  const request = await deps.db.selectFrom('decision').selectAll().where('state', '=', 'open').executeTakeFirstOrThrow()
  const {namesCancelled: _, ...names} = JSON.parse(request.names ?? '{}')
  await deps.db
    .updateTable('decision')
    .set({facts: null, names: JSON.stringify(names)})
    .where('id', '=', request.id)
    .execute()
  t.is((await governor.post(`${location}/signature`, {outcome: 'approve', version: '1'})).status, 303)
  t.is((await send(`${cancellation}/issue`, {})).status, 303)
  t.false(await namesPerson())
})

test('a pending cancellation is outdated when the position of a person whom it names is corrected', async (t) => {
  const {deps, hr, page, draft, inForce} = await setUp(t)
  const recorded = await inForce({kind: 'resign', effectiveOn: '1/3/2570'})
  const cancellation = await draft([], {kind: 'cancel', correctsOrderId: recorded.slice(-26)})
  const request = (await hr.post(`${cancellation}/proposal`, {route: 'governor'})).location ?? ''
  t.is((await page(request)).differences, null)
  await deps.db.updateTable('officialPosting').set({positionTitle: 'นิติกร'}).execute()
  t.regex((await page(request)).differences.items.join(), /→ นิติกร/)
})

test('the cancellation of a secret order is secret, and an open one from an earlier release hides its people', async (t) => {
  const {deps, hr, governor, deputy, official, draft, issue, draftUndoing, listPlaces} = await setUp(t)
  const original = await issue(await draft([official.id], {secret: 'yes'}))
  const cancellation = await draftUndoing(original, 'cancel', {secret: ''})
  const stored = deps.db.selectFrom('personnelOrder').select('secret').where('kind', '=', 'cancel')
  t.deepEqual(await stored.execute(), [{secret: 1}])
  await deps.db.updateTable('personnelOrder').set({secret: 0}).where('kind', '=', 'cancel').execute()
  await issue(cancellation)
  t.false((await fetchPrintedDocumentText(deputy, `${cancellation}/print`)).includes(official.firstName))
  t.deepEqual(await listPlaces(deputy, cancellation), [])
  for (const reader of [hr, governor]) t.deepEqual(await listPlaces(reader, cancellation), everywhere)
})
