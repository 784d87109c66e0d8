import {readFileSync} from 'node:fs'
import test from 'ava'
import {type Deps, loadRecordEvents} from '#core'
import {importOfficials} from '#modules/personnel'
import {decryptNationalId} from '#modules/personnel/official/official-row.ts'
import {testDay, testDeps} from '../../support/app.ts'
import {consoleCaller} from '../../support/console.ts'
import {
  allWorkbookFields,
  buildPersonnelWorkbook,
  fakeNationalId,
  type PersonnelWorkbookRow,
  personnelWorkbookRow,
  treasuryOfficeName,
} from '../../support/modules/personnel/personnel-file.ts'
import {insertExampleUnits} from '../../support/modules/personnel/province.ts'
import {createTestPerson} from '../../support/people.ts'

const example = readFileSync(new URL('../../../src/example/data/officials-mukdahan.xlsx', import.meta.url))

const officials = (deps: Deps) => deps.db.selectFrom('official').selectAll().orderBy('id').execute()

async function register(deps: Deps, people: PersonnelWorkbookRow[], fields = allWorkbookFields) {
  return importOfficials(deps, await consoleCaller(deps), await buildPersonnelWorkbook(people, fields))
}

const counts = ({read, created, changed, unchanged, refused}: Record<string, unknown>) => ({
  read,
  created,
  changed,
  unchanged,
  refused,
})

test('the example workbook creates 390 officials, and a second import changes nothing', async (t) => {
  const deps = await testDeps(t)
  await insertExampleUnits(deps)
  const caller = await consoleCaller(deps)
  const foreseen = await importOfficials(deps, caller, example, {dryRun: true})
  t.deepEqual(counts(foreseen), {read: 420, created: 390, changed: 0, unchanged: 0, refused: 30})
  t.is((await officials(deps)).length, 0)
  const first = await importOfficials(deps, caller, example)
  t.deepEqual(first, foreseen)
  t.is(first.problems.length, 30)
  t.deepEqual(
    first.problems.slice(0, 2).map(({row, column}) => [row, column]),
    [
      [27, 'วันเกิด'],
      [33, 'วันบรรจุ'],
    ],
  )
  const rows = await officials(deps)
  t.is(rows.length, 390)
  for (const year of [2027, 2028, 2029, 2030, 2031])
    t.is(rows.filter(({retiresOn}) => retiresOn === `${year}-10-01`).length, 20, String(year))
  const again = await importOfficials(deps, caller, example)
  t.deepEqual(counts(again), {read: 420, created: 0, changed: 0, unchanged: 390, refused: 30})
  t.deepEqual(again.changes, [])
})

test('an imported new official is stored with all fields, initial history rows and one audit trail event', async (t) => {
  const deps = await testDeps(t)
  const {id} = await insertExampleUnits(deps)
  t.deepEqual(counts(await register(deps, [personnelWorkbookRow(1)])), {
    read: 1,
    created: 1,
    changed: 0,
    unchanged: 0,
    refused: 0,
  })
  const [row] = await officials(deps)
  t.like(row, {
    title: 'นาย',
    birthDate: '1988-03-05',
    enteredOn: '2012-10-01',
    positionLevel: 'ชำนาญการ',
    positionSince: '2022-04-01',
    unitId: id(treasuryOfficeName),
    salary: 2547000,
    status: 'ปฏิบัติราชการ',
    retiresOn: '2048-10-01',
    version: 1,
  })
  t.is(decryptNationalId(deps.keys, row?.nationalIdSealed ?? ''), fakeNationalId(1))
  t.false(JSON.stringify(row).includes(fakeNationalId(1)))
  const of = (table: 'officialPosting' | 'officialSalary' | 'officialStatus') =>
    deps.db
      .selectFrom(table)
      .selectAll()
      .where('officialId', '=', row?.id ?? '')
      .execute()
  t.like(await of('officialPosting'), [
    {validFrom: '2022-04-01', unitId: id(treasuryOfficeName), pending: 0, supersededAt: null},
  ])
  t.like(await of('officialSalary'), [{validFrom: null, salary: 2547000}])
  t.like(await of('officialStatus'), [{validFrom: null, status: 'ปฏิบัติราชการ'}])
  const history = await loadRecordEvents(deps.db, 'Official', row?.id ?? '')
  t.is(history.length, 1)
  t.like(history[0], {type: 'personnel.official.imported', unitId: id(treasuryOfficeName)})
  t.like(history[0]?.payload?.after, {firstName: row?.firstName, salary: 2547000})
  t.false(JSON.stringify(history).includes(fakeNationalId(1)), 'encrypted fields stand in the trail encrypted')
})

