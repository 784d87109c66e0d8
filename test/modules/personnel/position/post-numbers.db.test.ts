import test, {type ExecutionContext} from 'ava'
import {transact} from '#core'
import {importOfficials} from '#modules/personnel'
import {createPosition} from '#modules/personnel/position/position.actions.ts'
import {formatWithCommas, normaliseIdentifierNumber} from '#thai'
import {serve, testDeps} from '../../../support/app.ts'
import {readSampleSpreadsheet} from '../../../support/formats/table-forms.ts'
import {newOfficialInput} from '../../../support/modules/personnel/official-form.ts'
import {insertTestOfficial} from '../../../support/modules/personnel/officials.ts'
import {
  allWorkbookFields,
  buildPersonnelWorkbook,
  type PersonnelWorkbookRow,
  personnelWorkbookRow,
} from '../../../support/modules/personnel/personnel-file.ts'
import {positionInput} from '../../../support/modules/personnel/positions.ts'
import {seedTestUnits} from '../../../support/modules/personnel/units.ts'
import {createTestPerson} from '../../../support/people.ts'

const office = 'สำนักงานจังหวัดมุกดาหาร'
const treasury = 'สำนักงานคลังจังหวัดมุกดาหาร'
const works = 'สำนักงานโยธาธิการและผังเมืองจังหวัดมุกดาหาร'
const title = 'นักจัดการงานทั่วไป'

const row = (n: number, unit: string, positionNumber: string, more: PersonnelWorkbookRow = {}) =>
  personnelWorkbookRow(n, {unit, group: null, positionNumber, positionTitle: title, ...more})

async function register(t: ExecutionContext) {
  const deps = await testDeps(t)
  const {named} = await seedTestUnits(deps)
  const head = (unit: string) => createTestPerson(deps, {roles: ['hr-head'], unitId: named(unit).id})
  const {caller, cookie} = await head('จังหวัดมุกดาหาร')
  return {
    deps,
    unitId: named(office).id,
    head,
    bring: (name: string) => importOfficials(deps, caller, readSampleSpreadsheet(name), {alone: true}),
    client: async () => (await serve(t, deps)).as(cookie),
    post(unit: string, number: string) {
      const {id, ministry} = named(unit)
      const input = positionInput(id, {number, title, ministry, department: unit})
      return transact(deps, caller, (tx) => createPosition(tx, {...input, since: null}))
    },
    official: (unit: string, positionNumber: string, more = {}) =>
      insertTestOfficial(deps, named(unit).id, {positionNumber, positionTitle: title, ...more}),
    async warnings(people: PersonnelWorkbookRow[], by = caller) {
      const {warnings, problems} = await importOfficials(
        deps,
        by,
        await buildPersonnelWorkbook(people, allWorkbookFields),
      )
      t.deepEqual(problems, [])
      return warnings.map(({row, problem}) => `${row} ${problem}`).join('\n')
    },
    links: async (table: 'official' | 'officialPosting' = 'official') =>
      (await deps.db.selectFrom(table).select('positionId').orderBy('id').execute()).map(({positionId}) => positionId),
  }
}

test('an import warns instead of linking an official to a position of another ministry, department or title', async (t) => {
  const {post, warnings, links} = await register(t)
  await post(office, '111')
  const text = await warnings([
    row(1, treasury, '111'),
    row(2, works, '111'),
    row(3, office, '111', {positionTitle: 'นิติกร'}),
  ])
  t.deepEqual(await links(), [null, null, null])
  t.regex(text, /^2 .*กระทรวงมหาดไทย.*\n3 .*สำนักงานจังหวัด.*\n4 .*นักจัดการงานทั่วไป.*$/)
  const own = await post(works, '111')
  t.deepEqual(await links(), [null, own, null])
})

test('an import reveals nothing about a position that the uploader may not see', async (t) => {
  const {post, warnings, links, head} = await register(t)
  await post(office, '111')
  t.is(await warnings([row(1, treasury, '111')], (await head(treasury)).caller), '')
  t.deepEqual(await links(), [null])
})

