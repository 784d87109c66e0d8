// Arranges a statement's figures by rule, proposes its conclusion, and compares two sets of figures.
import {type Translate, translator} from '#core'
import {isLegalBasisUnconfirmed} from '#core/rules'
import type {Lang} from '#thai'
import {
  breachAndExceptionColumns,
  breachStates,
  buildStatementLine,
  isBreachTally,
  type ResultTally,
  type StatementCounts,
  type StatementFigures,
  type StatementLine,
  type StatementRemedies,
  type StatementRule,
  splitTalliesByYear,
  statementColumns,
  sumResultsByStatementColumn,
} from './statement.ts'

const maxNamedUnits = 5

const failuresOf = (tallies: readonly ResultTally[], ruleId: string) =>
  tallies.filter((tally) => tally.ruleId === ruleId && (tally.isOlder ? tally.status === 'open' : isBreachTally(tally)))

/**
 * Suggests the corrective action for a rule's failures. The rule's standard remedy is to do what is still missing. If
 * no failure can be fixed any more, the suggestion is to prevent a recurrence instead.
 */
export function suggestCorrectiveAction(
  tallies: readonly ResultTally[],
  {id, remedy}: StatementRule,
  lang: Lang,
): string {
  const failed = failuresOf(tallies, id)
  const isOver = failed.length > 0 && failed.every(({status}) => status !== 'open')
  return isOver ? translator(lang)('statement.preventRecurrence') : remedy[lang]
}

/**
 * Suggests who should carry out the corrective action for a rule: the role responsible for the records, and the units
 * with failures. Units are not named for records about individuals, because a small unit could identify the person.
 */
export function suggestCorrectiveActionOwner(
  tallies: readonly ResultTally[],
  {id, keepers}: StatementRule,
  lang: Lang,
): string {
  const t = translator(lang)
  const failed = failuresOf(tallies, id).filter(({isPersonal}) => !isPersonal)
  const units = [...new Set(failed.flatMap(({unit}) => unit ?? []))].sort()
  const roles = keepers.map((role) => t(`role.${role}`)).join(', ')
  if (units.length === 0) return roles
  return `${roles} (${units.length > maxNamedUnits ? t('statement.unitCount', {count: units.length}) : units.join(', ')})`
}

export type RuleReport = ReturnType<typeof buildRuleReport>
export type RuleReportRow = RuleReport['judged'][number]

/** The parts of a report that list failures, in the order in which they are shown. */
export const failureReportSections = ['law', 'practice', 'older'] as const

/**
 * Builds the tables of a compliance statement, with one row per rule. Breaches are listed under `law` or `practice`.
 * Rules that Mukda itself enforces get no separate section for their breaches.
 */
export function buildRuleReport(figures: StatementFigures, remedies: StatementRemedies, lang: Lang) {
  const t = translator(lang)
  const {ofYear, olderOpen} = splitTalliesByYear(figures)
  function linesOf(tallies: ResultTally[], withEmpty = false) {
    const byRule = Map.groupBy(tallies, ({ruleId}) => ruleId)
    return figures.rules
      .filter(({id, isAlwaysListed}) => byRule.has(id) || (withEmpty && isAlwaysListed))
      .map((rule) => ({
        id: rule.id,
        ...buildStatementLine(figures, rule.title[lang], byRule.get(rule.id) ?? []),
        authority: t(`compliance.authority.${rule.authority}`),
        breachTitle: rule.breachTitle[lang],
        doubt: isLegalBasisUnconfirmed(rule.certainty) ? t(`rules.certainty.${rule.certainty}`) : null,
        enforced: rule.enforced?.[lang] ?? null,
        owner: remedies[rule.id]?.owner ?? suggestCorrectiveActionOwner(tallies, rule, lang),
        remedy: remedies[rule.id]?.remedy ?? suggestCorrectiveAction(tallies, rule, lang),
      }))
  }
  const all = linesOf(ofYear, true)
  const failed = ofYear.filter(isBreachTally)
  return {
    law: linesOf(failed.filter(({isPractice}) => !isPractice)),
    practice: linesOf(failed.filter(({isPractice}) => isPractice)),
    older: linesOf(olderOpen),
    judged: all.filter(({enforced}) => enforced === null),
    enforced: all.filter(({enforced}) => enforced !== null),
  }
}

