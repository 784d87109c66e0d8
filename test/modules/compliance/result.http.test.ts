import test, {type ExecutionContext} from 'ava'
import {can, type Role} from '#core'
import {runComplianceCheck} from '#modules/compliance'
import {currentRuleCatalogue} from '#modules/compliance/catalogue.ts'
import {runJobs} from '#services/jobs'
import {addDays} from '#thai'
import {serve, testDeps} from '../../support/app.ts'
import {countQueries} from '../../support/databases/queries.ts'
import {readListedResults, type ShownResult} from '../../support/modules/compliance/results.ts'
import {listHtmlValidationErrors} from '../../support/pages/html.ts'
import {parseListWorkbook, readAllRows} from '../../support/pages/list-rows.ts'
import {createTestPerson} from '../../support/people.ts'
import {changeOfficial, insertCompliantOfficial, insertProvinceOrAgency} from './support.ts'

const rules = {
  absence: 'civil-service/absence-over-15-days',
  probation: 'civil-service/probation-evaluated',
  retirement: 'civil-service/retirement-date',
  nationalId: 'interior/national-id-valid',
}

/** The fields that each rule checks. A user who may read any of those fields may see the rule's outcome. */
const demanded: Record<string, string[]> = {
  [rules.absence]: ['disciplinaryCaseOpenedOn'],
  [rules.probation]: ['probationEvaluations'],
  [rules.retirement]: ['retiresOn', 'birthDate'],
  [rules.nationalId]: ['nationalId'],
}

async function office(t: ExecutionContext) {
  const deps = await testDeps(t)
  const province = await insertProvinceOrAgency(deps, 'จังหวัดมุกดาหาร')
  const treasury = await insertProvinceOrAgency(deps, 'สำนักงานคลังจังหวัดมุกดาหาร', province)
  const health = await insertProvinceOrAgency(deps, 'สำนักงานสาธารณสุขจังหวัดมุกดาหาร', province)
  const absent = await insertCompliantOfficial(deps, treasury, {
    surname: 'ขาดงาน',
    absentSince: '2026-12-01',
    absenceExcused: 0,
    noDisciplinaryCase: 1,
  })
  const newcomer = await insertCompliantOfficial(deps, treasury, {surname: 'มาใหม่', onProbationSince: '2026-07-20'})
  const misdated = await insertCompliantOfficial(deps, health, {surname: 'ผิดวัน', retiresOn: '2050-10-01'})
  const officials = [
    {id: absent, unitId: treasury},
    {id: newcomer, unitId: treasury},
    {id: misdated, unitId: health},
  ]
  await runComplianceCheck(deps, {full: true})
  return {deps, province, treasury, health, absent, newcomer, misdated, officials}
}

const roles: {role: Role; at: 'province' | 'treasury'}[] = [
  {role: 'hr-head', at: 'province'},
  {role: 'hr-officer', at: 'treasury'},
  {role: 'agency-hr-clerk', at: 'treasury'},
  {role: 'governor', at: 'province'},
  {role: 'deputy-governor', at: 'province'},
  {role: 'head-of-office', at: 'treasury'},
  {role: 'unit-head', at: 'treasury'},
  {role: 'chief-auditor', at: 'province'},
  {role: 'auditor', at: 'treasury'},
  {role: 'administrator', at: 'province'},
  {role: 'committee-member', at: 'province'},
]

for (const {role, at} of roles)
  test(`${role}: the list contains exactly the results of records that this role may read`, async (t) => {
    const {deps, officials, ...units} = await office(t)
    const {cookie, caller} = await createTestPerson(deps, {roles: [role], unitId: units[at]})
    const client = (await serve(t, deps)).as(cookie)
    const expected = officials.flatMap(({id, unitId}) =>
      Object.entries(demanded)
        .filter(([, fields]) => fields.some((field) => can(caller.ability, 'read', 'Official', {id, unitId}, field)))
        .map(([rule]) => `${id} ${rule}`),
    )
    const listed = await readListedResults(client)
    t.deepEqual(listed.map((item) => `${item.record.id} ${item.rule.id}`).sort(), expected.sort())
    const overview = (await client.getJson('/compliance')).json()
    const counted = overview.totals.reduce((sum: number, {count}: {count: number}) => sum + count, 0)
    t.is(counted, expected.length)
    const others = await deps.db.selectFrom('ruleResult').select('id').execute()
    const known = new Set(listed.map(({id}) => id))
    for (const {id} of others)
      t.is((await client.getJson(`/compliance/results/${id}`)).status, known.has(id) ? 200 : 404)
  })

