import test, {type ExecutionContext} from 'ava'
import {formatCellAsText} from '#lib/sheets'
import {serve, testDeps} from '../../../../support/app.ts'
import {insertOfficialFromForm} from '../../../../support/modules/personnel/official-form.ts'
import {treasuryOfficeName} from '../../../../support/modules/personnel/personnel-file.ts'
import {insertExampleUnits} from '../../../../support/modules/personnel/province.ts'
import {parseListWorkbook} from '../../../../support/pages/list-rows.ts'
import {createTestPerson} from '../../../../support/people.ts'

const paper = {
  issuer: 'กรมบัญชีกลาง',
  orderedOn: '5/1/2570',
  signedByName: 'นายลงนาม ด้วยปากกา',
  signedByPost: 'อธิบดีกรมบัญชีกลาง',
}

async function house(t: ExecutionContext) {
  const deps = await testDeps(t)
  const {id, units} = await insertExampleUnits(deps)
  const served = await serve(t, deps)
  const {cookie} = await createTestPerson(deps, {roles: ['hr-head'], unitId: units[0]?.provinceId ?? ''})
  const hr = served.as(cookie)
  const official = await insertOfficialFromForm(deps, 1, id(treasuryOfficeName), {
    firstName: 'ประเสริฐ',
    surname: 'ศรีมุกดา',
  })
  const make = async (subject: string, more: Record<string, string> = {}) => {
    const recorded = more.number ? {path: '/recorded', fields: {...paper, numberYear: '2570'}} : {path: '', fields: {}}
    const order = {kind: 'salary', subject, effectiveOn: '10/1/2570', ...recorded.fields, ...more}
    return (await hr.post(`/personnel/orders${recorded.path}`, order)).location ?? ''
  }
  const subjects = async (query: string): Promise<string[]> =>
    (await hr.getJson(`/personnel/orders?${query}`)).json().items.map(({subject}: {subject: string}) => subject)
  const exported = async (query: string) => {
    const answer = await fetch(`${hr.url}/personnel/orders/export.xlsx?${query}`, {headers: {cookie}})
    const {rows} = await parseListWorkbook(new Uint8Array(await answer.arrayBuffer()))
    return rows.slice(1).map(({cells}) => formatCellAsText(cells[1]))
  }
  return {deps, hr, official, make, subjects, exported}
}

test('orders can be filtered by type, status, year and origin, searched by number and person, and exported as shown', async (t) => {
  const {hr, official, make, subjects, exported} = await house(t)
  const first = await make('เลื่อนเงินเดือนรอบแรก', {number: '77'})
  await hr.post(`${first}/lines`, {officialId: official.id, toSalary: '30,000', unusualConfirmed: 'yes'})
  await make('ย้ายของกรม', {number: '770', numberYear: '2569', kind: 'relocate'})
  await make('ร่างของจังหวัด')
  const expected = {
    '': ['ร่างของจังหวัด', 'ย้ายของกรม', 'เลื่อนเงินเดือนรอบแรก'],
    'origin=own': ['ร่างของจังหวัด'],
    'origin=recorded&year=2570': ['เลื่อนเงินเดือนรอบแรก'],
    'kind=relocate': ['ย้ายของกรม'],
    'state=applied': [],
    'q=77': ['ย้ายของกรม', 'เลื่อนเงินเดือนรอบแรก'],
    'q=77/2570': ['เลื่อนเงินเดือนรอบแรก'],
    'q=ศรีมุก': ['เลื่อนเงินเดือนรอบแรก'],
    'q=100%25': [],
    'q=1001': [],
    [`official=${official.id}`]: ['เลื่อนเงินเดือนรอบแรก'],
  }
  for (const [query, found] of Object.entries(expected)) {
    t.deepEqual(await subjects(query), found, query)
    t.deepEqual(await exported(query), found, query)
  }
  const {chips} = (await hr.getJson('/personnel/orders?kind=salary&origin=recorded&year=2570')).json()
  t.like(chips, [
    {href: '/personnel/orders?origin=recorded&year=2570'},
    {href: '/personnel/orders?kind=salary&origin=recorded'},
    {href: '/personnel/orders?kind=salary&year=2570'},
  ])
  t.regex(chips.map(({label}: {label: string}) => label).join(), /เลื่อนเงินเดือน,.*2570,.*บันทึกจากคำสั่งของหน่วยงานอื่น/)
  t.is((await hr.get('/personnel/orders?kind=salary&q=%E0%B9%80')).status, 200)
  t.is((await hr.get('/personnel/orders?kind=salary&panel=filters')).status, 200)
})

test('paging through a long list in either sort order returns each order exactly once', async (t) => {
  const {deps, hr, make} = await house(t)
  await make('ต้นแบบ')
  const row = await deps.db.selectFrom('personnelOrder').selectAll().executeTakeFirstOrThrow()
  const more = Array.from({length: 119}, (_, at) => ({
    ...row,
    id: `${row.id.slice(0, 20)}${String(at).padStart(6, '0')}`,
    effectiveOn: `2027-0${1 + (at % 3)}-10`,
  }))
  await deps.db.insertInto('personnelOrder').values(more).execute()
  for (const order of ['recorded', 'effective']) {
    const seen: {id: string; effectiveOn: string}[] = []
    for (let next: string | null = `/personnel/orders?order=${order}`; next;) {
      const page: {items: typeof seen; pager: {next: string | null}} = (await hr.getJson(next)).json()
      seen.push(...page.items)
      next = page.pager.next
    }
    t.deepEqual([seen.length, new Set(seen.map(({id}) => id)).size], [120, 120], order)
    const keys = seen.map(({id, effectiveOn}) => (order === 'recorded' ? id : effectiveOn + id))
    t.deepEqual(keys, keys.toSorted().reverse(), order)
  }
})
