import test, {type ExecutionContext} from 'ava'
import {loadPlanningProgress} from '#modules/audit/planning/new-year/new-year.store.ts'
import {loadAnnualPlanFacts} from '#modules/audit/planning/plan/annual-audit-plan-facts.store.ts'
import {readAuditFigures} from '../../../../support/modules/audit/audit-figures.ts'
import type {TestPersonWithClient} from '../../../../support/modules/audit/audit-office.ts'
import {
  approveInput,
  extractFormErrors,
  idFromPath,
  planItemInput,
  postAndAssertAccepted,
  readPageJson,
  setUpAuditPlanning,
} from '../../../../support/modules/audit/audit-plans.ts'
import {
  findingInput,
  setUpAuditInFieldwork,
  writeFixtureInTransaction,
} from '../../../../support/modules/audit/findings.ts'
import {procedureInput} from '../../../../support/modules/audit/programmes.ts'
import {
  acceptScheduleInput,
  schedule2571Path,
  scheduleSlotInput,
  setUpUnscheduledEngagement,
} from '../../../../support/modules/audit/schedule.ts'
import {confirmAsSecondPerson} from '../../../../support/modules/personnel/comparison.ts'
import {setUpFourAccountOffice} from '../../../../support/services/four-accounts.ts'
import {
  buildTreasuryPlanItemInput,
  createPlannedAudit,
  submitAcceptedWithScan,
} from '../../../../support/services/paper-acts.ts'

const carryOver = '/audit/plans/carry-over'
const draft = '/audit/plans/draft'
const reason = 'ผู้ตรวจสอบไม่พอ'
const proposal = {route: 'governor', note: ''}

type Who = Pick<TestPersonWithClient, 'client'>
type Typed = Record<string, string | string[]>
type Shown = {name: string; kind: string; value: string; options: {value: string; selected: boolean}[]}

const textOf = async ({client}: Who, path: string) => (await client.get(path)).text

/**
 * Submits a form's prefilled values, overridden by `typed`. Returns the redirect location, or the errors if the form is
 * rejected.
 */
async function submit(t: ExecutionContext, who: Who, path: string, typed: Typed = {}, status = 303) {
  t.is((await who.client.get(path)).status, 200, path)
  const {action, form, hidden} = await readPageJson(who, path)
  const shown = [...hidden, ...form.list].map(({name, kind, value, options}: Shown) => [
    name,
    kind === 'checkboxes' ? options.filter((each) => each.selected).map((each) => each.value) : value,
  ])
  const sent = await who.client.post(action, {...Object.fromEntries(shown), version: `${form.version ?? 0}`, ...typed})
  t.is(sent.status, status, `${path}: ${extractFormErrors(sent.text)}`)
  return sent.location ?? extractFormErrors(sent.text)
}

/** Sets up August 2571 with three planned audits, of which the first two have been opened as engagements. */
async function yearEnding(t: ExecutionContext) {
  const office = await setUpAuditPlanning(t)
  const {deps, chief, governor, plan, road} = office
  for (const what of ['ตรวจถนน', 'ตรวจพัสดุ', 'ตรวจเงินยืม'])
    await postAndAssertAccepted(
      t,
      chief,
      `${plan}/items`,
      planItemInput(office, {what, auditableId: what === 'ตรวจถนน' ? idFromPath(road) : ''}),
    )
  const approve = async (path: string) =>
    postAndAssertAccepted(
      t,
      governor,
      `${await postAndAssertAccepted(t, chief, `${path}/proposal`, proposal)}/signature`,
      approveInput,
    )
  await approve(plan)
  const unopened = async (year: number): Promise<string[]> =>
    (await readPageJson(chief, `/audit/engagements?year=${year}`)).unopened.map(
      (it: {open: {action: string}}) => it.open.action,
    )
  const [first = '', second = '', third = ''] = await unopened(2571)
  const roads = await postAndAssertAccepted(t, chief, first)
  const stores = await postAndAssertAccepted(t, chief, second)
  deps.clock.today = () => '2028-08-15'
  const reportRoads = () =>
    writeFixtureInTransaction(deps, (db) =>
      db
        .updateTable('engagement')
        .set({state: 'follow-up', scope: 'สัญญาทุกฉบับ', startedOn: '2028-07-03', fieldworkEndedOn: '2028-08-01'})
        .set({reportSubmittedOn: deps.clock.today()})
        .where('id', '=', idFromPath(roads))
        .execute(),
    )
  const progress = () => loadPlanningProgress(deps.db, {unitId: office.unit, year: 2572}, deps.clock.today())
  return {...office, approve, unopened, first, second, third, roads, stores, reportRoads, progress}
}

