import {readFileSync} from 'node:fs'
import test from 'ava'
import {langs, translator} from '#core'
import {Refusal} from '#lib'
import {parseUnitsCsv} from '#modules/personnel/unit/unit-table.ts'

const head = 'name,abbreviation,parent,reports_to,ministry,kind'
const province = 'จังหวัดก,จ.ก,,,มท,province'
const office = 'สำนักงานจังหวัดก,สนจ.ก,จังหวัดก,,มท,provincial-office'
const table = (...lines: string[]) => Buffer.from([head, ...lines].join('\r\n'))

/** Returns `[row, key]` for each error in a table of units. Also checks that each key has a translation. */
function problemsOf(...lines: string[]): [string, string][] {
  try {
    parseUnitsCsv(table(...lines))
    return []
  } catch (error) {
    if (!(error instanceof Refusal)) throw error
    for (const lang of langs) for (const {message} of error.problems) translator(lang)(message.key, message.values)
    return error.problems.map(({field, message}) => [field, message.key.replace('workbook.units.', '')])
  }
}

test('the units of the example province are read, parents before children', (t) => {
  const units = parseUnitsCsv(readFileSync('src/modules/personnel/unit/units-mukdahan.csv'))
  t.is(units.length, 51)
  t.deepEqual(units[0], {
    name: 'จังหวัดมุกดาหาร',
    abbreviation: 'จ.มห',
    parent: null,
    reportsTo: null,
    ministry: 'กระทรวงมหาดไทย',
    kind: 'province',
  })
  t.like(
    units.find(({kind}) => kind === 'audit-unit'),
    {
      parent: 'สำนักงานจังหวัดมุกดาหาร',
      reportsTo: 'จังหวัดมุกดาหาร',
    },
  )
  t.is(units.filter(({name}) => name === 'ฝ่ายบริหารทั่วไป').length, 3)
  const seen = new Set<string>()
  for (const {name, parent} of units) {
    t.true(parent === null || seen.has(parent))
    seen.add(name)
  }
})

test('a child unit may appear before its parent in the file', (t) => {
  t.deepEqual(
    parseUnitsCsv(table(office, province)).map(({kind}) => kind),
    ['province', 'provincial-office'],
  )
})

test('a unit is rejected if the unit that it belongs or reports to is unknown or ambiguous', (t) => {
  t.deepEqual(problemsOf(province, 'ข,,จังหวัดค,,มท,agency'), [['3', 'parentUnknown']])
  t.deepEqual(problemsOf(province, 'ข,,จังหวัดก,จังหวัดค,มท,agency'), [['3', 'parentUnknown']])
  const group = (parent: string) => `ฝ่าย,,${parent},,มท,group`
  t.deepEqual(problemsOf(province, office, group('จังหวัดก'), group('สำนักงานจังหวัดก'), 'ข,,ฝ่าย,,มท,group'), [
    ['6', 'parentSeveral'],
  ])
})

test('a unit’s name must be unique under its parent, and its abbreviation must be unique in the table', (t) => {
  t.deepEqual(problemsOf(province, office, 'สำนักงาน จังหวัดก,,จังหวัดก,,มท,agency'), [['4', 'nameTwice']])
  t.deepEqual(problemsOf(province, office, 'ข,สนจ.ก,จังหวัดก,,มท,agency'), [['4', 'abbreviationTwice']])
})

test('units are rejected if their parent units or their reporting lines form a cycle', (t) => {
  t.deepEqual(problemsOf('ก,,ข,,มท,agency', 'ข,,ก,,มท,agency'), [
    ['2', 'circle'],
    ['3', 'circle'],
  ])
  t.deepEqual(problemsOf(province, 'ข,,จังหวัดก,ค,มท,agency', 'ค,,จังหวัดก,ข,มท,agency'), [
    ['3', 'circle'],
    ['4', 'circle'],
  ])
  t.deepEqual(problemsOf('ก,,ก,,มท,agency'), [['2', 'circle']])
})

test('all errors in a table of units are reported at once', (t) => {
  t.deepEqual(
    problemsOf(province, ',,จังหวัดก,,มท,palace', 'ข,#N/A,จังหวัดก,,,agency', `${'ค'.repeat(256)},,จังหวัดก,,มท,agency`),
    [
      ['3', 'nameMissing'],
      ['3', 'kind'],
      ['4', 'cell'],
      ['4', 'ministryMissing'],
      ['5', 'tooLong'],
    ],
  )
})