test('an official sees the results of their own record and no others', async (t) => {
  const {deps, absent} = await office(t)
  const {cookie} = await createTestPerson(deps, {officialId: absent})
  const client = (await serve(t, deps)).as(cookie)
  const items = await readListedResults(client)
  t.is(items.length, 4)
  t.true(items.every(({record}) => record.id === absent))
  t.false((await client.get('/compliance')).text.includes('href="/compliance" aria-current'))
})

test('a user who may not read birth dates sees that a retirement date is wrong, but no explanation, date or reasons', async (t) => {
  const {deps, province, misdated} = await office(t)
  const client = await serve(t, deps)
  const governor = await createTestPerson(deps, {roles: ['governor'], unitId: province})
  const hr = await createTestPerson(deps, {roles: ['hr-head'], unitId: province})
  const find = (items: ShownResult[]) =>
    items.find(({record, rule}) => record.id === misdated && rule.id === rules.retirement)
  const seen = find(await readListedResults(client.as(governor.cookie)))
  t.like(seen, {outcome: 'breached', sentence: null})
  const listed = await client
    .as(governor.cookie)
    .getJson(`/compliance/results?outcome=breached&rule=${rules.retirement}`)
  t.like(listed.json().items, [{id: seen?.id, found: null, dueOn: null}])
  t.false(listed.text.includes('2523'), 'the year of birth')
  const page = await client.as(governor.cookie).getJson(seen?.href ?? '')
  t.like(page.json(), {withheld: true, reasons: [], law: null, dueOn: null, nextOn: null, mend: null})
  t.false(page.text.includes('1980'), 'the year of birth')
  const html = await client.as(governor.cookie).get(seen?.href ?? '')
  t.false(html.text.includes('2523'), 'the year of birth')
  const known = find(await readListedResults(client.as(hr.cookie)))
  t.regex(known?.sentence ?? '', /1 พฤษภาคม พ.ศ. 2523/)
})

test('a breach is outstanding from its deadline, and a reader who may not see the rule’s values gets no number of days', async (t) => {
  const {deps, province, treasury} = await office(t)
  await insertCompliantOfficial(deps, treasury, {onProbationSince: '2026-06-01', probationEvaluations: 0})
  await runComplianceCheck(deps, {full: true})
  const nobody = await serve(t, deps)
  async function readDaysOpen(role: Role, rule: string) {
    const client = nobody.as((await createTestPerson(deps, {roles: [role], unitId: province})).cookie)
    const {items} = (await client.getJson(`/compliance/results?outcome=breached&rule=${rule}&from.daysOpen=0`)).json()
    return items.map(({dueOn, daysOpen}: Record<string, unknown>) => [dueOn, daysOpen])
  }
  const [[dueOn, daysOpen]] = await readDaysOpen('hr-head', rules.probation)
  t.true(daysOpen > 30)
  t.is(addDays(dueOn, daysOpen), '2027-01-15')
  t.deepEqual(await readDaysOpen('hr-head', rules.retirement), [[null, 0]])
  t.deepEqual(await readDaysOpen('governor', rules.retirement), [])
})

test('a result shows its outcome, reasons, legal citation and a link to the form that fixes it', async (t) => {
  const {deps, province, absent} = await office(t)
  const {cookie} = await createTestPerson(deps, {roles: ['hr-head'], unitId: province})
  const client = (await serve(t, deps)).as(cookie)
  const [item] = await readListedResults(client, `/compliance/results?outcome=breached&rule=${rules.absence}`)
  const model = (await client.getJson(item?.href ?? '')).json()
  t.like(model, {outcome: 'breached', since: '2027-01-15', withheld: false, ask: null})
  t.regex(model.said, /ตั้งแต่ 1 ธันวาคม พ.ศ. 2569 เกิน 15 วัน แต่ยังไม่มีการดำเนินการทางวินัย/)
  t.true(model.mend.href.includes(absent))
  t.regex(model.mend.href, /disciplinaryCaseOpenedOn/)
  t.deepEqual(
    model.reasons
      .filter(({holds}: {holds: boolean}) => !holds)
      .map(({fact, part}: {fact: string; part: string}) => [fact, part]),
    [['disciplinaryCaseOpenedOn', 'requires']],
  )
  t.like(model.citation, {certainty: 'confirmed', clause: 'มาตรา 85 (3) และมาตรา 90'})
  t.like(model.law, {from: '2009-01-26'})
})

