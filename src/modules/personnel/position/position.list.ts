// The list of today's positions, with their holders. The import of positions reads its workbook.
import {canSome} from '#core'
import {
  defineList,
  hiddenValue,
  type ListColumn,
  type ListFilter,
  type ListRequest,
  notApplicable,
  translatedCodes,
} from '#services/lists'
import {daysBetween, fullName} from '#thai'
import {buildTranslatedOptions, toUntranslatedOptions} from '#web'
import {agencyColumn, personnelCoverage} from '../list-columns.ts'
import {civilServant, officialPath, personnelTypes} from '../official/official.ts'
import {createUnitExportEventBuilder, resolveExportUnitId, type UnitDirectory} from '../unit/unit-directory.ts'
import {buildPositionTabs} from './establishment.page.ts'
import {administrationLevels, positionOccupancyStatuses, positionPath, positionsPath} from './position.ts'
import {positionImportsPath} from './position-import.ts'
import {
  levelsByPositionType,
  type PositionLevel,
  positionLevels,
  positionTypes,
  rankedPositionLevels,
} from './position-level.ts'
import {
  formatPositionTypeAndLevels,
  formatWorksElsewhereNote,
  occupancyBadge,
  resolvePositionOccupancy,
} from './position-list.page.ts'
import {countPositions, listPositionMinistries, listPositions} from './position-list.store.ts'
import {decodeKeysetCursor, encodeKeysetCursor, toPositionCursor} from './position-list.ts'
import {
  completePositions,
  type PositionsParams,
  type PositionWithHolders,
  parsePositionListRequest,
  readAllPositions,
  withoutHolders,
} from './read-positions.ts'
import type {PositionColumns} from './tables.ts'

type Column = ListColumn<PositionWithHolders>

/**
 * The labels of every civil service level, and every range of levels, that a position can have. They are ordered by
 * the highest level of the range, and then by the lowest.
 */
const ranks = rankedPositionLevels.flatMap(([positionType, levelHigh]) => {
  const levels: readonly PositionLevel[] = levelsByPositionType[positionType]
  return levels
    .slice(0, levels.indexOf(levelHigh) + 1)
    .map((levelLow) => formatPositionTypeAndLevels({positionType, levelLow, levelHigh}))
})

const noRank = 'no-rank'

function buildHolderColumn(directory: UnitDirectory, {t}: ListRequest): Column {
  const findVisible = ({holders}: PositionWithHolders) => holders.find(({official}) => official)?.official
  return {
    name: 'holder',
    label: t('position.holder'),
    value(position) {
      if (position.holders.length === 0) return notApplicable
      const official = findVisible(position)
      return official ? `${official.firstName} ${official.surname}` : hiddenValue
    },
    text: ({holders}) =>
      holders.map(({official}) => (official ? fullName(official) : t('position.holderUnseen'))).join(', '),
    href: (position) => officialPath(findVisible(position)?.id ?? ''),
    remarks: ({row, holders, promisedFrom}) => [
      ...holders.map(({unitId}) => unitId !== row.unitId && formatWorksElsewhereNote(directory.get(unitId)?.label, t)),
      promisedFrom && t('position.promisedFrom', {day: promisedFrom}),
    ],
    sortOnly: true,
  }
}

function buildColumns(directory: UnitDirectory, request: ListRequest): Column[] {
  const {t, today} = request
  const stored = (name: 'kind' | keyof PositionColumns): Column => ({
    name,
    label: t(`position.field.${name}`),
    value: ({row}) => row[name],
  })
  const ofCivilService = (name: 'positionType' | 'levelLow' | 'levelHigh', order: readonly string[]): Column => ({
    ...stored(name),
    value: ({row}) => row[name] ?? (row.kind === civilServant ? null : notApplicable),
    order,
  })
  return [
    {...stored('kind'), order: personnelTypes},
    {
      ...stored('number'),
      // Padding sorts position 9 before position 10.
      value: ({row}) => row.number.padStart(20, '0'),
      text: ({row}) => row.number,
      sortOnly: true,
      width: 'nowrap',
    },
    {...stored('title'), width: 'wide', isSelfExplanatory: true},
    {...ofCivilService('positionType', positionTypes), name: 'type'},
    ofCivilService('levelLow', positionLevels),
    ofCivilService('levelHigh', positionLevels),
    {...stored('unitId'), valueLabel: (id) => directory.get(id)?.label ?? id, isSelfExplanatory: true},
    stored('ministry'),
    {...stored('department'), under: 'title'},
    {
      ...stored('administration'),
      ...translatedCodes(administrationLevels, 'position.administration', t),
      unrecordedLabel: t('position.administration.unknown'),
    },
    stored('registerKeeper'),
    stored('payer'),
    {
      name: 'state',
      label: t('position.stateLabel'),
      value: resolvePositionOccupancy,
      ...translatedCodes(positionOccupancyStatuses, 'position.state', t),
      tone: (position) => occupancyBadge(resolvePositionOccupancy(position), t).tone,
      width: 'nowrap',
    },
    buildHolderColumn(directory, request),
    {
      name: 'vacantSince',
      label: t('position.vacantSinceLabel'),
      kind: 'day',
      value: ({since}) => since,
      under: 'holder',
    },
    {
      name: 'level',
      label: t('position.rank'),
      // Only civil service positions have a type and level, so other positions are labelled as having none rather than
      // as missing data.
      value: ({row}) => formatPositionTypeAndLevels(row) || (row.kind === civilServant ? null : noRank),
      valueLabel: (rank) => (rank === noRank ? t('position.noRank') : rank),
      text: ({row}) => formatPositionTypeAndLevels(row) || '–',
      remarks: ({row}) => [row.kind !== civilServant && row.kind],
      order: [noRank, ...ranks],
      width: 'wide',
      isSelfExplanatory: true,
    },
    agencyColumn<PositionWithHolders>(directory, ({row}) => row.unitId, t),
    {
      name: 'daysVacant',
      label: t('position.list.daysVacant'),
      kind: 'number',
      value: ({isOccupied, since}) => (isOccupied ? notApplicable : since && daysBetween(since, today)),
      notApplicableLabel: t('position.state.occupied'),
      unrecordedLabel: t('establishment.sinceUnknown'),
      sortOnly: true,
      averagedOnly: true,
      bands: [91, 181, 366, 731],
    },
  ]
}

