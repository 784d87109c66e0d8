// Defines the data in the office's yearly compliance statement, and calculates the totals for its page, printed
// document and workbook.
import {type Role, type Translate, translator} from '#core'
import {isLegalBasisUnconfirmed, type LegalBasisCertainty} from '#core/rules'
import {type AssertSchemaAccepts, createImmutableJsonReader} from '#lib'
import type {Day, Lang} from '#thai'
import type {RemovalCause} from '../removal/removal.ts'
import type {ComplianceYear} from '../year.ts'
import {ruleResultTallySchema, statementFiguresSchema} from './statement-figures.schema.ts'

type InBothLanguages<T = string> = Record<Lang, T>

export const buildThaiAndEnglishText = <T>(write: (t: Translate, lang: Lang) => T): InBothLanguages<T> => ({
  th: write(translator('th'), 'th'),
  en: write(translator('en'), 'en'),
})

/**
 * The details of a rule that a compliance statement prints. They are saved together with the statement's figures,
 * because the rule may change later.
 */
export type StatementRule = {
  id: string
  authority: string
  certainty: LegalBasisCertainty
  title: InBothLanguages
  breachTitle: InBothLanguages
  remedy: InBothLanguages
  enforced: InBothLanguages | null
  keepers: Role[]
  /** If true, the compliance statement lists this rule even in a year in which it has no results. */
  isAlwaysListed: boolean
}

/**
 * The statuses of a breach in a compliance statement. `late`: the duty was performed after its deadline. `open`: the
 * breach can still be fixed. `past`: the duty was performed incorrectly or can no longer be performed, or the breach
 * ended only after the year's end.
 */
export const breachStates = ['late', 'open', 'past'] as const

/**
 * One row of a grouped count of compliance results. Results are grouped by rule, status, unit and the four `is…` flags.
 */
export type ResultTally = {
  ruleId: string
  status: 'met' | 'due' | 'undecided' | (typeof breachStates)[number]
  /** Whether the failure concerns only a good practice or an office-defined value, and breaks no known law. */
  isPractice: boolean
  isExcepted: boolean
  /** Whether the counted breaches belong to a year before the one that the statement covers. */
  isOlder: boolean
  /** Whether the counted records are each about one person. Naming a small unit could then identify that person. */
  isPersonal: boolean
  unit: string | null
  count: number
}

export const parseStatementTallySnapshot = createImmutableJsonReader('frozen tally', ruleResultTallySchema)

export type StatementRemovedBreach = {
  title: InBothLanguages
  isPractice: boolean
  cause: RemovalCause
  removedOn: Day
  againSince: Day | null
}

/**
 * The figures of a compliance statement. `asOf` is the last date that they cover, and `countedOn` is the date on which
 * the records were read.
 */
export type StatementFigures = Omit<ComplianceYear, 'checkedAt'> & {
  countedOn: Day
  /** Set if a record's missed rounds of a repeating duty count once. Statements of earlier releases count each round. */
  countsRoundsOnce?: boolean
  rules: StatementRule[]
  tallies: ResultTally[]
  /**
   * Counts of the results that the user sees in the compliance lists, but that an extract of the statement omits. These
   * are warnings about drafts and results of disciplinary rules.
   */
  leftOut?: ResultTally[]
  removals: StatementRemovedBreach[]
  /** Sentences that say what the figures cover and what they leave out. */
  scope: InBothLanguages<string[]>
}

type ReadStatementFigures = (json: string) => AssertSchemaAccepts<typeof statementFiguresSchema, StatementFigures>
export const readStatementFigures = createImmutableJsonReader(
  'statement figures',
  statementFiguresSchema,
) as ReadStatementFigures

/**
 * For each rule ID, the responsible party and the corrective action that staff entered in the compliance statement.
 * They replace the ones that Mukda suggests.
 */
export type StatementRemedies = Record<string, {owner: string | null; remedy: string | null}>

/**
 * The count columns of the statement's workbook and totals. `checked` is the total, and each result is counted in exactly
 * one of the other columns.
 */
