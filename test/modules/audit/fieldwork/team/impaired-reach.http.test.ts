import test, {type ExecutionContext} from 'ava'
import {runJobs} from '#services/jobs'
import {setUpEngagementWithLedger} from '../../../../support/modules/audit/analysis.ts'
import {fetchPageText} from '../../../../support/modules/audit/answers.ts'
import {postAndAssertAccepted, readPageJson} from '../../../../support/modules/audit/audit-plans.ts'
import {externalFindingInput, submitWithTextFile} from '../../../../support/modules/audit/external-findings.ts'
import {setUpAuditedAgency} from '../../../../support/modules/audit/follow-up.ts'
import {insertTestOfficial} from '../../../../support/modules/personnel/officials.ts'
import {rowText} from '../../../../support/pages/list-rows.ts'

const others = '/audit/findings/others'

/**
 * Sets up an auditor in charge of a tort case with an attachment. `impair` records that the auditor has a relative at
 * the case's agency.
 */
async function inCharge(t: ExecutionContext) {
  const office = await setUpAuditedAgency(t)
  const {auditor, agency} = office
  const finding = await postAndAssertAccepted(t, auditor, others, externalFindingInput(agency))
  const tort = `${finding}/tort`
  const reported = {onDay: '14/1/2570', letter: 'มห 77/4321', amount: '5,000', words: 'สงสัยผู้ควบคุมงาน', version: '0'}
  t.is((await submitWithTextFile(auditor, `${tort}/steps/new/reported`, reported, 'สำนวน.txt')).status, 303)
  const kin = {relation: 'spouse', name: 'นางคู่ สมรส', agencyId: agency}
  const impair = () => postAndAssertAccepted(t, auditor, `/audit/auditors/${auditor.caller.actor.officialId}/kin`, kin)
  return {...office, finding, tort, impair}
}

test('an auditor who is no longer independent of an agency loses all access to its tort case, both before and after the case is reassigned', async (t) => {
  const {deps, unit, staff, auditor, chief, tort, impair} = await inCharge(t)
  const {id} = await deps.db.selectFrom('tortCase').select('id').executeTakeFirstOrThrow()
  const file = (await readPageJson(auditor, tort)).steps[0].files[0].href
  const reach = async () => {
    const {client} = auditor
    await runJobs(deps)
    const shows = async (path: string, text: string) => (await client.get(path)).text.includes(text)
    return {
      page: await shows(tort, '77/4321'),
      file: (await client.get(file)).status === 200,
      events: (await client.getJson(`/trail?subject=TortCase&id=${id}`)).json().items?.length > 0,
      list: await shows('/audit/torts', tort),
      board: (await readPageJson(auditor, '/audit/findings')).items.map(rowText).join().includes('ละเมิด'),
      task: (await client.getJson('/')).text.includes(tort),
      search: await shows(`/search?q=${encodeURIComponent('มห 77/4321')}`, tort),
    }
  }
  const reached = async () => Object.entries(await reach()).flatMap(([way, is]) => (is ? way : []))
  t.deepEqual(await reached(), ['page', 'file', 'events', 'list', 'board', 'task', 'search'])
  const isChiefs = async () => (await chief.client.get('/')).text.includes(tort)
  t.false(await isChiefs())
  await impair()
  t.deepEqual(await reached(), [])
  t.regex(await fetchPageText(auditor, tort), /บั่นทอนความเป็นอิสระ/)
  t.true(await isChiefs(), 'somebody has to hand it over')
  const auditorId = await insertTestOfficial(deps, unit, {firstName: 'สาม'})
  const second = await staff('auditor', 'ผู้ตรวจสอบอีกคน', {officialId: auditorId})
  await postAndAssertAccepted(t, chief, `${tort}/handover`, {auditorId, reason: 'มีญาติ', version: '2'})
  t.deepEqual(await reached(), [])
  t.false(await isChiefs())
  t.is((await second.client.get(file)).status, 200)
})

test('after an auditor declares a relative at an agency, new tort cases of that agency are hidden from the auditor’s list and tasks', async (t) => {
  const {auditor, chief, agency, impair} = await inCharge(t)
  await impair()
  await readPageJson(auditor, '/audit/torts')
  const later = await postAndAssertAccepted(t, chief, others, externalFindingInput(agency, {sourceLetter: 'ตผ 2'}))
  for (const page of ['/', '/audit/torts']) {
    t.false((await auditor.client.get(page)).text.includes(`${later}/tort`), page)
    t.true((await chief.client.get(page)).text.includes(`${later}/tort`), page)
  }
})

test('an auditor with a relative at an agency cannot register, correct, follow up or reply to external findings about the agency', async (t) => {
  const {auditor, chief, agency, finding, impair} = await inCharge(t)
  await impair()
  const version = '1'
  const followed = {onDay: '5/1/2570', words: 'ติดตามแล้ว', version}
  const answers = [
    await auditor.client.post(others, externalFindingInput(agency, {sourceLetter: 'ตผ 2'})),
    await auditor.client.post(
      `${finding}/correction`,
      externalFindingInput(agency, {damage: '1', reason: 'ก', version}),
    ),
    await auditor.client.post(`${finding}/follow-ups`, followed),
    await auditor.client.post(`${finding}/source-reply`, {letter: 'มห 1/9', sentOn: '5/1/2570', version}),
    await auditor.client.upload(`${finding}/files`, {}, {field: 'file', name: 'ก.txt', bytes: Buffer.from('ก')}),
  ]
  t.deepEqual(
    answers.map(({status}) => status),
    [403, 403, 403, 403, 403],
  )
  await postAndAssertAccepted(t, chief, `${finding}/follow-ups`, followed)
})

test('an impaired team member cannot import a ledger or create a working paper', async (t) => {
  const {auditor, engagementId} = await setUpEngagementWithLedger(t, 'payments', [{day: '2026-03-02', amount: 1}])
  const base = `/audit/engagements/${engagementId}`
  const file = {field: 'file', name: 'จ่าย.csv', bytes: Buffer.from('วันที่,จำนวนเงิน\n2/3/2569,5\n')}
  const writes = async (reference: string) => [
    (await auditor.client.upload(`${base}/ledgers/new`, {kind: 'payments', title: reference}, file)).status,
    (await auditor.client.post(`${base}/papers`, {reference, title: 'เงินสด', purpose: 'ตรวจนับ'})).status,
  ]
  t.deepEqual(await writes('A-1'), [303, 303])
  await postAndAssertAccepted(t, auditor, `${base}/team/impairments`, {
    what: 'เคยเป็นกรรมการตรวจรับ',
    declaredOn: '15/1/2570',
  })
  t.deepEqual(await writes('A-2'), [403, 403])
})

test('an auditor who is barred from an agency cannot bypass the bar by adding its finding to a reply about another agency', async (t) => {
  const {auditor, id, finding, impair} = await inCharge(t)
  const other = await postAndAssertAccepted(t, auditor, others, externalFindingInput(id('สำนักงานที่ดินจังหวัดมุกดาหาร')))
  await impair()
  const reply = {letter: 'มห 1/9', sentOn: '5/1/2570', version: '1'}
  const also = finding.split('/').at(-1) ?? ''
  t.is((await auditor.client.post(`${other}/source-reply`, {...reply, also})).status, 403)
  await postAndAssertAccepted(t, auditor, `${other}/source-reply`, reply)
})
