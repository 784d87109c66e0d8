import test, {type ExecutionContext} from 'ava'
import * as fc from 'fast-check'
import {buildFieldPermissionCheck, can, type Deps, type Role, roles, transact} from '#core'
import {newId} from '#lib'
import {loadOfficialListPage} from '#modules/personnel/official/list/list.read.ts'
import {
  encodeOfficialListCursor,
  type OfficialListParams,
  officialListPageSize,
} from '#modules/personnel/official/list/list.ts'
import {insertOfficials} from '#modules/personnel/official/official-batch.store.ts'
import {buildNewOfficialRow, decryptNationalId} from '#modules/personnel/official/official-row.ts'
import {listOfficials, type OfficialListQuery} from '#modules/personnel/official/search/list.store.ts'
import type {OfficialTable} from '#modules/personnel/tables.ts'
import type {ParsedOfficial} from '#modules/personnel/workbook/reading.ts'
import {testDeps} from '../../../../support/app.ts'
import {consoleCaller} from '../../../../support/console.ts'
import {countQueries} from '../../../../support/databases/queries.ts'
import {fakeNationalId} from '../../../../support/modules/personnel/personnel-file.ts'
import {type SeededUnits, seedTestUnits} from '../../../../support/modules/personnel/units.ts'
import {createTestPerson} from '../../../../support/people.ts'

const treasury = 'สำนักงานคลังจังหวัดมุกดาหาร'
const auditUnit = 'หน่วยงานตรวจสอบภายใน'
const provincialOffice = 'สำนักงานจังหวัดมุกดาหาร'
const province = 'จังหวัดมุกดาหาร'

const posts = [
  {personnelType: 'ข้าราชการ', positionType: 'วิชาการ', positionLevel: 'ชำนาญการ'},
  {personnelType: 'ข้าราชการ', positionType: 'อำนวยการ', positionLevel: 'สูง'},
  {personnelType: 'พนักงานราชการ', positionType: null, positionLevel: null},
] as const satisfies Partial<ParsedOfficial>[]

const official = (unitIds: string[]): fc.Arbitrary<Omit<ParsedOfficial, 'nationalId'>> =>
  fc
    .record({
      firstName: fc.constantFrom('สมชาย', 'ไชยา', 'เกษม', 'กมล', 'ขวัญ', 'น้ำฝน', 'นงนุช'),
      surname: fc.constantFrom('ใจดี', 'แสนสุข', 'โคตรภักดี', 'ณ ถลาง', 'เมืองโคตร'),
      post: fc.constantFrom(...posts),
      unitId: fc.constantFrom(...unitIds),
      status: fc.constantFrom('ปฏิบัติราชการ' as const, 'ลาศึกษาต่อ' as const),
    })
    .map(({post, ...rest}) => ({
      title: 'นาย',
      birthDate: '1988-03-05',
      enteredOn: '2012-10-01',
      positionNumber: null,
      positionTitle: 'นักจัดการงานทั่วไป',
      salary: 2_547_000,
      positionSince: null,
      education: null,
      phone: null,
      email: null,
      ...post,
      ...rest,
    }))

/** Sets up `count` generated officials in six units of the province. */
async function register(t: ExecutionContext, count = 230) {
  const deps = await testDeps(t)
  const units = await seedTestUnits(deps)
  const some = [treasury, auditUnit, provincialOffice, 'กลุ่มงานอำนวยการ', 'กลุ่มงานควบคุมโรคติดต่อ', province]
  const unitIds = some.map((name) => units.named(name).id)
  const made = await fc.sample(official(unitIds), {numRuns: count, seed: 257})
  const rows = made.map((values, at) =>
    buildNewOfficialRow(deps.keys, newId(), {...values, nationalId: fakeNationalId(at + 1)}, deps.clock.now()),
  )
  await transact(deps, await consoleCaller(deps), async (tx) => {
    await insertOfficials(tx.db, rows, tx)
    tx.record({type: 'test.officials.made', subject: 'Official', subjectId: rows[0]?.id ?? ''})
  })
  return {deps, units, rows: rows.toSorted(inNameOrder)}
}

const inNameOrder = (a: OfficialTable, b: OfficialTable) =>
  a.sortKey < b.sortKey || (a.sortKey === b.sortKey && a.id < b.id) ? -1 : 1

