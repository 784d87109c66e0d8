// The confirmed salary tables, the latest first.
import {canSome} from '#core'
import {defineList} from '#services/lists'
import {roundsCrumb, salaryTablesPath} from '../round/round.ts'
import type {SalaryScaleTable} from '../tables.ts'
import {salaryTables} from './salary-table.store.ts'

export const salaryTableList = defineList<SalaryScaleTable>({
  path: salaryTablesPath,
  title: 'salaryTable.many',
  allows: (ability) => canSome(ability, 'edit', 'SalaryTable'),
  isGrouped: false,
  exports: false,
  open: ({deps: {db}, ability, t}) => ({
    columns: [
      {name: 'validFrom', label: t('salaryTable.field.validFrom'), kind: 'day', value: (row) => row.validFrom},
      {name: 'source', label: t('salaryTable.field.source'), value: (row) => row.source, sortOnly: true},
      {name: 'confirmedBy', label: t('salaryTable.confirmedBy'), value: (row) => row.recordedByName, sortOnly: true},
    ],
    readAll: () => salaryTables.all(db, ability).orderBy('validFrom', 'desc').execute(),
    href: ({id}) => `${salaryTablesPath}/${id}`,
    page: () => ({
      above: [roundsCrumb(t)],
      lead: t('salaryTable.lead'),
      add: {label: t('salaryTable.form.add.title'), href: `${salaryTablesPath}/new`},
      empty: {why: t('salaryTable.none'), todo: t('salaryTable.todo')},
    }),
  }),
})