test('a row with the same values in different formats counts as unchanged', async (t) => {
  const deps = await testDeps(t)
  await insertExampleUnits(deps)
  await register(deps, [personnelWorkbookRow(1)])
  const id = fakeNationalId(1)
  const otherwise = personnelWorkbookRow(1, {
    nationalId: `${id[0]}-${id.slice(1, 5)}-${id.slice(5, 10)}-${id.slice(10, 12)}-${id.slice(12)}`,
    birthDate: {date: '1988-03-05'},
    enteredOn: '๑ ตุลาคม ๒๕๕๕',
    positionLevel: 'K2',
    unit: ' สำนักงานคลัง จังหวัดมุกดาหาร',
    salary: '25,470.00 บาท',
    positionSince: '2022-04-01',
    status: null,
  })
  t.deepEqual(counts(await register(deps, [otherwise])), {read: 1, created: 0, changed: 0, unchanged: 1, refused: 0})
})

test('importing changed values reports the old and new values, applies them from the effective date, and keeps the earlier history', async (t) => {
  const deps = await testDeps(t)
  const {id} = await insertExampleUnits(deps)
  await register(deps, [personnelWorkbookRow(1), personnelWorkbookRow(2)])
  const report = await register(deps, [
    personnelWorkbookRow(1, {
      salary: 27_000,
      positionLevel: 'ชำนาญการพิเศษ',
      positionSince: '1 ต.ค. 2569',
      surname: 'มีสุข',
    }),
    personnelWorkbookRow(2),
  ])
  t.deepEqual(counts(report), {read: 2, created: 0, changed: 1, unchanged: 1, refused: 0})
  t.deepEqual(report.changes, [
    {row: 2, column: 'นามสกุล', before: personnelWorkbookRow(1).surname, after: 'มีสุข'},
    {row: 2, column: 'ระดับ', before: 'ชำนาญการ', after: 'ชำนาญการพิเศษ'},
    {row: 2, column: 'เงินเดือน', before: '25470', after: '27000'},
    {row: 2, column: 'วันที่ดำรงตำแหน่งปัจจุบัน', before: '2022-04-01', after: '2026-10-01'},
  ])
  const row = (await officials(deps)).find(({surname}) => surname === 'มีสุข')
  t.like(row, {version: 2, salary: 2700000, positionLevel: 'ชำนาญการพิเศษ', unitId: id(treasuryOfficeName)})
  const dated = async (table: 'officialPosting' | 'officialSalary' | 'officialStatus') =>
    (
      await deps.db
        .selectFrom(table)
        .selectAll()
        .where('officialId', '=', row?.id ?? '')
        .orderBy('id')
        .execute()
    ).map(({validFrom, supersededAt}) => [validFrom, supersededAt === null])
  t.deepEqual(await dated('officialPosting'), [
    ['2022-04-01', true],
    ['2026-10-01', true],
  ])
  t.deepEqual(await dated('officialSalary'), [
    [null, true],
    [testDay, true],
  ])
  t.deepEqual(await dated('officialStatus'), [[null, true]])
  const [event] = await loadRecordEvents(deps.db, 'Official', row?.id ?? '')
  t.like(event?.payload?.before, {salary: 2547000, positionLevel: 'ชำนาญการ'})
  t.like(event?.payload?.after, {salary: 2700000, positionLevel: 'ชำนาญการพิเศษ'})
})

test('a missing column keeps the stored value, and an empty cell clears it', async (t) => {
  const deps = await testDeps(t)
  await insertExampleUnits(deps)
  await register(deps, [personnelWorkbookRow(1)])
  const without = allWorkbookFields.filter((field) => field !== 'phone' && field !== 'salary')
  t.like(await register(deps, [personnelWorkbookRow(1, {education: null})], without), {changed: 1})
  t.like((await officials(deps))[0], {education: null, phone: '042-000-000', salary: 2547000})
  t.like(await register(deps, [personnelWorkbookRow(1, {phone: null, salary: null, education: null})]), {changed: 1})
  t.like((await officials(deps))[0], {phone: null, salary: null})
})

test('a workbook without a required column is rejected entirely', async (t) => {
  const deps = await testDeps(t)
  await insertExampleUnits(deps)
  const report = await register(
    deps,
    [personnelWorkbookRow(1)],
    allWorkbookFields.filter((field) => field !== 'surname'),
  )
  t.like(report, {read: 0, created: 0, refused: 0})
  t.is(report.problems.length, 1)
  t.like(report.problems[0], {row: 1, column: 'นามสกุล', value: ''})
  t.is((await officials(deps)).length, 0)
})

test('invalid rows are rejected, and the other rows are imported', async (t) => {
  const deps = await testDeps(t)
  await insertExampleUnits(deps)
  const people = Array.from({length: 50}, (_, at) => personnelWorkbookRow(at, at % 5 < 2 ? {salary: 'ตามวุฒิ'} : {}))
  t.deepEqual(counts(await register(deps, people)), {read: 50, created: 30, changed: 0, unchanged: 0, refused: 20})
})

