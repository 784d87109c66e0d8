// Tests the disposal of records that concern one person and are deleted entirely.

import test, {type ExecutionContext} from 'ava'
import {runComplianceCheck} from '#modules/compliance'
import {openDutyYear} from '#modules/duties'
import {dutyPath} from '#modules/duties/duty.ts'
import {generateLivePage} from '#modules/duties/evidence/live.ts'
import {draftOrderFromExternalOriginal} from '#modules/personnel/order/draft/draft.actions.ts'
import {applyOrder} from '#modules/personnel/order/effect/effect.actions.ts'
import {addOrderLine} from '#modules/personnel/order/line/line.actions.ts'
import {putRecordedOrderInForce} from '#modules/personnel/order/order.actions.ts'
import {runJobs} from '#services/jobs'
import {addDays, addYears, bangkokDay} from '#thai'
import {type Client, testDeps} from '../../support/app.ts'
import {onceOf} from '../../support/database.ts'
import {setUpComplaintCaseOffice} from '../../support/modules/integrity/dockets.ts'
import {orderHeadingInput, orderLineInput} from '../../support/modules/personnel/orders.ts'
import {createHrRecordDisposalActions} from '../../support/modules/privacy/destroying.ts'
import {privacyRootPath} from '../../support/modules/privacy/disposals.ts'
import {findReferencingTables, findRowsContaining, findTablesContaining} from '../../support/modules/privacy/remains.ts'
import {listHtmlValidationErrors} from '../../support/pages/html.ts'
import {submitWithReason} from '../../support/pages/retype.ts'
import {createTestPerson} from '../../support/people.ts'
import {sampleFileBytes} from '../../support/services/files.ts'

const word = 'ควายเผือก'
const other = 'ช้างเผือก'
const runOut = '2037-01-16'
const idOf = (address: string) => address.slice(-26)

async function office(t: ExecutionContext) {
  const made = await setUpComplaintCaseOffice(t)
  const {deps, head, chief, province, colleague} = made
  const lists = createHrRecordDisposalActions(t, deps, made)
  const who = await colleague('ซื่อ ตรงดี')
  const dpo = await colleague('คุ้ม ครองดี', ['privacy-officer'])
  async function send(by: Client, path: string, fields: Record<string, string> = {}) {
    const {status, location, text} = await by.post(path, fields)
    t.is(status, 303, text)
    return location ?? ''
  }

  /**
   * Asserts that exactly the records `ids` are eligible for disposal. Then checks two legal holds: one on the first
   * record excludes only that record, and one on the official excludes them all.
   */
  async function offers(kind: string, ids: string[]) {
    t.deepEqual(await lists.offered(kind), ids)
    const record = await lists.hold(head, 'record', {kind, reference: ids[0]?.slice(-8).toLowerCase() ?? ''})
    t.deepEqual(await lists.offered(kind), ids.slice(1))
    await record.release()
    const person = await lists.hold(dpo, 'person', {person: 'ซื่อ ตรงดี'})
    t.deepEqual(await lists.offered(kind), [])
    await person.release()
  }

  /**
   * Destroys the expired records of `kind`. Asserts that their text is gone, that other records are unchanged, and that
   * only HR sees the disposal notice.
   */
  async function goes(kind: string) {
    const neighbour = async () =>
      (await findRowsContaining(deps, other)).filter((row) => !row.startsWith('rule_result'))
    const before = await neighbour()
    t.true(before.length > 0 && (await findTablesContaining(deps, word)).length > 0)
    for (const path of await lists.destroyed(kind)) {
      const {text} = await head.get(path)
      t.regex(text, /ถูกทำลายตามบัญชีที่ได้รับอนุมัติ/)
      t.notRegex(text, /ตรงดี/)
      t.deepEqual(await listHtmlValidationErrors(text), [])
      for (const reader of [who, chief]) t.is((await reader.get(path)).status, 404)
      const left = (await findTablesContaining(deps, idOf(path))).filter(
        (table) => !['event', 'legal_hold'].includes(table),
      )
      t.deepEqual(left, ['deleted_record', 'disposal_line'])
    }
    t.deepEqual([await findTablesContaining(deps, word), await neighbour()], [[], before])
  }
  const live = async (page: string, fiscalYear = 2570) =>
    JSON.stringify(await generateLivePage(deps, deps.db, province, {page, fiscalYear}))
  return {...made, ...lists, who, send, offers, goes, live}
}