test('a user who may not correct a record is told whom to ask', async (t) => {
  const {deps, absent} = await office(t)
  const {cookie} = await createTestPerson(deps, {officialId: absent})
  const client = (await serve(t, deps)).as(cookie)
  const [item] = await readListedResults(client, '/compliance/results?outcome=breached')
  const model = (await client.getJson(item?.href ?? '')).json()
  t.is(model.mend, null)
  t.regex(model.ask, /ผู้ที่ดำเนินการเรื่องนี้ได้: หัวหน้ากลุ่มงานบริหารทรัพยากรบุคคล/)
})

test('a national ID number appears in no stored result and on no page', async (t) => {
  const {deps, province} = await office(t)
  const rows = await deps.db.selectFrom('ruleResult').select('grounds').execute()
  t.false(rows.some(({grounds}) => /[0-9]{13}/.test(grounds)))
  const {cookie} = await createTestPerson(deps, {roles: ['hr-head'], unitId: province})
  const client = (await serve(t, deps)).as(cookie)
  const [item] = await readListedResults(client, `/compliance/results?rule=${rules.nationalId}`)
  const model = (await client.getJson(item?.href ?? '')).json()
  t.is(model.reasons[0].is, 'ไม่แสดง เพราะเป็นข้อมูลลับ')
})

test('a rule not verified against the legal text is marked as such wherever its result appears', async (t) => {
  const {deps, province} = await office(t)
  const {cookie} = await createTestPerson(deps, {roles: ['hr-head'], unitId: province})
  const client = (await serve(t, deps)).as(cookie)
  const [item] = await readListedResults(client, `/compliance/results?outcome=due`)
  const paths = [
    '/compliance',
    '/compliance/results?outcome=due',
    '/compliance/rules',
    `/compliance/rules/${rules.probation}`,
    item?.href ?? '',
  ]
  for (const path of paths) t.true((await client.get(path)).text.includes('ยังไม่ได้ตรวจสอบกับตัวบท'), path)
})

test('filters in the URL are shown as chips, each linking to the list without that filter', async (t) => {
  const {deps, province, health} = await office(t)
  const {cookie} = await createTestPerson(deps, {roles: ['hr-head'], unitId: province})
  const client = (await serve(t, deps)).as(cookie)
  const model = (
    await client.getJson(`/compliance/results?outcome=breached&unit=${health}&q=${encodeURIComponent('ผิดวัน')}`)
  ).json()
  t.is(model.total, 1)
  t.deepEqual(
    model.chips.map(({label}: {label: string}) => label),
    ['ค้นหา · “ผิดวัน”', 'ผลการตรวจ · ไม่เป็นไปตามเกณฑ์ หรือไม่เป็นไปตามแนวปฏิบัติ', 'หน่วยงาน · สำนักงานสาธารณสุขจังหวัดมุกดาหาร'],
  )
  t.is(new URL(model.chips[1].href, client.url).searchParams.get('outcome'), null)
  t.is((await client.getJson(`/compliance/results?q=${encodeURIComponent('100%')}`)).json().total, 0)
})

