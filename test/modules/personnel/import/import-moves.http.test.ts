import test, {type ExecutionContext} from 'ava'
import {transact} from '#core'
import {Refusal} from '#lib'
import {importOfficials} from '#modules/personnel/import/import-officials.ts'
import {runJobs} from '#services/jobs'
import {changeSetting} from '#services/settings'
import {serve, testDeps} from '../../../support/app.ts'
import {consoleCaller} from '../../../support/console.ts'
import {
  buildPersonnelWorkbook,
  type PersonnelWorkbookRow,
  personnelWorkbookRow,
} from '../../../support/modules/personnel/personnel-file.ts'
import {insertExampleUnits} from '../../../support/modules/personnel/province.ts'
import {createTestPerson} from '../../../support/people.ts'

const many = 51
const book = (more: (at: number) => PersonnelWorkbookRow, count = many) =>
  buildPersonnelWorkbook(Array.from({length: count}, (_, at) => personnelWorkbookRow(at, more(at))))

async function house(t: ExecutionContext, first: (at: number) => PersonnelWorkbookRow = () => ({})) {
  const deps = await testDeps(t)
  const {id, units} = await insertExampleUnits(deps)
  const hr = await createTestPerson(deps, {roles: ['hr-head'], unitId: units[0]?.provinceId ?? ''})
  await importOfficials(deps, await consoleCaller(deps), await book(first))
  const client = (await serve(t, deps)).as(hr.cookie)
  const sent = async (bytes: Uint8Array) => {
    const answer = await client.upload('/personnel/imports', {}, {field: 'file', name: 'บุคลากร.xlsx', bytes})
    await runJobs(deps)
    return answer.location?.split('?')[0] ?? ''
  }
  return {deps, id, client, sent}
}

const salaries = async (deps: Awaited<ReturnType<typeof house>>['deps']) =>
  new Set((await deps.db.selectFrom('official').select('salary').execute()).map(({salary}) => salary))

test('an import that changes more officials’ salaries than the configured limit is rejected, with a link to orders', async (t) => {
  const {deps, client, sent} = await house(t)
  const at = await sent(await book(() => ({salary: 26_000})))
  const page = (await client.getJson(at)).json()
  t.false(page.can.apply)
  t.is(page.orderNeeded.items[0].href, '/personnel/orders')
  t.regex(page.orderNeeded.text, /51/)
  const refused = await client.post(`${at}/application`, {version: String(page.version)})
  t.is(refused.status, 422)
  await runJobs(deps)
  t.deepEqual(await salaries(deps), new Set([2_547_000]))
})

test('an import that changes exactly as many officials’ salaries as the limit allows is applied', async (t) => {
  const {deps, client, sent} = await house(t)
  const at = await sent(await book((row) => (row === 0 ? {} : {salary: 26_000})))
  const page = (await client.getJson(at)).json()
  t.is(page.orderNeeded, null)
  await client.post(`${at}/application`, {version: String(page.version)})
  await runJobs(deps)
  t.deepEqual(await salaries(deps), new Set([2_547_000, 2_600_000]))
})

test('filling in blank salaries and changing phone or education are exempt from the limit on how many officials an import may change', async (t) => {
  const {client, sent} = await house(t, () => ({salary: null}))
  const at = await sent(await book(() => ({salary: 25_470, phone: '042-111-111', education: 'ปริญญาโท'})))
  t.true((await client.getJson(at)).json().can.apply)
})

test('a command-line import that changes the status of more officials than the limit allows is rejected and writes nothing', async (t) => {
  const {deps} = await house(t)
  const bytes = await book(() => ({status: 'ช่วยราชการ'}))
  const caller = await consoleCaller(deps)
  const foretold = await importOfficials(deps, caller, bytes, {dryRun: true})
  t.regex(foretold.warnings.map(({problem}) => problem).join(), /คำสั่ง/)
  const refused = await t.throwsAsync(importOfficials(deps, caller, bytes), {instanceOf: Refusal})
  t.is(refused?.problems[0]?.message.key, 'import.problem.orderNeeded')
  const rows = await deps.db.selectFrom('official').select('status').distinct().execute()
  t.deepEqual(rows, [{status: 'ปฏิบัติราชการ'}])
})

test('the `imports.movedRows` setting raises the limit on how many officials’ posts, salaries or statuses one import may change', async (t) => {
  const {deps, client, sent} = await house(t)
  await transact(deps, await consoleCaller(deps), (tx) =>
    changeSetting(tx, 'imports.movedRows', {value: 100, from: null, to: null, reason: 'ปรับฐานข้อมูล', version: 0}),
  )
  const at = await sent(await book(() => ({salary: 26_000})))
  t.true((await client.getJson(at)).json().can.apply)
})