const as = (outcome: string, ...audits: string[]) =>
  Object.fromEntries(audits.map((audit) => [`outcome-${idFromPath(audit)}`, outcome]))

test('the new plan carries over or drops unfinished audits, and the records of both years show the decision', async (t) => {
  const office = await yearEnding(t)
  const {deps, chief, plan, first, second, third, roads, stores, unopened} = office
  await special(t, office)
  t.like(await office.progress(), {undecided: 4})
  const typed = {...as('dropped', second), [`personDays-${idFromPath(first)}`]: '12'}
  t.regex(await submit(t, chief, carryOver, typed, 422), /ระบุเหตุผล/)
  const next = await submit(t, chief, carryOver, {...typed, reason})
  t.like(await office.progress(), {undecided: 0, isDrafted: false})
  t.is((await readPageJson(chief, next)).capacity.value, 12 + 30 + 10)
  t.is((await chief.client.post(`${next}/items`, planItemInput(office, {what: 'ตรวจ ถนน'}))).status, 422)
  const notDone = async () =>
    (await loadAnnualPlanFacts(deps.db, {ids: [idFromPath(plan)]}, deps.clock.today()))[0]?.itemsNotDone
  t.notRegex((await textOf(chief, stores)) + (await textOf(chief, plan)), /ผู้ตรวจสอบไม่พอ/)
  t.is(await notDone(), 3)

  await office.approve(next)
  t.is(await notDone(), 2)
  t.regex(await textOf(chief, stores), /งานนี้ถูกยกเลิก/)
  t.regex(await textOf(chief, roads), /ยกไปอยู่ในแผนปีงบประมาณ 2572/)
  t.regex(await textOf(chief, plan), /ยกไปแผนปีงบประมาณ 2572.*ให้ยกเลิกตามแผน/)
  t.regex((await textOf(chief, `${next}/print`)).replace(/<[^>]+>|\p{Cf}/gu, ''), /ยกมาจาก.*ขออนุมัติยกเลิก.*ตรวจพัสดุ/s)
  await postAndAssertAccepted(t, chief, `${next}/publication`, {publishedOn: '15/8/2571', publishedLetter: 'มห 1/1'})
  t.is((await readPageJson(await office.staff('unit-head', 'คลัง', {unitId: office.agency}), next)).items.length, 2)

  deps.clock.today = () => '2028-10-05'
  t.deepEqual([await unopened(2571), await unopened(2572)], [[], [third]])
  for (const open of [first, second]) t.is((await chief.client.post(open, {})).status, 409)
  const left = async () =>
    (await readPageJson(chief, '/audit/schedule?year=2572')).unplaced.map((it: {left: number}) => it.left)
  t.deepEqual(await left(), [12, 10, 30])
  const proposed = await readPageJson(chief, '/audit/schedule/proposal?year=2572')
  await postAndAssertAccepted(t, chief, '/audit/schedule/proposal?year=2572', acceptScheduleInput(proposed))
  t.deepEqual(await left(), [])
  const figures = async (year: string) =>
    (await readPageJson(chief, await postAndAssertAccepted(t, chief, '/audit/annual-reports', {year}))).figures
  const carried = {outcome: 'notBegun', fate: {outcome: 'carried', reason, day: '2028-08-15'}}
  const dropped = {outcome: 'cancelled', fate: {outcome: 'dropped'}}
  t.like(await figures('2571'), {plannedItems: 3, audits: [carried, dropped, carried, carried, undefined]})
  await office.reportRoads()
  const origin = 'carried'
  t.like(await figures('2572'), {plannedDays: 52, reported: 1, audits: [{origin}, {origin}, {origin}, undefined]})

  deps.clock.today = () => '2029-08-15'
  await office.approve(await submit(t, chief, carryOver, {reason}))
  t.deepEqual(await unopened(2573), [], 'carried a second time')
})

