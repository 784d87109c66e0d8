// The comparisons of the register with DPIS or SEIS, the latest first.
import {canSome} from '#core'
import {defineList} from '#services/lists'
import {bangkokDay} from '#thai'
import {countOpenDifferences} from './comparison.store.ts'
import {comparisonPath, comparisons, comparisonsPath, liaisonSectionHeader} from './liaison.ts'
import type {Comparison} from './tables.ts'

export const comparisonList = defineList<Comparison & {open: number}>({
  path: comparisonsPath,
  title: 'comparison.many',
  allows: (ability) => canSome(ability, 'edit', 'Comparison'),
  isGrouped: false,
  exports: false,
  open: ({deps: {db}, ability, t}) => ({
    title: t('liaison.title'),
    columns: [
      {name: 'name', label: t('comparison.field.fileName'), value: (row) => row.fileName, sortOnly: true},
      {name: 'system', label: t('comparison.field.system'), value: (row) => row.system},
      {name: 'people', label: t('comparison.field.people'), kind: 'number', value: (row) => row.people},
      {name: 'open', label: t('comparison.state.open'), kind: 'number', value: (row) => row.open},
      {name: 'recordedBy', label: t('import.list.by'), value: (row) => row.recordedByName},
      {name: 'recordedOn', label: t('import.list.at'), kind: 'day', value: (row) => bangkokDay(row.recordedAt)},
    ],
    async readAll() {
      const rows = await comparisons.all(db, ability).orderBy('id', 'desc').execute()
      const open = await countOpenDifferences(db, ability)
      return rows.map((row) => ({...row, open: open.get(row.id) ?? 0}))
    },
    href: ({id}) => comparisonPath(id),
    page: () => ({
      lead: t('comparison.listLead'),
      tabs: liaisonSectionHeader(ability, comparisonsPath, t).tabs,
      add: {label: t('comparison.add'), href: `${comparisonsPath}/new`},
      empty: {why: t('comparison.none'), todo: t('comparison.addLead')},
    }),
  }),
})
