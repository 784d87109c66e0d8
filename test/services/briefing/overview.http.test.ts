import test from 'ava'
import {runComplianceCheck} from '#modules/compliance'
import type {OverviewCard} from '#services/briefing'
import {
  changeOfficial,
  depsWithToday,
  insertCompliantOfficial,
  insertProvinceOrAgency,
} from '../../modules/compliance/support.ts'
import {type Client, serve, testDeps} from '../../support/app.ts'
import {createSeededTestDeps, exampleProvince} from '../../support/example.ts'
import {setUpDamrongthamCentre} from '../../support/modules/damrongtham/centre.ts'
import {listHtmlValidationErrors} from '../../support/pages/html.ts'
import {createTestPerson, signedInClient} from '../../support/people.ts'

async function cardsOf(client: Client, path = '/overview'): Promise<Record<string, OverviewCard>> {
  const cards: OverviewCard[] = (await client.getJson(path)).json().cards
  return Object.fromEntries(cards.map((card) => [card.id, card]))
}

/** Returns the number of records in a list, from its total if it has one, or else by counting its rows. */
async function lengthOf(client: Client, href: string): Promise<string> {
  const {total, items, rows, unopened = [], earlier} = (await client.getJson(href)).json()
  if (href.endsWith('#earlier')) return String(earlier.rows.length + earlier.more.length)
  return ((total ?? (items ?? rows).length) + unopened.length).toLocaleString('en')
}

const valuesOf = (card: OverviewCard | undefined) => card?.chart?.rows.map(({value}) => value)

test('the governor, the deputy and the Chief of the Provincial Office each see their permitted overview cards, and other roles get 404', async (t) => {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const nobody = await serve(t, deps)
  const idsOf = async (name: string) => Object.keys(await cardsOf(await signedInClient(deps, nobody, name)))
  const shared = ['breaches', 'due', 'matters']
  t.deepEqual(await idsOf('governor'), ['sign', 'cycle', 'engagements', 'findings', 'agreement', ...shared])
  t.deepEqual(await idsOf('deputy-governor'), ['sign', 'agreement', ...shared])
  t.deepEqual(await idsOf('head-of-office'), ['sign', ...shared])
  for (const name of ['chief-auditor', 'front-office', 'admin'])
    t.is((await (await signedInClient(deps, nobody, name)).get('/overview')).status, 404, name)
  t.deepEqual(
    await listHtmlValidationErrors((await (await signedInClient(deps, nobody, 'governor')).get('/overview')).text),
    [],
  )
})

test('every figure on a card matches the list that it links to', async (t) => {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const nobody = await serve(t, deps)
  const pages = [
    ['governor', '/overview'],
    ['deputy-governor', '/overview'],
    ['head-of-office', '/overview'],
    ['hr-head', '/compliance'],
    ['auditor', '/audit/findings'],
    ['centre-officer', '/damrongtham'],
  ] as const
  for (const [name, path] of pages) {
    const client = await signedInClient(deps, nobody, name)
    const {sign, cycle, agreement, ...counting} = await cardsOf(client, path)
    t.true(Object.keys(counting).length > 1)
    for (const {href, figure, late, chart} of Object.values(counting)) {
      t.is(figure, await lengthOf(client, href), `${name} ${href}`)
      if (late) t.is(late.label.replace(/\D/g, ''), await lengthOf(client, late.href), `${name} ${late.href}`)
      for (const row of chart?.kind === 'bars' ? chart.rows : [])
        if (row.href) t.is(row.value, await lengthOf(client, row.href), `${name} ${row.href}`)
    }
    if (sign) t.is(sign.title.replace(/\D/g, ''), await lengthOf(client, sign.href), name)
    if (agreement) t.is(agreement.figure, (await client.getJson(agreement.href)).json().shown.tiles[0].value)
    if (cycle) t.regex((await client.get(cycle.href)).text, new RegExp(`${cycle.figure} วัน`))
  }
})

test('a petition that is hidden from the governor is excluded from the totals on the governor’s overview', async (t) => {
  const {deps, nobody, province, matter, officer} = await setUpDamrongthamCentre(t)
  const governor = nobody.as((await createTestPerson(deps, {roles: ['governor'], unitId: province})).cookie)
  await matter({title: 'ฝายแตก'})
  await matter({title: 'ปลัดอำเภอเรียกสินบน', centreOnly: 1})
  const {matters} = await cardsOf(governor)
  t.deepEqual([matters?.figure, valuesOf(matters)?.[0]], ['1', '1'])
  t.is((await cardsOf(officer, '/damrongtham')).matters?.figure, '2')
})

test('a card without data shows “not recorded” instead of zero', async (t) => {
  const deps = await testDeps(t)
  const unitId = await insertProvinceOrAgency(deps, 'จังหวัดมุกดาหาร')
  const governor = (await serve(t, deps)).as((await createTestPerson(deps, {roles: ['governor'], unitId})).cookie)
  const cards = await cardsOf(governor)
  for (const id of ['agreement', 'breaches', 'matters'])
    t.like(cards[id], {figure: '–', unit: 'ไม่ได้บันทึก', chart: null}, id)
})

test('the breach trend includes only dates with stored results, and only breaches that the reader may see', async (t) => {
  const begun = await testDeps(t, {today: '2026-12-30'})
  const province = await insertProvinceOrAgency(begun, 'จังหวัดมุกดาหาร')
  const treasury = await insertProvinceOrAgency(begun, 'สำนักงานคลังจังหวัดมุกดาหาร', province)
  const health = await insertProvinceOrAgency(begun, 'สำนักงานสาธารณสุขจังหวัดมุกดาหาร', province)
  const absent = await insertCompliantOfficial(begun, treasury, {
    absentSince: '2026-08-01',
    absenceExcused: 0,
    noDisciplinaryCase: 1,
  })
  await insertCompliantOfficial(begun, treasury, {retiresOn: '2050-10-01'})
  async function breachesOn(day: string, role: 'governor' | 'agency-hr-clerk' = 'governor') {
    const deps = depsWithToday(begun, day)
    const {cookie} = await createTestPerson(deps, {roles: [role], unitId: role === 'governor' ? province : health})
    await insertCompliantOfficial(deps, health)
    await runComplianceCheck(deps, {full: true})
    return (await cardsOf((await serve(t, deps)).as(cookie), '/compliance')).breaches
  }
  t.like(await breachesOn('2026-12-30'), {figure: '2', chart: null})
  await changeOfficial(begun, absent, {disciplinaryCaseOpenedOn: '2026-08-20'})
  await runComplianceCheck(depsWithToday(begun, '2027-01-08'), {full: true})
  await runComplianceCheck(depsWithToday(begun, '2027-01-15'), {asOf: '2026-12-01'})
  t.deepEqual((await breachesOn('2027-01-15'))?.chart?.rows, [
    {label: '1 ธ.ค. 2569', value: '1'},
    {label: '30 ธ.ค. 2569', value: '2'},
    {label: '1 ม.ค. 2570', value: '2'},
    {label: '8 ม.ค. 2570', value: '1'},
    {label: '15 ม.ค. 2570', value: '1'},
  ])
  t.deepEqual(valuesOf(await breachesOn('2027-01-15', 'agency-hr-clerk')), ['0', '0', '0', '0', '0'])
})