test('an import warns when two officials share a position number, within the workbook or with the register', async (t) => {
  const deps = await testDeps(t)
  await insertExampleUnits(deps)
  const first = await register(deps, [
    personnelWorkbookRow(1, {positionNumber: '7'}),
    personnelWorkbookRow(2, {positionNumber: '7'}),
  ])
  t.is(first.created, 2)
  t.deepEqual(
    first.warnings.map(({row, column}) => [row, column]),
    [[3, 'เลขที่ตำแหน่ง']],
  )
  const second = await register(deps, [personnelWorkbookRow(3, {positionNumber: '7'})])
  t.is(second.created, 1)
  t.deepEqual(
    second.warnings.map(({row, column}) => [row, column]),
    [[2, 'เลขที่ตำแหน่ง']],
  )
  const third = await register(deps, [personnelWorkbookRow(3, {positionNumber: '7'})])
  t.like(third, {unchanged: 1, warnings: []})
})

test('a manually corrected retirement date survives imports until the birth date changes', async (t) => {
  const deps = await testDeps(t)
  await insertExampleUnits(deps)
  await register(deps, [personnelWorkbookRow(1)])
  await deps.db.updateTable('official').set({retiresOn: '2058-10-01'}).execute()
  await register(deps, [personnelWorkbookRow(1, {salary: 30_000})])
  t.is((await officials(deps))[0]?.retiresOn, '2058-10-01')
  await register(deps, [personnelWorkbookRow(1, {salary: 30_000, birthDate: '2/10/2530'})])
  t.is((await officials(deps))[0]?.retiresOn, '2048-10-01')
})

test('a clerk can import only into units within their scope, and errors reveal nothing about other units', async (t) => {
  const deps = await testDeps(t)
  const {id} = await insertExampleUnits(deps)
  const elsewhere = 'สำนักงานพาณิชย์จังหวัดมุกดาหาร'
  t.not(id(elsewhere), '')
  await register(deps, [personnelWorkbookRow(1), personnelWorkbookRow(2, {unit: elsewhere})])
  const {caller} = await createTestPerson(deps, {roles: ['agency-hr-clerk'], unitId: id(treasuryOfficeName)})
  const report = await importOfficials(
    deps,
    caller,
    await buildPersonnelWorkbook([
      personnelWorkbookRow(1, {phone: '042-111-111'}),
      personnelWorkbookRow(2),
      personnelWorkbookRow(3, {unit: elsewhere}),
      personnelWorkbookRow(4),
    ]),
  )
  t.deepEqual(counts(report), {read: 4, created: 1, changed: 1, unchanged: 0, refused: 2})
  t.deepEqual(
    report.problems.map(({row, column}) => [row, column]),
    [
      [3, 'เลขประจำตัวประชาชน'],
      [4, 'หน่วยงาน'],
    ],
  )
  t.regex(report.problems[0]?.problem ?? '', /มีอยู่แล้วในระบบหรือซ้ำ/)
  t.false(report.problems[1]?.hint.includes('พาณิชย์'), 'no unit beyond his own is named')
})

test('a user without permission to maintain the register cannot import officials', async (t) => {
  const deps = await testDeps(t)
  const {id} = await insertExampleUnits(deps)
  const {caller} = await createTestPerson(deps, {roles: ['unit-head'], unitId: id(treasuryOfficeName)})
  await t.throwsAsync(importOfficials(deps, caller, await buildPersonnelWorkbook([personnelWorkbookRow(1)])), {
    message: /forbidden/,
  })
})

test('an HR officer cannot change their own record through an import', async (t) => {
  const deps = await testDeps(t)
  const {id} = await insertExampleUnits(deps)
  await register(deps, [personnelWorkbookRow(1), personnelWorkbookRow(2)])
  const me = (await officials(deps)).find(({firstName}) => firstName === personnelWorkbookRow(1).firstName)
  const {caller} = await createTestPerson(deps, {
    roles: ['hr-officer'],
    unitId: id(treasuryOfficeName),
    officialId: me?.id ?? null,
  })
  const report = await importOfficials(
    deps,
    caller,
    await buildPersonnelWorkbook([
      personnelWorkbookRow(1, {salary: 90_000}),
      personnelWorkbookRow(2, {salary: 26_000}),
    ]),
  )
  t.deepEqual(counts(report), {read: 2, created: 0, changed: 1, unchanged: 0, refused: 1})
  t.is((await importOfficials(deps, caller, await buildPersonnelWorkbook([personnelWorkbookRow(1)]))).unchanged, 1)
})
