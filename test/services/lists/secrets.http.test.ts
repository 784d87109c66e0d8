// Sorting and counting must not reveal a record, or a value, that the list hides from its reader.
import test from 'ava'
import {transact} from '#core'
import {draftOrderFromExternalOriginal} from '#modules/personnel/order/draft/draft.actions.ts'
import {addOrderLine} from '#modules/personnel/order/line/line.actions.ts'
import {putRecordedOrderInForce} from '#modules/personnel/order/order.actions.ts'
import {type Client, serve, testDeps} from '../../support/app.ts'
import {createSeededTestDeps, exampleProvince} from '../../support/example.ts'
import {setUpDamrongthamCentre} from '../../support/modules/damrongtham/centre.ts'
import {downloadWorkbookAsCsv} from '../../support/modules/integrity/traces.ts'
import {insertOfficialFromForm} from '../../support/modules/personnel/official-form.ts'
import {orderHeadingInput, orderLineInput} from '../../support/modules/personnel/orders.ts'
import {treasuryOfficeName} from '../../support/modules/personnel/personnel-file.ts'
import {insertExampleUnits} from '../../support/modules/personnel/province.ts'
import {createTestPerson, signedInClient} from '../../support/people.ts'

type Link = {href: string}
type Count = {label: string; count: number}

test('sorted lists and counts include a secret order for the governor, but not for a deputy', async (t) => {
  const deps = await testDeps(t)
  const {id, units} = await insertExampleUnits(deps)
  const unitId = units[0]?.provinceId ?? ''
  const {caller} = await createTestPerson(deps, {roles: ['hr-head'], unitId})
  for (const [index, head] of [{number: '11'}, {number: '12', subject: 'เรื่องที่ปกปิด', secret: true}].entries()) {
    const official = await insertOfficialFromForm(deps, index + 1, id(treasuryOfficeName))
    await transact(deps, caller, async (tx) => {
      const orderId = await draftOrderFromExternalOriginal(
        tx,
        deps,
        unitId,
        orderHeadingInput({effectiveOn: '2027-01-10', ...head}),
      )
      await addOrderLine(tx, orderId, orderLineInput(official.id, {toSalary: 2_600_000}))
      await putRecordedOrderInForce(tx, deps, orderId, {version: 1})
    })
  }
  const nobody = await serve(t, deps)
  for (const [role, total] of [
    ['governor', 2],
    ['deputy-governor', 1],
  ] as const) {
    const client = nobody.as((await createTestPerson(deps, {roles: [role], unitId})).cookie)
    const totals = new Set<number>()
    let text = ''
    for (const query of [
      'sort=subject',
      'sort=-people',
      'countBy=kind',
      'countBy=issuer,effectiveOn',
      'panel=filters',
    ]) {
      const answer = await client.getJson(`/personnel/orders?${query}`)
      const page = answer.json()
      totals.add(page.summary?.total.count ?? page.items.length)
      text += answer.text + (await downloadWorkbookAsCsv(client, page.export.href)).text
    }
    t.deepEqual([[...totals], text.includes('เรื่องที่ปกปิด')], [[total], role === 'governor'], role)
  }
})

async function readSortedAndCounted(client: Client, path: string) {
  const {columns, arrange} = (await client.getJson(`${path}&panel=count`)).json()
  const groups: (Link & {links: Link[]})[] = arrange?.panel.groups ?? []
  const links = [...columns.map(({sort}: {sort: Link}) => sort), ...groups.map((group) => group.links[0] ?? group)]
  const totals = new Set<number>()
  let text = (await client.getJson(`${path}&panel=filters`)).text
  for (const {href} of links) {
    const answer = await client.getJson(href)
    const page = answer.json()
    totals.add(page.summary?.total.count ?? page.items.length)
    text += answer.text + (page.export ? (await downloadWorkbookAsCsv(client, page.export.href)).text : '')
  }
  return {totals: [...totals], text}
}

test('sorted lists and counts include only the complaints and cases that the reader works on', async (t) => {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const nobody = await serve(t, deps)
  const head = await signedInClient(deps, nobody, 'hr-head')
  const chief = await signedInClient(deps, nobody, 'head-of-office')
  let hiddenCount = 0
  for (const path of ['/integrity/complaints?state=all&cases=all', '/integrity/cases?state=all'])
    for (const [reader, other] of [
      [head, chief],
      [chief, head],
    ] as const) {
      const idsFor = async (client: Client): Promise<string[]> =>
        (await client.getJson(path)).json().items.map(({id}: {id: string}) => id)
      const own = await idsFor(reader)
      const hidden = (await idsFor(other)).filter((id) => !own.includes(id))
      const {totals, text} = await readSortedAndCounted(reader, `${path}&uncounted=with`)
      t.deepEqual(totals, [own.length], path)
      t.deepEqual(
        [...own, ...hidden].filter((id) => text.includes(id)),
        own,
        path,
      )
      hiddenCount += hidden.length
    }
  t.true(hiddenCount > 0)
})