test('carrying audits over after the new year’s plan is approved amends the plan, reuses a matching plan item, and can be revised', async (t) => {
  const office = await yearEnding(t)
  const {deps, chief, first, second, third, approve, unopened} = office
  const next = await postAndAssertAccepted(t, chief, '/audit/plans', {year: '2572'})
  await postAndAssertAccepted(t, chief, `${next}/items`, planItemInput(office, {what: 'ตรวจถนน', personDays: '7'}))
  t.regex(await textOf(chief, `${next}/proposal`), /3 เรื่องที่ยังไม่ได้พิจารณาว่าจะยกมาหรือยกเลิก/)
  await approve(next)
  deps.clock.today = () => '2028-10-05'
  await submit(t, chief, carryOver, as('open', first, second, third))
  t.is((await readPageJson(chief, next)).editions.length, 1)
  await submit(t, chief, carryOver, {reason, version: '1'}, 409)
  await submit(t, chief, carryOver, {...as('dropped', second, third), reason})
  t.like((await readPageJson(chief, next)).items, [{personDays: 7, carried: 'ยกมาจากปีงบประมาณ 2571'}, undefined])
  await approve(next)
  t.deepEqual(await unopened(2572), [])
  await submit(t, chief, carryOver, as('carried', third))
  await submit(t, chief, `${next}/removal`, {reason})
  await submit(t, chief, carryOver, as('carried', third))
  t.is((await chief.client.post(third, {})).status, 409)
  await approve(next)
  await postAndAssertAccepted(t, chief, third)
  t.is((await chief.client.post(second, {})).status, 409)
})

test('a plan cannot carry over or drop an audit that has been finished in the meantime', async (t) => {
  const {chief, first, reportRoads, approve} = await yearEnding(t)
  const next = await submit(t, chief, carryOver, {reason})
  await reportRoads()
  t.is((await chief.client.post(`${next}/proposal`, proposal)).status, 409)
  t.regex(await submit(t, chief, carryOver, as('dropped', first), 422), /ต้องรายงานผล/)
  await submit(t, chief, carryOver, as('open', first))
  await approve(next)
})

const paperOf = async (who: Who, plan: string) => (await textOf(who, `${plan}/print`)).replace(/<[^>]+>|\p{Cf}/gu, '')

const special = (t: ExecutionContext, {chief, agency: agencyId}: {chief: TestPersonWithClient; agency: string}) =>
  postAndAssertAccepted(t, chief, '/audit/engagements', {
    title: 'เรื่องลับ',
    agencyId,
    kind: 'special',
    specialReason: 'สั่ง',
    personDays: '10',
  })

test('while a high-risk audit stays dropped, the reason for dropping it also serves as the plan’s explanation for not covering that risk', async (t) => {
  const {deps, chief, first} = await yearEnding(t)
  const next = await submit(t, chief, carryOver, {...as('dropped', first), reason})
  await submit(t, chief, draft, {scoresReason: 'ไม่เปลี่ยน'})
  const unexplained = async () =>
    (await loadAnnualPlanFacts(deps.db, {ids: [idFromPath(next)]}, deps.clock.today()))[0]?.highRiskLeftOut
  t.is(await unexplained(), 0)
  t.regex(await paperOf(chief, next), /ความเสี่ยงสูงแต่ไม่อยู่ในแผน.*ผู้ตรวจสอบไม่พอ/s)
  await submit(t, chief, carryOver, as('open', first))
  t.is(await unexplained(), 1)
})