async function loadFilters(
  {deps, ability, t}: ListRequest,
  {directory, filter}: PositionsParams,
): Promise<ListFilter[]> {
  const units = [...directory.values()].filter(({id, closedOn}) => closedOn === null || id === filter.unit)
  const states = buildTranslatedOptions(positionOccupancyStatuses, 'position.state', t)
  const ministries = await listPositionMinistries(deps.db, ability)
  return [
    {name: 'unit', label: 'position.field.unitId', options: units.map(({id, label}) => ({value: id, label}))},
    {name: 'state', label: 'position.stateLabel', options: states},
    {name: 'kind', label: 'position.field.kind', options: toUntranslatedOptions(personnelTypes)},
    {name: 'type', label: 'position.field.positionType', options: toUntranslatedOptions(positionTypes)},
    {name: 'level', label: 'position.level', options: toUntranslatedOptions(positionLevels)},
    {name: 'ministry', label: 'position.field.ministry', options: toUntranslatedOptions(ministries)},
  ]
}

const vacancyKeywords = 'อัตราว่าง อัตรากำลัง vacancy vacancies posts'

export const positionList = defineList<PositionWithHolders>({
  path: positionsPath,
  title: 'position.many',
  allows: (ability) => canSome(ability, 'read', 'Position'),
  isGrouped: true,
  exports: true,
  area: 'people',
  coverage: {...personnelCoverage, wholeFor: [...personnelCoverage.wholeFor, 'chief-auditor', 'auditor']},
  reports: [
    {title: 'position.reports.vacant', query: {state: 'vacant', countBy: 'agency,level'}, keywords: vacancyKeywords},
    {
      title: 'position.reports.vacantFor',
      query: {state: 'vacant', countBy: 'agency,daysVacant:band'},
      keywords: `ว่างนาน ${vacancyKeywords}`,
    },
    {title: 'position.reports.filled', query: {countBy: 'agency,state'}, keywords: 'กรอบอัตรากำลัง คนครอง establishment'},
  ],
  async open(request) {
    const {deps, ability, query, t} = request
    const params = await parsePositionListRequest(deps, query)
    const {filter, directory, asks} = params
    const columns = buildColumns(directory, request)
    const isFiltered =
      Boolean(filter.unit || filter.ministry || filter.text) || Object.values(filter.only).some(Boolean)
    const mayEdit = canSome(ability, 'edit', 'Position')
    return {
      columns,
      shown: ['number', 'title', 'department', 'level', 'unitId', 'state', 'holder', 'vacantSince'],
      // The import would take the agency for the position's unit.
      exported: columns.map(({name}) => name).filter((name) => name !== 'agency'),
      async readPage({after}, limit) {
        const rows = await listPositions(deps.db, ability, asks, decodeKeysetCursor(after), limit + 1)
        const last = rows.length > limit && rows[limit - 1]
        return {
          rows: rows.slice(0, limit).map((row) => withoutHolders(row)),
          next: last ? {after: encodeKeysetCursor(toPositionCursor(last, filter))} : null,
          total: await countPositions(deps.db, ability, asks),
        }
      },
      readAll: (names) => readAllPositions(deps.db, deps, ability, JSON.stringify(asks), names.toSorted()),
      withDetails: (positions) => completePositions(deps, ability, positions),
      href: ({id}) => positionPath(id),
      search: {hint: 'position.list.search', isOwn: true},
      filters: () => loadFilters(request, params),
      page: ({total}) => ({
        lead: t(isFiltered ? 'list.selected' : 'position.list.sentence', {count: total ?? 0}),
        add: mayEdit && {label: t('position.verb.new'), href: `${positionsPath}/new`},
        links: [mayEdit && {label: t('positionImport.title'), href: positionImportsPath}],
        tabs: buildPositionTabs('list', {unit: filter.unit, kind: filter.only.kind ?? ''}, t),
        empty: {why: t('position.list.none'), todo: mayEdit ? t('position.list.noneTodo') : null},
      }),
      keepsStoredValues: true,
      exportEventOf: createUnitExportEventBuilder(
        'personnel.position.exported',
        resolveExportUnitId(directory, filter.unit),
      ),
    }
  },
})
