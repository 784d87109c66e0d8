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

/** An old and a new column are shown as one if at most this share of their rows differs. */
const maxChangedShare = 1 / 3

function describeChange(old: string, next: string): string {
  if (old === next) return old
  if (old === '-') return `${next} (ใหม่)`
  return next === '-' ? `${old} (เดิม)` : `จาก ${old} เป็น ${next}`
}

/** Puts each new column (ใหม่) beside its old one (เดิม), or merges the two. A column begins with its heading. */
function pairColumns(columns: readonly string[][]): string[][] {
  const find = (heading: string) => columns.find(([first]) => first === heading)
  return columns.flatMap((column) => {
    const [heading = '', ...cells] = column
    const [, subject, side] = /^(.+)(เดิม|ใหม่)$/.exec(heading) ?? []
    const next = subject && find(`${subject}เดิม`) && find(`${subject}ใหม่`)
    if (!next) return [column]
    if (side === 'ใหม่') return []
    const merged = cells.map((old, at) => describeChange(old, next[at + 1] ?? '-'))
    const changed = merged.filter((text, at) => text !== cells[at])
    return changed.length > cells.length * maxChangedShare ? [column, next] : [[subject, ...merged]]
  })
}

/** Returns a stored table as it is shown: with its rows numbered, and without repeating what does not change. */
export function formatAnnex(stored: string | null | undefined): string | null {
  const {head, rows} = parseAnnex(stored)
  const columns = pairColumns(head.map((heading, at) => [heading, ...rows.map((cells) => cells[at] ?? '')]))
  const readRow = (at: number) => columns.map((column) => column[at] ?? '')
  return serializeAnnex({head: ['ที่', ...readRow(0)], rows: rows.map((_, at) => [String(at + 1), ...readRow(at + 1)])})
}