for (const change of ['special cancelled', 'planned cancelled', 'reported', 'dropped begun'])
  test(`a submitted plan cannot be signed after a carried or dropped audit has changed status: ${change}`, async (t) => {
    const office = await yearEnding(t)
    const {deps, chief, governor, first, second, roads, stores} = office
    const ordered = await special(t, office)
    const next = await submit(t, chief, carryOver, {...as('dropped', second), reason})
    const request = await postAndAssertAccepted(t, chief, `${next}/proposal`, proposal)
    if (change === 'reported') await office.reportRoads()
    else if (change === 'dropped begun')
      await writeFixtureInTransaction(deps, (db) =>
        db.updateTable('engagement').set({startedOn: '2028-08-15'}).where('id', '=', idFromPath(stores)).execute(),
      )
    else await submit(t, chief, `${change === 'special cancelled' ? ordered : roads}/cancellation`, {reason})
    t.is((await governor.client.post(`${request}/signature`, approveInput)).status, 409)
    t.regex(await textOf(governor, request), /สถานะของ.*เปลี่ยนไป/)
    await submit(t, chief, `${request}/recall`, {reason})
    if (change === 'special cancelled') t.regex(await submit(t, chief, carryOver, {}, 422), /ถูกยกเลิกแล้ว/)
    await submit(t, chief, carryOver, as('open', change === 'reported' ? first : ordered))
    await office.approve(next)
  })

test('an unplanned audit that is carried over and later cancelled cannot be opened again as a duplicate', async (t) => {
  const office = await yearEnding(t)
  const {deps, chief, third} = office
  const ordered = await special(t, office)
  const next = await submit(t, chief, carryOver, {reason})
  await office.approve(next)
  await submit(t, chief, `${ordered}/cancellation`, {reason})
  deps.clock.today = () => '2028-10-01'
  t.deepEqual(await office.unopened(2572), [third])
  t.is((await chief.client.post(`/audit/engagements/planned/${idFromPath(ordered)}`, {})).status, 409)
  t.regex(await textOf(chief, next), /โปรดแก้ไขข้อเสนอของงานดังกล่าว/)
  for (const year of ['2571', '2572']) {
    const {figures} = await readPageJson(chief, await postAndAssertAccepted(t, chief, '/audit/annual-reports', {year}))
    t.like(figures.audits.at(-1), {outcome: 'cancelled', fate: undefined})
  }
})

test('audits carried over from last year require a budget, and are included in the new year’s audit list and overview', async (t) => {
  const {deps, chief, governor, second, roads, stores, approve} = await yearEnding(t)
  await writeFixtureInTransaction(deps, (db) =>
    db.updateTable('engagement').set({state: 'fieldwork', startedOn: '2028-08-01'}).execute(),
  )
  const budget = `budget-${idFromPath(second)}`
  await submit(t, chief, carryOver, {reason, [budget]: ''}, 422)
  const next = await submit(t, chief, carryOver, {reason, [budget]: '500'})
  t.like((await readPageJson(chief, next)).items, [{budget: '20,000'}, {budget: '500'}])
  for (const text of [await textOf(chief, next), await paperOf(chief, next)]) t.regex(text, /เหตุที่ยกมา/)
  await approve(next)
  deps.clock.today = () => '2028-10-01'
  const list = await readPageJson(chief, '/audit/engagements')
  t.like(list, {earlier: null, items: [{href: stores, carriedFrom: 'ยกมาจากปีงบประมาณ 2571'}, {href: roads}]})
  t.regex(await textOf(chief, '/audit/engagements'), /ยกมาจาก.*2\/2571/)
  t.deepEqual((await readPageJson(chief, '/audit/engagements?state=planned')).items, [])
  const {cards} = await readPageJson(governor, '/overview')
  t.like(
    cards.find(({id}: {id: string}) => id === 'engagements'),
    {figure: '3', late: null},
  )
})

