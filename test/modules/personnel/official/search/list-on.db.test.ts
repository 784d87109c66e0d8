import test, {type ExecutionContext} from 'ava'
import * as fc from 'fast-check'
import {newId} from '#lib'
import {loadPastOfficialListPage} from '#modules/personnel/official/list/list.read.ts'
import {buildOfficialRecordAsOf} from '#modules/personnel/official/moment/moment.file.ts'
import {loadOfficialDatedRows} from '#modules/personnel/official/official-file.store.ts'
import type {OfficialRow} from '#modules/personnel/official/official-row.ts'
import {officialStatuses} from '#modules/personnel/official/official-status.ts'
import {bucketsFor} from '#modules/personnel/official/search/bucket.store.ts'
import {listPastOfficials} from '#modules/personnel/official/search/list.store.ts'
import {testDay, testDeps} from '../../../../support/app.ts'
import {countQueries} from '../../../../support/databases/queries.ts'
import {watchQueryPlans} from '../../../../support/databases/query-plans.ts'
import {isMysqlTestRun} from '../../../../support/databases/servers/mariadb.ts'
import {insertTestOfficial} from '../../../../support/modules/personnel/officials.ts'
import {seedTestUnits} from '../../../../support/modules/personnel/units.ts'
import {createTestPerson} from '../../../../support/people.ts'

const names = ['สมชาย', 'สมศักดิ์', 'ไชยา', 'เกษม', 'กมล', 'นงนุช']
const days = ['2015-10-01', '2018-04-01', '2020-10-01', '2023-04-01', '2026-10-01']
const levels = ['ปฏิบัติการ', 'ชำนาญการ', 'ชำนาญการพิเศษ']
const day = fc.constantFrom(...days)
const told = fc.record({
  validFrom: day,
  recordedAt: day.map((on) => `${on}T03:00:00.000Z`),
  supersededAt: fc.option(
    day.map((on) => `${on}T16:00:00.000Z`),
    {nil: null},
  ),
})

/** Officials of four units, each with several changes, some of them corrected. */
async function province(t: ExecutionContext, count: number) {
  const deps = await testDeps(t)
  const {units, named} = await seedTestUnits(deps)
  const ids = units.slice(0, 4).map(({id}) => id)
  const said = await fc.sample(fc.record({postings: fc.array(told), statuses: fc.array(told)}), {
    numRuns: count,
    seed: 5,
  })
  for (const [at, {postings, statuses}] of said.entries()) {
    const officialId = await insertTestOfficial(deps, ids[at % 4] ?? '', {
      firstName: names[at % 6] ?? '',
      enteredOn: at % 9 === 0 ? '2019-01-01' : '2012-10-01',
    })
    for (const [n, row] of postings.entries()) {
      const post = {positionId: null, positionNumber: `${at}`, positionTitle: 'นักวิชาการ', positionType: 'วิชาการ'}
      const positionLevel = levels[(at + n) % 3] ?? null
      const where = {positionLevel, positionSince: row.validFrom, unitId: ids[(at + n) % 4] ?? ''}
      await deps.db
        .insertInto('officialPosting')
        .values({id: newId(), officialId, pending: 0, ...row, ...post, ...where})
        .execute()
    }
    for (const [n, row] of statuses.entries()) {
      const status = officialStatuses[(at + n) % 5] ?? ''
      await deps.db
        .insertInto('officialStatus')
        .values({id: newId(), officialId, pending: 0, ...row, status})
        .execute()
    }
  }
  const rows = (await deps.db
    .selectFrom('official')
    .selectAll()
    .orderBy('sortKey')
    .orderBy('id')
    .execute()) as OfficialRow[]
  const files = new Map(
    await Promise.all(rows.map(async (row) => [row.id, await loadOfficialDatedRows(deps.db, row.id)] as const)),
  )
  return {deps, named, units: ids, rows, files}
}