/** Formats the non-zero counts among the given columns, each with its label. */
export const formatNonZeroCounts = (
  line: StatementCounts,
  among: readonly (keyof StatementCounts)[],
  t: Translate,
): string =>
  among
    .filter((column) => line[column] > 0)
    .map((column) => t('statement.namedCount', {name: t(`statement.ruleColumn.${column}`), count: line[column]}))
    .join(t === translator('th') ? ' ' : ', ')

/**
 * Builds the sentences that summarise a compliance statement's figures, such as the number of breaches. They are always
 * printed after the conclusion that staff write.
 */
export function summariseStatementFigures(figures: StatementFigures, lang: Lang): string[] {
  const t = translator(lang)
  const {ofYear, olderOpen, olderPast} = splitTalliesByYear(figures)
  const failures = (isPractice: boolean) =>
    buildStatementLine(
      figures,
      '',
      ofYear.filter((tally) => isBreachTally(tally) && tally.isPractice === isPractice),
    )
  const valuesOf = (line: StatementLine) => ({...line, states: formatNonZeroCounts(line, breachAndExceptionColumns, t)})
  const law = failures(false)
  const practice = failures(true)
  const {undecided} = sumResultsByStatementColumn(ofYear)
  const older = {
    open: sumResultsByStatementColumn(olderOpen).checked,
    past: sumResultsByStatementColumn(olderPast).checked,
  }
  return [
    law.checked > 0 ? t('statement.summary.law', valuesOf(law)) : t('statement.summary.noLaw'),
    ...(law.unsure > 0 ? [t('statement.summary.unsure', {count: law.unsure})] : []),
    ...(practice.checked > 0 ? [t('statement.summary.practice', valuesOf(practice))] : []),
    ...(undecided > 0 ? [t('statement.summary.undecided', {count: undecided})] : []),
    ...(older.open + older.past > 0 ? [t('statement.older', older)] : []),
  ]
}

/**
 * Drafts the compliance statement's conclusion in Thai. It contains no numbers, because a copy that staff have edited
 * would not be updated when the counts change.
 */
export function proposeConclusion(figures: StatementFigures): string {
  const t = translator('th')
  const {ofYear, olderOpen} = splitTalliesByYear(figures)
  const failed = [...ofYear.filter(isBreachTally), ...olderOpen]
  const sentences: string[] = []
  if (failed.some(({isPractice}) => !isPractice)) sentences.push(t('statement.conclusion.breached'))
  else if (failed.length > 0) sentences.push(t('statement.conclusion.missed'))
  else if (ofYear.some(({status}) => status === 'met')) sentences.push(t('statement.conclusion.met'))
  else return t('statement.conclusion.unknown')
  if (failed.some(({status}) => status === 'open')) sentences.push(t('statement.conclusion.open'))
  if (ofYear.some(({status}) => status === 'undecided')) sentences.push(t('statement.conclusion.undecided'))
  return sentences.join(' ')
}

const comparedColumns = [...statementColumns, ...breachStates, 'olderOpen', 'olderPast'] as const

function countsOfRule(figures: StatementFigures, id: string) {
  const own = splitTalliesByYear({...figures, tallies: figures.tallies.filter(({ruleId}) => ruleId === id)})
  return {
    ...sumResultsByStatementColumn(own.ofYear),
    olderOpen: sumResultsByStatementColumn(own.olderOpen).checked,
    olderPast: sumResultsByStatementColumn(own.olderPast).checked,
  }
}

/**
 * Lists the rules whose result counts today differ from the counts saved in a compliance statement. Renaming a rule or
 * unit does not count as a difference.
 */
export function listRulesWithChangedCounts(frozen: StatementFigures, current: StatementFigures, lang: Lang) {
  const t = translator(lang)
  const rules = new Map([...current.rules, ...frozen.rules].map((rule) => [rule.id, rule]))
  return [...rules.values()].flatMap(({id, title}) => {
    const was = countsOfRule(frozen, id)
    const now = countsOfRule(current, id)
    const changes = comparedColumns
      .filter((column) => was[column] !== now[column])
      .map((column) =>
        t('statement.changed', {name: t(`statement.column.${column}`), was: was[column], now: now[column]}),
      )
    if (changes.length === 0) return []
    return {text: `${title[lang]}: ${changes.join(', ')}`, hasMoreBreaches: now.breached > was.breached}
  })
}
