// The table that a record brings to a committee. It is stored as tab-separated text, which pages, Word files and the
// meeting pack all lay out as they do a pasted table.

/** The first column names the row. The rows are numbered when they are shown. */
export type AgendaAnnex = {head: readonly string[]; rows: readonly (readonly string[])[]}

const cleanCells = (cells: readonly string[]) => cells.map((cell) => cell.replace(/[\s\p{Cc}]+/gu, ' ').trim())

/** Joins a row's values. Rows are compared by this text, which stays the same if the table gains an empty column. */
export const summarizeAnnexRow = (cells: readonly string[]): string =>
  cleanCells(cells)
    .filter((cell) => cell !== '' && cell !== '-')
    .join(' · ')

export const serializeAnnex = (annex: AgendaAnnex | null | undefined): string | null =>
  annex?.rows.length ? [annex.head, ...annex.rows].map((cells) => cleanCells(cells).join('\t')).join('\n') : null

export function parseAnnex(stored: string | null | undefined): AgendaAnnex {
  const [head = [], ...rows] = stored ? stored.split('\n').map((line) => line.split('\t')) : []
  return {head, rows}
}

/** Returns a stored table with its rows numbered. */
export function formatAnnex(stored: string | null | undefined): string | null {
  const {head, rows} = parseAnnex(stored)
  return serializeAnnex({head: ['ที่', ...head], rows: rows.map((cells, at) => [String(at + 1), ...cells])})
}