const gift = (text: string) => ({
  ...{what1: text, value1: '500', giver: text, giverIs: 'other', giverAddress: text, occasion: text},
  ...{receivedOn: '1/1/2570', receiver: text, relation: text},
})

test('a closed gift declaration is destroyed with its attachment and rule results, but still counts in its year’s report', async (t) => {
  const {deps, who, governor, send, on, offered, offers, goes, live} = await office(t)
  const file = {field: 'files', name: `${word}.png`, bytes: sampleFileBytes.png}
  const path = (await who.upload('/integrity/gifts/new', gift(word), file)).location ?? ''
  const waiting = await send(who, '/integrity/gifts/new', gift(other))
  await runJobs(deps)
  await runComplianceCheck(deps, {asOf: '2027-01-20'})
  for (const each of [path, waiting]) await send(governor, `${each}/decision`, {ruling: 'returned', version: '1'})
  on('2027-01-25')
  await send(who, `${path}/settlement`, {
    outcome: 'returned',
    settledOn: '20/1/2570',
    settledWords: word,
    version: '2',
  })
  await runJobs(deps)
  t.true((await findTablesContaining(deps, word)).includes('rule_result'))
  on('2037-01-20')
  t.deepEqual(await offered('gift'), [])
  on('2037-01-21')
  await offers('gift', [idOf(path)])
  await goes('gift')
  t.deepEqual(await deps.db.selectFrom('fileChunk').selectAll().execute(), [])
  t.regex(await live('gift-report'), /ของกำนัล 2 ครั้ง.*ถูกทำลาย.* 1 ฉบับ/)
})

test('a withdrawn gift declaration’s retention period counts from its withdrawal, and no yearly report counts it', async (t) => {
  const {deps, who, send, on, offered, goes, live} = await office(t)
  const today = bangkokDay(deps.clock.now())
  on(addDays(today, -30))
  const report = (text: string) => send(who, '/integrity/gifts/new', {...gift(text), receivedOn: '1/1/2565'})
  await send(who, `${await report(word)}/withdrawal`, {reason: word, version: '1'})
  await report(other)
  on(addYears(today, 10))
  t.deepEqual(await offered('gift'), [])
  on(addDays(addYears(today, 10), 2))
  await goes('gift')
  t.regex(await live('gift-report', 2565), /ของกำนัล 1 ครั้ง.*อยู่ระหว่างดำเนินการ/)
})

async function interestOffice(t: ExecutionContext) {
  const made = await office(t)
  const {deps, who, send} = made
  const page = `/integrity/interests/officials/${who.officialId}`
  async function declared(party: string, text: string, ends = true) {
    await send(who, `${page}/new`, {nature: 'job', heldBy: 'self', party, words: text})
    const {id} = await deps.db.selectFrom('interest').select('id').orderBy('id', 'desc').executeTakeFirstOrThrow()
    if (ends) await send(who, `/integrity/interests/${id}/end`, {givenUpOn: '1/1/2570', reason: text, version: '1'})
    return id
  }
  return {...made, page, declared}
}

test('destroying an ended conflict-of-interest declaration also erases it from the change history of the official’s declarations', async (t) => {
  const {head, who, page, declared, on, offered, offers, goes} = await interestOffice(t)
  await declared('ร้านโขง', other, false)
  const ids = [await declared('ร้านโขง', word), await declared(word, word), await declared(word, word)]
  on('2037-01-15')
  t.deepEqual(await offered('interest'), [])
  on(runOut)
  t.regex((await head.get(`/integrity/interests/officials/${ids[0]}`)).text, /ตรงดี/)
  await offers('interest', ids)
  await goes('interest')
  t.regex((await who.get(page)).text, /ทำลายข้อมูลตามบัญชีขอทำลายที่ได้รับอนุมัติ/)
})

