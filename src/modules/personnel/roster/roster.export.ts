// A roster as a workbook. Unlike the personnel workbook it is made for people, and cannot be imported.
import {canSome, type NewEvent, type Translate, translator} from '#core'
import {forbidden} from '#lib'
import type {WrittenCell} from '#lib/sheets'
import type {SheetOf} from '#services/lists'
import {formatDay} from '#thai'
import {filtersOf, readChoice} from './choice.ts'
import {type ColumnName, cellOf, columns, labelOf, type Value} from './columns.ts'
import {openRoster, type Roster} from './roster.read.ts'

export const rosterSheet: SheetOf = async (deps, {ability}, {query, lang}) => {
  if (!canSome(ability, 'export', 'Official')) throw forbidden()
  const roster = await openRoster(deps, ability, 'export', readChoice(query, ability))
  const t = translator(lang)
  const names = roster.choice.columns
  async function* rows() {
    for await (const batch of roster.batches()) {
      const facts = await roster.factsOf(batch, names)
      for (const row of batch)
        yield [row.name, ...names.map((name) => written(name, cellOf(name, row, facts), roster, t))]
    }
  }
  return {
    name: `${t('roster.title')} ${formatDay(roster.day, lang, 'short')}`,
    sheet: t('roster.title'),
    headings: [t('personnel.official.name'), ...names.map((name) => t(`roster.field.${name}`))],
    rows: rows(),
    count: null,
    eventOf: (count) => rosterEvent('personnel.official.exported', roster, count),
  }
}

function written(name: ColumnName, value: Value, {directory}: Roster, t: Translate): WrittenCell {
  const {as} = columns[name]
  if (typeof value === 'number') return as === 'money' ? value / 100 : value
  return typeof value === 'string' && as === 'day' ? {date: value} : labelOf(name, value, directory, t)
}

/** The columns that a roster shows or is filtered by: either tells of them. */
export const columnsUsed = ({choice}: Roster): ColumnName[] => [
  ...new Set([...choice.columns, ...filtersOf(choice).map(({name}) => name)]),
]

export const rosterEvent = (type: string, roster: Roster, rows: number): NewEvent => ({
  type,
  subject: 'Unit',
  subjectId: roster.unitId,
  unitId: roster.unitId,
  after: {rows, day: roster.day, rosterColumns: columnsUsed(roster)},
})
