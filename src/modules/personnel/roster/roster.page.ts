import type {Translate} from '#core'
import {type ColumnValue, hiddenValue} from '#services/lists'
import {formatBaht, formatDay, maskNationalId} from '#thai'
import {type PageViewerContext, withQuery} from '#web'
import {officialFilterToParams} from '../official/list/list.ts'
import {
  formatRosterFilterValue,
  parseRosterStaffListFilter,
  type RosterOptionsInput,
  rosterBeforeFilters,
  rosterEqualityFilters,
  rosterRangeFilters,
  toRosterQueryParams,
} from './choice.ts'
import {
  canReadRosterColumn,
  formatRosterValue,
  type RosterCellContext,
  type RosterColumnName,
  readRosterCell,
  rosterColumns,
} from './columns.ts'
import type {Roster} from './roster.read.ts'
import type {RosterRow} from './roster.store.ts'

export const buildRosterHeadings = (names: readonly RosterColumnName[], t: Translate) =>
  names.map((name) => ({
    name,
    label: t(`roster.field.${name}`),
    as: rosterColumns[name].as === 'day' || name === 'nationalId' ? 'nowrap' : rosterColumns[name].as ? 'number' : null,
  }))

export const buildRosterCells = (
  heads: ReturnType<typeof buildRosterHeadings>,
  row: RosterRow,
  facts: RosterCellContext,
  reader: PageViewerContext,
) =>
  heads.map((head) => {
    const value = readRosterCell(head.name, row, facts)
    return {...head, text: textOf(head.name, value, facts, reader), isQuiet: value === null || value === hiddenValue}
  })

function textOf(
  name: RosterColumnName,
  value: ColumnValue,
  {directory}: RosterCellContext,
  {lang, t}: PageViewerContext,
): string {
  const {as} = rosterColumns[name]
  if (typeof value === 'number' && as === 'money') return formatBaht(value)
  if (typeof value === 'string' && as === 'day') return formatDay(value, lang, 'short')
  // The full national ID is shown only when a user reveals it in the personnel file.
  if (typeof value === 'string' && name === 'nationalId') return maskNationalId(value)
  return formatRosterValue(name, value, directory, t)
}

/** Builds a chip for each active filter, linking to the roster without that filter. */
export const buildRosterFilterChips = (roster: Roster, path: string, reader: PageViewerContext) =>
  rosterFilterLabels(roster, reader).map(({name, label}) => ({
    label,
    href: withQuery(path, {...toRosterQueryParams(roster.choice), [name]: null}),
  }))

export function rosterFilterLabels({choice, directory}: Roster, {lang, t}: PageViewerContext) {
  const chip = (name: keyof RosterOptionsInput, text: string) => ({
    name,
    label: `${t(`roster.field.${name}`)} · ${text}`,
  })
  const limits = [
    ...rosterRangeFilters.flatMap((name) => [`${name}From`, `${name}To`] as const),
    ...rosterBeforeFilters.map(({name}) => name),
    'asOf' as const,
  ]
  const within = officialFilterToParams(parseRosterStaffListFilter(choice.within ?? '')).map(
    ([, value]) => directory.get(value)?.label ?? value,
  )
  return [
    ...(within.length > 0 ? [chip('within', within.join(', '))] : []),
    ...rosterEqualityFilters.flatMap((name) => {
      const value = choice[name]
      return value === null ? [] : chip(name, formatRosterFilterValue(name, value, directory, t))
    }),
    ...(choice.degree ? [chip('degree', choice.degree)] : []),
    ...limits.flatMap((name) => {
      const value = choice[name]
      return value === null ? [] : chip(name, typeof value === 'number' ? `${value}` : formatDay(value, lang, 'short'))
    }),
  ]
}

/** Lists the caveats on a roster's figures: approximate ages, and the limits of a past or future date. */
export const listRosterCaveats = (
  {day, today}: Roster,
  hasAges: boolean,
  {ability, t}: PageViewerContext,
): string[] => [
  ...(hasAges && !canReadRosterColumn(ability, 'birthDate') ? [t('roster.note.age')] : []),
  ...(day === today ? [] : [t('roster.note.undated')]),
  ...(day > today ? [t('roster.note.ahead')] : []),
]