test('position numbers match in any notation, whether the position or the official was stored first', async (t) => {
  const {post, official, links} = await register(t)
  for (const number of ['๑๑', '11.0', '0011']) await official(office, number)
  const first = await post(office, '11')
  const second = await post(office, '12.0')
  await official(office, '๐๑๒')
  t.deepEqual(await links(), [first, first, first, second])
  t.deepEqual(await links('officialPosting'), await links())
  t.like(await t.throwsAsync(post(office, '0012')), {problems: [{message: {key: 'position.problem.numberTaken'}}]})
})

test('an import warns that two officials share a position number only if they are in the same department and staff category', async (t) => {
  const {warnings} = await register(t)
  const employee = {personnelType: 'พนักงานราชการ', positionType: null, positionLevel: null}
  t.is(await warnings([row(1, office, '1'), row(2, treasury, '1'), row(3, office, '1', employee)]), '')
  const districts = [row(5, 'ที่ทำการปกครองอำเภอดงหลวง', '1'), row(6, 'ที่ทำการปกครองอำเภอหนองสูง', '001')]
  t.regex(await warnings([row(4, works, '1'), ...districts, row(7, treasury, '01')]), /^4 .*แถวที่ 3.*\n5 .*ในทะเบียน.*$/)
})

test('importing treasury officials does not link them to Provincial Office positions that have the same position numbers', async (t) => {
  const {post, bring, links} = await register(t)
  for (const number of ['111', '116']) await post(office, number)
  await bring('00-base.xlsx')
  t.like(await bring('70b-number-of-another-ministrys-post.xlsx'), {changed: 2, warnings: [{row: 2}, {row: 3}]})
  t.deepEqual(await links(), Array(8).fill(null))
})

test('a seconded official stays linked to their home position even if the host unit uses the same number, until their job title changes', async (t) => {
  const {post, warnings, links} = await register(t)
  const id = await post(office, '5')
  await warnings([row(1, office, '5'), row(2, treasury, '5')])
  t.is(await warnings([row(1, treasury, '๕', {status: 'ช่วยราชการ'})]), '')
  t.deepEqual(await links(), [id, null])
  t.regex(await warnings([row(1, office, '5', {positionTitle: 'นิติกร'})]), /นักจัดการงานทั่วไป/)
  t.deepEqual(await links(), [null, null])
})

test('a personnel file warns of a shared position number only within the official’s department', async (t) => {
  const {official, client} = await register(t)
  const reader = await client()
  const id = await official(office, '7')
  const page = async () => JSON.stringify((await reader.getJson(`/personnel/officials/${id}`)).json().notices)
  const alone = await page()
  await official(treasury, '7')
  t.is(await page(), alone)
  await official(office, '007')
  t.not(await page(), alone)
})

test('a position number written as 9,001 is read as 9001 in workbooks, forms and searches', async (t) => {
  const {post, warnings, links, client, deps, unitId} = await register(t)
  const id = await post(office, '9001')
  t.is(await warnings([row(1, office, '9,001')]), '')
  t.deepEqual(await links(), [id])
  const hr = await client()
  t.is((await hr.post('/personnel/officials', newOfficialInput(2, unitId, {positionNumber: '๙,๐๐๒'}))).status, 303)
  const rows = await deps.db.selectFrom('official').select('positionNumber').orderBy('id').execute()
  t.deepEqual(rows, [{positionNumber: '9001'}, {positionNumber: '9002'}])
  for (const list of ['officials', 'positions'])
    t.is((await hr.getJson(`/personnel/${list}?q=9,001`)).json().items.length, 1, list)
})

test('`normaliseIdentifierNumber` removes commas only if they are valid thousands separators', (t) => {
  for (let number = 7; number < 1e9; number = number * 3 + 1)
    t.is(normaliseIdentifierNumber(`${formatWithCommas(number)}.00`), String(number))
  for (const other of ['12,13', '9,0011', '1234,567', '0,001', 'ก 9,001']) t.is(normaliseIdentifierNumber(other), other)
})
