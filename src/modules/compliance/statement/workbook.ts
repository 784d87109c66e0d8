// The workbook of a statement or an extract. Other software reads it, so new columns must be added after the existing
// ones.
import type {Deps} from '#core'
import {certainties} from '#core/rules'
import {sendSheet} from '#services/lists'
import {type Ctx, translatorFor} from '#web'
import {type RuleLine, reportByRule} from './rule-report.ts'
import {
  breachStates,
  columns,
  type Figures,
  type Line,
  lineOf,
  linesByRules,
  type Remedies,
  removalLine,
  splitByYear,
  type Tally,
  totalsOf,
} from './statement.ts'

const counts = [...columns, 'rules', 'unsure'] as const
const texts = ['owner', 'remedy', 'doubt', 'enforced'] as const

/** The content of a statement's workbook. `status` says whether the figures are signed, a draft or an extract. */
type Workbook = {name: string; status: string; figures: Figures; remedies: Remedies}

export async function sendStatementWorkbook(ctx: Ctx, deps: Deps, {name, status, figures, remedies}: Workbook) {
  const {lang} = ctx.state
  const t = translatorFor(ctx)
  const {year, asOf} = figures
  const report = reportByRule(figures, remedies, lang)
  const tallies = splitByYear(figures)
  const {total, olderOpen, olderPast} = totalsOf(figures, t)
  const unitName = ({unit, isPersonal}: Tally) => unit ?? t(isPersonal ? 'statement.personal' : 'statement.noUnit')
  const byUnit = (among: Tally[]) =>
    [...Map.groupBy(among, unitName)]
      .map(([unit, own]) => lineOf(figures, unit, own))
      .sort((one, other) => one.name.localeCompare(other.name, lang))
  const byCertainty = figures.rules.toSorted(
    (one, other) => certainties.indexOf(one.certainty) - certainties.indexOf(other.certainty),
  )
  const groups: Record<string, Line[]> = {
    authority: linesByRules(figures, ({authority}) => t(`compliance.authority.${authority}`)),
    unit: byUnit(tallies.ofYear),
    certainty: linesByRules({...figures, rules: byCertainty}, ({certainty}) => t(`rules.certainty.${certainty}`)),
    rule: [...report.judged, ...report.enforced],
    olderRule: report.older,
    olderUnit: byUnit(tallies.olderOpen),
  }
  const rowOf = (group: string, line: Line & Partial<RuleLine>) => [
    group,
    line.name,
    ...counts.map((column) => line[column]),
    {date: asOf},
    ...breachStates.map((column) => line[column]),
    ...texts.map((column) => line[column] ?? ''),
  ]
  await sendSheet(ctx, deps, {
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
        t('statement.removedLine', removalLine(removal, lang)),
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