test('the authority and severity filters apply to the list, its count, its paging and its workbook', async (t) => {
  const {deps, province, treasury} = await office(t)
  for (let place = 0; place < 30; place++) await insertCompliantOfficial(deps, treasury, {surname: `ที่${place}`})
  await runComplianceCheck(deps, {full: true})
  const {cookie} = await createTestPerson(deps, {roles: ['hr-head'], unitId: province})
  const client = (await serve(t, deps)).as(cookie)
  const {rules: catalogue} = currentRuleCatalogue(deps)
  const whole = await readListedResults(client)
  for (const [question, belongs] of [
    ['authority=civil-service', (id: string) => id.startsWith('civil-service/')],
    ['authority=interior', (id: string) => id.startsWith('interior/')],
    ['severity=high', (id: string) => catalogue.get(id)?.severity === 'high'],
    [
      'authority=civil-service&severity=medium',
      (id: string) => id.startsWith('civil-service/') && catalogue.get(id)?.severity === 'medium',
    ],
    ['outcome=breached&authority=interior&severity=low', () => false],
    [`authority=interior&rule=${rules.absence}`, () => false],
  ] as const) {
    const path = `/compliance/results?${question}`
    const expected = whole.filter(({rule}) => belongs(rule.id)).map(({id}) => id)
    t.deepEqual(await readAllRows(client, path), expected, question)
    t.is((await client.getJson(path)).json().total, expected.length, question)
    const response = await fetch(`${client.url}/compliance/results/export.xlsx?${question}`, {headers: {cookie}})
    const {rows} = await parseListWorkbook(new Uint8Array(await response.arrayBuffer()))
    t.is(rows.length, expected.length + 1, question)
  }
  const model = (await client.getJson('/compliance/results?authority=civil-service&severity=high&q=a')).json()
  t.deepEqual(
    model.chips.slice(1).map(({label, href}: {label: string; href: string}) => [label, href]),
    [
      ['ที่มาของเกณฑ์ · สำนักงาน ก.พ.', '/compliance/results?severity=high&q=a'],
      ['ความสำคัญ · สูง', '/compliance/results?authority=civil-service&q=a'],
    ],
  )
  const {error} = (await client.getJson('/compliance/results?authority=nobody&severity=worst')).json()
  t.deepEqual(Object.keys(error.fields), ['authority', 'severity'])
})

test('the overview counts results by severity and by authority, and each count links to exactly those results', async (t) => {
  const {deps, treasury, province} = await office(t)
  for (const who of [
    {roles: ['hr-head'] as Role[], unitId: province},
    {roles: ['agency-hr-clerk'] as Role[], unitId: treasury},
  ]) {
    const client = (await serve(t, deps)).as((await createTestPerson(deps, who)).cookie)
    const overview = (await client.getJson('/compliance')).json()
    const whole = await readAllRows(client, '/compliance/results')
    const views: {id: string; href: string; counts: {outcome: string; count: number; href: string}[]}[] = [
      ...overview.severities,
      ...overview.authorities,
    ]
    t.deepEqual(
      views.map(({id}) => id),
      ['high', 'medium', 'civil-service', 'interior'],
    )
    for (const {id, counts} of views)
      for (const {outcome, count, href} of counts)
        t.is((await readAllRows(client, href)).length, count, `${id} ${outcome}`)
    for (const kind of [overview.severities, overview.authorities])
      t.is(
        kind
          .flatMap(({counts}: (typeof views)[0]) => counts.map(({count}) => count))
          .reduce((sum: number, each: number) => sum + each, 0),
        whole.length,
      )
  }
})

test('paging lists each result once, the most urgent first', async (t) => {
  const {deps, province, treasury} = await office(t)
  for (let place = 0; place < 30; place++) await insertCompliantOfficial(deps, treasury, {surname: `ที่${place}`})
  await runComplianceCheck(deps, {full: true})
  const {cookie} = await createTestPerson(deps, {roles: ['hr-head'], unitId: province})
  const items = await readListedResults((await serve(t, deps)).as(cookie))
  t.is(items.length, 33 * 4)
  t.is(new Set(items.map(({id}) => id)).size, items.length)
  const order = ['breached', 'undecided', 'due', 'met', 'not-applicable']
  const ranks = items.map(({outcome}) => order.indexOf(outcome))
  t.deepEqual(
    ranks,
    ranks.toSorted((left, right) => left - right),
  )
})

test('the workbook contains what the list shows, and the audit trail records who exported it', async (t) => {
  const {deps, province} = await office(t)
  const {cookie, accountId} = await createTestPerson(deps, {roles: ['governor'], unitId: province})
  const client = (await serve(t, deps)).as(cookie)
  const items = await readListedResults(client, '/compliance/results?outcome=breached')
  const response = await fetch(`${client.url}/compliance/results/export.xlsx?outcome=breached`, {headers: {cookie}})
  t.is(response.headers.get('content-type'), 'application/vnd.openxmlformats-officedocument.spreadsheetml.sheet')
  const {rows} = await parseListWorkbook(new Uint8Array(await response.arrayBuffer()))
  t.is(rows.length, items.length + 1)
  t.false(JSON.stringify(rows).includes('2523'))
  const events = await deps.db
    .selectFrom('event')
    .select('accountId')
    .where('type', '=', 'compliance.results.exported')
    .execute()
  t.deepEqual(events, [{accountId}])
})

