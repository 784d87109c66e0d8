import type {WrittenCell} from '#lib/sheets'
import type {Marks} from './follow-up/follow-up.store.ts'
import {type Reading, resultItem} from './reading.ts'
import type {Place, ResultRow} from './result-list.store.ts'

const columns = ['label', 'unit', 'outcome', 'rule', 'severity', 'found', 'dueOn', 'since', 'doubt'] as const

export const workbookForm = ({t}: Reading) => ({
  sheet: t('compliance.title'),
  headings: [
    ...columns.map((name) => t(`compliance.workbook.${name}`)),
    t('resultFollowUp.field.assigneeName'),
    t('resultFollowUp.field.untilOn'),
  ],
  widths: [32, 36, 22, 40, 12, 70, 16, 16, 36, 28, 16],
  wrap: true,
})

const stretch = 1000

/** The rows of a workbook, fetched in parts in the order of the list. */
export async function* workbookRows(
  reading: Reading,
  fetch: (from: Place | null, limit: number) => Promise<ResultRow[]>,
  marksOf: (rows: ResultRow[]) => Promise<Marks>,
): AsyncGenerator<WrittenCell[], undefined> {
  for (let from: Place | null = null; ; ) {
    const rows: ResultRow[] = await fetch(from, stretch)
    const marks = await marksOf(rows)
    for (const row of rows) yield cellsOf(reading, row, marks(row))
    from = rows.at(-1) ?? null
    if (rows.length < stretch) return
  }
}

function cellsOf(reading: Reading, row: ResultRow, {assignee, exceptedUntil}: ReturnType<Marks>): WrittenCell[] {
  const {t} = reading
  const item = resultItem(reading, row)
  return [
    item.record.label,
    item.unit?.name ?? null,
    t(`outcome.${item.outcomeName}`),
    item.rule.title,
    t(`rules.severity.${item.severity}`),
    item.sentence,
    item.dueOn && {date: item.dueOn},
    {date: item.since},
    item.doubt,
    assignee,
    exceptedUntil && {date: exceptedUntil},
  ]
}
