// The library of risks and controls by subject: the starter entries supplied with Mukda, and the entries that the unit
// adds.
import {readFileSync} from 'node:fs'
import {once} from '#lib'
import {compareThaiText} from '#thai'
import {isSameRisk} from '../matrix.ts'
import type {MatrixRowContent, MatrixTemplateTable} from '../tables.ts'

export const matrixLibraryPath = '/audit/matrix-library'
export const matrixTemplatePath = (id: string): string => `${matrixLibraryPath}/${id}`

export const maxMatrixTemplates = 1000

/**
 * An entry of the risk and control library. `own` is the unit's stored record, or null for a starter entry supplied
 * with Mukda.
 */
export type MatrixLibraryEntry = MatrixRowContent & {id: string; own: MatrixTemplateTable | null}

/**
 * Loads the built-in entries of the risk and control library. They describe common practice and cite no law, because
 * the law that applies to an agency is stated in each engagement's audit criteria.
 */
export const loadBuiltInRiskControls = once((): MatrixLibraryEntry[] => {
  const file = readFileSync(new URL('./starting-rows.json', import.meta.url), 'utf8')
  return Object.entries(JSON.parse(file) as Record<string, Omit<MatrixLibraryEntry, 'subject' | 'own'>[]>).flatMap(
    ([subject, rows]) => rows.map((row) => ({...row, subject, own: null})),
  )
})

/**
 * Combines the unit's entries with the starter entries, and returns the active and withdrawn entries sorted by subject.
 * The unit's own entries for a risk replace the starter entry for that risk.
 */
export function buildMatrixLibrary(templates: readonly MatrixTemplateTable[]) {
  const all = templates.map((own): MatrixLibraryEntry => ({...own, own}))
  const used = all.filter(({own}) => own?.withdrawn === 0)
  const starting = loadBuiltInRiskControls().filter((row) => !used.some((each) => isSameRisk(each, row)))
  const ordered = (rows: MatrixLibraryEntry[]) => rows.sort((a, b) => compareThaiText(a.subject, b.subject))
  return {inUse: ordered([...starting, ...used]), withdrawn: ordered(all.filter(({own}) => own?.withdrawn === 1))}
}
