// The values of a list's columns, which a program asks for with `columns`.
import {z} from 'zod'
import {buildDataCell, type ListColumn, type ListSource} from '#services/lists'
import type {PageViewerContext} from '#web'
import {text} from './shapes.ts'

const heading = z.object({
  name: text.describe('Its name, as `columns` takes it.'),
  label: text.describe('Its heading.'),
})

const cell = heading
  .extend({
    text: text.describe('The value, in words.'),
    value: z
      .union([text, z.number()])
      .nullable()
      .describe('A day, a number, baht, a code or a text; null if it is unrecorded, restricted or not applicable.'),
    isRestricted: z.boolean().describe('The reader may not see it.'),
  })
  .meta({id: 'Cell'})

export const cellsAnswer = {columns: z.array(heading).describe('The columns in each item’s `cells`.')}

/** Adds `cells` to the schema of an item, which keeps its name. */
export const withCellsField = (item: z.ZodObject) =>
  item.extend({cells: z.array(cell).describe('Its values in `columns`.')}).meta(item.meta() ?? {})

export async function addCells<Row extends {id: string}>(
  items: readonly {id: string}[],
  {source, rows, columns}: {source: ListSource<Row>; rows: readonly Row[]; columns: readonly ListColumn<Row>[]},
  viewer: PageViewerContext,
) {
  const names = columns.map(({name}) => name)
  const detailed = names.length === 0 || rows.length === 0 ? [] : ((await source.withDetails?.(rows, names)) ?? rows)
  const cells = new Map(detailed.map((row) => [row.id, columns.map((column) => buildDataCell(column, row, viewer))]))
  return {
    items: items.map((item) => ({...item, cells: cells.get(item.id) ?? []})),
    columns: columns.map(({name, label}) => ({name, label})),
  }
}
