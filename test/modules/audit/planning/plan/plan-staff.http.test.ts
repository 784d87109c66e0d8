import test from 'ava'
import type {FormModel} from '#web'
import {submitWithScan} from '../../../../support/modules/audit/audit-paper.ts'
import {
  approveInput,
  planItemInput,
  postAndAssertAccepted,
  readPageJson,
  setUpAuditPlanning,
} from '../../../../support/modules/audit/audit-plans.ts'
import {auditableInput} from '../../../../support/modules/audit/auditables.ts'
import {acceptScheduleInput} from '../../../../support/modules/audit/schedule.ts'
import {loadModuleResponsibilities, setRetirementDate} from '../../../../support/modules/personnel/leaving.ts'
import {prefilledValues} from '../../../../support/modules/personnel/official-form.ts'
import {submitWithReason} from '../../../../support/pages/retype.ts'
import {setUpFourAccountOffice} from '../../../../support/services/four-accounts.ts'
import {buildTreasuryPlanItemInput, submitAcceptedWithScan} from '../../../../support/services/paper-acts.ts'

const proposal = {route: 'governor', note: ''}
const kin = {relation: 'spouse', name: 'นางคู่ สมรส'}

test('a plan item cannot be handed over to an auditor with an impairment, and a plan that assigns that auditor shows a warning', async (t) => {
  const office = await setUpAuditPlanning(t)
  const {deps, chief, auditor, plan, agency} = office
  const pass = async (from = chief, to = auditor) =>
    (await loadModuleResponsibilities(deps, 'audit', from)).passAll(chief, to)
  await postAndAssertAccepted(t, chief, `${plan}/items`, planItemInput(office))
  await pass()
  await postAndAssertAccepted(t, auditor, `/audit/auditors/${auditor.caller.actor.officialId}/kin`, {
    ...kin,
    agencyId: agency,
  })
  t.regex((await chief.client.get(plan)).text, /มีเหตุบั่นทอน/)
  t.is(
    (await chief.client.post(`${plan}/items`, planItemInput(office, {what: 'ตรวจพัสดุ', confirmed: 'none'}))).status,
    409,
  )
  t.regex((await chief.client.get(`${plan}/proposal`)).text, /มีเหตุบั่นทอน/)
  await pass(auditor, chief)
  await t.throwsAsync(pass())
  await postAndAssertAccepted(t, chief, `${plan}/proposal`, proposal)
})

test('carried-over and suggested plan items are not assigned to an auditor with an impairment', async (t) => {
  const office = await setUpAuditPlanning(t)
  const {deps, chief, auditor, governor, plan, agency} = office
  await postAndAssertAccepted(t, chief, `${plan}/items`, planItemInput(office))
  await postAndAssertAccepted(
    t,
    governor,
    `${await postAndAssertAccepted(t, chief, `${plan}/proposal`, proposal)}/signature`,
    approveInput,
  )
  await postAndAssertAccepted(t, auditor, `/audit/auditors/${auditor.caller.actor.officialId}/kin`, {
    ...kin,
    agencyId: agency,
  })
  deps.clock.today = () => '2028-08-15'
  const {lineageId} = await deps.db.selectFrom('planItem').selectAll().executeTakeFirstOrThrow()
  t.is(await submitWithReason(chief.client, '/audit/plans/carry-over?year=2572', {[`months-${lineageId}`]: '11'}), 303)
  const draft = '/audit/plans/draft?year=2572'
  t.is(
    await submitWithReason(chief.client, draft, {
      items: (await readPageJson(chief, draft)).form.fields.items.options[0].value,
    }),
    303,
  )
  const auditors = JSON.stringify([chief.caller.actor.officialId])
  t.like((await deps.db.selectFrom('planItem').selectAll().orderBy('id').execute()).slice(1), [{auditors}, {auditors}])
})