test('exporting compliance results as a background job produces a workbook with as many rows as the list', async (t) => {
  const {deps, province} = await office(t)
  const client = (await serve(t, deps)).as(
    (await createTestPerson(deps, {roles: ['governor'], unitId: province})).cookie,
  )
  const items = await readListedResults(client, '/compliance/results?outcome=breached')
  const {location} = await client.post('/compliance/results/export', {form: 'xlsx', list: 'outcome=breached'})
  await runJobs(deps)
  const made = (await client.getJson(location ?? '')).json()
  t.is(made.result.rows, items.length)
  t.is((await client.get(made.location)).status, 200)
})

test('counts are updated when a record is edited or moves to another unit', async (t) => {
  const {deps, treasury, health, absent, newcomer} = await office(t)
  const {cookie} = await createTestPerson(deps, {roles: ['hr-officer'], unitId: treasury})
  const client = (await serve(t, deps)).as(cookie)
  const breached = async () =>
    (await client.getJson('/compliance')).json().totals.find(({outcome}: ShownResult) => outcome === 'breached').count
  t.is(await breached(), 1)
  await changeOfficial(deps, newcomer, {retiresOn: null})
  await runJobs(deps)
  t.is(await breached(), 2)
  await changeOfficial(deps, absent, {unitId: health})
  t.is(await breached(), 1)
  t.false((await readListedResults(client)).some(({record}) => record.id === absent))
})

test('pages run as many queries for many results as for few', async (t) => {
  const few = await office(t)
  const {cookie} = await createTestPerson(few.deps, {roles: ['hr-head'], unitId: few.province})
  const queries = countQueries(few.deps)
  const client = (await serve(t, few.deps)).as(cookie)
  const paths = ['/compliance', '/compliance/results', '/compliance/rules', `/compliance/rules/${rules.probation}`]
  const counts = async () => {
    const found: number[] = []
    for (const path of paths) {
      queries.reset()
      await client.getJson(path)
      found.push(queries.count())
    }
    return found
  }
  await counts()
  const before = await counts()
  for (let place = 0; place < 40; place++)
    await insertCompliantOfficial(few.deps, await insertProvinceOrAgency(few.deps, `หน่วย ${place}`, few.province), {
      absentSince: '2026-12-01',
      absenceExcused: 0,
      noDisciplinaryCase: 1,
    })
  await runComplianceCheck(few.deps, {full: true})
  await counts()
  t.deepEqual(await counts(), before)
  t.true(
    before.every((count) => count > 0 && count <= 10),
    String(before),
  )
})

test('every compliance page is valid HTML in both languages', async (t) => {
  const {deps, province} = await office(t)
  const {cookie} = await createTestPerson(deps, {roles: ['hr-head'], unitId: province})
  const client = (await serve(t, deps)).as(cookie)
  const items = await readListedResults(client)
  const result = (outcome: string) => items.find((item) => item.outcome === outcome)?.href ?? ''
  const paths = [
    '/compliance',
    '/compliance/results',
    '/compliance/results?q=zzz',
    '/compliance/results?authority=interior&severity=low',
    result('breached'),
    result('due'),
    result('met'),
    '/compliance/rules',
    ...Object.values(rules).map((id) => `/compliance/rules/${id}`),
    `/compliance/rules/${rules.probation}/parameters/months`,
  ]
  for (const path of paths)
    for (const lang of ['th', 'en']) {
      const page = await client.get(`${path}${path.includes('?') ? '&' : '?'}lang=${lang}`)
      t.is(page.status, 200, path)
      t.deepEqual(await listHtmlValidationErrors(page.text), [], path)
    }
})

test('a signed-out user gets 401, and an unknown result, rule or parameter gets 404', async (t) => {
  const {deps, province} = await office(t)
  const client = await serve(t, deps)
  t.is((await client.getJson('/compliance')).status, 401)
  const {cookie} = await createTestPerson(deps, {roles: ['hr-head'], unitId: province})
  for (const path of [
    '/compliance/results/x',
    '/compliance/rules/civil-service/none',
    `/compliance/rules/${rules.probation}/parameters/none`,
    `/compliance/rules/${rules.absence}/parameters/days`,
  ])
    t.is((await client.as(cookie).getJson(path)).status, 404, path)
})
