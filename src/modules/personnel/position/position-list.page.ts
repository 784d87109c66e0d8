import type {Translate} from '#core'
import {formatDay, fullName, type Lang} from '#thai'
import {buildPager, pageHead, withQuery} from '#web'
import {officialPath} from '../official/official.ts'
import type {UnitDirectory} from '../unit/unit-directory.ts'
import {buildPositionTabs} from './establishment.page.ts'
import {formatLevelRange, type PositionOccupancyStatus, positionPath, positionsPath} from './position.ts'
import {positionImportsPath} from './position-import.ts'
import {
  encodeKeysetCursor,
  type PositionFilter,
  positionFilterChoices,
  positionFilterNames,
  positionFilterToParams,
  positionListPageSize,
  toPositionCursor,
} from './position-list.ts'
import type {PositionWithHolders} from './read-positions.ts'
import type {PositionColumns} from './tables.ts'

const tones = {occupied: 'good', vacant: 'attention', frozen: 'neutral'} as const

export const resolvePositionOccupancy = ({
  row,
  holders,
}: Pick<PositionWithHolders, 'row' | 'holders'>): PositionOccupancyStatus => {
  if (holders.length > 0) return 'occupied'
  return row.frozen === 1 ? 'frozen' : 'vacant'
}

export const occupancyBadge = (state: PositionOccupancyStatus, t: Translate) => ({
  tone: tones[state],
  label: t(`position.state.${state}`),
})

/** Formats a position's type and range of levels. */
export const formatPositionTypeAndLevels = (
  row: Pick<PositionColumns, 'positionType' | 'levelLow' | 'levelHigh'>,
): string => [row.positionType, formatLevelRange(row)].filter(Boolean).join(' ')

type PositionListPageData = {
  shown: PositionWithHolders[]
  filter: PositionFilter
  directory: UnitDirectory
  total: number
  onFirst: boolean
  keeps: boolean
}

export function positionsPage(
  {shown, filter, directory, total, onFirst, keeps}: PositionListPageData,
  lang: Lang,
  t: Translate,
) {
  const page = shown.slice(0, positionListPageSize)
  const last = page.at(-1)?.row
  const fields = positionFilterToParams(filter)
  const path = withQuery(positionsPath, fields)
  const next =
    shown.length > positionListPageSize && last
      ? withQuery(positionsPath, [...fields, ['after', encodeKeysetCursor(toPositionCursor(last, filter))]])
      : null
  const narrowed = positionFilterToParams({...filter, order: 'number'}).length > 0
  return {
    ...pageHead(t('position.many')),
    sentence: t('position.list.sentence', {count: total}),
    search: {
      action: positionsPath,
      q: filter.text,
      label: t('position.list.search'),
      placeholder: t('position.list.search'),
      keep: positionFilterToParams(filter, 'q').map(([name, value]) => ({name, value})),
    },
    filters: {href: withQuery(`${positionsPath}/filters`, fields), count: chipsOf(filter, directory, t).length},
    chips: chipsOf(filter, directory, t),
    clear: positionsPath,
    tabs: buildPositionTabs('list', fields, t),
    quickFilters: (['level', 'agency'] as const).map((countBy) => ({
      label: t(`position.list.vacantBy.${countBy}`),
      href: withQuery(positionsPath, {q: filter.text, state: 'vacant', countBy}),
      value: null,
    })),
    items: page.map((each) => itemOf(each, directory, lang, t)),
    next,
    total,
    pager: buildPager(onFirst ? null : path, next),
    export: total > 0 ? {href: withQuery(`${positionsPath}/export.xlsx`, fields), count: total} : null,
    add: keeps ? `${positionsPath}/new` : null,
    upload: keeps ? positionImportsPath : null,
    empty: {
      why: t(narrowed ? 'position.list.noneFound' : 'position.list.none'),
      todo: narrowed || keeps ? t(narrowed ? 'position.list.searchOtherwise' : 'position.list.noneTodo') : null,
      action: narrowed ? {label: t('list.clear'), href: positionsPath} : null,
    },
  }
}

function itemOf(each: PositionWithHolders, directory: UnitDirectory, lang: Lang, t: Translate) {
  const {row, holders, since, promisedFrom} = each
  const state = resolvePositionOccupancy(each)
  return {
    id: row.id,
    href: positionPath(row.id),
    number: row.number,
    title: row.title,
    kind: row.kind,
    rank: formatPositionTypeAndLevels(row),
    unit: directory.get(row.unitId)?.label ?? '',
    department: row.department,
    occupancy: state,
    badge: occupancyBadge(state, t),
    holders: holders.map(({official, unitId}) => ({
      name: official ? fullName(official) : t('position.holderUnseen'),
      href: official ? officialPath(official.id) : null,
      elsewhere: unitId === row.unitId ? null : formatWorksElsewhereNote(directory.get(unitId)?.label, t),
    })),
    vacantSince: since,
    promised: promisedFrom && t('position.promisedFrom', {day: promisedFrom}),
    vacant: since === null ? null : t('position.vacantSince', {since: formatDay(since, lang, 'short')}),
  }
}

export const formatWorksElsewhereNote = (unit: string | undefined, t: Translate): string =>
  t('position.worksElsewhere', {unit: unit ?? t('position.otherUnit')})

function chipsOf(filter: PositionFilter, directory: UnitDirectory, t: Translate) {
  const chip = (name: string, label: string) => ({
    label,
    href: withQuery(positionsPath, positionFilterToParams(filter, name)),
  })
  return [
    ...(filter.unit ? [chip('unit', directory.get(filter.unit)?.label ?? filter.unit)] : []),
    ...(filter.ministry ? [chip('ministry', filter.ministry)] : []),
    ...positionFilterNames.flatMap((name) => {
      const value = filter.only[name]
      return value ? [chip(name, name === 'state' ? t(`position.state.${value}`) : value)] : []
    }),
  ]
}

export function positionFilters(filter: PositionFilter, directory: UnitDirectory, ministries: string[], t: Translate) {
  const plain = (values: readonly string[]) => values.map((value) => ({value, label: value}))
  const units = [...directory.values()]
    .filter(({id, closedOn}) => closedOn === null || id === filter.unit)
    .map(({id, label}) => ({value: id, label}))
  const hiddenFields = positionFilterToParams(filter).filter(([name]) => name === 'q' || name === 'order')
  const states = positionFilterChoices.state.map((value) => ({value, label: t(`position.state.${value}`)}))
  return {
    list: t('position.many'),
    back: withQuery(positionsPath, positionFilterToParams(filter)),
    chosen: Object.fromEntries(positionFilterToParams(filter)),
    count: chipsOf(filter, directory, t).length,
    keep: hiddenFields.map(([name, value]) => ({name, value})),
    filters: [
      {name: 'unit', label: 'position.field.unitId', options: units},
      {name: 'state', label: 'position.stateLabel', options: states},
      {name: 'kind', label: 'position.field.kind', options: plain(positionFilterChoices.kind)},
      {name: 'type', label: 'position.field.positionType', options: plain(positionFilterChoices.type)},
      {name: 'level', label: 'position.level', options: plain(positionFilterChoices.level)},
      {name: 'ministry', label: 'position.field.ministry', options: plain(ministries)},
    ],
  }
}
