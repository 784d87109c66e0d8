import test from 'ava'
import {runJobs} from '#services/jobs'
import type {Client} from '../../../support/app.ts'
import {listInvalidFields, setUpComplaintCaseOffice} from '../../../support/modules/integrity/dockets.ts'
import {
  type DocketPage,
  findDocketFormUrl,
  findDocketPeoplePanel,
  scheduleDocketGuardJob,
  setCurrentDay,
} from '../../../support/modules/integrity/secrecy.ts'

const reason = {reason: 'ตามบันทึกของกลุ่มงาน'}
const statusOf = async (who: Client, path: string) => (await who.get(path)).status

test('an accused can be added to a case whether or not they are in the personnel register, but cannot be added twice', async (t) => {
  const {docket, officer, accused} = await setUpComplaintCaseOffice(t)
  const {address: pagePath, page} = await docket({}, [])
  const add = (path: string, fields: object) => officer.postJson(`${pagePath}/accused/${path}`, fields)
  t.deepEqual(listInvalidFields(await add('new', {official: 'ไม่มี คนนี้'})), ['official'])
  t.is((await add('new', {official: accused.name})).status, 200)
  t.deepEqual(listInvalidFields(await add('new', {official: accused.name})), ['official'])
  t.deepEqual(listInvalidFields(await add('outside', {name: 'สมปอง', rank: 'สูงมาก'})), ['post', 'rank', 'name'])
  const outside = {name: 'นายสมปอง ต่างถิ่น', post: 'วิศวกร', rank: 'วิชาการ ชำนาญการ', ministry: 'กระทรวงคมนาคม'}
  t.is((await add('outside', outside)).status, 200)
  t.like((await page()).accused, [{name: accused.name}, {name: outside.name, post: 'วิศวกร'}])
})

