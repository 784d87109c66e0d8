// The list of those who are seconded today.
import {canSome} from '#core'
import {defineList, hiddenValue, type ListColumn} from '#services/lists'
import {agencyColumn, personnelCoverage, unitColumn} from '../list-columns.ts'
import {createOfficialExportEventBuilder} from '../official/list/list.export.ts'
import {officialsPath} from '../official/official.ts'
import {loadMovements, type Secondment} from './movement.store.ts'
import {canListMovements, secondmentsPath} from './movement.ts'
import {loadMovementAccess, movedNameColumn} from './movement-source.ts'

export const secondmentList = defineList<Secondment>({
  path: secondmentsPath,
  title: 'movement.secondments.title',
  allows: canListMovements,
  isGrouped: true,
  exports: {allows: (ability) => canSome(ability, 'export', 'Official')},
  area: 'people',
  coverage: personnelCoverage,
  reports: [
    {
      title: 'movement.secondments.report',
      query: {sort: 'until'},
      keywords: 'ช่วยราชการ ไปช่วยราชการ มาช่วยราชการ ยืมตัว seconded secondment loan',
    },
  ],
  async open(request) {
    const {deps, ability, today, t} = request
    const {directory, readable, href} = await loadMovementAccess(request)
    // The file moves with the official, so the home agency no longer reads what it says about today.
    const fromFile = (column: ListColumn<Secondment>): ListColumn<Secondment> => ({
      ...column,
      value: (row) => (readable.has(row.unitId) ? column.value(row) : hiddenValue),
    })
    const unit = (name: string, label: string, unitOf: (row: Secondment) => string | null) =>
      unitColumn<Secondment>(directory, t, {name, label, unitOf})
    const columns: ListColumn<Secondment>[] = [
      movedNameColumn(t),
      fromFile({
        name: 'positionTitle',
        label: t('roster.field.positionTitle'),
        value: (row) => row.posting?.positionTitle ?? null,
        under: 'name',
      }),
      fromFile({
        ...agencyColumn<Secondment>(directory, (row) => row.unitId, t),
        label: t('movement.secondments.agency'),
      }),
      unit('home', t('movement.secondments.home'), (row) => row.homeUnitId),
      fromFile(unit('host', t('movement.secondments.host'), (row) => row.homeUnitId && row.unitId)),
      {name: 'since', label: t('mandate.fromDay'), kind: 'day', value: (row) => row.since},
      fromFile({name: 'until', label: t('mandate.toDay'), kind: 'day', value: (row) => row.until}),
    ]
    return {
      columns: columns.map((column) => ({...column, isSelfExplanatory: false})),
      readAll: async () =>
        (await loadMovements(deps.db, today)).secondments.filter(
          ({unitId, homeUnitId}) => readable.has(unitId) || readable.has(homeUnitId ?? ''),
        ),
      href,
      ticks: {kind: 'Official', idOf: ({official}) => official.id},
      notes: [t('movement.secondments.note')],
      page: () => ({
        lead: t('movement.secondments.lead', {day: today}),
        above: [{label: t('personnel.official.list.title'), href: officialsPath}],
      }),
      exportEventOf: createOfficialExportEventBuilder(ability, '', directory),
    }
  },
})