test('a reader finds the penalties of a case only if that case is open to them', async (t) => {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const nobody = await serve(t, deps)
  const counts = []
  for (const account of ['hr-head', 'head-of-office']) {
    const reader = await signedInClient(deps, nobody, account)
    const {items} = (await reader.getJson('/integrity/penalties')).json()
    for (const {href} of items) t.is((await reader.get(href)).status, 200)
    counts.push(items.length)
  }
  t.deepEqual(counts, [2, 0])
  t.is((await (await signedInClient(deps, nobody, 'privacy-officer')).get('/integrity/penalties')).status, 404)
})

test('for a petition handed over to HR, sorting does not reveal its hidden title and grouping does not reveal its topic', async (t) => {
  const {officer, matter} = await setUpDamrongthamCentre(t)
  await matter({title: 'ขอถนน', topic: 'หนี้สิน'})
  await (await matter({title: 'คนเรียกเงิน', topic: 'หนี้สิน'})).put({state: 'handed-over'})
  await matter({title: 'งบซ่อมฝาย', topic: 'หนี้สิน'})
  const read = async (query: string) => (await officer.getJson(`/damrongtham/matters?${query}`)).json()
  t.like((await read('sort=title')).items, [{title: 'ขอถนน'}, {title: 'งบซ่อมฝาย'}, {title: null}])
  t.like((await read('sort=-title')).items, [{title: 'งบซ่อมฝาย'}, {title: 'ขอถนน'}, {title: null}])
  for (const column of ['topic', 'district', 'subdistrict', 'channel', 'nature', 'importance', 'urgent', 'agency']) {
    const lines: Count[] = (await read(`countBy=${column}&uncounted=with`)).summary.lines
    t.deepEqual(
      lines.map(({count}) => count),
      [2, 1],
      column,
    )
  }
  t.is((await read('is.topic=หนี้สิน')).total, 2)
})

test('the export of matters marks the hidden values of a handed-over matter, and keeps a typed formula as text', async (t) => {
  const {officer, matter} = await setUpDamrongthamCentre(t)
  await matter({title: '=1+1', topic: 'หนี้สิน'})
  await (await matter({title: 'คนเรียกเงิน', topic: 'หนี้สิน'})).put({state: 'handed-over'})
  const {text} = await downloadWorkbookAsCsv(officer, '/damrongtham/matters/export.xlsx')
  const [, hidden = '', shown = ''] = text.split('\n')
  t.regex(shown, /^=1\+1,1\/2570,.*หนี้สิน/)
  t.regex(hidden, /,2\/2570,/)
  t.notRegex(hidden, /คนเรียกเงิน|หนี้สิน/)
})

test('an export of complaints or cases holds only the reader’s own, and the trail shows it only to their readers', async (t) => {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const nobody = await serve(t, deps)
  const head = await signedInClient(deps, nobody, 'hr-head')
  const chief = await signedInClient(deps, nobody, 'head-of-office')
  const outsider = await signedInClient(deps, nobody, 'privacy-officer')
  const eventsFor = async (client: Client) =>
    (await client.getJson('/trail?type=integrity.docket.list-exported')).json().items
  const listedFor = async (client: Client, path: string): Promise<{id: string; title: string}[]> =>
    (await client.getJson(`${path}?state=all`)).json().items
  const counts = {own: 0, hidden: 0}
  for (const path of ['/integrity/complaints', '/integrity/cases'])
    for (const [reader, other] of [
      [head, chief],
      [chief, head],
    ] as const) {
      const own = await listedFor(reader, path)
      const hidden = (await listedFor(other, path)).filter(({id}) => !own.some((each) => each.id === id))
      const {text} = await downloadWorkbookAsCsv(reader, `${path}/export.xlsx?state=all`)
      t.deepEqual(
        [...own, ...hidden].filter(({title}) => text.includes(title)),
        own,
        path,
      )
      counts.own += own.length
      counts.hidden += hidden.length
      for (const {id} of hidden) t.false(JSON.stringify(await eventsFor(reader)).includes(id), path)
    }
  t.true(counts.own > 0 && counts.hidden > 0)
  t.true((await eventsFor(head)).length > 0)
  t.deepEqual(await eventsFor(outsider), [])
})
