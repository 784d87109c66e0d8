// The salary rounds, the latest first.
import {canSome} from '#core'
import {defineList, notApplicable, translatedCodes} from '#services/lists'
import type {SalaryRoundTable} from '../tables.ts'
import {salaryRoundEntity} from './round.store.ts'
import {
  roundBadge,
  roundName,
  roundOptionValue,
  roundPath,
  roundsPath,
  salaryLinesPath,
  salaryTablesPath,
} from './round.ts'

export const salaryRoundList = defineList<SalaryRoundTable>({
  path: roundsPath,
  title: 'salaryRound.many',
  allows: (ability) => canSome(ability, 'read', 'SalaryRound'),
  isGrouped: false,
  exports: false,
  open({deps: {db}, ability, t}) {
    const mayEdit = canSome(ability, 'edit', 'SalaryRound')
    return {
      columns: [
        {
          name: 'name',
          label: t('salaryRound.one'),
          value: roundOptionValue,
          text: (row) => roundName(row, t),
          sortOnly: true,
        },
        {
          name: 'state',
          label: t('salaryRound.field.state'),
          value: (row) => row.state,
          ...translatedCodes(['open', 'settled', 'ordered'], 'salaryRound.state', t),
          tone: (row) => roundBadge(row, t).tone,
        },
        {
          name: 'orderedOn',
          label: t('salaryRound.field.orderedOn'),
          kind: 'day',
          value: (row) => row.orderedOn ?? notApplicable,
        },
      ],
      readAll: () => salaryRoundEntity.all(db, ability).orderBy('effectiveOn', 'desc').orderBy('staffKind').execute(),
      href: ({id}) => roundPath(id),
      page: () => ({
        lead: t('salaryRound.lead'),
        add: mayEdit && {label: t('salaryRound.form.begin.title'), href: roundPath('new')},
        links: [
          canSome(ability, 'inspect', 'SalaryLine') && {label: t('salaryLine.list.title'), href: salaryLinesPath},
          mayEdit && {label: t('salaryTable.many'), href: salaryTablesPath},
        ],
        empty: {why: t('salaryRound.none')},
      }),
    }
  },
})
