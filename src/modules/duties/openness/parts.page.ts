// Formats a disclosure's content for the partial `duties/openness/parts`, which both the public page and the preview
// use.
import type {Deps, Translate} from '#core'
import {collectYearlyReportGenerators, type GeneratedReportBlock} from '#services/live-pages'
import type {DisclosurePart, MissingDisclosurePart} from './disclosure.ts'

const numericCellPattern = /^([\d,.*-]*|ไม่มี|ไม่ได้บันทึก)$/

/**
 * Builds a table's view model. On a phone, a numeric table (`ofFigures`) stays a table, and each row of a text table
 * becomes a card.
 */
function buildTableModel({head, rows}: NonNullable<GeneratedReportBlock['table']>, label: string) {
  const numbers = head.map((_, at) => at > 0 && rows.every((row) => numericCellPattern.test(row[at] ?? '')))
  return {
    label,
    ofFigures: numbers.slice(1).every(Boolean),
    head: head.map((text, at) => ({text, number: numbers[at] ?? false})),
    rows: rows.map((row) =>
      row.map((text, at) => ({text, first: at === 0, number: numbers[at] ?? false, column: head[at] ?? ''})),
    ),
  }
}

export const buildDisclosurePartsModel = (parts: readonly DisclosurePart[]) =>
  parts.map(({title, fiscalYear, blocks}) => ({
    title,
    fiscalYear,
    blocks: blocks.map(({heading = null, text = null, table}, at) => ({
      heading,
      text,
      table: table ? buildTableModel(table, heading ?? `${title} ${at + 1}`) : null,
    })),
  }))

/** Names a page that has nothing to publish, and says what the office can do about it. */
export function describeEmptyDisclosurePage(
  deps: Deps,
  {page, fiscalYear, reason}: MissingDisclosurePart,
  t: Translate,
): string {
  const name = t('openness.pageOfYear', {
    title: collectYearlyReportGenerators(deps).has(page) ? t(`live.${page}`) : page,
    year: fiscalYear,
  })
  return reason ? `${name}: ${t(`openness.missing.${reason}`)}` : name
}
