import test, {type ExecutionContext} from 'ava'
import {resubmitForm} from '../../../support/modules/audit/audit-corrections.ts'
import {idFromPath, postAndAssertAccepted, readPageJson} from '../../../support/modules/audit/audit-plans.ts'
import {
  externalFindingInput,
  readFormVersion,
  submitTortStep,
} from '../../../support/modules/audit/external-findings.ts'
import {writeFixtureInTransaction} from '../../../support/modules/audit/findings.ts'
import {setUpAuditedAgency} from '../../../support/modules/audit/follow-up.ts'
import {auditorRelativeInput} from '../../../support/modules/audit/schedule.ts'
import {cellOf} from '../../../support/pages/list-rows.ts'

const list = '/audit/findings/recoveries'

/** Sets up 5,000 baht repaid before issue, a receipt of 20,000 in January, and a tort payment of 30,000 in November. */
async function setUpRecoveries(t: ExecutionContext) {
  const office = await setUpAuditedAgency(t)
  const {deps, auditor, agency} = office
  const input = externalFindingInput(agency, {toReturn: '100,000'})
  const finding = await postAndAssertAccepted(t, auditor, '/audit/findings/others', input)
  const change = (values: {returned: number} | {state: 'withdrawn'}) =>
    writeFixtureInTransaction(deps, (db) =>
      db.updateTable('finding').set(values).where('id', '=', idFromPath(finding)).execute(),
    )
  await change({returned: 5_000_00})
  await resubmitForm(t, auditor, `${finding}/receipts/new`, {receivedOn: '5/1/2570', amount: '20,000'})
  await submitTortStep(t, auditor, finding, 'reported', {onDay: '6/11/2569', amount: '100,000'})
  await submitTortStep(t, auditor, finding, 'payment', {onDay: '7/11/2569', amount: '30,000'})
  return {...office, finding, change}
}

test('each receipt and tort payment is a row, and an amount without a date is shown as such', async (t) => {
  const {auditor, governor, head, finding, change} = await setUpRecoveries(t)
  const {items} = await readPageJson(governor, list)
  t.like(items, [
    {receivedOn: '2027-01-05', amount: 20_000_00, href: finding},
    {receivedOn: '2026-11-07', amount: 30_000_00, href: `${finding}/tort`},
    {receivedOn: null, amount: 5_000_00},
  ])
  t.is(cellOf(items[2], 'receivedOn').text, 'ไม่ทราบวันที่')
  const totals = async (query = '') => {
    const {summary, notes} = await readPageJson(governor, `${list}?countBy=receivedOn:quarter${query}`)
    return {amounts: summary?.lines.map(({cells}: {cells: {text: string}[]}) => cells[1]?.text), notes: notes.join()}
  }
  t.deepEqual((await totals()).amounts, ['30,000', '20,000', '5,000'])
  const {amounts, notes} = await totals('&in.receivedOn=thisQuarter')
  t.deepEqual(amounts, ['20,000'])
  t.regex(notes, /5,000 บาท ซึ่งไม่ทราบวันที่/)
  t.is((await head.client.get(list)).status, 404)

  const version = await readFormVersion(auditor, `${finding}/tort/withdrawal`)
  await postAndAssertAccepted(t, auditor, `${finding}/tort/withdrawal`, {reason: 'บันทึกผิด', version})
  t.deepEqual((await totals()).amounts, ['20,000', '5,000'])
  await change({state: 'withdrawn'})
  t.like(await readPageJson(governor, list), {items: {length: 2}})
  t.regex((await totals()).notes, /ไม่นับ.*ถอนแล้ว 2 รายการ/)
})

test('an auditor with a relative at the agency does not see its tort payments, and is told that some are left out', async (t) => {
  const {auditor, agency} = await setUpRecoveries(t)
  await postAndAssertAccepted(
    t,
    auditor,
    `/audit/auditors/${auditor.caller.actor.officialId}/kin`,
    auditorRelativeInput(agency),
  )
  const {items, notes} = await readPageJson(auditor, list)
  t.deepEqual(
    items.map(({amount}: {amount: number}) => amount),
    [20_000_00, 5_000_00],
  )
  t.regex(notes.join(), /ไม่มีสิทธิดู/)
})
