import test from 'ava'
import {exportOfficials, importOfficials} from '#modules/personnel'
import {testDay, testDeps} from '../../../../support/app.ts'
import {consoleCaller} from '../../../../support/console.ts'
import {parseSheet} from '../../../../support/formats/sheet.ts'
import {
  buildPersonnelWorkbook,
  personnelWorkbookRow,
  treasuryOfficeName,
} from '../../../../support/modules/personnel/personnel-file.ts'
import {insertExampleUnits} from '../../../../support/modules/personnel/province.ts'
import {createTestPerson} from '../../../../support/people.ts'

test('importing an export of the register changes nothing', async (t) => {
  const deps = await testDeps(t)
  await insertExampleUnits(deps)
  const caller = await consoleCaller(deps)
  const people = [
    personnelWorkbookRow(1, {group: null, salary: 25_470.5}),
    personnelWorkbookRow(2, {
      personnelType: 'พนักงานราชการ',
      positionType: null,
      positionLevel: null,
      positionNumber: null,
    }),
    personnelWorkbookRow(3, {positionType: 'อำนวยการ', positionLevel: 'สูง', status: 'ลาศึกษาต่อ', phone: null}),
  ]
  t.is((await importOfficials(deps, caller, await buildPersonnelWorkbook(people))).created, 3)
  const {count, bytes} = await exportOfficials(deps, caller, {asOf: testDay})
  t.is(count, 3)
  const again = await importOfficials(deps, caller, bytes)
  t.like(again, {read: 3, unchanged: 3, changed: 0, refused: 0, warnings: []})
})

test('an export as of a past date contains the officials and values that applied on that date', async (t) => {
  const deps = await testDeps(t)
  await insertExampleUnits(deps)
  const caller = await consoleCaller(deps)
  const moved = {positionLevel: 'ชำนาญการพิเศษ', positionSince: '1 ต.ค. 2569', salary: 30_000}
  await importOfficials(
    deps,
    caller,
    await buildPersonnelWorkbook([personnelWorkbookRow(1), personnelWorkbookRow(2, {enteredOn: '1/6/2569'})]),
  )
  await importOfficials(deps, caller, await buildPersonnelWorkbook([personnelWorkbookRow(1, moved)]))
  const cells = async (asOf: string) => {
    const {rows} = await parseSheet((await exportOfficials(deps, caller, {asOf})).bytes)
    return rows.slice(1).map(({cells}) => [cells[2], cells[10], cells[13]])
  }
  t.deepEqual(await cells('2026-05-01'), [[personnelWorkbookRow(1).firstName, 'ชำนาญการ', 25_470]])
  t.deepEqual(await cells(testDay), [
    [personnelWorkbookRow(1).firstName, 'ชำนาญการพิเศษ', 30_000],
    [personnelWorkbookRow(2).firstName, 'ชำนาญการ', 25_470],
  ])
})

test('an export contains only officials whose records the caller maintains, and writes formulas as text', async (t) => {
  const deps = await testDeps(t)
  const {id} = await insertExampleUnits(deps)
  const caller = await consoleCaller(deps)
  const elsewhere = personnelWorkbookRow(2, {unit: 'สำนักงานพาณิชย์จังหวัดมุกดาหาร'})
  await importOfficials(
    deps,
    caller,
    await buildPersonnelWorkbook([personnelWorkbookRow(1, {education: '=HYPERLINK("x")'}), elsewhere]),
  )
  const clerk = await createTestPerson(deps, {roles: ['agency-hr-clerk'], unitId: id(treasuryOfficeName)})
  const {count, bytes} = await exportOfficials(deps, clerk.caller, {asOf: testDay})
  t.is(count, 1)
  const {rows} = await parseSheet(bytes)
  t.is(rows[1]?.cells[15], '=HYPERLINK("x")')
  const head = await createTestPerson(deps, {roles: ['unit-head'], unitId: id(treasuryOfficeName)})
  await t.throwsAsync(exportOfficials(deps, head.caller, {asOf: testDay}), {message: /forbidden/})
})
