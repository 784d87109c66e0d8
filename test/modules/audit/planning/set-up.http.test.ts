import test from 'ava'
import {writeWorkbook} from '#lib/sheets'
import {parseSheet} from '../../../support/formats/sheet.ts'
import {setUpAuditUnitWithDraftPlan} from '../../../support/modules/audit/audit-paper.ts'
import {postAndAssertAccepted, readPageJson} from '../../../support/modules/audit/audit-plans.ts'
import {setUpWorkingPaperOffice} from '../../../support/modules/audit/working-papers.ts'
import {insertTestOfficial} from '../../../support/modules/personnel/officials.ts'
import {importTable} from '../../../support/services/import-table.ts'
import {setUpEmptyInstallation} from '../../../support/services/new-office.ts'

test('in a new office, audit forms link to their missing prerequisites before anything is typed', async (t) => {
  const {deps, as, addUnits} = await setUpEmptyInstallation(t)
  await addUnits()
  const units = await deps.db.selectFrom('unit').selectAll().execute()
  const agency = units.find(({name}) => name.startsWith('สำนักงานคลัง'))!
  const client = await as('chief-auditor', agency.provinceId)
  const outsider = await as('chief-auditor', agency.id)
  async function leads(path: string, href: string, who = client) {
    const {status, text} = await who.get(path)
    t.true(status === 403 || status === 409, `${path}: ${status}`)
    t.regex(text.slice(text.indexOf('<main')), new RegExp(`href="${href}"`), path)
  }
  for (const page of [
    'plans/new',
    'charter/new',
    'engagements/new',
    'procedures/new',
    'matrix-library/new',
    'universe/import',
    'findings',
    'findings/report',
    'quality/assessors/new',
  ])
    await leads(`/audit/${page}`, '/personnel/units', outsider)
  const plan = await postAndAssertAccepted(t, {client}, '/audit/plans', {year: '2570'})
  await leads(`${plan}/from-paper`, `${plan}/import`)
  for (const path of [`${plan}/items/new`, '/audit/schedule/leaves/new', '/audit/schedule/slots/new'])
    await leads(path, '/audit/auditors')
  await insertTestOfficial(deps, units.find(({kind}) => kind === 'audit-unit')!.id)
  t.like(await readPageJson({client}, '/audit/schedule/slots/new'), {refused: {items: [{href: '/audit/plans'}]}})
  t.like(await readPageJson({client}, '/audit/auditors'), {isUnlisted: true, items: [{withoutAccount: true}]})
  const concluded = await client.post('/audit/risk/conclusion', {year: '2570', summary: 'ก'})
  t.regex(concluded.text, /<li><a href="\/audit\/universe/)
})

test('another auditor in the personnel register is treated as available to review a working paper, even without an active account', async (t) => {
  const {deps, unit, staff, chief, auditor, paper, sign, review} = await setUpWorkingPaperOffice(t)
  const page = await paper(chief)
  await sign(chief, page)
  await deps.db.updateTable('account').set({closedAt: deps.clock.now()}).where('id', '=', auditor.accountId).execute()
  t.is((await review(await staff('auditor', 'ไม่มีในทะเบียน', {unitId: unit}), page)).status, 403)
  t.regex((await chief.client.get(page)).text, /ผู้ตรวจสอบภายในอีก 1 คนยังไม่มีบัญชี/)
})

test('an import template’s example row is imported only after an agency is filled in', async (t) => {
  const {chief, plan, deps} = await setUpAuditUnitWithDraftPlan(t)
  for (const [path, table, count] of [
    [`${plan}/import`, 'planItem', 1],
    ['/audit/findings/import', 'finding', 0],
  ] as const) {
    const url = chief.client.url + /href="([^"]+)" download/.exec((await chief.client.get(path)).text)?.[1]
    const bytes = await (await fetch(url, {headers: {cookie: chief.cookie}})).bytes()
    async function rowsAfter(content: Uint8Array) {
      await importTable(chief.client, path, {}, {field: 'file', name: 'ก.xlsx', bytes: Buffer.from(content)})
      return (await deps.db.selectFrom(table).select('id').execute()).length
    }
    t.is(await rowsAfter(bytes), count)
    const [headings = [], row = []] = (await parseSheet(bytes)).rows.map(({cells}) => cells)
    const rows = [['สำนักงานคลังจังหวัดมุกดาหาร', ...row.slice(1)]] as string[][]
    t.is(await rowsAfter(await writeWorkbook({sheet: 'ก', headings: headings.map(String), rows})), count + 1)
  }
})

test('in a new office, an empty risk plan links the internal control secretary to the form for the first risk', async (t) => {
  const {deps, as, addUnits} = await setUpEmptyInstallation(t)
  await addUnits()
  const {provinceId} = await deps.db.selectFrom('unit').select('provinceId').executeTakeFirstOrThrow()
  const client = await as('control-secretary', provinceId)
  t.is((await client.get('/duties/control/reports/new')).status, 200)
  const plan = await postAndAssertAccepted(t, {client}, '/duties/control/plans/new', {fiscalYear: '2570'})
  t.true((await client.get(`${plan}/from-paper`)).text.includes(`href="${plan}/risks/new"`))
})
