import test from 'ava'
import {newId} from '#lib'
import type {Client} from '../../support/app.ts'
import {downloadBytes} from '../../support/formats/pdf.ts'
import {readWordXml} from '../../support/formats/word.ts'
import {extractErrorText, postAcceptedForm} from '../../support/modules/committee/meetings.ts'
import {setUpAppraisalScreeningCommittee} from '../../support/modules/integrity/screening.ts'
import {runJobsOrFail, treasuryOfficeName} from '../../support/modules/performance/appraisals.ts'
import {recordedOrderInput} from '../../support/modules/personnel/hr-desk.ts'
import {insertTestOfficial} from '../../support/modules/personnel/officials.ts'
import {downloadSheetCells, setUpSettledSalaryRound} from '../../support/modules/salary/ordered-round.ts'
import {
  energyOfficeName,
  ratesWithinBudget,
  readPageModel,
  salaryRoundsTestPath,
  setUpSalaryRoundOffice,
  submitWithOverrides,
} from '../../support/modules/salary/salary.ts'

test('officials cannot see each other’s results, a unit head sees no amounts, and HR staff cannot edit their own increase', async (t) => {
  const office = await setUpSalaryRoundOffice(t)
  const {hr, id, as, people, governor, clerk, admin, save, settle, issue} = office
  const officialId = await insertTestOfficial(office.deps, id(energyOfficeName), {firstName: 'บุคคล'})
  const officer = await as({roles: ['hr-officer'], officialId})
  const {round, pool, row} = await office.answered(() => office.score(['บุคคล ใจดี,65']))
  const mine = await row('เอก')
  const his = await row('บุคคล')
  for (const path of [`${his.href}/answers`, his.own]) {
    t.is((await officer.get(path)).status, 403)
    t.is((await officer.post(path, {version: '1', ownPercent: '1', remark: 'ตนเอง'})).status, 403)
  }
  t.is((await readPageModel(governor, pool)).canEdit, false)
  t.is((await governor.post(pool, {...ratesWithinBudget, version: '1'})).status, 403)
  await save(pool, ratesWithinBudget)
  const [, order = ''] = await settle(round)
  await issue(order)
  const head = await as({roles: ['unit-head'], unitId: id(energyOfficeName)})
  const deputy = await as({roles: ['deputy-governor']})
  const ofAgency = await as({roles: ['hr-officer'], unitId: id(treasuryOfficeName)})
  const paths = [round, pool, mine.href, `${mine.href}/print`, `${round}/dpis.xlsx`, `${round}/letters/print`]
  for (const other of [people.โท.client, head, deputy, clerk, admin, ofAgency])
    for (const path of paths) t.is((await other.get(path)).status, 404, path)
  t.is((await people.เอก.client.get(round)).status, 404)
  t.is((await people.เอก.client.get(`${mine.href}/amendment`)).status, 403)
  t.is((await head.get(salaryRoundsTestPath)).status, 404)
  for (const path of [order, `${order}/print`, `/personnel/officials/${people.เอก.id}`]) {
    t.regex((await hr.get(path)).text, /28,860/, path)
    t.notRegex((await deputy.get(path)).text, /28,860|854\.35|ดีเด่น|ต่ำกว่าเกณฑ์/, path)
  }
})

test('the annex shows national IDs only to HR, records each view, and omits them for other users and the archive', async (t) => {
  const {deps, hr, governor, as, id: unitOf, round, order, issue} = await setUpSettledSalaryRound(t)
  const print = `${order}/print`
  const id = String(
    (await downloadSheetCells(hr, `${round}/dpis.xlsx`)).find((cells) => cells[1] === 'นายเอก ทดสอบ')?.[0],
  )
  t.regex((await hr.get(print)).text, new RegExp(`>${id}</td><td[^>]*><span[^>]*>นายเอก`))
  await issue(order)
  const shownTo = async (client: Client) =>
    [
      (await client.get(print)).text,
      (await client.getJson(print)).text,
      await readWordXml(await downloadBytes(client, `${print}?as=word`)),
    ].map((text) => text.includes(id))
  t.deepEqual(await shownTo(hr), [true, true, true])
  const deputy = await as({roles: ['deputy-governor']})
  for (const other of [governor, deputy]) t.deepEqual(await shownTo(other), [false, false, false])
  const events = await deps.db.selectFrom('event').selectAll().execute()
  t.is(events.filter(({type}) => type === 'personnel.order.revealed').length, 4)
  t.false(JSON.stringify([events, await deps.db.selectFrom('issuedPaper').selectAll().execute()]).includes(id))
  const ofAgency = await as({roles: ['hr-officer'], unitId: unitOf(treasuryOfficeName)})
  t.deepEqual(await shownTo(ofAgency), [false, false, false])
})

