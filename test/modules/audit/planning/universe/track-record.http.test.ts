import test, {type ExecutionContext} from 'ava'
import {transact} from '#core'
import {engagements} from '#modules/audit/fieldwork/engagement/engagement.store.ts'
import {findings} from '#modules/audit/follow-up/finding/finding.store.ts'
import type {EngagementTable, FindingState} from '#modules/audit/tables.ts'
import {idFromPath, postAndAssertAccepted, readPageJson} from '../../../../support/modules/audit/audit-plans.ts'
import {auditableInput} from '../../../../support/modules/audit/auditables.ts'
import {setUpOpenedEngagement} from '../../../../support/modules/audit/engagements.ts'
import {setUpAuditInFieldwork} from '../../../../support/modules/audit/findings.ts'
import {acceptOtherImportTarget} from '../../../../support/services/import-table.ts'

const list = '/audit/universe'
const road = 'โครงการปรับปรุงถนน'
type Listed = {href: string; name: string; lastAuditedOn: string | null}

/**
 * Sets up an engagement for the road project of fiscal year 2571, with functions that set its status and add findings.
 */
async function underWay(t: ExecutionContext) {
  const office = await setUpOpenedEngagement(t)
  const {deps, chief, engagement, agency} = office
  const bring = (changes: Partial<EngagementTable>) =>
    transact(deps, chief.caller, async (tx) =>
      engagements.change(tx, await engagements.locked(tx, idFromPath(engagement), null), changes),
    )
  const found = (...states: FindingState[]) =>
    transact(deps, chief.caller, async (tx) => {
      const {id: engagementId, unitId, provinceId} = await engagements.locked(tx, idFromPath(engagement), null)
      const row = {
        unitId,
        provinceId,
        engagementId,
        agencyId: agency,
        source: 'own',
        severity: 'สูง',
        closureVerified: 0,
      }
      return findings.addAll(
        tx,
        states.map((state, number) => ({...row, number, state, title: `ข้อ ${number}`})),
      )
    })
  const listed = async (year: number, name = road): Promise<Listed> =>
    (await readPageJson(chief, `${list}?year=${year}`)).items.find((each: Listed) => each.name === name)
  const said = async (address: string): Promise<string[]> =>
    (await readPageJson(chief, address)).facts.slice(5, 7).map(({value}: {value: string}) => value)
  return {...office, bring, found, listed, said}
}

const ended = {state: 'follow-up', fieldworkEndedOn: '2026-12-18'} as const

test('an auditable area’s last audit date is the end date of its engagement’s fieldwork', async (t) => {
  const {bring, listed, chief, engagement, road: path} = await underWay(t)
  t.is((await listed(2571)).lastAuditedOn, null, 'planned is not audited')
  await bring(ended)
  t.like(await listed(2571), {lastAuditedOn: '2026-12-18'})
  t.is((await listed(2571, 'โครงการขุดบ่อบาดาล')).lastAuditedOn, null)
  const page = (await chief.client.get(path)).text
  t.regex(page, /18 ธันวาคม พ\.ศ\. 2569/)
  t.true(page.includes(`href="${engagement}"`))
  await bring({kind: 'consulting'})
  t.is((await listed(2571)).lastAuditedOn, null, 'advice is no audit')
  await bring({kind: 'compliance', state: 'cancelled'})
  t.is((await listed(2571)).lastAuditedOn, null)
})

