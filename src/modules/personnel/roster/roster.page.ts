import {canSome, type Translate} from '#core'
import {type ColumnValue, hiddenValue} from '#services/lists'
import {formatBaht, formatDay, maskNationalId} from '#thai'
import {type PageReader, pageHead, pagerOf, withQuery} from '#web'
import {cursorOf, fieldsOf, pageSize} from '../official/list/list.ts'
import {officialPath, officialsPath} from '../official/official.ts'
import type {Place} from '../official/search/index.ts'
import {type Choice, facetLabel, listFilterOf, matched, queryOfChoice, ranges} from './choice.ts'
import {type ColumnName, cellOf, columns, type Facts, isOffered, labelOf} from './columns.ts'
import type {Roster} from './roster.read.ts'
import type {RosterRow} from './roster.store.ts'
import {choicePath, rosterPath} from './roster.ts'

/** Loads one page of a roster. The total is counted only for the first page. */
async function pageOf(roster: Roster, after: Place | null) {
  const rows: RosterRow[] = []
  let total = 0
  for await (const batch of roster.batches(after)) {
    rows.push(...batch.slice(0, pageSize - rows.length))
    total += batch.length
    if (total > pageSize) return {rows, total: after ? null : (await roster.rowsWith([])).length, last: rows.at(-1)}
  }
  return {rows, total: after ? null : total, last: undefined}
}

export const headsOf = (names: readonly ColumnName[], t: Translate) =>
  names.map((name) => ({
    name,
    label: t(`roster.field.${name}`),
    as: columns[name].as === 'day' || name === 'nationalId' ? 'nowrap' : columns[name].as ? 'number' : null,
  }))

export const cellsOf = (heads: ReturnType<typeof headsOf>, row: RosterRow, facts: Facts, reader: PageReader) =>
  heads.map((head) => {
    const value = cellOf(head.name, row, facts)
    return {...head, text: textOf(head.name, value, facts, reader), isQuiet: value === null || value === hiddenValue}
  })

/**
 * Builds the roster's JSON page for API clients. Browsers are redirected to the staff list, which shows the same rows.
 */
export async function rosterPage(roster: Roster, after: Place | null, reader: PageReader) {
  const {choice, day} = roster
  const {ability, t} = reader
  const {rows, total, last} = await pageOf(roster, after)
  const facts = await roster.factsOf(rows, choice.columns)
  const query = queryOfChoice(choice)
  const heads = headsOf(choice.columns, t)
  const sentence = choice.status === null ? 'roster.sentenceInService' : 'roster.sentence'
  const mayExport = rows.length > 0 && canSome(ability, 'export', 'Official')
  return {
    ...pageHead(t('roster.title'), {label: t('official.many'), href: officialsPath}),
    lead: total === null ? t('roster.continued', {day}) : t(sentence, {count: total, day}),
    notes: notesOf(roster, choice.columns.includes('age') || (choice.ageFrom ?? choice.ageTo) !== null, reader),
    choose: withQuery(choicePath, query),
    export: mayExport ? {href: withQuery(`${rosterPath}/export.xlsx`, query), count: null} : null,
    chips: chipsOf(roster, rosterPath, reader),
    clear: withQuery(rosterPath, {columns: query.columns}),
    columns: heads,
    items: rows.map((row) => ({
      id: row.id,
      href: officialPath(row.id),
      name: row.name,
      cells: cellsOf(heads, row, facts, reader),
    })),
    total,
    pager: pagerOf(
      after && withQuery(rosterPath, query),
      last ? withQuery(rosterPath, {...query, after: cursorOf(last)}) : null,
    ),
    empty: {why: t('roster.none'), todo: t('roster.chooseOtherwise'), action: null},
  }
}

function textOf(name: ColumnName, value: ColumnValue, {directory}: Facts, {lang, t}: PageReader): string {
  const {as} = columns[name]
  if (typeof value === 'number' && as === 'money') return formatBaht(value)
  if (typeof value === 'string' && as === 'day') return formatDay(value, lang, 'short')
  // The full national ID is shown only when a user reveals it in the personnel file.
  if (typeof value === 'string' && name === 'nationalId') return maskNationalId(value)
  return labelOf(name, value, directory, t)
}

/** Builds a chip for each active filter, linking to the roster without that filter. */
export const chipsOf = (roster: Roster, path: string, reader: PageReader) =>
  filterLabels(roster, reader).map(({name, label}) => ({
    label,
    href: withQuery(path, {...queryOfChoice(roster.choice), [name]: null}),
  }))

export function filterLabels({choice, directory}: Roster, {lang, t}: PageReader) {
  const chip = (name: keyof Choice, text: string) => ({name, label: `${t(`roster.field.${name}`)} · ${text}`})
  const limits = [...ranges.flatMap((name) => [`${name}From`, `${name}To`] as const), 'asOf' as const]
  const within = fieldsOf(listFilterOf(choice.within ?? '')).map(([, value]) => directory.get(value)?.label ?? value)
  return [
    ...(within.length > 0 ? [chip('within', within.join(', '))] : []),
    ...matched.flatMap((name) => {
      const value = choice[name]
      return value === null ? [] : chip(name, facetLabel(name, value, directory, t))
    }),
    ...(choice.degree ? [chip('degree', choice.degree)] : []),
    ...limits.flatMap((name) => {
      const value = choice[name]
      return value === null ? [] : chip(name, typeof value === 'number' ? `${value}` : formatDay(value, lang, 'short'))
    }),
  ]
}

/** Lists the caveats on a roster's figures: approximate ages, and the limits of a past or future date. */
export const notesOf = ({day, today}: Roster, hasAges: boolean, {ability, t}: PageReader): string[] => [
  ...(hasAges && !isOffered(ability, 'birthDate') ? [t('roster.note.age')] : []),
  ...(day === today ? [] : [t('roster.note.undated')]),
  ...(day > today ? [t('roster.note.ahead')] : []),
]
