import test from 'ava'
import type {FormModel} from '#web'
import {type Client, serve} from '../support/app.ts'
import {createSeededTestDeps, exampleProvince} from '../support/example.ts'
import {setUpAuditOffice} from '../support/modules/audit/audit-office.ts'
import {writeFixtureInTransaction} from '../support/modules/audit/findings.ts'
import {setUpAgreementResultsOffice} from '../support/modules/performance/period-results.ts'
import {prefilledValues} from '../support/modules/personnel/official-form.ts'
import {signedInClient} from '../support/people.ts'

type Row = {name: string; state: string; href: string}

async function stepsOf(client: Client): Promise<Record<string, Row>> {
  const {groups} = (await client.getJson('/new-year')).json() as {groups: {rows: Row[]}[]}
  return Object.fromEntries(groups.flatMap(({rows}) => rows.map((row) => [row.name, row])))
}

for (const [today, year, isAnnounced, report] of [
  ['2027-07-31', 2570, false, 'open'],
  ['2027-08-01', 2571, true, 'later'],
  ['2027-10-01', 2571, true, 'open'],
  ['2028-01-01', 2571, false, 'open'],
] as const)
  test(`on ${today} the new-year checklist is for fiscal year ${year}, and shows each step only to those responsible`, async (t) => {
    const {chief, auditor, staff} = await setUpAuditOffice(t, {today})
    t.is((await chief.client.getJson('/new-year')).json().year, year)
    t.is((await chief.client.get('/')).text.includes('href="/new-year"'), isAnnounced)
    t.like(await stepsOf(chief.client), {planApproval: {state: 'open'}, annualReport: {state: report}})
    t.false('planApproval' in (await stepsOf(auditor.client)))
    const {client} = await staff('front-office', 'หน้าห้อง')
    t.deepEqual(await stepsOf(client), {})
    t.false((await client.get('/')).text.includes('href="/new-year"'))
  })

test('last year’s final reports stay open on the new-year checklist until they are submitted', async (t) => {
  const {deps, hr, measured, signedOnPaper} = await setUpAgreementResultsOffice(t)
  await signedOnPaper(await measured())
  const stateOn = async (day: string) => {
    deps.clock.today = () => day
    return (await stepsOf(hr.client)).finalReports?.state
  }
  t.is(await stateOn('2027-07-31'), undefined)
  t.is(await stateOn('2027-09-30'), 'later')
  t.is(await stateOn('2027-10-01'), 'open')
  await writeFixtureInTransaction(deps, (db) =>
    db.updateTable('agreementReport').set({sentOn: '2027-10-02'}).where('period', '=', 12).execute(),
  )
  t.is(await stateOn('2027-10-02'), 'done')
})

test('submitting the new-year checklist’s carry-over, draft plan and agreements forms completes those steps, and every checklist link opens before and after', async (t) => {
  const deps = await createSeededTestDeps(t, exampleProvince, {today: '2027-09-01'})
  const nobody = await serve(t, deps)
  for (const [account, name, typed] of [
    ['chief-auditor', 'carryOver', {reason: 'ผู้ตรวจสอบไม่พอ'}],
    ['chief-auditor', 'planDraft', {scoresReason: 'ความเสี่ยงไม่เปลี่ยน'}],
    ['hr-head', 'agreements', {all: 'yes', total: '6'}],
  ] as const) {
    const client = await signedInClient(deps, nobody, account)
    const before = await stepsOf(client)
    for (const {href} of Object.values(before)) t.is((await client.get(href)).status, 200, href)
    const {href, state} = before[name]!
    t.is(state, 'open', name)
    const {form} = (await client.getJson(href)).json()
    const ticks = (form as FormModel).list
      .filter(({kind}) => kind === 'checkboxes')
      .map(({name, options}) => [name, options.flatMap(({selected, value}) => (selected ? value : []))])
    t.is(
      (await client.post(href, {...prefilledValues(form), ...Object.fromEntries(ticks), ...typed})).status,
      303,
      name,
    )
    const after = await stepsOf(client)
    t.is(after[name]?.state, 'done', name)
    for (const {href} of Object.values(after)) t.is((await client.get(href)).status, 200, href)
  }
})
