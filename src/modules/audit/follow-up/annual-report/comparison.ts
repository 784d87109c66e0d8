// The annual report's tables of findings by category and of the comparison with last year.
import type {Translate} from '#core'
import {documentCell, numericCell} from '#services/approvals'
import {formatBaht, formatNumber} from '#thai'
import {minutesToPersonDays} from '../../planning/schedule/quarters.ts'
import type {YearComparison} from './annual-figures.schema.ts'
import type {AnnualAuditFigures} from './annual-report.ts'

type ComparisonRow = YearComparison['rows'][number]
type Counts = readonly {label: string | null; count: number}[] | undefined

const amounts = ['damage', 'wronglyPaid', 'toReturn', 'returned'] as const

/**
 * Picks the figures of a year that can be compared. An unknown figure is null. A sum of zero is unknown too, because it
 * may only mean that nobody entered a plan, hours or amounts.
 */
function pickKnownFigures(figures: AnnualAuditFigures, areFindingsKnown: boolean) {
  const findings = areFindingsKnown && !figures.gap ? figures : undefined
  return {
    planned: figures.plannedItems || null,
    reported: figures.reported,
    minutes: (!figures.gap && figures.minutes) || null,
    issued: findings?.issued ?? null,
    severity: findings?.bySeverity,
    category: findings?.byCategory,
    implemented: findings?.implemented ?? null,
    implementedPercent: findings?.issued ? Math.round((findings.implemented * 100) / findings.issued) : null,
    damage: findings?.damage || null,
    wronglyPaid: findings?.wronglyPaid || null,
    toReturn: findings?.toReturn || null,
    returned: findings?.toReturn ? findings.returned : findings?.returned || null,
  }
}

const countOf = (counts: Counts, label: string | null) =>
  counts ? (counts.find((each) => each.label === label)?.count ?? 0) : null

/**
 * Builds the rows that compare two years. A row that is unknown in both years is left out.
 * @param isSubmitted whether last year's figures were submitted to the governor. Only then does a year without recorded
 * findings count as a year without findings.
 */
export function compareYears(
  lastYear: AnnualAuditFigures,
  thisYear: AnnualAuditFigures,
  {isSubmitted, severities}: {isSubmitted: boolean; severities: readonly string[]},
): ComparisonRow[] {
  const last = pickKnownFigures(lastYear, isSubmitted || lastYear.issued > 0)
  const current = pickKnownFigures(thisYear, true)
  const toRow = (measure: Exclude<ComparisonRow['measure'], 'severity' | 'category'>) => ({
    measure,
    label: null,
    last: last[measure],
    current: current[measure],
  })
  function toCountRows(measure: 'severity' | 'category', first: readonly string[]) {
    const used = new Set([...(current[measure] ?? []), ...(last[measure] ?? [])].map(({label}) => label))
    return [...new Set([...first, ...[...used].filter((label) => label !== null), null])]
      .filter((label) => used.has(label))
      .map((label) => ({
        measure,
        label,
        last: countOf(last[measure], label),
        current: countOf(current[measure], label),
      }))
  }
  return [
    ...(['planned', 'reported', 'minutes', 'issued'] as const).map(toRow),
    ...toCountRows('severity', severities),
    ...toCountRows('category', []),
    ...(['implemented', 'implementedPercent', ...amounts] as const).map(toRow),
  ].filter((row) => row.last !== null || row.current !== null)
}

function formatFigure(measure: ComparisonRow['measure'], value: number | null, t: Translate): string {
  if (value === null) return t('annualReport.comparison.unknown')
  if (measure === 'minutes') return minutesToPersonDays(value).toFixed(1)
  return amounts.some((name) => name === measure) ? formatBaht(value) : formatNumber(value)
}

/** Returns the comparison for the page and the document: the sentence on its source, and its table if it has rows. */
export function formatComparison({comparison}: AnnualAuditFigures, t: Translate) {
  if (!comparison) return null
  const {year, source, asOf, recordsBeginOn, gap, rows} = comparison
  const notes = [
    t(`annualReport.comparison.source.${source}`, {year, day: asOf ?? ''}),
    recordsBeginOn && t('annualReport.comparison.partly', {day: recordsBeginOn}),
    gap && t('annualReport.comparison.gap'),
  ]
  return {
    title: t('annualReport.comparison.title'),
    source: notes.filter(Boolean).join(' '),
    head: [
      documentCell(t('annualReport.comparison.item')),
      ...[year, year + 1].map((each) => numericCell(t('annualReport.comparison.year', {year: each}))),
    ],
    rows: rows.map(({measure, label, last, current}) => [
      documentCell(
        measure === 'category' && label === null
          ? t('annualReport.comparison.uncategorised')
          : t(`annualReport.comparison.measure.${measure}`, {label: label ?? ''}),
      ),
      ...[last, current].map((value) => numericCell(formatFigure(measure, value, t))),
    ]),
  }
}

/** Returns the table of findings by category for the page and the document, or null if there is nothing to count. */
export function formatCategoryTable({byCategory}: AnnualAuditFigures, t: Translate) {
  if (!byCategory?.length) return null
  return {
    title: t('annualReport.categories.title'),
    head: [documentCell(t('finding.field.category')), numericCell(t('annualReport.categories.count'))],
    rows: byCategory.map(({label, count}) => [
      documentCell(label ?? t('annualReport.categories.none')),
      numericCell(formatNumber(count)),
    ]),
  }
}