test('an auditable area keeps its audit history, including history entered by hand, when it is copied to a later year, renamed or re-entered', async (t) => {
  const {bring, found, listed, said, chief, agency} = await underWay(t)
  await postAndAssertAccepted(t, chief, `${list}/copies/2572`)
  await bring(ended)
  await found('issued', 'responded', 'in-progress', 'draft', 'closed', 'withdrawn')
  const {href} = await listed(2572)
  t.deepEqual(await said(href), ['18 ธันวาคม พ.ศ. 2569', '3'])
  const renamed = {name: 'ถนนสายใหม่', lastAuditedOn: '1/3/2565', openFindings: '2'}
  await postAndAssertAccepted(t, chief, href, {...auditableInput(agency, renamed), version: '1'})
  t.deepEqual(await said(href), ['18 ธันวาคม พ.ศ. 2569', '5'])
  t.is((await readPageJson(chief, `${href}/edit`)).form.fields.openFindings.value, '2', 'the form keeps what was typed')
  await postAndAssertAccepted(t, chief, `${list}/copies/2573`)
  await postAndAssertAccepted(t, chief, `${href}/removal`)
  t.deepEqual(await said((await listed(2573, 'ถนนสายใหม่')).href), ['18 ธันวาคม พ.ศ. 2569', '5'])
  const anew = await postAndAssertAccepted(
    t,
    chief,
    list,
    auditableInput(agency, {year: '2574', name: 'ถนน สายใหม่', lastAuditedOn: '5/1/2570'}),
  )
  t.deepEqual(await said(anew), ['5 มกราคม พ.ศ. 2570', '3'])
  const plan = await postAndAssertAccepted(t, chief, '/audit/long-term-plans', {
    fromYear: '2572',
    toYear: '2575',
    strategy: 'ครบ',
  })
  await postAndAssertAccepted(t, chief, `${plan}/items`, {
    what: 'ถนนสายใหม่',
    agencyId: agency,
    kind: 'compliance',
    years: ['2572'],
  })
  t.regex((await readPageJson(chief, plan)).matrix.rows[0].track, /5 ม\.ค\. 2570 · ข้อตรวจพบค้าง 3 ข้อ/)
})

test('the export includes the audit history, and importing it into another year counts no finding twice', async (t) => {
  const {bring, found, listed, said, chief, agency} = await underWay(t)
  await bring(ended)
  await found('issued', 'issued')
  await postAndAssertAccepted(t, chief, list, auditableInput(agency, {year: '2572', openFindings: '1'}))
  const {client, cookie} = chief
  const bytes = Buffer.from(
    await (await fetch(`${client.url}${list}/export.xlsx?year=2572`, {headers: {cookie}})).arrayBuffer(),
  )
  const sent = await client.upload(`${list}/import`, {year: '2573'}, {field: 'file', name: 'ขอบเขต.xlsx', bytes})
  const {location} = await acceptOtherImportTarget(client, sent)
  await postAndAssertAccepted(t, chief, `${location}/application`)
  const {href} = await listed(2573)
  t.deepEqual(await said(href), ['18 ธันวาคม พ.ศ. 2569', '3'])
  t.like((await readPageJson(chief, `${href}/edit`)).form.fields, {
    lastAuditedOn: {value: '18/12/2569'},
    openFindings: {value: '1'},
  })
})

test('an unplanned engagement is part of an auditable area’s audit history only while it is linked to that area', async (t) => {
  const {chief, auditor, governor, agency, engagementId, id} = await setUpAuditInFieldwork(t, ended)
  const path = await postAndAssertAccepted(t, chief, list, auditableInput(agency))
  const other = await postAndAssertAccepted(t, chief, list, auditableInput(id('สำนักงานที่ดินจังหวัดมุกดาหาร')))
  const last = async () => (await readPageJson(chief, `${list}?year=2571&agency=${agency}`)).items[0].lastAuditedOn
  t.is(await last(), null)
  t.is((await readPageJson(auditor, `${path}/audits`)).form.fields.engagements.options[0].value, engagementId)
  t.is((await governor.client.post(`${path}/audits`, {engagements: engagementId})).status, 403)
  t.is((await auditor.client.post(`${other}/audits`, {engagements: engagementId})).status, 422, 'of another agency')
  await postAndAssertAccepted(t, auditor, `${path}/audits`, {engagements: engagementId})
  t.is(await last(), '2026-12-18')
  t.is((await chief.client.post(`${path}/removal`, {})).status, 409)
  await postAndAssertAccepted(t, chief, `${list}/copies/2572`)
  const [{href}] = (await readPageJson(chief, `${list}?year=2572&agency=${agency}`)).items
  await postAndAssertAccepted(t, chief, `${href}/audits`, {})
  t.is(await last(), '2026-12-18', 'a form that did not show the tie leaves it')
  await postAndAssertAccepted(t, chief, `${href}/audits`, {was: engagementId})
  t.is(await last(), null)
  t.regex((await chief.client.get(href)).text, /ตรวจสอบการเบิกจ่าย/, 'its history names the engagement')
})