test('the copy submitted for signature has no national ID column', async (t) => {
  const {hr, order} = await setUpSettledSalaryRound(t)
  const paper = await postAcceptedForm(t, hr, `${order}/proposal`, {route: 'governor'})
  const {text} = await hr.get(`${paper.replace(/\?.*/, '')}/print`)
  t.regex(text, /854\.35/)
  t.notRegex(text, /เลขประจำตัว|ไม่แสดง/)
})

test('the lines of a round’s order cannot be edited directly, but the round can be reopened until the order is submitted', async (t) => {
  const {deps, hr, official, otherHead, round, pool, order, save, settle, issue, salaryOf} =
    await setUpSettledSalaryRound(t)
  const [{id: line}] = (await readPageModel(hr, order)).lines
  t.is((await hr.post(`${order}/lines`, {officialId: otherHead.id, toSalary: '26000'})).status, 409)
  t.is((await hr.post(`${order}/lines/${line}/change`, {toSalary: '26000'})).status, 409)
  t.is((await hr.post(`${order}/lines/${line}/removal`, {})).status, 409)
  t.is((await submitWithOverrides(hr, `${order}/heading`, {effectiveOn: '1/3/2570'})).status, 409)
  await postAcceptedForm(t, hr, `${round}/reopening`, {reason: 'แก้ร้อยละ'})
  t.is((await hr.post(`${round}/reopening`, {reason: 'ซ้ำ'})).status, 409)
  t.is((await hr.post(`${round}/removal`, {reason: 'ลบ'})).status, 409)
  t.is((await readPageModel(hr, pool)).totals.used, 429_000)
  const [second = '', ...others] = await settle(round)
  t.is(others.length, 1)
  await issue(second)
  t.is((await hr.post(`${round}/reopening`, {reason: 'สายไป'})).status, 409)
  const undo = {...recordedOrderInput, effectiveOn: '1/4/2570', correctsOrderId: second.split('/').at(-1) ?? ''}
  t.is((await hr.post('/personnel/orders/recorded', {...undo, kind: 'correct'})).status, 422)
  const cancelling = (await postAcceptedForm(t, hr, '/personnel/orders/recorded', {...undo, kind: 'cancel'})).replace(
    /\?.*/,
    '',
  )
  await postAcceptedForm(t, hr, `${cancelling}/enforcement`, {version: '1'})
  await runJobsOrFail(t, deps)
  t.is(await salaryOf(official.id), 2_547_000)
  await save(`${round}/reopening`, {reason: 'ยกเลิกคำสั่งแล้ว'})
  t.is((await submitWithOverrides(hr, pool, {'rate-ทั่วไป-ดี': '1'})).status, 409, 'the other department keeps its order')
  const [kept, third = ''] = await settle(round)
  t.is(kept, others[0])
  await issue(third)
  t.true(((await salaryOf(official.id)) ?? 0) > 2_547_000)
})