test('a new plan’s approval request links to last year’s dropped audits, and its printout lists the audits neither carried over nor dropped', async (t) => {
  const office = await yearEnding(t)
  const {chief, governor, first} = office
  const ordered = await special(t, office)
  const next = await submit(t, chief, carryOver, {...as('dropped', ordered), ...as('open', first), reason})
  const request = await postAndAssertAccepted(t, chief, `${next}/proposal`, proposal)
  for (const page of [request, next]) t.true((await textOf(governor, page)).includes(`href="${ordered}"`))
  t.is((await governor.client.get(ordered)).status, 200)
  t.regex(await textOf(chief, '/new-year'), /มีงานที่ยังไม่ได้พิจารณา 1 เรื่อง/)
  await office.reportRoads()
  await postAndAssertAccepted(t, governor, `${request}/signature`, approveInput)
  t.regex(await paperOf(chief, next), /ยังไม่ได้ยกมาหรือยกเลิก.*ตรวจถนน/s)
  t.notRegex(await paperOf(chief, next), /เรื่องลับ/)
  const step = async () => (await readPageJson(chief, '/new-year')).groups[0].rows[4]
  t.like(await step(), {name: 'planPublication', state: 'open'})
  await postAndAssertAccepted(t, chief, (await step()).href, {publishedOn: '15/8/2571', publishedLetter: 'มห 1/1'})
  t.is((await step()).state, 'done')
})

test('a plan recorded from paper that drops an audit takes effect only after a second person verifies it', async (t) => {
  const office = await setUpFourAccountOffice(t)
  const {deps, auditor, governor, hr} = office
  const engagement = await createPlannedAudit(t, office)
  deps.clock.today = () => '2027-09-20'
  const {lineageId} = await deps.db.selectFrom('planItem').selectAll().executeTakeFirstOrThrow()
  const next = await submit(t, auditor, carryOver, {...as('dropped', lineageId), reason})
  await postAndAssertAccepted(t, auditor, `${next}/items`, {...buildTreasuryPlanItemInput(office), what: 'ตรวจพัสดุ'})
  const sent = await submitAcceptedWithScan(t, auditor, `${next}/from-paper`, {
    doneOn: '17/9/2570',
    signer: governor.name,
  })
  t.notRegex(await textOf(auditor, engagement), /งานนี้ถูกยกเลิก/)
  await confirmAsSecondPerson(hr.client, sent)
  t.regex(await textOf(auditor, engagement), /งานนี้ถูกยกเลิก/)
})

test('the printout of a plan that was approved on paper does not list last year’s audits that still await a carry-over decision', async (t) => {
  const office = await setUpFourAccountOffice(t)
  const {deps, auditor, governor} = office
  await createPlannedAudit(t, office)
  deps.clock.today = () => '2027-09-20'
  const next = await postAndAssertAccepted(t, auditor, '/audit/plans', {year: '2571'})
  await postAndAssertAccepted(t, auditor, `${next}/items`, buildTreasuryPlanItemInput(office))
  t.regex(await paperOf(auditor, next), /ยังไม่ได้ยกมา/)
  await submitAcceptedWithScan(t, auditor, `${next}/from-paper`, {doneOn: '17/9/2570', signer: governor.name})
  t.notRegex(await paperOf(auditor, next), /ยังไม่ได้ยกมา/)
})