test('every form of the docket’s people panel opens in both languages, and only for permitted users', async (t) => {
  const {docket, head, officer, colleague} = await setUpComplaintCaseOffice(t)
  await colleague('สอง รับเรื่อง', ['hr-officer'])
  const {address, page} = await docket({what: 'นายชาติ สำนักดี รู้เห็น'})
  const links = async (who: Client) =>
    [...JSON.stringify(await page(who)).matchAll(/"form":"\w+","label":"[^"]+","href":"([^"]+)"/g)].map(
      ([, href]) => href ?? '',
    )
  const ofHead = await links(head)
  const ofOfficer = await links(officer)
  t.deepEqual([ofHead.length, ofOfficer.length], [12, 6])
  for (const href of [address, ...ofHead]) {
    for (const lang of ['en', 'th']) t.is(await statusOf(head, `${href}?lang=${lang}`), 200, href)
    if (href === address || ofOfficer.includes(href)) continue
    t.deepEqual([await statusOf(officer, href), (await officer.postJson(href, reason)).status], [403, 403], href)
  }
})

test('a person accused by mistake can be removed, and stays excluded until the case manager lifts the exclusion', async (t) => {
  const {docket, head, chief, officer, accused} = await setUpComplaintCaseOffice(t)
  const {address: path, page, write, accusedIds} = await docket({}, [head, accused])
  await write({kind: 'manifest', details: {ground: 'confession'}, isProposed: true}, accusedIds[1])
  const remove = (at: number) => officer.postJson(`${path}/accused/${accusedIds[at]}/removal`, reason)
  t.deepEqual([(await remove(1)).status, (await remove(0)).status, await statusOf(head, path)], [409, 200, 404])
  const lifted = await chief.post(findDocketFormUrl(await page(chief), 'lifting'), reason)
  t.deepEqual([lifted.location, await statusOf(head, path), await statusOf(chief, path)], ['/', 200, 404])
})

test('an accused person’s ban on reading their own case cannot be lifted', async (t) => {
  const {docket, head, deps} = await setUpComplaintCaseOffice(t)
  const {address: path} = await docket()
  const {id} = await deps.db.selectFrom('docketBar').select('id').executeTakeFirstOrThrow()
  t.is((await head.postJson(`${path}/bars/${id}/lifting`, reason)).status, 409)
})

test('an officer can be assigned unless the docket concerns them, and loses access when the assignment ends', async (t) => {
  const {docket, head, officer, colleague, accused} = await setUpComplaintCaseOffice(t)
  const second = await colleague('สอง รับเรื่อง', ['hr-officer'])
  const named = await colleague('สาม รู้เห็น', ['hr-officer'])
  const {address: path, page} = await docket({witnesses: 'สาม รู้เห็น'})
  const assign = (fields: object) => head.postJson(`${path}/duties/new`, fields)
  for (const account of ['', named.accountId, officer.accountId])
    t.deepEqual(listInvalidFields(await assign({account})), ['account'])
  t.deepEqual(listInvalidFields(await assign({official: accused.name})), ['official'])
  await assign({account: second.accountId})
  await head.postJson(findDocketFormUrl(await page(), 'ending'), reason)
  t.deepEqual([await statusOf(second, path), await statusOf(officer, path)], [200, 404])
})

test('an authorised reader has read-only access until their end date', async (t) => {
  const office = await setUpComplaintCaseOffice(t)
  const {docket, head, colleague, deps} = office
  const auditor = await colleague('ตรวจ ภายใน', ['auditor'])
  const {address: path, send, page} = await docket()
  const admit = (fields: object) => head.postJson(`${path}/readers/new`, {account: auditor.accountId, ...fields})
  for (const untilOn of ['14/1/2570', '16/1/2571'])
    t.deepEqual(listInvalidFields(await admit({untilOn})), ['letter', 'untilOn'])
  await admit({letter: '12/2570', untilOn: '15/1/2570'})
  t.deepEqual([await statusOf(auditor, path), (await send('note', {words: 'อ่านแล้ว'}, auditor)).status], [200, 403])
  await head.postJson(`${(await docket()).address}/readers/new`, {
    account: auditor.accountId,
    letter: '13',
    untilOn: '1/2/2570',
  })
  setCurrentDay(deps, '2027-01-16')
  t.is(await statusOf(auditor, path), 404, 'before any job has run')
  t.is(findDocketPeoplePanel(await page()).duties.length, 1)
  await scheduleDocketGuardJob(deps)
  await runJobs(deps)
  t.like((await page()).history[0], {what: 'พ้นจากหน้าที่ในเรื่องร้องเรียน'})
})

test('a user who recuses or excludes themselves is redirected and loses access', async (t) => {
  const {docket, head, chief, officer} = await setUpComplaintCaseOffice(t)
  const one = await docket()
  const other = await docket()
  t.is((await officer.post(`${one.address}/recusal`, reason)).location, '/')
  t.is((await head.postJson(`${other.address}/accused/new`, {official: head.name})).status, 200)
  t.deepEqual(
    [await statusOf(officer, one.address), await statusOf(head, other.address), await statusOf(chief, other.address)],
    [404, 404, 200],
  )
  t.like(findDocketPeoplePanel(await one.page()), {duties: [], bars: [{name: officer.name, why: 'recused'}]})
})

test('the last possible case manager cannot recuse themselves', async (t) => {
  const {docket, head, chief, governor, officer} = await setUpComplaintCaseOffice(t)
  const {address: path} = await docket({}, [head, chief])
  await governor.postJson(`${path}/bars/new`, {account: officer.accountId, why: 'named', ...reason})
  t.is(await statusOf(officer, path), 404)
  t.is((await governor.postJson(`${path}/recusal`, reason)).status, 409)
})

test('the case manager can recall a document whose submitter has recused themselves', async (t) => {
  const {docket, head, officer} = await setUpComplaintCaseOffice(t)
  const {address: path, put, send, page} = await docket()
  await put('screened', {end: 'ours', proposedOn: '2026-10-02'})
  await send('grounds-decided', {grounds: 'none', words: 'ไม่พบหลักฐาน'})
  await officer.postJson(`${path}/recusal`, reason)
  t.is((await head.postJson(`${(await page()).waiting[0].decision}/recall`, {...reason, version: 1})).status, 200)
  t.deepEqual((await page()).waiting, [])
})

test('correcting the subject and category requires a reason, and a stale correction gets a conflict', async (t) => {
  const {docket, officer, head} = await setUpComplaintCaseOffice(t)
  const {address: path, page} = await docket()
  const {version} = (await officer.getJson(`${path}/correction`)).json().form
  const correct = (who: Client, fields: object) => who.postJson(`${path}/correction`, {version, ...fields})
  t.deepEqual(listInvalidFields(await correct(officer, {title: 'เรียกรับเงินจากผู้รับจ้าง', category: 'corruption'})), [
    'reason',
    'title',
  ])
  t.is((await correct(officer, {title: 'เบิกจ่ายล่าช้า', category: 'duty', ...reason})).status, 200)
  t.is((await correct(head, {title: 'อื่น', category: 'duty', ...reason})).status, 409)
  t.like(await page(), {lead: 'เบิกจ่ายล่าช้า', steps: [{words: reason.reason, facts: [{value: 'เรียกรับเงินจากผู้รับจ้าง'}]}]})
})

test('a person whom the complainant names later loses access to the case, but a person whom a witness names only causes a warning', async (t) => {
  const {docket, head, chief, governor} = await setUpComplaintCaseOffice(t)
  const {address, page, write} = await docket()
  await write({kind: 'statement', details: {of: 'witness'}, words: `เห็น${governor.name}อยู่ด้วย`})
  t.regex(findDocketPeoplePanel((await page()) as DocketPage).mentioned ?? '', /เกรียง เมืองมั่น/)
  await write({kind: 'added', details: {}, words: `${head.name} ช่วยปกปิด`})
  t.deepEqual([await statusOf(head, address), await statusOf(chief, address)], [404, 200])
})

test('an authorised reader cannot open the forms that withdraw or number a step', async (t) => {
  const {docket, head, colleague, deps} = await setUpComplaintCaseOffice(t)
  const auditor = await colleague('ตรวจ ภายใน', ['auditor'])
  const {id, address: path, send} = await docket()
  await send('note', {words: 'บันทึก'})
  await head.postJson(`${path}/readers/new`, {account: auditor.accountId, letter: '12/2570', untilOn: '15/1/2570'})
  const step = await deps.db.selectFrom('docketStep').select('id').where('docketId', '=', id).executeTakeFirstOrThrow()
  for (const form of ['withdrawal', 'number']) {
    const page = `${path}/steps/${step.id}/${form}`
    t.deepEqual([await statusOf(head, page), await statusOf(auditor, page)], [200, 403], form)
  }
})
