import test, {type ExecutionContext} from 'ava'
import {transact} from '#core'
import {provinceOfUnit} from '#modules/personnel/unit/unit.store.ts'
import {type Client, serve, testDeps} from '../../../support/app.ts'
import {consoleCaller} from '../../../support/console.ts'
import {insertOfficialFromForm, prefilledValues} from '../../../support/modules/personnel/official-form.ts'
import {treasuryOfficeName} from '../../../support/modules/personnel/personnel-file.ts'
import {insertExampleUnits} from '../../../support/modules/personnel/province.ts'
import {listHtmlValidationErrors} from '../../../support/pages/html.ts'
import {submitWithReason} from '../../../support/pages/retype.ts'
import {createTestPerson} from '../../../support/people.ts'

const list = '/personnel/certificates'

async function house(t: ExecutionContext) {
  const deps = await testDeps(t)
  const {id, units} = await insertExampleUnits(deps)
  const official = await insertOfficialFromForm(deps, 1, id(treasuryOfficeName))
  const officer = await insertOfficialFromForm(deps, 2, id(treasuryOfficeName))
  const unitId = units[0]?.id ?? ''
  await createTestPerson(deps, {roles: ['governor'], unitId, name: 'นายวิชัย ปกครองดี'})
  const client = await serve(t, deps)
  const owner = client.as((await createTestPerson(deps, {officialId: official.id})).cookie)
  const hr = client.as((await createTestPerson(deps, {roles: ['hr-officer'], unitId, officialId: officer.id})).cookie)
  const auditor = client.as((await createTestPerson(deps, {roles: ['auditor'], unitId})).cookie)
  const base = `/personnel/officials/${official.id}`
  return {deps, official, officer, owner, hr, auditor, base}
}

const waiting = async (client: Client) => (await client.getJson(list)).json().items
const formAt = async (client: Client, path: string) => prefilledValues((await client.getJson(path)).json().form)

test('a waiting request shows its purpose and date, and the reason field appears only for a refusal', async (t) => {
  const {owner, hr, base} = await house(t)
  await owner.post(`${base}/certificates`, {purpose: 'ประกอบการขอสินเชื่อ', withSalary: 'yes'})
  for (const path of ['/', base]) t.regex((await hr.get(path)).text, /ประกอบการขอสินเชื่อ.{1,80}ขอเมื่อ \d/s, path)
  const [{href}] = await waiting(hr)
  t.regex((await hr.get(href)).text, /data-shown-if="[^"]+">\s*<label[^>]*for="f-reason"/)
})

test('an official requests a salary certificate, HR issues it with a number, and its content is then frozen', async (t) => {
  const {deps, official, owner, hr, auditor, base} = await house(t)
  t.deepEqual(await listHtmlValidationErrors((await owner.get(`${base}/certificates/new`)).text), [])
  t.is((await auditor.get(`${base}/certificates/new`)).status, 403)
  const params = await owner.post(`${base}/certificates`, {purpose: 'ประกอบการขอสินเชื่อ', withSalary: 'yes'})
  t.is(params.location, `${base}/owner`)
  t.true((await hr.get('/')).text.includes(list))
  const [{href, id}] = await waiting(hr)
  const issuing = await hr.get(href)
  t.deepEqual(await listHtmlValidationErrors(issuing.text), [])
  t.true(issuing.text.includes('25,470 บาท (สองหมื่นห้าพันสี่ร้อยเจ็ดสิบบาทถ้วน)'))
  t.true(issuing.text.includes('นายวิชัย ปกครองดี'))
  t.is((await owner.get(href)).status, 403)
  const form = await formAt(hr, href)
  t.is((await hr.post(href, {...form, signer: ''})).status, 422)
  t.is((await hr.post(href, {...form, signer: 'governor.x'})).status, 422)
  t.is((await hr.post(href, {...form, outcome: 'refuse'})).status, 422)
  const issued = await hr.post(href, form)
  t.is(issued.location, `${list}/${id}/print`)
  t.is((await hr.post(href, form)).status, 409)

  const sheet = (await owner.get(`${list}/${id}/print`)).text
  t.deepEqual(await listHtmlValidationErrors(sheet), [])
  t.regex(sheet, /<div class="garuda-room"><\/div>\s*<header class="letter">/, 'room for the garuda on the paper')
  t.regex(sheet, /<p>(<br>){2}<\/p><p>\(นายวิชัย ปกครองดี\)/, 'room to sign')
  t.is((await owner.get(`${list}/${id}/print?as=word`)).status, 200)

  const paper = (await owner.getJson(`${list}/${id}/print`)).json()
  t.is(paper.number, '1/2570')
  t.is(paper.office, 'จังหวัด')
  t.deepEqual(paper.signature, ['(นายวิชัย ปกครองดี)', 'ผู้ว่าราชการจังหวัด'])
  t.regex(paper.text[0], /นายสมชาย ใจดี เป็นข้าราชการพลเรือนสามัญ ตำแหน่งนักวิชาการเงินและบัญชีชำนาญการ/)
  t.is(paper.text[1], 'หนังสือรับรองฉบับนี้ออกให้เพื่อประกอบการขอสินเชื่อ')

  await transact(deps, await consoleCaller(deps), async (tx) => {
    await tx.db.updateTable('official').set({surname: 'เปลี่ยนแล้ว', salary: 1}).where('id', '=', official.id).execute()
    tx.record({type: 'test.official.made', subject: 'Official', subjectId: official.id})
  })
  t.deepEqual((await owner.getJson(`${list}/${id}/print`)).json().text, paper.text)
  t.is((await auditor.get(`${list}/${id}/print`)).status, 404)
  t.true((await owner.get(`${base}/owner`)).text.includes('หนังสือรับรอง ที่ 1/2570'))
  for (const page of [`${base}/owner`, base, '/'])
    t.deepEqual(await listHtmlValidationErrors((await owner.get(page)).text), [])
  for (const state of ['waiting', 'issued', 'refused'])
    t.deepEqual(await listHtmlValidationErrors((await hr.get(`${list}?state=${state}`)).text), [])
})

