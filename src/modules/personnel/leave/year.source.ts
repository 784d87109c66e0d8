// The columns by which the table of a year's leave can be sorted and counted.
import type {Deps} from '#core'
import type {ListColumn, ListSource} from '#services/lists'
import {type Ctx, translatorFor} from '#web'
import {agencyColumn, nameColumn} from '../list-columns.ts'
import {unitDirectory} from '../unit/unit-directory.ts'
import {type ListedPerson, peopleShown, yearColumns, type yearFigures, yearItems} from './people.page.ts'

/** `figures` are calculated only when the table is sorted by a figure, or counted. */
type Row = ListedPerson & {figures?: ReturnType<typeof yearFigures> | undefined}

const summedFigures: readonly string[] = ['sick', 'personal', 'vacation', 'other']

export async function leaveYearSource(deps: Deps, ctx: Ctx, year: number): Promise<ListSource<Row>> {
  const t = translatorFor(ctx)
  const figureColumns = yearColumns.map(
    (name): ListColumn<Row> => ({
      name,
      label: t(`leave.year.${name}`),
      kind: 'number',
      value: ({figures}) => figures?.[name] ?? null,
      sortOnly: true,
      summed: summedFigures.includes(name),
    }),
  )
  return {
    columns: [
      nameColumn<Row>(t),
      agencyColumn<Row>(await unitDirectory(deps.db), (row) => row.unitId, t),
      ...figureColumns,
    ],
    async readAll(columnNames) {
      const people = await peopleShown(deps.db, ctx, false)
      if (!yearColumns.some((name) => columnNames.includes(name))) return people
      const items = await yearItems(deps, people, year)
      return people.map((person, index) => ({...person, figures: items[index]?.figures}))
    },
  }
}
