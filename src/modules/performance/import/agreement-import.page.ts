// What the preview of an agreement's import says about a row, on its page and to programs.
import type {Translate} from '#core'
import {formatColumnProblem} from '#services/imports'
import {formatIndicatorValue} from '../dashboard/indicator-row.ts'
import type {AgreementImportRow} from './read-rows.ts'

export const replacesStoredResult = ({figures}: AgreementImportRow<unknown>): boolean =>
  figures !== undefined && figures.before !== null && figures.before !== figures.value

/** The result that a row would store, with the result that it replaces. */
function figureText(row: AgreementImportRow<unknown>, t: Translate): string | null {
  const {figures} = row
  if (!figures) return null
  const value = formatIndicatorValue(figures.value, figures, t)
  if (!replacesStoredResult(row)) return value
  return t('agreementImport.replaces', {value, before: formatIndicatorValue(figures.before, figures, t)})
}

export const describeAgreementImportRow = (row: AgreementImportRow<unknown>, t: Translate) => ({
  figure: figureText(row, t),
  problems: row.problems.map((problem) => formatColumnProblem(problem, t)),
  doubts: (row.doubts ?? []).map(({key, values}) => t(key, values)),
  emptied: row.emptied?.length ? t('agreementImport.emptied', {columns: row.emptied.join(', ')}) : null,
})
