// Arranges a statement's figures by rule, proposes its conclusion, and compares two sets of figures.
import {type Translate, translator} from '#core'
import {isUnsure} from '#core/rules'
import type {Lang} from '#thai'
import {
  breachStates,
  type Counts,
  columns,
  countTallies,
  type Figures,
  failureColumns,
  isFailure,
  type Line,
  lineOf,
  type Remedies,
  type StatedRule,
  splitByYear,
  type Tally,
} from './statement.ts'

const maxNamedUnits = 5

const failuresOf = (tallies: readonly Tally[], ruleId: string) =>
  tallies.filter((tally) => tally.ruleId === ruleId && (tally.isOlder ? tally.status === 'open' : isFailure(tally)))

/**
 * Suggests the remedy for a rule's failures. The rule's own remedy asks for the missing act, so once no failure is
 * open, preventing a recurrence is suggested instead.
 */
export function proposeRemedy(tallies: readonly Tally[], {id, remedy}: StatedRule, lang: Lang): string {
  const failed = failuresOf(tallies, id)
  const isOver = failed.length > 0 && failed.every(({status}) => status !== 'open')
  return isOver ? translator(lang)('statement.preventRecurrence') : remedy[lang]
}

/** Proposes as owner the role that keeps the records, and the units that failed unless a unit could identify a person. */
export function proposeOwner(tallies: readonly Tally[], {id, keepers}: StatedRule, lang: Lang): string {
  const t = translator(lang)
  const failed = failuresOf(tallies, id).filter(({isPersonal}) => !isPersonal)
  const units = [...new Set(failed.flatMap(({unit}) => unit ?? []))].sort()
  const roles = keepers.map((role) => t(`role.${role}`)).join(', ')
  if (units.length === 0) return roles
  return `${roles} (${units.length > maxNamedUnits ? t('statement.unitCount', {count: units.length}) : units.join(', ')})`
}

export type RuleReport = ReturnType<typeof reportByRule>
export type RuleLine = RuleReport['judged'][number]

/** The parts of a report that list failures, in the order in which they are shown. */
export const failureParts = ['law', 'practice', 'older'] as const

/**
 * Builds the tables of a statement, with one line for each rule. A breach of a rule that Mukda enforces is listed under
 * `law` or `practice` like any other.
 */
export function reportByRule(figures: Figures, remedies: Remedies, lang: Lang) {
  const t = translator(lang)
  const {ofYear, olderOpen} = splitByYear(figures)
  function linesOf(tallies: Tally[], withEmpty = false) {
    const byRule = Map.groupBy(tallies, ({ruleId}) => ruleId)
    return figures.rules
      .filter(({id, isAlwaysListed}) => byRule.has(id) || (withEmpty && isAlwaysListed))
      .map((rule) => ({
        id: rule.id,
        ...lineOf(figures, rule.title[lang], byRule.get(rule.id) ?? []),
        authority: t(`compliance.authority.${rule.authority}`),
        breachTitle: rule.breachTitle[lang],
        doubt: isUnsure(rule.certainty) ? t(`rules.certainty.${rule.certainty}`) : null,
        enforced: rule.enforced?.[lang] ?? null,
        owner: remedies[rule.id]?.owner ?? proposeOwner(tallies, rule, lang),
        remedy: remedies[rule.id]?.remedy ?? proposeRemedy(tallies, rule, lang),
      }))
  }
  const all = linesOf(ofYear, true)
  const failed = ofYear.filter(isFailure)
  return {
    law: linesOf(failed.filter(({isPractice}) => !isPractice)),
    practice: linesOf(failed.filter(({isPractice}) => isPractice)),
    older: linesOf(olderOpen),
    judged: all.filter(({enforced}) => enforced === null),
    enforced: all.filter(({enforced}) => enforced !== null),
  }
}

/** Formats the non-zero counts among the given columns, each with its label. */
export const listCounts = (line: Counts, among: readonly (keyof Counts)[], t: Translate): string =>
  among
    .filter((column) => line[column] > 0)
    .map((column) => t('statement.namedCount', {name: t(`statement.ruleColumn.${column}`), count: line[column]}))
    .join(t === translator('th') ? ' ' : ', ')

/** The sentences with figures that always follow the conclusion, whatever staff have written there. */
export function summarise(figures: Figures, lang: Lang): string[] {
  const t = translator(lang)
  const {ofYear, olderOpen, olderPast} = splitByYear(figures)
  const failures = (isPractice: boolean) =>
    lineOf(
      figures,
      '',
      ofYear.filter((tally) => isFailure(tally) && tally.isPractice === isPractice),
    )
  const valuesOf = (line: Line) => ({...line, states: listCounts(line, failureColumns, t)})
  const law = failures(false)
  const practice = failures(true)
  const {undecided} = countTallies(ofYear)
  const older = {open: countTallies(olderOpen).checked, past: countTallies(olderPast).checked}
  return [
    law.checked > 0 ? t('statement.summary.law', valuesOf(law)) : t('statement.summary.noLaw'),
    ...(law.unsure > 0 ? [t('statement.summary.unsure', {count: law.unsure})] : []),
    ...(practice.checked > 0 ? [t('statement.summary.practice', valuesOf(practice))] : []),
    ...(undecided > 0 ? [t('statement.summary.undecided', {count: undecided})] : []),
    ...(older.open + older.past > 0 ? [t('statement.older', older)] : []),
  ]
}

/** Proposes the conclusion in Thai. It has no figures, so that an edited copy does not contradict later counts. */
export function proposeConclusion(figures: Figures): string {
  const t = translator('th')
  const {ofYear, olderOpen} = splitByYear(figures)
  const failed = [...ofYear.filter(isFailure), ...olderOpen]
  const sentences: string[] = []
  if (failed.some(({isPractice}) => !isPractice)) sentences.push(t('statement.conclusion.breached'))
  else if (failed.length > 0) sentences.push(t('statement.conclusion.missed'))
  else if (ofYear.some(({status}) => status === 'met')) sentences.push(t('statement.conclusion.met'))
  else return t('statement.conclusion.unknown')
  if (failed.some(({status}) => status === 'open')) sentences.push(t('statement.conclusion.open'))
  if (ofYear.some(({status}) => status === 'undecided')) sentences.push(t('statement.conclusion.undecided'))
  return sentences.join(' ')
}

const comparedColumns = [...columns, ...breachStates, 'olderOpen', 'olderPast'] as const

function countsOfRule(figures: Figures, id: string) {
  const own = splitByYear({...figures, tallies: figures.tallies.filter(({ruleId}) => ruleId === id)})
  return {
    ...countTallies(own.ofYear),
    olderOpen: countTallies(own.olderOpen).checked,
    olderPast: countTallies(own.olderPast).checked,
  }
}

/** Lists the rules whose counts today are not the frozen ones. A renamed rule or unit is no difference. */
export function compareFigures(frozen: Figures, current: Figures, lang: Lang) {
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
