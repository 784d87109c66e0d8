import test, {type ExecutionContext} from 'ava'
import * as fc from 'fast-check'
import {type Deps, transact} from '#core'
import {packBuckets, unpackBuckets} from '#core/db/buckets.ts'
import {newId} from '#lib'
import {changeOfficials, insertOfficials} from '#modules/personnel/official/official-batch.store.ts'
import {buildNewOfficialRow, type OfficialRow} from '#modules/personnel/official/official-row.ts'
import {bucketsFor} from '#modules/personnel/official/search/bucket.store.ts'
import {calculateOfficialSearchBucket, extractNamePrefixFromBucket} from '#modules/personnel/official/search/bucket.ts'
import {listOfficials, type OfficialListQuery} from '#modules/personnel/official/search/list.store.ts'
import type {ParsedOfficial} from '#modules/personnel/workbook/reading.ts'
import {buildNormalisedSearchText, sortKey} from '#thai'
import {testDeps} from '../../../../support/app.ts'
import {consoleCaller} from '../../../../support/console.ts'
import {watchQueryPlans} from '../../../../support/databases/query-plans.ts'
import {fakeNationalId} from '../../../../support/modules/personnel/personnel-file.ts'
import {seedTestUnits} from '../../../../support/modules/personnel/units.ts'

const syllables = [
  'สม',
  'ชาย',
  'ศักดิ์',
  'วิ',
  'ประ',
  'เสริฐ',
  'น้ำ',
  'แก้ว',
  'โคตร',
  'ใจ',
  'ดี',
  'ณ',
  'ไชย',
  'ฤทธิ์',
  'เอ',
  'ๆ',
  "O'",
  '😀',
]
const name = fc.array(fc.constantFrom(...syllables), {minLength: 1, maxLength: 4}).map((some) => some.join(''))
const person = fc.record({
  firstName: name,
  surname: name,
  positionTitle: fc.constantFrom('นักจัดการงานทั่วไป', 'นักวิชาการเงินและบัญชี', 'ครู', null),
  positionNumber: fc.option(fc.nat(99_999).map(String), {nil: null}),
})

type Person = Pick<ParsedOfficial, 'firstName' | 'surname' | 'positionTitle' | 'positionNumber'>

const readFrom = (person: Person, unitId: string): Omit<ParsedOfficial, 'nationalId'> => ({
  title: 'นาย',
  birthDate: '1988-03-05',
  enteredOn: '2012-10-01',
  personnelType: 'ข้าราชการ',
  positionType: 'วิชาการ',
  positionLevel: 'ชำนาญการ',
  positionSince: null,
  unitId,
  salary: null,
  education: null,
  phone: null,
  email: null,
  status: 'ปฏิบัติราชการ',
  ...person,
})

async function register(t: ExecutionContext, count: number) {
  const deps = await testDeps(t)
  const units = (await seedTestUnits(deps)).units.slice(0, 4).map(({id}) => id)
  const rows = (await fc.sample(person, {numRuns: count, seed: 257})).map((each, at) =>
    buildNewOfficialRow(
      deps.keys,
      newId(),
      {...readFrom(each, units[at % 4] ?? ''), nationalId: fakeNationalId(at + 1)},
      deps.clock.now(),
    ),
  )
  await write(deps, (tx) => insertOfficials(tx.db, rows, tx), rows[0]?.id)
  return {deps, units, rows}
}

const write = async (
  deps: Deps,
  act: (tx: Parameters<Parameters<typeof transact>[2]>[0]) => Promise<unknown>,
  id = '',
) =>
  transact(deps, await consoleCaller(deps), async (tx) => {
    await act(tx)
    tx.record({type: 'test.officials.written', subject: 'Official', subjectId: id})
  })

/** Generates search terms: a substring of an official's search text, or a random name. */
const part = (rows: readonly OfficialRow[]) =>
  fc.oneof(
    fc
      .record({row: fc.constantFrom(...rows), from: fc.nat(20), length: fc.integer({min: 1, max: 9})})
      .map(({row, from, length}) => row.searchText.slice(from, from + length)),
    name.map((text) => buildNormalisedSearchText(text)),
  )

