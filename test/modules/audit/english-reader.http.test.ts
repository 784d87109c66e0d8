// Tests what a user who reads only English sees in the export of findings, and in an audit report that awaits a
// decision.

import {read as readWorkbook, utils} from '@e965/xlsx'
import test from 'ava'
import {postAndAssertAccepted, readPageJson, returnForRevisionInput} from '../../support/modules/audit/audit-plans.ts'
import {externalFindingInput} from '../../support/modules/audit/external-findings.ts'
import {writeFixtureInTransaction} from '../../support/modules/audit/findings.ts'
import {setUpAuditedAgency} from '../../support/modules/audit/follow-up.ts'
import {setUpEngagementReadyForReport, writeAndSubmitReport} from '../../support/modules/audit/reports.ts'
import {importTable} from '../../support/services/import-table.ts'

test('the English export of findings adds translated agency names and severities, and the file can be imported again', async (t) => {
  const {auditor, agency} = await setUpAuditedAgency(t)
  const {client} = auditor
  await postAndAssertAccepted(
    t,
    auditor,
    '/audit/findings/others',
    externalFindingInput(agency, {severity: 'ต่ำ', category: 'ระบบสารสนเทศ'}),
  )
  async function download(lang: string) {
    const headers = {cookie: client.cookie ?? ''}
    const bytes = await (await fetch(`${client.url}/audit/findings/export.xlsx?lang=${lang}`, {headers})).bytes()
    const [sheet = {}] = Object.values(readWorkbook(bytes).Sheets)
    const [headings = [], row = []] = utils.sheet_to_json<string[]>(sheet, {header: 1})
    return {bytes, headings, row}
  }
  const thai = await download('th')
  const {bytes, headings, row} = await download('en')
  t.deepEqual(headings.slice(26, 30), ['Agency in English', 'Severity in English', 'Category', 'Category in English'])
  t.deepEqual(row.slice(26, 30), ['Mukdahan Treasury Office', 'Low', 'ระบบสารสนเทศ', 'Information systems'])
  t.deepEqual([row[0], row[4]], [thai.row[0], 'ต่ำ'], 'programs find the stored values in the same columns')
  const other = (await setUpAuditedAgency(t)).auditor
  await importTable(other.client, '/audit/findings/import', {}, {field: 'file', name: 'findings.xlsx', bytes})
  t.like((await readPageJson(other, '/audit/findings')).items, [{severity: 'ต่ำ', category: 'ระบบสารสนเทศ'}])
})

const summaryIn = (html: string) => /id="request-summary".*?<article class="paper"/s.exec(html)?.[0] ?? ''

test('an English page summarises the report that awaits a decision, above the Thai document', async (t) => {
  const {deps, auditor, chief, governor, agency, report} = await setUpEngagementReadyForReport(t)
  const finding = {title: 'No vouchers', conditionFound: 'Three claims lack receipts', severity: 'ต่ำ'}
  await writeFixtureInTransaction(deps, (db) => db.updateTable('finding').set(finding).execute())
  await postAndAssertAccepted(t, auditor, `${report}/edit`, {
    summary: 'Controls are weak',
    rating: 'ควรปรับปรุง',
    version: '0',
  })
  await postAndAssertAccepted(t, auditor, `${report}/orders`, {
    agencyId: agency,
    what: 'Recover the money',
    byWhen: '31/3/2570',
  })
  const request = await postAndAssertAccepted(t, chief, `${report}/proposal`, {route: 'governor', note: ''})
  const summary = summaryIn((await governor.client.get(`${request}?lang=en`)).text)
  for (const expected of [
    /Mukdahan Treasury Office/,
    /Controls are weak/,
    /Should improve/,
    /No vouchers.*Three claims lack receipts.*Low.*12,500.50/s,
    /Recover the money.*31 Mar/s,
  ])
    t.regex(summary, expected)
  t.is(summaryIn((await governor.client.get(`${request}?lang=th`)).text), '')
})

test('the English summary is hidden once an audit report is returned for revision, because the current data may no longer match the submitted report', async (t) => {
  const office = await setUpEngagementReadyForReport(t)
  const request = await writeAndSubmitReport(t, office)
  const summary = async () => summaryIn((await office.governor.client.get(`${request}?lang=en`)).text)
  t.not(await summary(), '')
  await postAndAssertAccepted(t, office.governor, `${request}/signature`, returnForRevisionInput)
  t.is(await summary(), '')
})
