import test from 'ava'
import * as fc from 'fast-check'
import {calculateMergedFile, type PersonnelFileToMerge} from '#modules/personnel/duplicate/duplicate.actions.ts'
import type {OfficialRow} from '#modules/personnel/official/official-row.ts'
import {addDays} from '#thai'

const times = {today: '2027-01-15', now: '2027-01-15T03:00:00.000Z'}
type Pay = [day: string | null, salary: number | null]

function fileOf(id: string, pays: Pay[], more: Partial<OfficialRow> = {}): PersonnelFileToMerge {
  const person = {firstName: 'สมชาย', surname: 'ใจดี', birthDate: '1988-03-05', enteredOn: '2012-10-01', ...more}
  const salary = pays.map(([validFrom, salary], at) => {
    const dated = {id: `${id}${at}`, officialId: id, validFrom, pending: 0, recordedAt: times.now, supersededAt: null}
    return {...dated, salary}
  })
  return {row: {id, ...person} as OfficialRow, rows: {posting: [], status: [], salary}}
}

test('a merged file has the latest salary of either file, and the surviving file wins when the dates are equal', async (t) => {
  const days = fc.uniqueArray(fc.integer({min: 0, max: 12}))
  const paysOf = (offsets: number[], base: number): Pay[] => [
    [null, base],
    ...offsets.map((offset): Pay => [addDays('2027-01-09', offset), base + 1 + offset]),
  ]
  const property = fc.property(days, days, (mine, theirs) => {
    const joined = calculateMergedFile(
      fileOf('a', paysOf(mine, 100)),
      fileOf('b', paysOf(theirs, 200)),
      new Set(),
      times,
    )
    const latest = Math.max(-1, ...[...mine, ...theirs].filter((offset) => offset <= 6))
    t.is(joined.next.salary, (latest < 0 || mine.includes(latest) ? 101 : 201) + latest)
    t.is(joined.rows.salary.length, new Set([...mine, ...theirs]).size + 1)
    t.is(joined.rows.salary.length + joined.superseded.salary.length, mine.length + theirs.length + 2)
  })
  await fc.assert(property, {seed: 48, numRuns: 100})
})

test('for salaries with the same date, an order wins over a manual entry, and a known salary wins over an empty one', (t) => {
  const paid = (kept: Pay, other: Pay, ordered: string[] = []) =>
    calculateMergedFile(fileOf('a', [kept]), fileOf('b', [other]), new Set(ordered), times).next.salary
  t.is(paid(['2026-10-01', 1], ['2026-10-01', 2], ['b0']), 2)
  t.is(paid(['2026-10-01', 1], ['2026-10-01', 2], ['a0', 'b0']), 1)
  t.is(paid([null, null], [null, 2]), 2)
})

test('earlier service in another staff category does not change the merged file’s date of first appointment', (t) => {
  const earlier = (personnelType: OfficialRow['personnelType']) =>
    fileOf('a', [], {status: 'พ้นจากราชการ', enteredOn: '2010-01-01', personnelType})
  const later = fileOf('b', [], {personnelType: 'ข้าราชการ'})
  t.is(calculateMergedFile(earlier('ข้าราชการ'), later, new Set(), times).next.enteredOn, '2010-01-01')
  const {next, conflicts} = calculateMergedFile(earlier('พนักงานราชการ'), later, new Set(), times)
  t.like(next, {id: 'a', enteredOn: '2012-10-01', personnelType: 'ข้าราชการ'})
  t.deepEqual(conflicts, [])
})

test('an official who left by order and returned on the same date is in service after the merger', (t) => {
  const withStatus = (
    file: PersonnelFileToMerge,
    validFrom: string | null,
    status: OfficialRow['status'],
  ): PersonnelFileToMerge => {
    const dated = {id: file.row.id, officialId: file.row.id, pending: 0, recordedAt: times.now, supersededAt: null}
    return {row: {...file.row, status}, rows: {...file.rows, status: [{...dated, validFrom, status}]}}
  }
  const earlier = withStatus(fileOf('a', [], {enteredOn: '2010-01-01'}), '2012-10-01', 'พ้นจากราชการ')
  const later = withStatus(fileOf('b', []), null, 'ปฏิบัติราชการ')
  t.is(calculateMergedFile(earlier, later, new Set(['a']), times).next.status, 'ปฏิบัติราชการ')
})