/** Collects the ids on all pages of the list by following each page's next link. */
async function allPages(deps: Deps, ability: Parameters<typeof loadOfficialListPage>[1], query: OfficialListParams) {
  const pages: string[][] = []
  const addresses: OfficialListParams[] = []
  let next: OfficialListParams | null = query
  while (next) {
    addresses.push(next)
    const {items, address, total} = await pageOf(deps, ability, next)
    pages.push(items)
    if (pages.length > 40) throw new Error('pages without end')
    next = address.next
    if (total !== null && pages.length === 1) pages.push([`total ${total}`])
  }
  const [total] = pages.splice(1, 1)[0] ?? []
  return {ids: pages.flat(), pages, addresses, total: total ?? null}
}

async function pageOf(deps: Deps, ability: Parameters<typeof loadOfficialListPage>[1], query: OfficialListParams) {
  const {rows, total, earlier, later} = await loadOfficialListPage(deps, ability, query)
  const {after: _after, before: _before, ...filter} = query
  const first = rows[0]
  const last = rows.at(-1)
  return {
    items: rows.map(({id}) => id),
    address: {
      next: later && last ? {...filter, after: encodeOfficialListCursor(last)} : null,
      previous: earlier && first ? {...filter, before: encodeOfficialListCursor(first)} : null,
    },
    total: total ?? (earlier || later ? null : rows.length),
  }
}

const scopes: [Role, string | null][] = roles.flatMap((role): [Role, string | null][] =>
  role === 'administrator'
    ? [[role, null]]
    : [
        [role, province],
        [role, provincialOffice],
        [role, auditUnit],
      ],
)

async function callerOf(deps: Deps, units: SeededUnits, role: Role, unit: string | null, officialId: string | null) {
  const {caller} = await createTestPerson(deps, {roles: [role], unitId: unit ? units.named(unit).id : null, officialId})
  return caller
}

for (const own of [false, true])
  test(`for every role, the list shows exactly the officials that the row-level permission allows${own ? ', including the user’s own record' : ''}`, async (t) => {
    const {deps, units, rows} = await register(t)
    for (const [at, [role, unit]] of scopes.entries()) {
      const self = own ? (rows[at * 3]?.id ?? null) : null
      const {ability} = await callerOf(deps, units, role, unit, self)
      const allowed = rows.filter((row) => can(ability, 'read', 'Official', row)).map(({id}) => id)
      const listed = await allPages(deps, ability, {})
      t.deepEqual(listed.ids, allowed, `${role} over ${unit}`)
      t.is(listed.total, `total ${allowed.length}`, `${role} over ${unit}`)
    }
  })

test('anyone who may read an official may read all fields shown in the list, and `buildFieldPermissionCheck` agrees with `can`', async (t) => {
  const {deps, units, rows} = await register(t, 60)
  const shown = [
    'title',
    'firstName',
    'surname',
    'personnelType',
    'positionNumber',
    'positionTitle',
    'positionType',
    'positionLevel',
    'status',
    'unitId',
  ]
  for (const [at, [role, unit]] of scopes.entries()) {
    const {ability} = await callerOf(deps, units, role, unit, rows[at]?.id ?? null)
    for (const row of rows)
      if (can(ability, 'read', 'Official', row))
        for (const field of shown) t.true(can(ability, 'read', 'Official', row, field), `${role}: ${field}`)
    for (const row of rows) {
      const may = buildFieldPermissionCheck(ability, 'read', 'Official', row)
      for (const field of Object.keys(row).concat('documents', 'training'))
        t.is(may(field), can(ability, 'read', 'Official', row, field), `${role}: ${field}`)
    }
  }
})

test('the list is empty for the administrator, and shows an official without a role only their own record', async (t) => {
  const {deps, units, rows} = await register(t, 20)
  const admin = await callerOf(deps, units, 'administrator', null, null)
  t.deepEqual((await allPages(deps, admin.ability, {})).ids, [])
  const {caller} = await createTestPerson(deps, {officialId: rows[7]?.id ?? null})
  t.deepEqual((await allPages(deps, caller.ability, {})).ids, [rows[7]?.id])
})

test('a role limited to the Provincial Office cannot see the audit unit’s staff, although that unit is part of the office', async (t) => {
  const {deps, units, rows} = await register(t)
  const {ability} = await callerOf(deps, units, 'hr-head', provincialOffice, null)
  const {ids} = await allPages(deps, ability, {})
  const auditors = rows.filter(({unitId}) => unitId === units.named(auditUnit).id).map(({id}) => id)
  t.true(auditors.length > 0)
  t.false(auditors.some((id) => ids.includes(id)))
  t.deepEqual((await allPages(deps, ability, {unit: units.named(auditUnit).id})).ids, [])
})