test('the list as of a date matches the officials’ files on that date, in name order and across pages', async (t) => {
  const {deps, units, rows, files} = await province(t, 70)
  const then = (row: OfficialRow, asOf: string, knownOn: string | null) =>
    buildOfficialRecordAsOf(
      {row, rows: files.get(row.id) ?? {posting: [], salary: [], status: []}, entries: []},
      {asOf, knownOn},
      testDay,
    )
  let found = 0
  await fc.assert(
    fc.property(
      fc.record({
        asOf: day,
        knownOn: fc.option(fc.constantFrom('2021-01-01', testDay), {nil: null}),
        units: fc.option(fc.subarray(units), {nil: null, freq: 2}),
        own: fc.option(fc.constantFrom(...rows), {nil: null}),
        within: fc.option(fc.subarray(units, {minLength: 1}), {nil: null, freq: 1}),
        status: fc.option(fc.constantFrom(...officialStatuses), {nil: null, freq: 1}),
        level: fc.option(fc.constantFrom(...levels), {nil: null, freq: 1}),
        text: fc.constantFrom('', '', 'สม', 'กมลใจ'),
        from: fc.option(fc.constantFrom(...rows), {nil: null}),
        back: fc.boolean(),
        wide: fc.boolean(),
      }),
      async ({asOf, knownOn, units, own, within, status, level, text, from, back, wide}) => {
        const self = units === null ? null : own
        const expected = rows.filter((row) => {
          const {known, unitId, ...shown} = then(row, asOf, knownOn)
          if (known !== 'yes' || (!(units?.includes(row.unitId) ?? true) && row !== self)) return false
          if (from && (back ? rows.indexOf(row) >= rows.indexOf(from) : rows.indexOf(row) <= rows.indexOf(from)))
            return false
          return (
            row.searchText.includes(text) &&
            (within?.includes(unitId) ?? true) &&
            (status === null || shown.status === status) &&
            (level === null || shown.positionLevel === level)
          )
        })
        const listed = await listPastOfficials(
          deps.db,
          {
            units,
            own: self ? {id: self.id, within: null} : null,
            within,
            only: {...(status ? {status} : {}), ...(level ? {positionLevel: level} : {})},
            text,
            shelves: wide && text !== '' ? await bucketsFor(deps.db, text) : null,
            from: from && {id: from.id, sortKey: from.sortKey},
            back,
            limit: 9,
            wide,
          },
          {asOf, knownOn},
        )
        found += listed.length
        t.deepEqual(
          listed.map((row) => [row.id, row.unitId ?? '', row.status ?? '', row.positionLevel]),
          (back ? expected.reverse() : expected).slice(0, 9).map((row) => {
            const {unitId, status, positionLevel} = then(row, asOf, knownOn)
            return [row.id, unitId, status, positionLevel]
          }),
        )
      },
    ),
    {numRuns: 200},
  )
  t.true(found > 100, `${found}`)
})

test('the list as of a date scans the name index, and reads dated rows from covering indexes only', async (t) => {
  const {deps, named} = await province(t, 60)
  const {caller} = await createTestPerson(deps, {roles: ['hr-head'], unitId: named('จังหวัดมุกดาหาร').id})
  const moment = {asOf: '2021-01-01', knownOn: null}
  const queries = countQueries(deps)
  await loadPastOfficialListPage(deps, caller.ability, {}, moment)
  queries.reset()
  const {rows} = await loadPastOfficialListPage(deps, caller.ability, {}, moment)
  t.is(rows.length, 50)
  t.is(queries.count(), 2, 'the page, and the names borne then')
  const {db, plans} = watchQueryPlans(deps.db)
  await loadPastOfficialListPage({db}, caller.ability, {}, moment)
  const [list = []] = (await plans()).filter((steps) => steps.join().includes('official_by_name'))
  t.true(list.length > 3)
  for (const step of list) {
    // MySQL's query plan may sort the few history rows of a single official. That is acceptable, because the test only
    // forbids sorting the whole list of officials.
    if (!(isMysqlTestRun && step.startsWith('dated ref'))) t.notRegex(step, /TEMP B-TREE|filesort/i)
    if (/dated/.test(step))
      t.regex(step, /COVERING INDEX official_\w+_by_official|official_\w+_by_official .*Using index/)
  }
})
