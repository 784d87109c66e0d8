// The parts of an edition for the partial `duties/openness/parts`: the same for the public and for the preview.
import type {Block} from '#services/live-pages'
import type {Part} from './disclosure.ts'

const figure = /^([\d,.*-]*|ไม่มี|ไม่ได้บันทึก)$/

/** A table of figures stays a table on a phone; in one of words each row becomes a card. */
function tableOf({head, rows}: NonNullable<Block['table']>, label: string) {
  const numbers = head.map((_, at) => at > 0 && rows.every((row) => figure.test(row[at] ?? '')))
  return {
    label,
    ofFigures: numbers.slice(1).every(Boolean),
    head: head.map((text, at) => ({text, number: numbers[at] ?? false})),
    rows: rows.map((row) =>
      row.map((text, at) => ({text, first: at === 0, number: numbers[at] ?? false, column: head[at] ?? ''})),
    ),
  }
}

export const partsModel = (parts: readonly Part[]) =>
  parts.map(({title, fiscalYear, blocks}) => ({
    title,
    fiscalYear,
    blocks: blocks.map(({heading = null, text = null, table}, at) => ({
      heading,
      text,
      table: table ? tableOf(table, heading ?? `${title} ${at + 1}`) : null,
    })),
  }))