test('a complete draft plan is generated from the long-term plan, the risk scores and last year’s audits by submitting only three forms', async (t) => {
  const office = await yearEnding(t)
  const {chief, auditor, agency} = office
  await office.reportRoads()
  const longTerm = await postAndAssertAccepted(t, chief, '/audit/long-term-plans', {
    fromYear: '2572',
    toYear: '2574',
    strategy: 'เสี่ยง',
  })
  for (const [what, years] of Object.entries({ตรวจรถ: '2572', ตรวจพัสดุ: '2572', ตรวจที่ดิน: '2573'}))
    await postAndAssertAccepted(t, chief, `${longTerm}/items`, {
      what,
      agencyId: agency,
      kind: 'financial',
      years,
      version: '0',
    })
  await office.approve(longTerm)
  await submit(t, auditor, draft, {scoresReason: 'ไม่เปลี่ยน'}, 403)
  await submit(t, chief, draft, {items: agency}, 422)
  const next = await submit(t, chief, draft, {scoresReason: 'ไม่เปลี่ยน'})
  await submit(t, chief, carryOver, {reason})
  await postAndAssertAccepted(t, chief, '/audit/risk/conclusion', {year: '2572', summary: 'ตามเดิม'})
  t.like(await office.progress(), {undecided: 0, isDrafted: true, isRiskConcluded: true})
  t.is((await readPageJson(chief, `${next}/proposal`)).against, null)
  await submit(t, auditor, draft)
  t.like((await readPageJson(chief, next)).items, [
    {what: 'ตรวจรถ'},
    {what: 'โครงการขุดบ่อบาดาล'},
    {what: 'ตรวจถนน', budget: '20,000', monthWords: 'พ.ย. ธ.ค.'},
    {what: 'ตรวจพัสดุ'},
    {what: 'ตรวจเงินยืม'},
    undefined,
  ])
})

test('scheduled audit days that pass without work must be scheduled again, and the audit notice states only the new dates', async (t) => {
  const {deps, chief, engagement, what, head} = await setUpUnscheduledEngagement(t)
  await postAndAssertAccepted(t, chief, '/audit/schedule/slots', scheduleSlotInput(what, head))
  const left = async () => (await readPageJson(chief, schedule2571Path)).unplaced[0].left
  t.is(await left(), 15)
  deps.clock.today = () => '2027-12-01'
  t.is(await left(), 30)
  const notice = {fromDay: '13/12/2570', toDay: '17/12/2570', scope: 'สัญญา', letter: 'มห 1/2', notify: 'yes'}
  await submit(t, chief, `${engagement}/preparation`, notice)
  t.is(await left(), 25)
  t.regex((await readPageJson(chief, `${engagement}/notice/print`)).document.opening, /ระหว่างวันที่ 13/)
})

test('a repeat audit reuses the previous scope and work programme, even under a different name', async (t) => {
  const office = await yearEnding(t)
  const {deps, chief, roads} = office
  await submit(t, chief, `${roads}/programme/procedures/new`, procedureInput())
  await office.reportRoads()
  const next = await submit(t, chief, draft)
  await writeFixtureInTransaction(deps, (db) =>
    db.updateTable('auditable').set({name: 'ชื่อเดิม'}).where('fiscalYear', '=', 2571).execute(),
  )
  await submit(t, chief, (await readPageJson(chief, next)).items[1].edit, {what: 'ตรวจทางหลวง', kind: 'financial'})
  await office.approve(next)
  const [other = '', same = ''] = await office.unopened(2572)
  t.notRegex(await textOf(chief, await postAndAssertAccepted(t, chief, other)), /last-audit/)
  const again = await postAndAssertAccepted(t, chief, same)
  t.true((await textOf(chief, again)).includes(roads))
  for (const form of ['preparation', 'plan']) t.regex(await textOf(chief, `${again}/${form}`), /สัญญาทุกฉบับ/)
  await postAndAssertAccepted(t, chief, `${again}/programme/copy`)
})

