// The library of risks and controls by subject: the rows that come with the program, and those the unit adds.
import {readFileSync} from 'node:fs'
import {once} from '#lib'
import {inThaiOrder} from '#thai'
import {sameRisk} from '../matrix.ts'
import type {MatrixTemplateTable, RowTexts} from '../tables.ts'

export const libraryPath = '/audit/matrix-library'
export const templatePath = (id: string): string => `${libraryPath}/${id}`

export const mostTemplates = 1000

/** `own`: the unit's record of it; null for a row that came with the program. */
export type LibraryRow = RowTexts & {id: string; own: MatrixTemplateTable | null}

/** They name usual practice and cite no law: what binds an agency is for the engagement's criteria to say. */
export const startingRows = once((): LibraryRow[] => {
  const file = readFileSync(new URL('./starting-rows.json', import.meta.url), 'utf8')
  return Object.entries(JSON.parse(file) as Record<string, Omit<LibraryRow, 'subject' | 'own'>[]>).flatMap(
    ([subject, rows]) => rows.map((row) => ({...row, subject, own: null})),
  )
})

/** Both in the order of their subjects. Where the unit has written of a risk itself, its rows replace the starting one. */
export function libraryFrom(templates: readonly MatrixTemplateTable[]) {
  const all = templates.map((own): LibraryRow => ({...own, own}))
  const used = all.filter(({own}) => own?.withdrawn === 0)
  const starting = startingRows().filter((row) => !used.some((each) => sameRisk(each, row)))
  const ordered = (rows: LibraryRow[]) => rows.sort((a, b) => inThaiOrder(a.subject, b.subject))
  return {inUse: ordered([...starting, ...used]), withdrawn: ordered(all.filter(({own}) => own?.withdrawn === 1))}
}
