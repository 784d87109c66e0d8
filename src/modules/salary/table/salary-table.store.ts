import {entity, type Reader} from '#core'
import {type Day, formatBaht} from '#thai'
import {salaryTablesPath} from '../round/round.ts'
import {parseSalaryBases} from './salary-table.ts'

export const salaryTables = entity('salaryTable', {
  subject: 'SalaryTable',
  event: 'salary.salaryTable',
  name: 'source',
  page: {label: 'salaryTable.one', messages: 'salaryTable', href: (id) => `${salaryTablesPath}/${id}`},
  say: {
    levels: (_, row) =>
      parseSalaryBases(row).levels.map(({type, level, titles, split, lowerBase, upperBase, ceiling}) =>
        [type, level, titles ?? [], [split, lowerBase, upperBase, ceiling].map(formatBaht)].flat().join(' '),
      ),
    groupMaxima: (_, row) =>
      Object.entries(parseSalaryBases(row).groupMaxima).map(([group, most]) => `${group} ${formatBaht(most)}`),
  },
})

export const findSalaryTableOn = (db: Reader, provinceId: string, day: Day) =>
  db
    .selectFrom('salaryTable')
    .selectAll()
    .where('unitId', '=', provinceId)
    .where('validFrom', '<=', day)
    .orderBy('validFrom', 'desc')
    .executeTakeFirst()
