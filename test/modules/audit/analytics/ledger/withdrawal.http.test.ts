import test from 'ava'
import {transact} from '#core'
import {queueAllLedgerTests} from '#modules/audit/analytics/analysis/analysis.actions.ts'
import {setUpEngagementWithLedger} from '../../../../support/modules/audit/analysis.ts'
import {fetchPageText} from '../../../../support/modules/audit/answers.ts'
import {forceEngagementState} from '../../../../support/modules/audit/working-papers.ts'

const rows = [1, 2].map((at) => ({number: `PV-${at}`, day: '2026-03-02', party: 'ร้าน', amount: 100_00}))
const reason = 'ไฟล์ของ <b>ปีก่อน</b>'

test('a withdrawn ledger’s results and samples stay readable and are marked as withdrawn', async (t) => {
  const {deps, auditor, address: path, ledger, read, run} = await setUpEngagementWithLedger(t, 'payments', rows)
  const {client} = auditor
  const result = await run('doubles')
  const draw = () => client.post(`${path}/samples`, {kind: 'random', size: '1'})
  const sample = (await draw()).location ?? ''
  await client.post(`${result}/findings`, {hit: '1'})
  t.regex(await fetchPageText(auditor, (await read(auditor, path)).withdrawal), /โปรดทบทวน.*A-1.*ข้อตรวจพบที่ 1/)
  t.is((await client.post(`${path}/withdrawal`, {reason: ' '})).status, 422)
  t.is((await client.post(`${path}/withdrawal`, {reason})).location, path)

  const page = await read(auditor, path)
  t.like(page, {
    state: 'withdrawn',
    tests: null,
    tie: null,
    removal: null,
    withdrawal: null,
    hashes: {rows: ledger.rowsHash},
  })
  t.true(JSON.stringify(page.history).includes(reason))
  t.false((await client.get(path)).text.includes('<b>ปี'))
  const paper = page.withdrawn.items[0].href
  for (const each of [result, sample, paper, `${paper}/print`, `${path}/tests`, `${path}/samples`])
    t.regex(await fetchPageText(auditor, each), /ชุดข้อมูลถูกถอนแล้ว/, each)
  t.regex((await read(auditor, `${path}/ranking`)).basis, /^ถอนชุดข้อมูลเมื่อ/)

  t.is((await draw()).status, 409)
  for (const act of ['tests', 'removal', 'withdrawal', 'confirmation'])
    t.is((await client.post(`${path}/${act}`, {reason, differenceReason: reason, version: '2'})).status, 409, act)
  // Simulates a request that loaded the ledger before it was withdrawn.
  await t.throwsAsync(transact(deps, auditor.caller, (tx) => queueAllLedgerTests(tx, ledger)))
})

test('withdrawing a ledger is rejected if the user is not on the audit team, the ledger is unconfirmed, or the working papers are locked', async (t) => {
  const {deps, auditor, staff, address: path, engagementId} = await setUpEngagementWithLedger(t, 'payments', rows)
  const withdraw = async ({client} = auditor) => (await client.post(`${path}/withdrawal`, {reason})).status
  t.is(await withdraw(await staff('auditor', 'นอกทีม')), 403)
  await forceEngagementState(deps, engagementId, 'closed')
  t.is(await withdraw(), 409)
  await forceEngagementState(deps, engagementId, 'fieldwork')
  await deps.db.updateTable('ledger').set({state: 'read', confirmedOn: null}).execute()
  t.is(await withdraw(), 409)
})

test('an auditor with a conflict of interest cannot withdraw a ledger, even as chief audit executive', async (t) => {
  const {deps, auditor, chief, address: path} = await setUpEngagementWithLedger(t, 'payments', rows)
  const {agencyId} = await deps.db.selectFrom('engagement').select('agencyId').executeTakeFirstOrThrow()
  const kin = {relation: 'spouse', name: 'นางคู่ สมรส', agencyId}
  for (const {client, caller} of [auditor, chief]) {
    t.is((await client.post(`/audit/auditors/${caller.actor.officialId}/kin`, kin)).status, 303)
    const refused = await client.post(`${path}/withdrawal`, {reason})
    t.is(refused.status, 403)
    t.regex(refused.text, /บั่นทอนความเที่ยงธรรม/)
  }
})
