// The table that a record brings to a committee. It is stored as tab-separated text, which pages, Word files and the
// meeting pack all lay out as they do a pasted table.

/** The first column names the row. Use the same columns for every record of a type, because empty ones are not shown. */
export type AgendaAnnex = {head: readonly string[]; rows: readonly (readonly string[])[]}

export const serializeAnnexRow = (cells: readonly string[]): string =>
  cells.map((cell) => cell.replace(/[\s\p{Cc}]+/gu, ' ').trim()).join('\t')

export const serializeAnnex = (annex: AgendaAnnex | null | undefined): string | null =>
  annex?.rows.length ? [annex.head, ...annex.rows].map(serializeAnnexRow).join('\n') : null

export function parseAnnex(stored: string | null | undefined): AgendaAnnex {
  const [head = [], ...rows] = stored ? stored.split('\n').map((line) => line.split('\t')) : []
  return {head, rows}
}

/** Numbers the rows of a stored table, and leaves out its empty columns. */
export function formatAnnex(stored: string | null | undefined): string | null {
  const {head, rows} = parseAnnex(stored)
  const isUsed = head.map((_, at) => rows.some((cells) => cells[at]))
  const pickUsed = (cells: readonly string[]) => cells.filter((_, at) => isUsed[at])
  return serializeAnnex({
    head: ['ที่', ...pickUsed(head)],
    rows: rows.map((cells, at) => [String(at + 1), ...pickUsed(cells)]),
  })
}
