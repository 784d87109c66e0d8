import test from 'ava'
import {pluckIds} from '#lib'
import {serve} from '../../../../support/app.ts'
import {createSeededTestDeps, exampleProvince} from '../../../../support/example.ts'
import {idFromPath, readPageJson} from '../../../../support/modules/audit/audit-plans.ts'
import {districts, setUpDistrictRound} from '../../../../support/modules/audit/district-round.ts'
import {signedInClient} from '../../../../support/people.ts'
import {readAuditorDays} from '../../../../support/reports/audit-fieldwork.ts'
import {fiscalYear, tally} from '../../../../support/reports/expected.ts'
import {searchResultUrls} from '../../../../support/services/search.ts'
import {createApiClient} from '../../../../support/services/tokens.ts'

type Line = {key: string; count: number; href: string; cells: {value: number | null}[]}

test('a round is counted under each of its agencies and once in the total, and is one row of the list', async (t) => {
  const {chief, engagement, agencyIds} = await setUpDistrictRound(t, 'opened')
  const list = '/audit/engagements?year=2571'
  const {lines, total}: {lines: Line[]; total: Line} = (await readPageJson(chief, `${list}&countBy=agency`)).summary
  t.deepEqual(lines.map(({key, count}) => [key, count]).sort(), agencyIds.map((id) => [id, 1]).sort())
  t.is(total.count, 1)
  const planned = await readPageJson(chief, `${list}&countBy=agency&measure=sum:plannedDays`)
  t.is(planned.summary.total.cells[1].value, planned.summary.lines[0].cells[1].value)
  const [ministry]: Line[] = (await readPageJson(chief, `${list}&countBy=agency:ministry`)).summary.lines
  const last = agencyIds.at(-1)
  const selections = ['sort=agency', `agency=${last}`, `not.agency=${agencyIds[0]}`].map((query) => `${list}&${query}`)
  for (const address of [list, ...selections, ministry?.href ?? '', ...lines.map(({href}) => href)])
    t.deepEqual(pluckIds((await readPageJson(chief, address)).items), [idFromPath(engagement)], address)
  const program = await createApiClient(chief.client, {lastDay: '1/12/2570'})
  const {items, counts} = (await program.get(`${list}&countBy=agency`)).json()
  t.like({items, counts}, {items: {length: 1, 0: {agencyId: agencyIds[0]}}, counts: {lines: {length: 5}}})
})

test('the search finds a round by each of its agencies, but an agency does not find it by another one', async (t) => {
  const {chief, heads, engagement, steps} = await setUpDistrictRound(t, 'opened')
  const search = async ({client}: typeof chief, words: string) =>
    (await searchResultUrls(client, words, {kind: 'engagements'})).length
  const [, second = chief] = heads
  for (const name of districts)
    t.deepEqual(await searchResultUrls(chief.client, `${name} การรับเงิน`, {kind: 'engagements'}), [engagement], name)
  t.is(await search(chief, `${districts[1]} ยานพาหนะ`), 0)
  t.is(await search(second, districts[1] ?? ''), 0, 'it has not been notified')
  await steps.notified()
  t.is(await search(second, districts[1] ?? ''), 1)
  for (const other of [0, 2]) t.is(await search(second, districts[other] ?? ''), 0)
})

test('the table of days by auditor adds up planned and actual days, and leaves unrecorded days unknown', async (t) => {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const client = await signedInClient(deps, await serve(t, deps), 'chief-auditor')
  const today = deps.clock.today()
  const rows = (await readAuditorDays(deps.db, today)).filter((row) => row.fiscalYear === fiscalYear(today))
  const differenceOf = ({planned, actual, fieldworkEndedOn}: (typeof rows)[number]) =>
    !fieldworkEndedOn || planned === null || actual === null ? null : actual - planned
  const {lines}: {lines: Line[]} = (await client.getJson('/audit/auditor-days?countBy=auditor')).json().summary
  for (const [index, amountOf] of [
    (row: (typeof rows)[number]) => row.planned,
    (row: (typeof rows)[number]) => row.actual,
    differenceOf,
  ].entries())
    t.deepEqual(
      Object.fromEntries(lines.map(({key, cells}) => [key, cells[index + 1]?.value])),
      tally(rows, ({officialId}) => [officialId], amountOf),
    )
  const {items} = (await client.getJson('/audit/auditor-days?is.state=planned')).json()
  t.like(
    items.find(({plannedDays}: {plannedDays: number}) => plannedDays > 0),
    {actualDays: null, difference: null},
  )
})
