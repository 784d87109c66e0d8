import test, {type ExecutionContext} from 'ava'
import {transact} from '#core'
import {newId} from '#lib'
import {toOfficialFormValues} from '#modules/personnel/official/change/change.page.ts'
import {correctOfficial} from '#modules/personnel/official/official.actions.ts'
import {findVisibleOfficial} from '#modules/personnel/official/official-file.store.ts'
import {loadEstablishmentRows} from '#modules/personnel/position/establishment.store.ts'
import {findVacancyStartDate} from '#modules/personnel/position/occupancy.ts'
import {addPositions} from '#modules/personnel/position/position.actions.ts'
import {loadPositionHoldings} from '#modules/personnel/position/position.store.ts'
import {buildNewPositionRow} from '#modules/personnel/position/position.ts'
import {serve, testDeps} from '../../../support/app.ts'
import {consoleCaller} from '../../../support/console.ts'
import {countQueries} from '../../../support/databases/queries.ts'
import {insertTestOfficial} from '../../../support/modules/personnel/officials.ts'
import {positionInput} from '../../../support/modules/personnel/positions.ts'
import {seedTestUnits} from '../../../support/modules/personnel/units.ts'
import {createTestPerson} from '../../../support/people.ts'

const treasury = 'สำนักงานคลังจังหวัดมุกดาหาร'
const health = 'สำนักงานสาธารณสุขจังหวัดมุกดาหาร'

type Table = {
  total: Record<'posts' | 'occupied' | 'vacant' | 'frozen', number>
  items: {
    unit: string
    lines: {kind: string; rank: string; posts: number}[]
    open: {number: string; since: string | null}[]
  }[]
}

async function province(t: ExecutionContext) {
  const deps = await testDeps(t)
  const {named, units} = await seedTestUnits(deps)
  const caller = await consoleCaller(deps)
  const client = await serve(t, deps)
  const {cookie} = await createTestPerson(deps, {roles: ['hr-head'], unitId: named('จังหวัดมุกดาหาร').id})
  const add = (inputs: Parameters<typeof positionInput>[]) =>
    transact(deps, caller, (tx) => {
      const rows = inputs.map(([unitId, more]) => buildNewPositionRow(positionInput(unitId, more), tx.now))
      return addPositions(tx, rows, null)
    })
  /** Changes the official's position, title or status from a given date. */
  const change = async (id: string, fields: Record<string, string>) => {
    const row = await findVisibleOfficial(deps.db, caller.ability, id)
    if (!row) throw new Error('nobody')
    const body = {
      ...toOfficialFormValues(row, 'th'),
      nationalId: '',
      version: String(row.version),
      reason: 'คำสั่ง',
      ...fields,
    }
    await transact(deps, caller, (tx) => correctOfficial(tx, deps.keys, id, body as Record<string, string>))
  }
  return {deps, named, units, caller, client: client.as(cookie), add, change}
}

test('the establishment table counts positions by unit, staff category, type and level, and shows when each vacancy began', async (t) => {
  const {named, client, add, change, deps} = await province(t)
  const finance = named(treasury).id
  const hospital = named(health).id
  await insertTestOfficial(deps, finance, {positionNumber: '1'})
  const moved = await insertTestOfficial(deps, finance, {positionNumber: '2'})
  const gone = await insertTestOfficial(deps, finance, {positionNumber: '3'})
  await add([
    [finance, {number: '1'}],
    [finance, {number: '2'}],
    [finance, {number: '3'}],
    [finance, {number: '4', positionType: 'ทั่วไป', levelLow: 'ชำนาญงาน', levelHigh: null}],
    [hospital, {number: '5', kind: 'พนักงานราชการ', positionType: null, levelLow: null, levelHigh: null}],
  ])
  await change(moved, {positionNumber: '77', unitId: hospital, postingManner: 'change', postingSince: '1/6/2568'})
  await change(gone, {status: 'พ้นจากราชการ', statusManner: 'change', statusSince: '1/7/2568'})
  const table = (await client.getJson('/personnel/establishment')).json() as Table
  t.deepEqual(table.total, {posts: 5, occupied: 1, vacant: 4, frozen: 0})
  const own = table.items.find(({unit}) => unit === treasury)
  t.deepEqual(
    own?.lines.map(({rank, posts}) => [rank, posts]),
    [
      ['วิชาการ ปฏิบัติการ/ชำนาญการ', 3],
      ['ทั่วไป ชำนาญงาน', 1],
    ],
  )
  t.deepEqual(
    own?.open.map(({number, since}) => [number, since]),
    [
      ['2', '2025-06-01'],
      ['3', '2025-07-01'],
      ['4', null],
    ],
  )
  const narrowed = async (query: string) =>
    ((await client.getJson(`/personnel/establishment${query}`)).json() as Table).total.posts
  t.is(await narrowed(`?unit=${hospital}`), 1)
  t.is(await narrowed('?kind=ข้าราชการ'), 4)
  for (const more of ['', '/print', '/export.xlsx', '?kind=ลูกจ้างประจำ'])
    t.is((await client.get(`/personnel/establishment${more}`)).status, 200, more)
})

test('the staffing table’s query gives the same vacancy dates as a calculation from each position’s history of occupants', async (t) => {
  const {named, add, change, deps, caller} = await province(t)
  const finance = named(treasury).id
  const numbers = ['1', '2', '3']
  const ids = await add(numbers.map((number) => [finance, {number}]))
  const official = await insertTestOfficial(deps, finance, {positionNumber: '1'})
  const later = await insertTestOfficial(deps, finance, {positionNumber: '3'})
  await change(official, {positionNumber: '2', postingManner: 'change', postingSince: '1/2/2567'})
  await change(official, {positionNumber: '1', postingManner: 'change', postingSince: '1/2/2568'})
  await change(official, {positionNumber: '9', postingManner: 'change', postingSince: '1/3/2568'})
  await change(later, {status: 'พ้นจากราชการ', statusManner: 'change', statusSince: '1/1/2566'})
  const today = deps.clock.today()
  const rows = await loadEstablishmentRows(deps.db, caller.ability, {units: null, kind: ''}, today)
  const holdings = await loadPositionHoldings(deps.db, ids)
  t.deepEqual(
    rows.map(({number, since}) => [number, since]),
    ids.map((id, at) => [numbers[at] ?? '', findVacancyStartDate(holdings.get(id) ?? [], today)]),
  )
  t.deepEqual(
    rows.map(({since}) => since),
    ['2025-03-01', '2025-02-01', '2023-01-01'],
  )
})

test('the establishment table for sixty units loads in one query', async (t) => {
  const {deps, units, add, caller} = await province(t)
  const sixty = units.slice(0, 60)
  await add(sixty.map(({id}, at) => [id, {number: String(at)}]))
  const queries = countQueries(deps)
  const rows = await loadEstablishmentRows(deps.db, caller.ability, {units: null, kind: ''}, deps.clock.today())
  t.is(rows.length, sixty.length)
  t.is(queries.count(), 1)
})

test('an export filtered by a non-existent unit succeeds, and is recorded in the trail against the province', async (t) => {
  const {client, deps, named} = await province(t)
  for (const list of ['establishment', 'positions'])
    for (const unit of ['x', newId()])
      t.is((await client.get(`/personnel/${list}/export.xlsx?unit=${unit}`)).status, 200, `${list} ${unit}`)
  const told = await deps.db
    .selectFrom('event')
    .select('subjectId')
    .distinct()
    .where('type', '=', 'personnel.position.exported')
    .execute()
  t.deepEqual(told, [{subjectId: named('จังหวัดมุกดาหาร').id}])
})
