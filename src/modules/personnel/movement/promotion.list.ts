// The list of promotions, the latest first.
import {canSome} from '#core'
import {defineList, type ListColumn} from '#services/lists'
import {createStartDateFinder} from '#services/settings'
import {agencyColumn, personnelCoverage, rankedLevelNames} from '../list-columns.ts'
import {createOfficialExportEventBuilder} from '../official/list/list.export.ts'
import {formatPositionLevel, officialsPath} from '../official/official.ts'
import {personnelRecordsStartDateSource} from '../records-begin.store.ts'
import {loadMovements, type Promotion} from './movement.store.ts'
import {canListMovements, eligibilityPath, promotionsPath} from './movement.ts'
import {loadMovementAccess, movedNameColumn} from './movement-source.ts'

const keywords = 'เลื่อนระดับ เลื่อนตำแหน่ง ระดับสูงขึ้น promoted promotion'

export const promotionList = defineList<Promotion>({
  path: promotionsPath,
  title: 'movement.promotions.title',
  allows: canListMovements,
  isGrouped: true,
  exports: {allows: (ability) => canSome(ability, 'export', 'Official')},
  area: 'people',
  coverage: personnelCoverage,
  recordsBegin: createStartDateFinder(personnelRecordsStartDateSource),
  reports: [
    {title: 'movement.promotions.thisYear', query: {'in.effectiveOn': 'thisFiscalYear'}, keywords},
    {title: 'movement.promotions.lastYear', query: {'in.effectiveOn': 'lastFiscalYear'}, keywords},
  ],
  async open(request) {
    const {deps, ability, today, t} = request
    const {directory, readable, href} = await loadMovementAccess(request)
    const level = (name: string, label: string, side: 'before' | 'after'): ListColumn<Promotion> => ({
      name,
      label,
      value: (row) => formatPositionLevel(row[side].positionType, row[side].positionLevel),
      order: rankedLevelNames,
    })
    return {
      columns: [
        movedNameColumn(t),
        {
          name: 'positionTitle',
          label: t('roster.field.positionTitle'),
          value: (row) => row.after.positionTitle,
          under: 'name',
        },
        agencyColumn<Promotion>(
          directory,
          (row) => row.after.unitId,
          t,
          (row) => row.day,
        ),
        level('fromLevel', t('movement.promotions.fromLevel'), 'before'),
        level('toLevel', t('movement.promotions.toLevel'), 'after'),
        {name: 'effectiveOn', label: t('movement.field.effectiveOn'), kind: 'day', value: (row) => row.day},
      ],
      readAll: async () =>
        (await loadMovements(deps.db, today)).promotions.filter((row) => readable.has(row.after.unitId)),
      href,
      ticks: {kind: 'Official', idOf: ({official}) => official.id},
      search: {},
      notes: [t('movement.promotions.note')],
      page: () => ({
        above: [{label: t('personnel.official.list.title'), href: officialsPath}],
        links: [{label: t('eligibility.title'), href: eligibilityPath}],
      }),
      exportEventOf: createOfficialExportEventBuilder(ability, '', directory),
    }
  },
})