export const statementColumns = ['checked', 'met', 'due', 'breached', 'missed', 'excepted', 'undecided'] as const

/**
 * The count columns of the statement's tables that have one row per rule. These tables split breaches by their status,
 * whereas `statementColumns` splits them into breaches of law and of good practice.
 */
export const ruleTableCountColumns = ['checked', 'met', ...breachStates, 'excepted', 'due', 'undecided'] as const
export const breachAndExceptionColumns = [...breachStates, 'excepted'] as const

export type StatementCounts = Record<(typeof statementColumns | typeof ruleTableCountColumns)[number], number>

/**
 * One row of counts in a statement. `rules` is the number of rules with results, and `unsure` how many of those are not
 * confirmed from a legal text.
 */
export type StatementLine = StatementCounts & {name: string; rules: number; unsure: number}

export const isBreachTally = ({status}: Pick<ResultTally, 'status'>): boolean =>
  breachStates.some((state) => state === status)

export function sumResultsByStatementColumn(tallies: readonly ResultTally[]): StatementCounts {
  const counts = Object.fromEntries(
    [...statementColumns, ...breachStates].map((column) => [column, 0]),
  ) as StatementCounts
  for (const tally of tallies) {
    counts.checked += tally.count
    counts[tally.isExcepted ? 'excepted' : tally.status] += tally.count
    if (isBreachTally(tally) && !tally.isExcepted) counts[tally.isPractice ? 'missed' : 'breached'] += tally.count
  }
  return counts
}

export function buildStatementLine(
  {rules}: StatementFigures,
  name: string,
  tallies: readonly ResultTally[],
): StatementLine {
  const ruleIds = new Set(tallies.map(({ruleId}) => ruleId))
  const unsure = rules.filter(({id, certainty}) => ruleIds.has(id) && isLegalBasisUnconfirmed(certainty)).length
  return {name, ...sumResultsByStatementColumn(tallies), rules: ruleIds.size, unsure}
}

export const splitTalliesByYear = ({tallies}: StatementFigures) => ({
  ofYear: tallies.filter(({isOlder}) => !isOlder),
  olderOpen: tallies.filter(({isOlder, status}) => isOlder && status === 'open'),
  olderPast: tallies.filter(({isOlder, status}) => isOlder && status !== 'open'),
})

/**
 * Sums the results over all rules, for the statement's workbook. The printed statement omits `total`, because one large
 * salary or appraisal round would dominate it.
 */
export function sumStatementTotals(figures: StatementFigures, t: Translate) {
  const {ofYear, olderOpen, olderPast} = splitTalliesByYear(figures)
  return {
    total: buildStatementLine(figures, t('statement.total'), ofYear),
    olderOpen: buildStatementLine(figures, t('statement.olderOpen'), olderOpen),
    olderPast: buildStatementLine(figures, t('statement.olderPast'), olderPast),
  }
}

/** Sums the year's results for each group of rules that `nameOf` gives the same name. */
export function sumByRuleGroup(figures: StatementFigures, nameOf: (rule: StatementRule) => string): StatementLine[] {
  const byRule = Map.groupBy(splitTalliesByYear(figures).ofYear, ({ruleId}) => ruleId)
  return [...Map.groupBy(figures.rules, nameOf)]
    .map(([name, rules]) =>
      buildStatementLine(
        figures,
        name,
        rules.flatMap(({id}) => byRule.get(id) ?? []),
      ),
    )
    .filter(({checked}) => checked > 0)
}

/**
 * Builds the compliance statement's row for a breach that was found earlier but has since disappeared from the results.
 */
export function buildRemovedBreachRow(
  {title, isPractice, cause, removedOn, againSince}: StatementRemovedBreach,
  lang: Lang,
) {
  const t = translator(lang)
  return {
    rule: title[lang] + (isPractice ? ` · ${t('statement.column.missed')}` : ''),
    removedOn,
    countsAgain: Number(againSince !== null),
    cause: t(`statement.cause.${cause}`) + (againSince ? ` · ${t('statement.again', {day: againSince})}` : ''),
  }
}