test('the list can be filtered by unit including its subunits, staff category, position type and status', async (t) => {
  const {deps, units, rows} = await register(t)
  const {ability} = await callerOf(deps, units, 'hr-head', province, rows[0]?.id ?? null)
  const inOffice = new Set(
    units.units.filter(({id, parentId}) => [id, parentId].includes(units.named(provincialOffice).id)).map(({id}) => id),
  )
  const queries: [OfficialListParams, (row: OfficialTable) => boolean][] = [
    [{unit: units.named(provincialOffice).id}, ({unitId}) => inOffice.has(unitId)],
    [{kind: 'พนักงานราชการ'}, ({personnelType}) => personnelType === 'พนักงานราชการ'],
    [
      {type: 'อำนวยการ', level: 'สูง'},
      ({positionType, positionLevel}) => positionType === 'อำนวยการ' && positionLevel === 'สูง',
    ],
    [
      {status: 'ลาศึกษาต่อ', unit: units.named(treasury).id},
      ({status, unitId}) => status === 'ลาศึกษาต่อ' && unitId === units.named(treasury).id,
    ],
    [{unit: 'nowhere'}, () => false],
    [{status: 'ไม่มี'}, () => false],
  ]
  for (const [query, fits] of queries) {
    const expected = rows.filter(fits).map(({id}) => id)
    const listed = await allPages(deps, ability, query)
    t.deepEqual(listed.ids, expected, JSON.stringify(query))
    t.is(listed.total, `total ${expected.length}`, JSON.stringify(query))
  }
})

test('filtering by a unit outside the reader’s scope shows only the reader’s own record', async (t) => {
  const {deps, units, rows} = await register(t)
  const self = rows.find(({unitId}) => unitId === units.named(auditUnit).id)
  const {ability} = await callerOf(deps, units, 'hr-head', treasury, self?.id ?? null)
  t.deepEqual((await allPages(deps, ability, {unit: units.named(auditUnit).id})).ids, [self?.id])
  t.is((await allPages(deps, ability, {unit: units.named(provincialOffice).id})).ids.length, 1)
  t.false((await allPages(deps, ability, {unit: units.named(treasury).id})).ids.includes(self?.id ?? ''))
})

test('each page’s previous link returns exactly the preceding page', async (t) => {
  const {deps, units} = await register(t)
  const {ability} = await callerOf(deps, units, 'hr-head', province, null)
  const {pages, addresses} = await allPages(deps, ability, {})
  t.is(pages.length, Math.ceil(230 / officialListPageSize))
  for (let at = pages.length - 1; at > 0; at -= 1) {
    const {address} = await pageOf(deps, ability, addresses[at] ?? {})
    const back = await pageOf(deps, ability, address.previous ?? {})
    t.deepEqual(back.items, pages[at - 1])
  }
  t.is((await pageOf(deps, ability, {})).address.previous, null)
})

test('arbitrary cursor and filter parameters still return a valid page', async (t) => {
  const {deps, units} = await register(t, 60)
  const {ability} = await callerOf(deps, units, 'hr-head', province, null)
  await fc.assert(
    fc.property(
      fc.dictionary(fc.constantFrom('after', 'before', 'q', 'unit', 'kind', 'status'), fc.string()),
      async (query) => {
        const {items} = await pageOf(deps, ability, query)
        t.true(items.length <= officialListPageSize)
      },
    ),
    {numRuns: 60},
  )
})

test('search finds officials by part of a name or position title, or by position number, in various spellings', async (t) => {
  const {deps, units} = await register(t, 30)
  const {ability} = await callerOf(deps, units, 'hr-head', province, null)
  const unitId = units.named(treasury).id
  const values = {...(await fc.sample(official([unitId]), {numRuns: 1, seed: 1}))[0]} as ParsedOfficial
  const id = newId()
  const row = buildNewOfficialRow(
    deps.keys,
    id,
    {
      ...values,
      nationalId: fakeNationalId(9999),
      title: 'นางสาว',
      firstName: 'จุฑามาศ',
      surname: 'ทองเมือง',
      positionTitle: 'นักวิชาการตรวจสอบภายใน',
      positionNumber: '4711',
    },
    deps.clock.now(),
  )
  await transact(deps, await consoleCaller(deps), async (tx) => {
    await insertOfficials(tx.db, [row], tx)
    tx.record({type: 'test.official.made', subject: 'Official', subjectId: id})
  })
  for (const q of [
    'จุฑามาศ',
    'ฑามาศ ทอง',
    'จุฑามาศ  ทองเมือง',
    'นางสาวจุฑามาศ ทองเมือง',
    'น.ส.จุฑามาศ',
    'ตรวจสอบ',
    '4711',
    '๔๗๑๑',
  ])
    t.deepEqual((await pageOf(deps, ability, {q})).items, [id], q)
  t.deepEqual((await pageOf(deps, ability, {q: '%'})).items, [])
})

