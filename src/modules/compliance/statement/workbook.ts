// The workbook of a statement or an extract. Other software reads it, so new columns must be added after the existing
// ones.
import type {Deps} from '#core'
import {ruleCertainties} from '#core/rules'
import {sendSpreadsheetExport} from '#services/lists'
import {type Ctx, translatorFor} from '#web'
import {buildRuleReport, type RuleReportRow} from './rule-report.ts'
import {
  breachStates,
  buildRemovedBreachRow,
  buildStatementLine,
  type ResultTally,
  type StatementFigures,
  type StatementLine,
  type StatementRemedies,
  splitTalliesByYear,
  statementColumns,
  sumByRuleGroup,
  sumStatementTotals,
} from './statement.ts'

const counts = [...statementColumns, 'rules', 'unsure'] as const
const texts = ['owner', 'remedy', 'doubt', 'enforced'] as const

/** The content of a statement's workbook. `status` says whether the figures are signed, a draft or an extract. */
type Workbook = {name: string; status: string; figures: StatementFigures; remedies: StatementRemedies}

export async function sendStatementWorkbook(ctx: Ctx, deps: Deps, {name, status, figures, remedies}: Workbook) {
  const {lang} = ctx.state
  const t = translatorFor(ctx)
  const {year, asOf} = figures
  const report = buildRuleReport(figures, remedies, lang)
  const tallies = splitTalliesByYear(figures)
  const {total, olderOpen, olderPast} = sumStatementTotals(figures, t)
  const unitName = ({unit, isPersonal}: ResultTally) =>
    unit ?? t(isPersonal ? 'statement.personal' : 'statement.noUnit')
  const byUnit = (among: ResultTally[]) =>
    [...Map.groupBy(among, unitName)]
      .map(([unit, own]) => buildStatementLine(figures, unit, own))
      .sort((one, other) => one.name.localeCompare(other.name, lang))
  const byCertainty = figures.rules.toSorted(
    (one, other) => ruleCertainties.indexOf(one.certainty) - ruleCertainties.indexOf(other.certainty),
  )
  const groups: Record<string, StatementLine[]> = {
    authority: sumByRuleGroup(figures, ({authority}) => t(`compliance.authority.${authority}`)),
    unit: byUnit(tallies.ofYear),
    certainty: sumByRuleGroup({...figures, rules: byCertainty}, ({certainty}) => t(`rules.certainty.${certainty}`)),
    rule: [...report.judged, ...report.enforced],
    olderRule: report.older,
    olderUnit: byUnit(tallies.olderOpen),
  }
  const rowOf = (group: string, line: StatementLine & Partial<RuleReportRow>) => [
    group,
    line.name,
    ...counts.map((column) => line[column]),
    {date: asOf},
    ...breachStates.map((column) => line[column]),
    ...texts.map((column) => line[column] ?? ''),
  ]
  await sendSpreadsheetExport(ctx, deps, {
    name,
    sheet: String(year),
    headings: [
      ...['group', 'name', ...counts, 'asOf'].map((column) => t(`statement.column.${column}`)),
      ...[...breachStates, ...texts].map((column) => t(`statement.ruleColumn.${column}`)),
    ],
    widths: [22, 64, ...[...counts, 'asOf', ...breachStates].map(() => 16), ...texts.map(() => 48)],
    wrap: true,
    rows: [
      rowOf(total.name, total),
      ...Object.entries(groups).flatMap(([group, lines]) =>
        lines.map((line) => rowOf(t(`statement.by.${group}`), line)),
      ),
      ...[olderOpen, olderPast].map((line) => rowOf(line.name, line)),
      ...[
        status,
        t('statement.totalNote'),
        ...(figures.removals.length > 0 ? [t('statement.removedNote')] : []),
        ...figures.scope[lang],
      ].map((note) => [t('statement.note'), note]),
      ...figures.removals.map((removal) => [
        t('statement.removed'),
        t('statement.removedLine', buildRemovedBreachRow(removal, lang)),
      ]),
    ],
    count: null,
    eventOf: () => ({
      type: 'compliance.results.exported',
      subject: 'Check',
      subjectId: 'all',
      after: {fiscalYear: year},
    }),
  })
}