test('a score corrected after the order leads to an amending order for that official only, within the budget', async (t) => {
  const {hr, people, round, order, row, score, save, issue, salaryOf} = await setUpSettledSalaryRound(t)
  const {href} = await row('เอก')
  const amend = (path: string) => hr.post(`${path}/amendment`, {remark: 'คะแนนผิด'})
  t.is((await amend(href)).status, 409, 'nothing is issued')
  await issue(order)
  await save(`${round}/letters`)
  t.is((await amend(href)).status, 422, 'nothing has changed')
  await score(['เอก ทดสอบ,75', 'จัตวา ทดสอบ,75'])
  t.is((await readPageModel(hr, `${round}/changes`)).count, 2)
  const lowering = await save(`${href}/amendment`, {remark: 'คะแนนผิด'})
  t.is((await amend(href)).status, 409, 'one is under way')
  const better = (await row('จัตวา')).href
  t.regex(extractErrorText((await amend(better)).text), /เกินวงเงิน/, 'the money is free only once that order is issued')
  t.is(await salaryOf(people.เอก.id), 2_886_000)
  await issue(lowering)
  t.is(await salaryOf(people.เอก.id), 2_869_000)
  t.is(await salaryOf(people.โท.id), 3_044_000)
  t.is((await readPageModel(people.เอก.client, href)).state, 'replaced')
  t.regex((await people.เอก.client.get(`${(await row('เอก')).href}/print`)).text, /ใช้แทนฉบับก่อน[\s\S]*28,690/)
  t.regex((await hr.get(`${lowering}/print`)).text, /แก้ไขคำสั่งจังหวัดมุกดาหาร ที่ 2\/2570/)
  t.is((await readPageModel(hr, round)).facts.find(({label}: {label: string}) => /ยังไม่ได้ส่ง/.test(label)).value, '1')
  const raising = await save(`${better}/amendment`, {remark: 'คะแนนผิด'})
  await save(`${raising}/discard`, {reason: 'ร่างผิด'})
  t.like(await row('จัตวา'), {href: better, raised: '470'})
})

test('special pay is granted by a separate order, and an official who left after the increase date gets the increase', async (t) => {
  const office = await setUpSalaryRoundOffice(t)
  const {deps, hr, people, save, settle, issue, salaryOf} = office
  const top = await office.somebody(energyOfficeName, {
    firstName: 'เพดาน',
    positionLevel: 'ชำนาญการพิเศษ',
    salary: 6_890_000,
  })
  const dated = {pending: 0, recordedAt: deps.clock.now(), supersededAt: null}
  async function leaves(officialId: string, validFrom: string) {
    const status = 'พ้นจากราชการ'
    await deps.db
      .insertInto('officialStatus')
      .values({id: newId(), officialId, validFrom, status, ...dated})
      .execute()
    await deps.db.updateTable('official').set({status}).where('id', '=', officialId).execute()
  }
  const {round, pool, row} = await office.answered(async () => {
    await office.score(['เพดาน ใจดี,85'])
    await leaves(people.เอก.id, '2027-05-01')
    await leaves(people.ตรี.id, '2027-04-01')
    const later = {id: newId(), officialId: people.เบญจ.id, validFrom: '2027-04-01', salary: 2_300_000, ...dated}
    await deps.db.insertInto('officialSalary').values(later).execute()
  })
  t.is((await row('ตรี')).verdict, 'left')
  await save(pool, ratesWithinBudget)
  await save(`${round}/proposal`)
  await save(`${round}/screening`, {screenedOn: '10/5/2570', screening: 'เห็นชอบ'})
  t.regex(extractErrorText((await hr.post(`${round}/orders`, {cites: 'กฎ'})).text), /นายเบญจ ทดสอบ: /)
  t.deepEqual((await readPageModel(hr, round)).orders, [], 'nothing of it stays')
  await save(`${(await row('เบญจ')).href}/answers`, {isHere: 'no'})
  const orders = await settle(round)
  t.is(orders.length, 3)
  await issue(orders[0] ?? '')
  t.is(await salaryOf(top.id), 6_904_000)
  t.is(await salaryOf(people.เอก.id), 2_886_000)
  t.like((await readPageModel(hr, orders[2] ?? '')).lines, [
    {name: 'นายเพดาน ใจดี', after: 'ค่าตอบแทนพิเศษเดือนละ 1,339.90 บาท'},
  ])
})