test('searching by national ID finds the official only for users who may see that ID', async (t) => {
  const {deps, units, rows} = await register(t, 60)
  const [first] = rows.filter(({unitId}) => unitId === units.named(treasury).id)
  const at = await deps.db
    .selectFrom('official')
    .select(['id', 'nationalIdSealed'])
    .where('id', '=', first?.id ?? '')
    .executeTakeFirstOrThrow()
  const nationalId = decryptNationalId(deps.keys, at.nationalIdSealed)
  const written = [nationalId, nationalId.replace(/^(.)(....)(.....)(..)(.)$/, '$1-$2-$3-$4-$5')]
  const seen = async (role: Role, unit: string, own: string | null = null) => {
    const {ability} = await callerOf(deps, units, role, unit, own)
    return Promise.all(written.map(async (q) => (await pageOf(deps, ability, {q})).items))
  }
  t.deepEqual(await seen('hr-officer', province), [[at.id], [at.id]])
  t.deepEqual(await seen('agency-hr-clerk', treasury), [[at.id], [at.id]])
  for (const [role, unit] of [
    ['governor', province],
    ['head-of-office', province],
    ['auditor', province],
    ['hr-head', auditUnit],
  ] as const)
    t.deepEqual(await seen(role, unit), [[], []], role)
  t.deepEqual(await seen('auditor', province, at.id), [[at.id], [at.id]])
})

test('a list page takes a fixed small number of queries, whatever the reader and the filter', async (t) => {
  const {deps, units, rows} = await register(t)
  const callers = [
    await callerOf(deps, units, 'hr-head', province, rows[3]?.id ?? null),
    await callerOf(deps, units, 'agency-hr-clerk', treasury, null),
  ]
  const queries = countQueries(deps)
  for (const [at, {ability}] of callers.entries()) {
    await loadOfficialListPage(deps, ability, {})
    queries.reset()
    for (const query of [{}, {kind: 'ข้าราชการ'}, {unit: units.named(treasury).id}, {q: 'สม'}]) {
      await loadOfficialListPage(deps, ability, query)
      // In a large register, a text search needs one extra query to look up the search index.
      t.is(queries.count(), 'q' in query && at === 0 ? 2 : 1)
      queries.reset()
    }
  }
  await deps.db.updateTable('official').set({phone: null}).execute()
  queries.reset()
  await loadOfficialListPage(deps, callers[0]?.ability as Parameters<typeof loadOfficialListPage>[1], {})
  t.true(queries.count() <= 3)
})

test('the register-wide and per-unit query strategies return the same officials', async (t) => {
  const {deps, units, rows} = await register(t)
  const ids = [treasury, auditUnit, provincialOffice].map((name) => units.named(name).id)
  await fc.assert(
    fc.property(
      fc.record({
        units: fc.subarray(ids, {minLength: 1}),
        own: fc.option(fc.constantFrom(...rows.slice(0, 40)), {nil: null}),
        from: fc.option(fc.constantFrom(...rows), {nil: null}),
        back: fc.boolean(),
        text: fc.constantFrom('', 'สม', 'ก'),
        status: fc.option(fc.constantFrom('ปฏิบัติราชการ', 'ลาศึกษาต่อ'), {nil: undefined}),
        limit: fc.constantFrom(5, 51),
      }),
      async ({own, from, status, ...rest}) => {
        const params: Omit<OfficialListQuery, 'wide'> = {
          ...rest,
          own: own ? {id: own.id, within: null} : null,
          from: from ? {id: from.id, sortKey: from.sortKey} : null,
          only: status ? {status} : {},
        }
        const narrow = await listOfficials(deps.db, {...params, wide: false})
        t.deepEqual(await listOfficials(deps.db, {...params, wide: true}), narrow)
      },
    ),
    {numRuns: 80},
  )
})

test('officials of another province in the same database are neither listed nor counted', async (t) => {
  const {deps} = await register(t, 40)
  const other = `name,abbreviation,parent,reports_to,ministry,kind
จังหวัดนครพนม,จ.นพ,,,กระทรวงมหาดไทย,province
สำนักงานจังหวัดนครพนม,สนจ.นพ,จังหวัดนครพนม,,กระทรวงมหาดไทย,provincial-office
`
  const both = await seedTestUnits(deps, other)
  const {caller} = await createTestPerson(deps, {roles: ['hr-head'], unitId: both.named('จังหวัดนครพนม').id})
  const {ids, total} = await allPages(deps, caller.ability, {})
  t.deepEqual(ids, [])
  t.is(total, 'total 0')
})
