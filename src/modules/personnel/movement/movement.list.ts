// The list of those who have joined or left, the latest first.

import {canSome} from '#core'
import {defineList, type ListColumn, type ListRequest, notApplicable, translatedCodes} from '#services/lists'
import {createStartDateFinder} from '#services/settings'
import type {Day} from '#thai'
import {choiceFilter, readFilters} from '#web/fields'
import {exportMovementsJob} from '../abilities.ts'
import {agencyColumn, personnelCoverage, rankedLevelNames} from '../list-columns.ts'
import {createOfficialExportEventBuilder} from '../official/list/list.export.ts'
import {civilServant, formatPositionLevel, officialsPath, personnelTypes} from '../official/official.ts'
import {personnelRecordsStartDateSource} from '../records-begin.store.ts'
import {listReadableUnitOptions} from '../roster/roster.filter.ts'
import {listUnitSpans, type UnitDirectory} from '../unit/unit-directory.ts'
import {loadMovements, loadOrderedReasons, type Movement} from './movement.store.ts'
import {
  canListMovements,
  directions,
  findMovementReason,
  movementReasons,
  movementsPath,
  type OrderedReasons,
} from './movement.ts'
import {loadMovementAccess, movedNameColumn} from './movement-source.ts'

const buildColumns = (
  {ability, t}: ListRequest,
  directory: UnitDirectory,
  ordered: OrderedReasons,
): ListColumn<Movement>[] => [
  movedNameColumn(t),
  {
    name: 'direction',
    label: t('movement.field.direction'),
    value: (row) => row.direction,
    ...translatedCodes(directions, 'movement.direction', t),
    tone: (row) => (row.direction === 'joined' ? 'good' : 'neutral'),
  },
  {
    name: 'reason',
    label: t('movement.field.reason'),
    value: (row) => findMovementReason(row.official, row, ordered, ability),
    ...translatedCodes(movementReasons, 'movement.reason', t),
    unrecordedLabel: t('movement.noReason'),
  },
  {name: 'servedOn', label: t('movement.field.servedOn'), kind: 'day', value: (row) => row.servedOn},
  {name: 'effectiveOn', label: t('movement.field.effectiveOn'), kind: 'day', value: (row) => row.day},
  agencyColumn(
    directory,
    (row) => row.unitId,
    t,
    (row) => row.servedOn,
  ),
  {name: 'kind', label: t('roster.field.kind'), value: (row) => row.kind, order: personnelTypes},
  {
    name: 'positionTitle',
    label: t('roster.field.positionTitle'),
    value: ({posting}) => posting?.positionTitle ?? null,
    under: 'name',
  },
  {
    name: 'level',
    label: t('roster.field.level'),
    value: ({kind, posting}) =>
      (posting && formatPositionLevel(posting.positionType, posting.positionLevel)) ??
      (kind === civilServant ? null : notApplicable),
    order: rankedLevelNames,
    notApplicableLabel: t('roster.noLevel'),
    under: 'name',
  },
]

export const movementList = defineList<Movement>({
  path: movementsPath,
  title: 'movement.title',
  allows: canListMovements,
  isGrouped: true,
  exports: {allows: (ability) => canSome(ability, 'export', 'Official'), job: exportMovementsJob},
  area: 'people',
  coverage: personnelCoverage,
  recordsBegin: createStartDateFinder(personnelRecordsStartDateSource),
  reports: [
    {
      title: 'movement.reports.thisYear',
      query: {'in.servedOn': 'thisFiscalYear'},
      keywords: 'เข้าใหม่ บรรจุ ลาออก พ้นจากราชการ โอน ย้าย joiners leavers turnover',
    },
    {
      title: 'movement.reports.byAgency',
      query: {'in.servedOn': 'thisFiscalYear', countBy: 'agency,direction'},
      keywords: 'เข้าออก turnover',
    },
    {
      title: 'movement.reports.byYear',
      query: {'in.servedOn': 'last3FiscalYears', countBy: 'servedOn,direction'},
      keywords: 'เข้าออก รายปี ลาออก โอน ย้าย เทียบปีก่อน turnover resigned transferred',
    },
    {
      title: 'movement.reports.leavers',
      query: {'is.direction': 'left', 'in.servedOn': 'last3FiscalYears', countBy: 'servedOn:quarter,reason'},
      keywords: 'ลาออก เกษียณ สูญเสียกำลังคน resignations attrition',
    },
  ],
  async open(request) {
    const {deps, ability, query, today, t} = request
    const {moves} = readFilters(query, {moves: choiceFilter(['all'])})
    const unit = query.unit ?? ''
    const {directory, readable, href} = await loadMovementAccess(request)
    const spans = unit ? listUnitSpans(directory, unit) : null
    const isListed = (id: string, day: Day) =>
      readable.has(id) && (!spans || spans.findLast(({from}) => from <= day)?.ids.has(id))
    const {movements, undated} = await loadMovements(deps.db, today)
    const lacking = undated.filter((id) => isListed(id, today)).length
    return {
      columns: buildColumns(request, directory, await loadOrderedReasons(deps.db, ability)),
      readAll: () =>
        movements.filter((row) => isListed(row.unitId, row.servedOn) && (moves || row.reason !== 'other-agency')),
      shown: ['name', 'positionTitle', 'level', 'direction', 'reason', 'servedOn', 'effectiveOn', 'agency', 'kind'],
      href,
      ticks: {kind: 'Official', idOf: ({official}) => official.id},
      search: {},
      filters: () => [
        {name: 'unit', label: 'personnel.official.unit', options: listReadableUnitOptions(ability, directory, unit)},
        {
          name: 'moves',
          label: 'movement.moves.label',
          options: [{value: 'all', label: t('movement.moves.with')}],
          blank: 'movement.moves.without',
        },
      ],
      notes: [t('movement.note.year'), ...(lacking > 0 ? [t('movement.note.undated', {count: lacking})] : [])],
      page: () => ({
        above: [{label: t('personnel.official.list.title'), href: officialsPath}],
        lead: t(moves ? 'movement.leadWithMoves' : 'movement.lead'),
      }),
      exportEventOf: createOfficialExportEventBuilder(ability, unit, directory),
    }
  },
})