test('a declared interest under legal hold keeps the reason why it ended when a similar declaration is destroyed', async (t) => {
  const {deps, head, declared, on, hold, destroyed} = await interestOffice(t)
  const held = await declared('ร้านโขง', other)
  await declared('ร้านโขง', word)
  const before = await findRowsContaining(deps, other)
  on(runOut)
  await hold(head, 'record', {kind: 'interest', reference: held.slice(-8)})
  await destroyed('interest')
  t.deepEqual(await findRowsContaining(deps, other), before)
})

test('a declared interest is not offered for disposal if the official affirmed it on taking a position designated by the anti-corruption commission', async (t) => {
  const {deps, who, province, bySystem, send, declared, on, offered} = await interestOffice(t)
  await bySystem(async (tx) => {
    const id = await draftOrderFromExternalOriginal(tx, deps, province, orderHeadingInput({kind: 'promote'}))
    const director = {toPositionTitle: 'ผู้อำนวยการกอง', toPositionType: 'อำนวยการ', toPositionLevel: 'ต้น'} as const
    await addOrderLine(tx, id, orderLineInput(who.officialId, director))
    await putRecordedOrderInForce(tx, deps, id, {version: 1})
    await applyOrder(tx, id)
  })
  await declared(word, word)
  on('2038-01-01')
  t.deepEqual(await offered('interest'), [])
  on('2027-01-15')
  const {id} = await deps.db.selectFrom('postChange').select('id').executeTakeFirstOrThrow()
  await send(who, `/integrity/post-changes/${id}/declaration`, {affirmed: 'yes', version: '1'})
  on('2027-01-16')
  const later = await declared(other, other)
  on('2038-01-01')
  t.deepEqual(await offered('interest'), [later])
})

test('an answered ethics question is destroyed with its advice, but still counts in its year’s report', async (t) => {
  const {deps, who, officer, province: unitId, bySystem, send, on, offered, offers, goes, live} = await office(t)
  const year = await bySystem((tx) => openDutyYear(tx, deps, {unitId, kind: 'ethics', fiscalYear: 2570}))
  await send(officer, `/duties/ethics/years/${year}/responsible`, {responsible: 'กลุ่มงาน'})
  for (const question of [word, other]) await send(who, '/duties/ethics/questions/new', {question})
  const {id} = await deps.db.selectFrom('ethicsQuestion').select('id').orderBy('id').executeTakeFirstOrThrow()
  await send(officer, `/duties/ethics/questions/${id}/answer`, {answer: word, forAll: word, version: '1'})
  const report = await live('ethics-report')
  t.regex(report, /2 เรื่อง ตอบแล้ว 1/)
  on('2037-01-15')
  t.deepEqual(await offered('advice'), [])
  on(runOut)
  await offers('advice', [id])
  await goes('advice')
  t.is(await live('ethics-report'), report)
})

test('a head of HR scoped to one agency cannot access disposal lists or holds for record types that they read only in that agency', async (t) => {
  const {deps, who, head, nobody, treasury, send, on, listed, hold} = await office(t)
  const narrow = nobody.as((await createTestPerson(deps, {roles: ['hr-head'], unitId: treasury})).cookie)
  await send(who, '/duties/development/plans')
  on('2037-10-01')
  const list = await listed('development-plan')
  await list.approve()
  const held = await hold(head, 'kind', {kind: 'appraisal'})
  const forms = ['appraisal', 'development-plan'].map((kind) => `${privacyRootPath}/retention/${kind}/list`)
  for (const page of [list.address, `${list.address}/destroy`, held.address, ...forms])
    t.is((await narrow.get(page)).status, 404, page)
  t.is((await narrow.get(`${privacyRootPath}/retention/gift/list`)).status, 200)
})

test('a development plan is destroyed ten years after its fiscal year, and statistics note that it is missing', async (t) => {
  const {who, head, send, on, offered, offers, goes, live} = await office(t)
  const plans = '/duties/development/plans'
  async function planned(text: string, year: number) {
    const plan = await send(who, plans)
    const day = `1/4/${year}`
    await send(who, `${plan}/activities/new`, {need: text, way: text, startsOn: day, endsOn: day, version: '1'})
    return plan
  }
  const plan = await planned(word, 2570)
  await send(head, `${plan}/paper`, {signedOn: '15/1/2570', version: '2'})
  on('2028-01-15')
  await planned(other, 2571)
  on('2037-09-30')
  t.deepEqual(await offered('development-plan'), [])
  on('2037-10-01')
  await offers('development-plan', [idOf(plan)])
  await goes('development-plan')
  t.regex(await live('development-report'), /มี 1 รายการ.*ถูกทำลาย/)
  for (const page of [plans, '/duties/development'])
    t.regex((await head.get(`${page}?year=2570`)).text, /มี 1 รายการ.*ถูกทำลาย/)
})