test('a search through the trigram index returns the same pages as a full scan', async (t) => {
  const {deps, units, rows} = await register(t, 400)
  const renamed = rows.filter((_, at) => at % 5 === 0)
  const names = await fc.sample(person, {numRuns: renamed.length, seed: 9})
  const changes = renamed.map((row, at) => ({row, values: {...row, ...names[at]}}))
  await write(deps, (tx) => changeOfficials(tx.db, changes, tx), renamed[0]?.id)
  let found = 0
  await fc.assert(
    fc.property(
      fc.record({
        text: part(rows).filter((text) => text !== ''),
        units: fc.option(fc.subarray(units, {minLength: 1}), {nil: null}),
        own: fc.option(fc.constantFrom(...rows.slice(0, 40)), {nil: null}),
        from: fc.option(fc.constantFrom(...rows), {nil: null}),
        back: fc.boolean(),
        limit: fc.constantFrom(3, 51),
      }),
      async ({own, from, ...rest}) => {
        const params: OfficialListQuery = {
          ...rest,
          own: own && rest.units ? {id: own.id, within: null} : null,
          from: from ? {id: from.id, sortKey: from.sortKey} : null,
          only: {},
          wide: true,
        }
        const everybody = await listOfficials(deps.db, params)
        const buckets = await bucketsFor(deps.db, rest.text)
        t.deepEqual(await listOfficials(deps.db, {...params, shelves: buckets}), everybody)
        found += everybody.length
      },
    ),
    {numRuns: 300},
  )
  t.true(found > 1000)
})

test('officials updated one at a time are found by search, and the trigram index stays compact', async (t) => {
  const {deps, rows} = await register(t, 60)
  for (const [at, row] of rows.entries()) {
    const values = {...row, surname: `ทอง${syllables[at % 12]}`}
    await write(deps, (tx) => changeOfficials(tx.db, [{row, values}], tx), row.id)
  }
  const params = {units: null, own: null, only: {}, from: null, back: false, limit: 100, wide: true, text: 'ทอง'}
  const buckets = await bucketsFor(deps.db, 'ทอง')
  t.is((await listOfficials(deps.db, {...params, shelves: buckets})).length, 60)
  const {rows: many} = await deps.db
    .selectFrom('officialTrigram')
    .select(({fn}) => fn.countAll<number>().as('rows'))
    .groupBy('trigram')
    .orderBy('rows', 'desc')
    .limit(1)
    .executeTakeFirstOrThrow()
  t.true(many <= 12, `${many} rows of one trigram`)
})

test('a search for part of a name does no full table scan', async (t) => {
  const {deps, units} = await register(t, 200)
  for (const text of ['สมชาย', 'สม', 'ส']) {
    const {db, plans} = watchQueryPlans(deps.db)
    const buckets = await bucketsFor(db, text)
    const params = {own: null, only: {}, from: null, back: false, limit: 51, wide: true, text, shelves: buckets}
    for (const reach of [null, units]) await listOfficials(db, {...params, units: reach})
    const told = (await plans()).flat()
    t.true(told.length >= 3)
    for (const step of told) t.notRegex(step, /^SCAN official|^official\w* (ALL|index) /, step)
    t.true(told.some((step) => step.includes('official_by_shelf')))
  }
})

test('the search index’s buckets of officials are in name order, and are unchanged by encoding and decoding', async (t) => {
  const names = (await fc.sample(person, {numRuns: 2000, seed: 3})).map(({firstName, surname}) =>
    sortKey(firstName, surname),
  )
  const ranges = names.sort().map((key) => extractNamePrefixFromBucket(calculateOfficialSearchBucket(key)))
  t.deepEqual(
    ranges,
    ranges.toSorted((a, b) => a - b),
  )
  await fc.assert(
    fc.property(fc.uniqueArray(fc.nat(2 ** 29 - 1)), (some) => {
      const buckets = Uint32Array.from(some).sort()
      t.deepEqual(unpackBuckets([packBuckets(buckets)]), buckets)
      t.deepEqual(unpackBuckets([packBuckets(buckets), packBuckets(buckets.slice(0, 5))]), buckets)
    }),
  )
})