test('after HR issues a certificate, the print page leads back to Today', async (t) => {
  const {deps, officer, owner, base} = await house(t)
  for (const purpose of ['สินเชื่อ', 'วีซ่า']) await owner.post(`${base}/certificates`, {purpose})
  const {cookie} = await createTestPerson(deps, {
    roles: ['hr-officer'],
    unitId: await provinceOfUnit(deps.db, officer.unitId),
  })
  const hr = (await serve(t, deps, {countsTasks: true})).as(cookie)
  const [first] = await waiting(hr)
  const print = (await hr.post(first.href, await formAt(hr, first.href))).location ?? ''
  const {text} = await hr.as(`${cookie}; mukda_saved=yes`).get(print)
  t.true(text.includes('<a class="btn" href="/">'))
  t.true((await hr.get(print)).text.includes(`<a class="btn" href="${list}?state`), 'a later visit leads to the list')
})

test('HR can request a certificate on an official’s behalf and reject it with a reason, but cannot issue their own', async (t) => {
  const {officer, owner, hr, base} = await house(t)
  const {location} = await hr.post(`${base}/certificates`, {})
  const without = (await hr.getJson(location ?? '')).json()
  t.notRegex(without.text.join(' '), /เดือนละ/)
  t.is(without.text.length, 1)
  await hr.post(location ?? '', {...prefilledValues(without.form), outcome: 'refuse', reason: 'ออกให้แล้วเมื่อวานนี้'})
  t.true((await owner.get('/')).text.includes('ผลการพิจารณาคำขอของท่าน'))
  t.true((await owner.get(`${base}/owner`)).text.includes('ออกให้แล้วเมื่อวานนี้'))
  t.false((await owner.get('/')).text.includes('ผลการพิจารณาคำขอของท่าน'), 'it was read')

  await hr.post(`/personnel/officials/${officer.id}/certificates`, {})
  const [own] = await waiting(hr)
  t.is(own.href, null)
  t.is((await hr.post(`${list}/${own.id}/issue`, {outcome: 'issue', version: '1'})).status, 403)
})

test('withdrawing a rejection makes the request pending again, and a revoked certificate keeps its number and is marked as cancelled', async (t) => {
  const {owner, hr, base} = await house(t)
  await owner.post(`${base}/certificates`)
  const [{href, id}] = await waiting(hr)
  const withdrawal = `${list}/${id}/withdrawal`
  t.is(await submitWithReason(hr, withdrawal), 409)
  t.is(await submitWithReason(hr, href, {outcome: 'refuse'}), 303)
  t.is(await submitWithReason(owner, withdrawal), 403)
  t.is(await submitWithReason(hr, withdrawal), 303)
  t.is(await submitWithReason(hr, href), 303)
  t.true((await hr.get(`${list}?state=issued`)).text.includes(withdrawal))
  t.is(await submitWithReason(hr, withdrawal), 303)
  t.is((await owner.getJson(`${list}/${id}/print`)).json().number, '1/2570 (ยกเลิกแล้ว)')
})