test('an official who retires on 30 September gets the increase on that date by a separate order, without special pay', async (t) => {
  const office = await setUpSalaryRoundOffice(t)
  const {hr, save, settle, issue, salaryOf} = office
  const file = {firstName: 'อาวุธ', birthDate: '1966-05-01', positionLevel: 'ชำนาญการพิเศษ', salary: 6_890_000}
  const {id} = await office.somebody(energyOfficeName, file)
  await office.confirmTable()
  await office.stateLeaveComplete('2026-04-01')
  const {round, row} = await office.begin('2026-10-01-officials')
  await save(`${round}/conditions`, {conductDeclared: 'yes'})
  for (const {href} of (await readPageModel(hr, round)).pools)
    for (const line of (await readPageModel(hr, href)).items.filter(
      ({verdict}: {verdict: string}) => verdict === 'unanswered',
    ))
      await save(`${line.href}/answers`, {isHere: line.name.includes('อาวุธ') ? 'yes' : 'no', score: '90'})
  const [order = '', ...others] = await settle(round)
  t.deepEqual(others, [])
  t.like(await row('อาวุธ'), {raised: '140', specialPay: null})
  await issue(order)
  t.regex((await readPageModel(hr, order)).title, /ผู้เกษียณอายุ ณ วันที่ 30 กันยายน/)
  t.is(await salaryOf(id), 6_904_000)
  t.is((await readPageModel(hr, `${round}/changes`)).count, 0, 'its own order is no change')
})

test('a screening committee can read a salary round only from its assignment to the round until the orders are drafted', async (t) => {
  const office = await setUpSalaryRoundOffice(t)
  const {hr, save, settle} = office
  const {round, pool, row} = await office.answered()
  const {committeeId, member} = await setUpAppraisalScreeningCommittee(t, office)
  const paths = [round, pool, (await row('เอก')).href]
  const statuses = async () => Promise.all(paths.map(async (path) => (await member.get(path)).status))
  t.deepEqual(await statuses(), [404, 404, 404])
  t.is((await submitWithOverrides(hr, `${round}/conditions`, {committeeId: newId()})).status, 422)
  await save(`${round}/conditions`, {committeeId})
  t.deepEqual(await statuses(), [200, 200, 200])
  t.is((await member.post(pool, {...ratesWithinBudget, version: '1'})).status, 403)
  t.is((await member.get(`${round}/dpis.xlsx`)).status, 403)
  await settle(round)
  t.deepEqual(await statuses(), [404, 404, 404])
})

test('an official who gets no increase is marked as such on the order’s page and in its memorandum', async (t) => {
  const {hr, ofTreasury: order} = await setUpSettledSalaryRound(t)
  const request = await postAcceptedForm(t, hr, `${order}/proposal`, {route: 'governor'})
  for (const path of [order, request])
    t.regex((await hr.get(path)).text, /นายมานะ อดทน((?!<\/tr>)[\s\S])*ไม่ได้เลื่อน/, path)
})

test('rule parameters changed later, including whether special pay counts in the budget, cause no breach in an earlier round', async (t) => {
  const {deps, as} = await setUpSettledSalaryRound(t)
  const head = await as({roles: ['hr-head']})
  const set = (path: string, value: string) =>
    postAcceptedForm(t, head, `/compliance/rules/civil-service/${path}`, {value, reason: 'ตั้งแต่วันนี้', version: '0'})
  await set('pay-rise-limit/parameters/mostPercent', '1')
  await set('pay-rise-budget/parameters/budgetPercent', '1')
  await set('pay-rise-budget/parameters/specialPayCounts', '0')
  await runJobsOrFail(t, deps)
  const results = await deps.db
    .selectFrom('ruleResult')
    .select('outcome')
    .distinct()
    .where('ruleId', 'like', '%/pay-rise-%')
    .where('subject', '<>', 'pay-rise-half-year')
    .execute()
  t.deepEqual(results.map(({outcome}) => outcome).sort(), ['met', 'not-applicable'])
})

test('a round returns to the screening step when amounts change after the committee’s opinion', async (t) => {
  const {hr, save, score, answered} = await setUpSalaryRoundOffice(t)
  const {round, pool} = await answered()
  const screen = () => save(`${round}/screening`, {screenedOn: '10/5/2570', screening: 'เห็นชอบ'})
  const next = async () => (await readPageModel(hr, round)).next
  await save(pool, ratesWithinBudget)
  await save(`${round}/proposal`)
  await screen()
  await score(['จัตวา ทดสอบ,50'])
  await save(`${round}/changes`)
  t.like(await next(), {links: [{href: `${round}/screening`}]})
  t.regex((await next()).text, /จำนวนเงินเปลี่ยนไป/)
  await screen()
  t.like(await next(), {links: [{href: `${round}/orders`}]})
})