for (const forms of [
  ['carry-over', 'draft'],
  ['draft', 'carry-over'],
])
  test(`a new plan allows for an auditor's known departure, so that all of its days can be scheduled: ${forms}`, async (t) => {
    const office = await setUpAuditPlanning(t)
    const {deps, chief, auditor, governor, plan} = office
    const approve = async (path: string) =>
      postAndAssertAccepted(
        t,
        governor,
        `${await postAndAssertAccepted(t, chief, `${path}/proposal`, proposal)}/signature`,
        approveInput,
      )
    for (const what of ['ตรวจถนน', 'ตรวจพัสดุ', 'ตรวจเงินยืม'])
      await postAndAssertAccepted(t, chief, `${plan}/items`, planItemInput(office, {what}))
    await approve(plan)
    deps.clock.today = () => '2028-08-15'
    await setRetirementDate(deps, auditor, '2028-11-01')
    for (const form of forms) {
      const path = `/audit/plans/${form}?year=2572`
      const shown = (await readPageJson(chief, path)).form
      const ticks = shown.list.flatMap(({name, kind, options}: FormModel['list'][number]) =>
        kind === 'checkboxes' ? [[name, options.filter(({selected}) => selected).map(({value}) => value)]] : [],
      )
      await postAndAssertAccepted(t, chief, path, {
        ...prefilledValues(shown),
        ...Object.fromEntries(ticks),
        reason: 'ผู้ตรวจสอบไม่พอ',
      })
    }
    const {id} = await deps.db
      .selectFrom('annualAuditPlan')
      .select('id')
      .where('fiscalYear', '=', 2572)
      .executeTakeFirstOrThrow()
    t.is(
      (await readPageJson(chief, `/audit/plans/${id}`)).capacity.value,
      5 * 30,
      'three carried audits and two high risks',
    )
    await approve(`/audit/plans/${id}`)
    const schedule = '/audit/schedule/proposal?year=2572'
    await postAndAssertAccepted(t, chief, schedule, acceptScheduleInput(await readPageJson(chief, schedule)))
    t.deepEqual((await readPageJson(chief, '/audit/schedule?year=2572')).unplaced, [])
  })

for (const way of ['proposal', 'from-paper', 'typed'])
  test(`a draft plan excludes the days of an auditor who leaves before its year, or warns if the number of auditors was entered by hand: ${way}`, async (t) => {
    const office = await setUpAuditPlanning(t)
    const {deps, chief, auditor, governor, plan} = office
    await postAndAssertAccepted(
      t,
      chief,
      `${plan}/items`,
      planItemInput(office, {auditors: String(chief.caller.actor.officialId)}),
    )
    const {max} = (await readPageJson(chief, plan)).capacity
    t.is(await submitWithReason(chief.client, `${plan}/foundation`, {reserveDays: '5'}), 303)
    await setRetirementDate(deps, auditor, '2027-10-01')
    t.is((await readPageJson(chief, plan)).capacity.max, max / 2)
    const paper = {confirmed: 'none', doneOn: deps.clock.today(), signer: governor.caller.actor.name}
    if (way === 'proposal') await postAndAssertAccepted(t, chief, `${plan}/proposal`, proposal)
    if (way === 'from-paper') await submitAcceptedWithScan(t, chief, `${plan}/from-paper`, paper)
    if (way === 'typed') {
      t.is(await submitWithReason(chief.client, `${plan}/foundation`, {auditors: '2'}), 303)
      for (const path of [plan, `${plan}/proposal`]) t.regex((await chief.client.get(path)).text, /ปีนั้นมีผู้ตรวจสอบ 1 คน/)
      t.regex((await submitWithScan(chief.client, `${plan}/from-paper`, paper)).text, /ปีนั้นมีผู้ตรวจสอบ 1 คน/)
    }
    t.regex((await chief.client.getJson(`${plan}/print`)).text, way === 'typed' ? /"2 คน/ : /"1 คน/)
  })

test('the new-year checklist shows a risk assessment that was done on paper as incomplete until its scores are entered', async (t) => {
  const office = await setUpFourAccountOffice(t)
  const {auditor, governor, treasury} = office
  await postAndAssertAccepted(t, auditor, '/audit/universe', auditableInput(treasury, {year: '2570'}))
  const plan = await postAndAssertAccepted(t, auditor, '/audit/plans', {year: '2570'})
  await postAndAssertAccepted(t, auditor, `${plan}/items`, buildTreasuryPlanItemInput(office))
  await submitAcceptedWithScan(t, auditor, `${plan}/from-paper`, {
    doneOn: '20/9/2569',
    riskAssessedOn: '20/8/2569',
    signer: governor.name,
  })
  t.like((await readPageJson(auditor, '/new-year')).groups[0].rows[2], {name: 'risk', state: 'open'})
})
