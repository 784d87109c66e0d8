import test, {type ExecutionContext} from 'ava'
import * as fc from 'fast-check'
import type {Deps} from '#core'
import {newId} from '#lib'
import {loadLatestUnitState, loadUnitRenameDates} from '#modules/personnel/unit/unit.store.ts'
import {archiveEarlierDocuments} from '#services/documents/archive-earlier.ts'
import type {JobRun} from '#services/jobs'
import {type Client, serve, testDeps} from '../../../../support/app.ts'
import {consoleCaller} from '../../../../support/console.ts'
import {insertOfficialFromForm} from '../../../../support/modules/personnel/official-form.ts'
import {treasuryOfficeName} from '../../../../support/modules/personnel/personnel-file.ts'
import {insertExampleUnits} from '../../../../support/modules/personnel/province.ts'
import {createTestPerson} from '../../../../support/people.ts'
import {getPropertyTestRunCount} from '../../../../support/property-runs.ts'

const sheetOf = (html: string) => /<main[\s\S]*<\/main>/.exec(html)?.[0] ?? ''

/** Sets up an issued provincial order that concerns two officials. */
async function issued(t: ExecutionContext) {
  const deps = await testDeps(t)
  const {id, units} = await insertExampleUnits(deps)
  const home = {unitId: units[0]?.provinceId ?? ''}
  const nobody = await serve(t, deps)
  const as = async (role: 'hr-head' | 'governor' | 'deputy-governor') =>
    nobody.as((await createTestPerson(deps, {roles: [role], ...home})).cookie)
  const hr = await as('hr-head')
  const governor = await as('governor')
  const deputy = await as('deputy-governor')
  const officials = [
    await insertOfficialFromForm(deps, 1, id(treasuryOfficeName)),
    await insertOfficialFromForm(deps, 2, id(treasuryOfficeName)),
  ]
  const heading = {kind: 'salary', subject: 'เลื่อนเงินเดือน', effectiveOn: '1/2/2570'}
  const {location: order = ''} = await hr.post('/personnel/orders', heading)
  for (const official of officials)
    t.is(
      (await hr.post(`${order}/lines`, {officialId: official.id, toSalary: '41,230', unusualConfirmed: 'yes'})).status,
      303,
    )
  const {location: paper} = await hr.post(`${order}/proposal`, {route: 'governor'})
  t.is((await governor.post(`${paper}/signature`, {outcome: 'approve', version: '1'})).status, 303)
  const {version} = await deps.db.selectFrom('personnelOrder').select('version').executeTakeFirstOrThrow()
  const numbered = {manner: 'next', signedByName: 'นายก', signedByPost: 'ผู้ว่าราชการจังหวัด', version: String(version)}
  const early = await hr.post(`${order}/issue`, {...numbered, orderedOn: '8/1/2570'})
  t.is(early.status, 422)
  t.regex(early.text, /อยู่ก่อนวันที่ได้รับอนุมัติ \(15 มกราคม/)
  t.is((await hr.post(`${order}/issue`, {...numbered, orderedOn: '15/1/2570'})).status, 303)
  return {deps, hr, governor, deputy, officials, print: `${order}/print`, unitId: id(treasuryOfficeName)}
}

type Made = {deps: Deps; officialId: string; unitId: string}

/** Changes that can be made to officials, units and the order's record after the order is issued. */
const changes = {
  'another surname': ({deps, officialId}: Made, word: string) =>
    deps.db.updateTable('official').set({surname: word}).where('id', '=', officialId).execute(),
  'another name of the office': ({deps, unitId}: Made, word: string) =>
    deps.db.updateTable('unit').set({name: word}).where('id', '=', unitId).execute(),
  'another post': ({deps, officialId}: Made, word: string) =>
    deps.db.updateTable('officialPosting').set({positionTitle: word}).where('officialId', '=', officialId).execute(),
  'another salary': ({deps, officialId}: Made, word: string) =>
    deps.db.updateTable('officialSalary').set({salary: word.length}).where('officialId', '=', officialId).execute(),
  'another title of the order': ({deps}: Made, word: string) =>
    deps.db.updateTable('personnelOrder').set({subject: word}).execute(),
}

test('an issued order’s text is unaffected by later changes, and a changed name is noted beside it', async (t) => {
  const {deps, hr, officials, print, unitId} = await issued(t)
  const officialId = officials[0]?.id ?? ''
  const before = sheetOf((await hr.get(print)).text)
  t.regex(before, /นายสมชาย ใจดี/)
  t.regex(before, /41,230/)
  const story = fc.array(fc.tuple(fc.constantFrom(...Object.keys(changes)), fc.constantFrom('รักไทย', 'กล้าหาญ')), {
    maxLength: 4,
  })
  const holds = fc.property(story, async (told) => {
    for (const [name, word] of told) await changes[name as keyof typeof changes]({deps, officialId, unitId}, word)
    t.is(sheetOf((await hr.get(print)).text), before)
  })
  await fc.assert(holds, {numRuns: getPropertyTestRunCount(40), seed: 24})
  await changes['another surname']({deps, officialId, unitId}, 'รักไทย')
  const page = (await hr.get(print)).text
  t.regex(page, /<aside class="sheet-notes"[\s\S]*นายสมชาย ใจดี ปัจจุบันชื่อ นายสมชาย รักไทย/)
  t.is((await hr.getJson(print)).json().annex.items[0].name, 'นายสมชาย ใจดี')
  t.is((await hr.get(`${print}?as=word`)).status, 200)
})

test('an archived order hides salaries from readers who may not see them', async (t) => {
  const {hr, deputy, print} = await issued(t)
  const read = async (reader: Client) => [(await reader.get(print)).text, (await reader.getJson(print)).text]
  for (const text of await read(hr)) t.true(text.includes('41,230'))
  for (const text of await read(deputy)) {
    t.false(text.includes('41,230'))
    t.true(text.includes('ไม่แสดง'))
    // biome-ignore lint/suspicious/noControlCharactersInRegex: they mark what is withheld
    t.notRegex(text, /[\u0001-\u0003]|\\u000[123]/)
  }
})

test('an order issued before archiving existed is archived once, and marked as a copy made afterwards', async (t) => {
  const {deps, hr, print} = await issued(t)
  const text = sheetOf((await hr.get(print)).text)
  const before = {...deps, modules: deps.modules}
  const row = await deps.db.selectFrom('issuedPaper').selectAll().executeTakeFirstOrThrow()
  t.is(row.afterwards, 0)
  // Adds a second order, whose document was never archived.
  const order = await deps.db.selectFrom('personnelOrder').selectAll().executeTakeFirstOrThrow()
  const earlier = {...order, id: `${order.id.slice(0, -3)}AAA`, number: '77', subject: 'คำสั่งเดิม'}
  await deps.db.insertInto('personnelOrder').values(earlier).execute()
  const run = {id: order.id, caller: await consoleCaller(deps), signal: new AbortController().signal} as JobRun
  t.deepEqual(await archiveEarlierDocuments(before, run), {kept: 1})
  t.deepEqual(await archiveEarlierDocuments(before, run), {kept: 0})
  t.is(sheetOf((await hr.get(print)).text), text)
  const page = (await hr.get(`/personnel/orders/${earlier.id}/print`)).text
  t.regex(page, /จัดทำสำเนานี้ขึ้นในภายหลัง โดยใช้ข้อมูล ณ วันที่ออกเอกสาร/)
  t.regex(page, /คำสั่งเดิม/)
})

test('a note beside an archived order states when an official or unit was renamed', async (t) => {
  const {deps, hr, officials, print, unitId} = await issued(t)
  const change = {
    formerTitle: 'นาย',
    formerFirstName: 'สมชาย',
    formerSurname: 'ใจดี',
    newTitle: 'นาย',
    newFirstName: 'สมชาย',
    newSurname: 'รักไทย',
    nameCause: 'choice',
    validFrom: '10/1/2570',
  }
  t.is((await hr.post(`/personnel/officials/${officials[0]?.id}/entries/name`, change)).status, 303)
  t.regex((await hr.get(print)).text, /นายสมชาย ใจดี เปลี่ยนชื่อเป็น นายสมชาย รักไทย เมื่อ 10 มกราคม พ\.ศ\. 2570/)
  const state = await loadLatestUnitState(deps.db, unitId)
  const named = (name: string, validFrom: string) =>
    deps.db
      .insertInto('unitState')
      .values({...state, id: newId(), name, validFrom})
      .execute()
  await named('สำนักงานใหม่', '2027-01-05')
  await named('สำนักงานในอนาคต', '2027-09-01')
  t.deepEqual(await loadUnitRenameDates(deps.db, [unitId], '2027-01-15'), new Map([[unitId, '2027-01-05']]))
})
