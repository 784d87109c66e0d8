import type {Translate} from '#core'
import {type Day, formatDay, type Lang} from '#thai'
import {formModel, pageHead, toUntranslatedOptions, withQuery} from '#web'
import {personnelTypes} from '../official/official.ts'
import {type UnitDirectory, unitFilter} from '../unit/unit-directory.ts'
import {type EstablishmentRow, establishmentPath, groupEstablishmentByUnit, positionTabs} from './establishment.ts'
import {positionPath, positionsPath} from './position.ts'

export type EstablishmentFilter = {unit: string; kind: string}
type Fields = [string, string][]

const establishmentFilterToParams = ({unit, kind}: EstablishmentFilter, without = ''): Fields =>
  Object.entries({unit, kind}).filter(([name, value]) => value !== '' && name !== without)

/** Builds the tabs that switch between the position list and the establishment table, with the filters that both have. */
export const buildPositionTabs = (current: (typeof positionTabs)[number], filter: EstablishmentFilter, t: Translate) =>
  positionTabs.map((tab) => ({
    label: t(tab === 'establishment' ? 'establishment.tab' : 'position.list.tab'),
    href: withQuery(tab === 'establishment' ? establishmentPath : positionsPath, filter),
    current: tab === current,
  }))

type EstablishmentPageData = {
  rows: EstablishmentRow[]
  filter: EstablishmentFilter
  directory: UnitDirectory
  keeps: boolean
  today: Day
}
export type EstablishmentLocale = {lang: Lang; t: Translate}

/**
 * Builds the table of each unit's positions, including vacant and frozen ones. The web page, the printout and the
 * workbook export all use it.
 */
export function buildEstablishmentTable(
  {rows, directory, today}: Omit<EstablishmentPageData, 'keeps' | 'filter'>,
  {lang, t}: EstablishmentLocale,
) {
  const {units, total} = groupEstablishmentByUnit(rows, [...directory.keys()])
  return {
    on: t('establishment.on', {day: formatDay(today, lang, 'long')}),
    total,
    items: units.map(({unitId, open, lines, ...unit}) => ({
      ...unit,
      unit: directory.get(unitId)?.label ?? '',
      href: withQuery(positionsPath, [['unit', unitId]]),
      lines: lines.map((row) => ({...row, rank: [row.type, row.levels].filter(Boolean).join(' ')})),
      open: open.map((post) => ({
        ...post,
        href: positionPath(post.id),
        state: t(`position.state.${post.frozen ? 'frozen' : 'vacant'}`),
        said:
          post.since === null
            ? t('establishment.sinceUnknown')
            : t('position.vacantSince', {since: formatDay(post.since, lang, 'short')}),
        sinceWords: post.since === null ? t('establishment.sinceUnknown') : formatDay(post.since, lang, 'short'),
      })),
      several: lines.length > 1,
      openLabel: t('establishment.open', {count: open.length}),
    })),
  }
}

export function establishmentPage(read: EstablishmentPageData, locale: EstablishmentLocale) {
  const {filter, directory, keeps} = read
  const {t} = locale
  const fields = establishmentFilterToParams(filter)
  const table = buildEstablishmentTable(read, locale)
  const chip = (name: string, label: string) => ({
    label,
    href: withQuery(establishmentPath, establishmentFilterToParams(filter, name)),
  })
  const chips = [
    ...(filter.unit ? [chip('unit', directory.get(filter.unit)?.label ?? filter.unit)] : []),
    ...(filter.kind ? [chip('kind', filter.kind)] : []),
  ]
  return {
    ...pageHead(t('establishment.title'), {label: t('position.many'), href: positionsPath}),
    ...table,
    sentence: t('establishment.sentence', table.total),
    next: null,
    count: table.total.posts,
    tabs: buildPositionTabs('establishment', filter, t),
    filters: {action: establishmentPath, count: chips.length, keep: [], groups: [buildFilterFields(read, t)]},
    chips,
    clear: establishmentPath,
    print: withQuery(`${establishmentPath}/print`, fields),
    export: {href: withQuery(`${establishmentPath}/export.xlsx`, fields), count: null},
    empty: {
      why: t(fields.length > 0 ? 'position.list.noneFound' : 'position.list.none'),
      todo: keeps && fields.length === 0 ? t('position.list.noneTodo') : null,
      action: fields.length > 0 ? {label: t('list.clear'), href: establishmentPath} : null,
    },
  }
}

export function establishmentDocument(read: EstablishmentPageData, locale: EstablishmentLocale) {
  const {filter, directory} = read
  const {t} = locale
  const of = [directory.get(filter.unit)?.label, filter.kind].filter(Boolean).join(' ')
  const table = buildEstablishmentTable(read, locale)
  // a unit is named only in its first row
  const items = table.items.map(({lines, open, ...item}) => ({
    ...item,
    lines: lines.map((row, at) => ({...row, under: at === 0 ? item.unit : ''})),
    open: open.map((post, at) => ({...post, under: at === 0 ? item.unit : ''})),
  }))
  return {
    title: t('establishment.title'),
    crumbs: [],
    ...table,
    of,
    items,
    withOpen: items.filter(({open}) => open.length > 0),
    sentence: t('establishment.sentence', table.total),
    back: withQuery(establishmentPath, establishmentFilterToParams(filter)),
  }
}

function buildFilterFields({directory, filter}: EstablishmentPageData, t: Translate) {
  const select = {kind: 'select', blank: 'list.all'} as const
  const fields = [
    {...unitFilter(directory), ...select, label: 'establishment.branch'},
    {...select, name: 'kind', label: 'position.field.kind', options: toUntranslatedOptions(personnelTypes)},
  ]
  return formModel({fields, submission: null}, filter, [], t).list
}