test('a repeat audit shows the earlier open findings, and a new finding about the same agency can be marked as a repeat', async (t) => {
  const {deps, chief, id, agency, add, bring} = await setUpAuditInFieldwork(t)
  const earlier = await add()
  await writeFixtureInTransaction(deps, (db) =>
    db.updateTable('finding').set({state: 'issued', issuedOn: '2026-12-01'}).execute(),
  )
  await bring({state: 'follow-up', reportSubmittedOn: '2026-12-20'})
  const order = {title: 'ตรวจสอบการเบิกจ่าย', agencyId: agency, kind: 'special', specialReason: 'สั่ง', personDays: '5'}
  const again = await postAndAssertAccepted(t, chief, '/audit/engagements', order)
  t.true((await textOf(chief, again)).includes(earlier))
  const bringAgain = (state: 'fieldwork' | 'response') =>
    writeFixtureInTransaction(deps, (db) =>
      db.updateTable('engagement').set({state}).where('id', '=', idFromPath(again)).execute(),
    )
  await bringAgain('fieldwork')
  const repeatOf = 'ข้อตรวจพบที่ 1 ของงานที่ 1/2570'
  await submit(t, chief, `${again}/findings/new`, findingInput(id('สำนักงานจังหวัดมุกดาหาร'), {repeatOf}), 422)
  const repeated = await submit(t, chief, `${again}/findings/new`, findingInput(agency, {repeatOf}))
  await submit(t, chief, `${repeated}/edit`)
  for (const path of [repeated, `${repeated}/print`])
    t.true(JSON.stringify(await readPageJson(chief, path)).includes(repeatOf))
  await writeFixtureInTransaction(deps, (db) =>
    db.updateTable('finding').set({state: 'issued', issuedOn: '2027-01-10'}).execute(),
  )
  await bringAgain('response')
  const amendment = /href="([^"]*amendment[^"]*)"/.exec(await textOf(chief, repeated))?.[1] ?? ''
  await submit(t, chief, amendment, {reason, repeatOf: 'อื่น'}, 422)
  t.regex(await textOf(chief, await submit(t, chief, amendment, {reason, repeatOf: ''})), /เป็นข้อตรวจพบซ้ำกับ/)
})

test('the new year’s list, overview and annual report count carried-over audits identically', async (t) => {
  const {deps, chief, governor, approve, reportRoads} = await yearEnding(t)
  await approve(await submit(t, chief, carryOver, {reason}))
  for (const [reportedOn, count] of [
    ['2028-09-30', 0],
    ['2028-10-02', 1],
  ] as const) {
    deps.clock.today = () => reportedOn
    await reportRoads()
    deps.clock.today = () => '2028-10-05'
    t.like(await readAuditFigures(chief.client, governor.client, '2028-10-05'), {
      audits: {overview: 3, list: 3, annualPage: 3},
      auditsReported: {overview: count, annualPage: count},
    })
  }
  t.regex((await readPageJson(chief, '/audit/engagements')).items[0].number, /2571/)
})

test('the draft plan does not duplicate an audit from two years ago whose report is still outstanding', async (t) => {
  const {deps, chief, road, roads} = await yearEnding(t)
  const thing = deps.db.selectFrom('auditable').select('name').where('id', '=', idFromPath(road))
  const {name: title} = await thing.executeTakeFirstOrThrow()
  const ended = {title, state: 'fieldwork', startedOn: '2028-07-03', fieldworkEndedOn: '2028-08-01'} as const
  await writeFixtureInTransaction(deps, (db) =>
    db.updateTable('engagement').set(ended).where('id', '=', idFromPath(roads)).execute(),
  )
  await submit(t, chief, draft, {scoresReason: reason})
  deps.clock.today = () => '2029-08-15'
  await submit(t, chief, carryOver, {reason})
  const {items} = await readPageJson(chief, await submit(t, chief, draft))
  const names = items.map(({what}: {what: string}) => what).filter((what: string) => what.startsWith(title))
  t.deepEqual(
    names.map((name: string) => name.includes('2573')),
    [false, true],
  )
})
