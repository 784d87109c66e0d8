import test, {type ExecutionContext} from 'ava'
import {serve} from '../support/app.ts'
import {createSeededTestDeps, exampleProvince} from '../support/example.ts'
import {writeFixtureInTransaction} from '../support/modules/audit/findings.ts'
import {listHtmlValidationErrors} from '../support/pages/html.ts'
import {signedInClient} from '../support/people.ts'

type Row = {id: string; href: string}
const hrefs = (rows: Row[]) => rows.map(({href}) => href)
const linksOf = (card: {rows: Row[]; more: Row[]} | null) => hrefs(card ? [...card.rows, ...card.more] : [])

async function provinceOn(t: ExecutionContext, today: string) {
  const deps = await createSeededTestDeps(t, exampleProvince, {today})
  const nobody = await serve(t, deps)
  const as = (name: string) => signedInClient(deps, nobody, name)
  return {deps, as, read: async (name: string, path: string) => (await (await as(name)).getJson(path)).json()}
}

test('only the current year’s pages link to unfinished work from earlier years', async (t) => {
  const {deps, as, read} = await provinceOn(t, '2028-10-05')
  const {committeeId} = await deps.db.selectFrom('oversightProject').selectAll().executeTakeFirstOrThrow()
  await writeFixtureInTransaction(deps, async (db) => {
    await db.updateTable('oversightLetter').set({answeredOn: null}).execute()
    await db.updateTable('agreement').set({state: 'half-signed'}).where('level', '=', 'province').execute()
  })
  for (const [name, path] of [
    ['chief-auditor', '/audit'],
    ['chief-auditor', '/audit/engagements'],
    ['auditor', '/audit/schedule'],
    ['hr-head', '/agreements'],
    ['hr-head', '/appraisal'],
    ['hr-head', '/duties/development'],
    ['hr-head', '/duties/development/plans'],
    ['hr-head', '/duties/decorations'],
    ['hr-head', '/duties/measures'],
    ['hr-head', '/personnel/officials/retirements'],
    ['secretary', `/committees/${committeeId}/oversight`],
    ['centre-officer', '/damrongtham/mobile'],
  ] as const) {
    const client = await as(name)
    const [first = '/nothing'] = linksOf((await read(name, path)).earlier)
    t.is((await client.get(first)).status, 200, path)
    const {text} = await client.get(path)
    t.true(text.includes('id="earlier"'), path)
    t.deepEqual(await listHtmlValidationErrors(text), [], path)
    t.is((await read(name, `${path}?${path.endsWith('retirements') ? 'year=2573' : 'year=2570'}`)).earlier, null, path)
  }
})

test('when a new fiscal year starts on 1 October, every unfinished audit still appears in the list, the schedule and the overview', async (t) => {
  const {deps, read} = await provinceOn(t, '2027-10-01')
  const all = await deps.db.selectFrom('engagement').select(['id', 'state']).execute()
  const pathsOf = (rows: typeof all) => rows.map(({id}) => `/audit/engagements/${id}`).sort()
  const list = (query = '') => read('chief-auditor', `/audit/engagements${query}`)
  const unopened = (await list('?year=2570')).unopened.map(() => '/audit/engagements?year=2570#unopened')
  const open = [...pathsOf(all.filter(({state}) => state !== 'closed' && state !== 'cancelled')), ...unopened]
  t.deepEqual(linksOf((await list()).earlier).sort(), open)
  t.deepEqual((await list('?year=2571')).items, [])
  t.deepEqual(
    linksOf((await list('?state=fieldwork')).earlier).sort(),
    pathsOf(all.filter(({state}) => state === 'fieldwork')),
  )
  const card = (await read('governor', '/overview')).cards.find(({id}: Row) => id === 'engagements')
  t.is(card.late.label, `งานค้างจากปีก่อน ${open.length} งาน`)

  await writeFixtureInTransaction(deps, async (db) => {
    await db.deleteFrom('engagementSlot').execute()
  })
  const unplaced = async (year: number) =>
    hrefs((await read('chief-auditor', `/audit/schedule?year=${year}`)).unplaced).filter(Boolean)
  t.notDeepEqual(await unplaced(2571), [])
  t.deepEqual(await unplaced(2571), await unplaced(2570))
  t.deepEqual(await unplaced(2572), [])
  t.truthy((await read('chief-auditor', '/audit/schedule/proposal')).timeline)
})

test('on 5 October the governor sees last year’s agreement score labelled with its year, and an agency sees only its own overdue reports', async (t) => {
  const {as, read} = await provinceOn(t, '2027-10-05')
  const card = (await read('governor', '/overview')).cards.find(({id}: Row) => id === 'agreement')
  t.regex(card.title, /2570/)
  t.regex(card.note.label, /2571/)
  t.regex(card.figure, /\d/)
  t.is((await read('governor', card.href)).cards[0].figure, card.figure)
  const {lastYear, waiting} = await read('governor', '/agreements/dashboard')
  t.is(lastYear[0].figure, card.figure)
  t.deepEqual(await listHtmlValidationErrors((await (await as('governor')).get('/agreements/dashboard')).text), [])
  t.regex(JSON.stringify(await read('governor', '/monday')), /dashboard\?year=2570/)
  const own = new Set(linksOf((await read('health-head', '/agreements')).waiting))
  t.is(own.size, 1)
  t.true(new Set(linksOf(waiting)).size > 1)
})