onceOf(test)(
  'only `plan_activity` references the tables of gifts, interests, ethics questions and development plans',
  async (t) => {
    const tables = ['gift', 'interest', 'ethics_question', 'individual_plan', 'plan_activity']
    t.deepEqual(await findReferencingTables(await testDeps(t), tables), ['plan_activity'])
  },
)

test('a withdrawn conflict-of-interest declaration can be put under legal hold, and destroying it also erases its values from before corrections', async (t) => {
  const {head, page, declared, on, offers, goes} = await interestOffice(t)
  await declared('ร้านโขง', other, false)
  const ids = [await declared(word, word, false), await declared(`${word} 2`, word)]
  const correct = (id: string | undefined, typed: Record<string, string>) =>
    submitWithReason(head, `/integrity/interests/${id}/correction`, {...typed, reason: word})
  for (const id of ids) t.is(await correct(id, {party: 'ร้านโขง', words: ''}), 303)
  t.is(await correct(ids[1], {givenUpOn: '2/1/2570', heldBy: 'spouse'}), 303)
  t.is(await correct(ids[0], {remove: 'yes'}), 303)
  t.is(await correct(ids[0], {}), 403)
  t.is(await submitWithReason(head, `/integrity/interests/${ids[0]}/end`), 409)
  t.is(JSON.stringify((await head.getJson(page)).json().interests).split('ร้านโขง').length - 1, 2)
  on(runOut)
  await offers('interest', ids)
  await goes('interest')
})

test('a withdrawn ethics question can be put under legal hold and destroyed, and is excluded from report totals', async (t) => {
  const {deps, who, officer, province: unitId, bySystem, send, on, offers, goes, live} = await office(t)
  const year = await bySystem((tx) => openDutyYear(tx, deps, {unitId, kind: 'ethics', fiscalYear: 2570}))
  await send(officer, `/duties/ethics/years/${year}/responsible`, {responsible: 'กลุ่มงาน'})
  for (const question of [word, other]) await send(who, '/duties/ethics/questions/new', {question})
  const {id} = await deps.db.selectFrom('ethicsQuestion').select('id').orderBy('id').executeTakeFirstOrThrow()
  t.is(await submitWithReason(who, `/duties/ethics/questions/${id}/withdrawal`, {reason: word}), 303)
  const report = await live('ethics-report')
  t.regex(report, /1 เรื่อง ตอบแล้ว 0/)
  on(runOut)
  await offers('advice', [id])
  await goes('advice')
  t.is(await live('ethics-report'), report)
})

test('a development plan or ethics year can be removed only if unused and not under legal hold, and its trail remains', async (t) => {
  const {deps, who, head, province: unitId, bySystem, send, hold} = await office(t)
  const open = (fiscalYear: number) =>
    bySystem((tx) => openDutyYear(tx, deps, {unitId, kind: 'ethics', fiscalYear, copy: true}))
  const used = await open(2569)
  await send(head, `/duties/ethics/years/${used}/responsible`, {responsible: 'กลุ่มงาน'})
  t.is(await submitWithReason(head, `${dutyPath(used)}/removal`), 409)
  await deps.db.updateTable('dutyItem').set({answer: word}).execute()
  const plan = await send(who, '/duties/development/plans')
  for (const [path, {release}] of [
    [`${dutyPath(await open(2570))}/removal`, await hold(head, 'kind', {kind: 'duty'})],
    [`${plan}/withdrawal`, await hold(head, 'record', {kind: 'development-plan', reference: plan.slice(-8)})],
  ] as const) {
    t.is(await submitWithReason(head, path), 409)
    await release()
    t.is(await submitWithReason(head, path), 303)
  }
  t.deepEqual(await findTablesContaining(deps, word), ['duty_item', 'event_payload'])
})
