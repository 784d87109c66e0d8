// The columns by which the table of a year's leave can be sorted and counted.

import {type Ability, cached, type Deps} from '#core'
import type {FormerListSource, ListColumn} from '#services/lists'
import {type Day, fiscalYearEnd} from '#thai'
import {type Ctx, translatorFor} from '#web'
import {agencyColumn, nameColumn} from '../list-columns.ts'
import {unitDirectory} from '../unit/unit-directory.ts'
import {getFiscalYearDateRange} from './leave.ts'
import {
  type calculateLeaveYearFigures,
  leaveYearColumns,
  loadLeaveYearRows,
  parseLeavePeopleFilter,
} from './people.page.ts'
import {type LeaveTablePerson, loadLeaveTableRows} from './table-rows.ts'

/**
 * A row of the yearly leave table. `figures` is calculated only when the table is sorted or summed by a leave figure.
 */
type Row = LeaveTablePerson & {figures?: ReturnType<typeof calculateLeaveYearFigures> | undefined}

const summedFigures = ['sick', 'personal', 'vacation', 'other'] as const

/**
 * Loads all rows of the yearly leave table. `_law` is unused except in
 * the cache key, so that the rows are reloaded when the office's rules change.
 */
const readAllRows = cached(
  async (
    db,
    deps: Deps,
    ability: Ability,
    q: string,
    unit: string,
    year: number,
    withFigures: boolean,
    today: Day,
    _law: unknown[],
  ) => {
    const people: Row[] = (
      await loadLeaveTableRows(db, ability, {q, unit, period: getFiscalYearDateRange(year), today})
    ).rows
    if (!withFigures) return people
    const items = await loadLeaveYearRows(deps, people, year)
    return people.map((person, index): Row => ({...person, figures: items[index]?.figures}))
  },
)

export async function leaveYearSource(deps: Deps, ctx: Ctx, year: number): Promise<FormerListSource<Row>> {
  const t = translatorFor(ctx)
  const figureColumns = leaveYearColumns.map(
    (name): ListColumn<Row> => ({
      name,
      label: t(`leave.year.${name}`),
      kind: 'number',
      value: ({figures}) => figures?.[name] ?? null,
      sortOnly: true,
      summed: summedFigures.some((each) => each === name),
    }),
  )
  return {
    columns: [
      nameColumn<Row>(t),
      agencyColumn<Row>(await unitDirectory(deps.db, fiscalYearEnd(year)), (row) => row.unitId, t),
      ...figureColumns,
      // Sums skip figures that are not recorded, so this column counts the people with a missing figure.
      {
        name: 'unrecorded',
        label: t('leave.year.unrecordedPeople'),
        kind: 'number',
        value: ({figures}) => Number(summedFigures.some((name) => (figures?.[name] ?? null) === null)),
        sortOnly: true,
        summed: true,
        summedOncePerRecord: true,
      },
    ],
    recordIdOf: ({id}) => id,
    readAll(columnNames) {
      const {q, unit} = parseLeavePeopleFilter(ctx)
      const withFigures = [...leaveYearColumns, 'unrecorded'].some((name) => columnNames.includes(name))
      const {changes, today} = deps.officeLaw
      return readAllRows(deps.db, deps, ctx.state.caller.ability, q, unit, year, withFigures, deps.clock.today(), [
        changes,
        today,
      ])
    },
  }
}
