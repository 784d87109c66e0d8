import test from 'ava'
import type {FormModel} from '#web'
import {fill} from '../../support/audit/audit-paper.ts'
import {approval, item, planned, read, send} from '../../support/audit/audit-plans.ts'
import {thing} from '../../support/audit/auditables.ts'
import {accepting} from '../../support/audit/schedule.ts'
import {restingWith, retires} from '../../support/personnel/leaving.ts'
import {asShown} from '../../support/personnel/official-form.ts'
import {retype} from '../../support/retype.ts'
import {fourAccounts} from '../../support/services/four-accounts.ts'
import {planItem, record} from '../../support/services/paper-acts.ts'

const proposal = {route: 'governor', note: ''}
const kin = {relation: 'spouse', name: 'นางคู่ สมรส'}

test('a plan item cannot be handed over to an auditor with an impairment, and a plan that assigns that auditor shows a warning', async (t) => {
  const office = await planned(t)
  const {deps, chief, auditor, plan, agency} = office
  const pass = async (from = chief, to = auditor) => (await restingWith(deps, 'audit', from)).passAll(chief, to)
  await send(t, chief, `${plan}/items`, item(office))
  await pass()
  await send(t, auditor, `/audit/auditors/${auditor.caller.actor.officialId}/kin`, {...kin, agencyId: agency})
  t.regex((await chief.client.get(plan)).text, /มีเหตุบั่นทอน/)
  t.is((await chief.client.post(`${plan}/items`, item(office, {what: 'ตรวจพัสดุ', confirmed: 'none'}))).status, 409)
  t.regex((await chief.client.get(`${plan}/proposal`)).text, /มีเหตุบั่นทอน/)
  await pass(auditor, chief)
  await t.throwsAsync(pass())
  await send(t, chief, `${plan}/proposal`, proposal)
})

test('carried-over and suggested plan items are not assigned to an auditor with an impairment', async (t) => {
  const office = await planned(t)
  const {deps, chief, auditor, governor, plan, agency} = office
  await send(t, chief, `${plan}/items`, item(office))
  await send(t, governor, `${await send(t, chief, `${plan}/proposal`, proposal)}/signature`, approval)
  await send(t, auditor, `/audit/auditors/${auditor.caller.actor.officialId}/kin`, {...kin, agencyId: agency})
  deps.clock.today = () => '2028-08-15'
  const {lineageId} = await deps.db.selectFrom('planItem').selectAll().executeTakeFirstOrThrow()
  t.is(await retype(chief.client, '/audit/plans/carry-over?year=2572', {[`months-${lineageId}`]: '11'}), 303)
  const draft = '/audit/plans/draft?year=2572'
  t.is(await retype(chief.client, draft, {items: (await read(chief, draft)).form.fields.items.options[0].value}), 303)
  const auditors = JSON.stringify([chief.caller.actor.officialId])
  t.like((await deps.db.selectFrom('planItem').selectAll().orderBy('id').execute()).slice(1), [{auditors}, {auditors}])
})

for (const forms of [
  ['carry-over', 'draft'],
  ['draft', 'carry-over'],
])
  test(`a new plan allows for an auditor's known departure, so that all of its days can be scheduled: ${forms}`, async (t) => {
    const office = await planned(t)
    const {deps, chief, auditor, governor, plan} = office
    const approve = async (path: string) =>
      send(t, governor, `${await send(t, chief, `${path}/proposal`, proposal)}/signature`, approval)
    for (const what of ['ตรวจถนน', 'ตรวจพัสดุ', 'ตรวจเงินยืม']) await send(t, chief, `${plan}/items`, item(office, {what}))
    await approve(plan)
    deps.clock.today = () => '2028-08-15'
    await retires(deps, auditor, '2028-11-01')
    for (const form of forms) {
      const path = `/audit/plans/${form}?year=2572`
      const shown = (await read(chief, path)).form
      const ticks = shown.list.flatMap(({name, kind, options}: FormModel['list'][number]) =>
        kind === 'checkboxes' ? [[name, options.filter(({selected}) => selected).map(({value}) => value)]] : [],
      )
      await send(t, chief, path, {...asShown(shown), ...Object.fromEntries(ticks), reason: 'ผู้ตรวจสอบไม่พอ'})
    }
    const {id} = await deps.db
      .selectFrom('annualAuditPlan')
      .select('id')
      .where('fiscalYear', '=', 2572)
      .executeTakeFirstOrThrow()
    t.is((await read(chief, `/audit/plans/${id}`)).capacity.value, 5 * 30, 'three carried audits and two high risks')
    await approve(`/audit/plans/${id}`)
    const schedule = '/audit/schedule/proposal?year=2572'
    await send(t, chief, schedule, accepting(await read(chief, schedule)))
    t.deepEqual((await read(chief, '/audit/schedule?year=2572')).unplaced, [])
  })

for (const way of ['proposal', 'from-paper', 'typed'])
  test(`a draft plan's capacity excludes an auditor who leaves before its year, or warns if the count was entered by hand: ${way}`, async (t) => {
    const office = await planned(t)
    const {deps, chief, auditor, governor, plan} = office
    await send(t, chief, `${plan}/items`, item(office, {auditors: String(chief.caller.actor.officialId)}))
    const {max} = (await read(chief, plan)).capacity
    t.is(await retype(chief.client, `${plan}/foundation`, {reserveDays: '5'}), 303)
    await retires(deps, auditor, '2027-10-01')
    t.is((await read(chief, plan)).capacity.max, max / 2)
    const paper = {confirmed: 'none', doneOn: deps.clock.today(), signer: governor.caller.actor.name}
    if (way === 'proposal') await send(t, chief, `${plan}/proposal`, proposal)
    if (way === 'from-paper') await record(t, chief, `${plan}/from-paper`, paper)
    if (way === 'typed') {
      t.is(await retype(chief.client, `${plan}/foundation`, {auditors: '2'}), 303)
      for (const path of [plan, `${plan}/proposal`]) t.regex((await chief.client.get(path)).text, /ปีนั้นมีผู้ตรวจสอบ 1 คน/)
      t.regex((await fill(chief.client, `${plan}/from-paper`, paper)).text, /ปีนั้นมีผู้ตรวจสอบ 1 คน/)
    }
    t.regex((await chief.client.getJson(`${plan}/print`)).text, way === 'typed' ? /"2 คน/ : /"1 คน/)
  })

test('a risk assessment recorded from paper stays open on the new-year checklist while it has no scores', async (t) => {
  const office = await fourAccounts(t)
  const {auditor, governor, treasury} = office
  await send(t, auditor, '/audit/universe', thing(treasury, {year: '2570'}))
  const plan = await send(t, auditor, '/audit/plans', {year: '2570'})
  await send(t, auditor, `${plan}/items`, planItem(office))
  await record(t, auditor, `${plan}/from-paper`, {
    doneOn: '20/9/2569',
    riskAssessedOn: '20/8/2569',
    signer: governor.name,
  })
  t.like((await read(auditor, '/new-year')).groups[0].rows[2], {name: 'risk', state: 'open'})
})
