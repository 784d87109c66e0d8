// Formats a rule's result as a readable sentence, with its dates and numbers filled in.

import {translator} from '#core'
import {type Day, daysBetween, formatDay, formatInstant, isDay, isInstant, type Lang} from '#thai'
import {listUnmentionedLateCompletions} from './breach-state.ts'
import type {RuleComparison} from './condition.ts'
import type {Evaluation, EvaluationReason} from './evaluation.ts'
import type {ExpectedComparison, Rule, RuleBreachSentence} from './rule.ts'
import {type Fact, findFactDeclaration, type RecordedFactValue} from './subject.ts'

/** Matches a `{{name}}` placeholder in a sentence template. */
export const sentencePlaceholderPattern = /\{\{\s*([^}]*?)\s*\}\}/g

/** Matches '1 days' and the like. A rule file has one English sentence for all counts, so it uses the plural. */
const pluralAfterOne =
  /((?<![\d.,])\b1 (?:[a-z]+ )?(?:day|month|year|hour|time|member|expert|committee|standard|meeting|evaluation|vote))s\b/g

/**
 * Formats a result with the rule's sentence for its outcome. A placeholder is a fact, `expected.<fact>` (the value it
 * was compared with), `late.<fact>` (the days late), a parameter, `dueOn` or `nextOn`. An undecided result lists what
 * is not recorded. The date of a late act is appended if the sentence does not state it.
 */
export function formatResultSentence(rule: Rule, evaluation: Evaluation, lang: Lang): string {
  if (evaluation.outcome === 'undecided') return undecidedSentence(rule, evaluation, lang)
  if (evaluation.missing.doneBeforeRecords === 'yes') return describeTimeBeforeRecords(evaluation, lang).join(' ')
  if (evaluation.version === null) return translator(lang)('rules.sentence.noVersion')
  const template = selectRuleSentence(rule.sentences[evaluation.outcome] ?? rule.title, evaluation)[lang]
  const factNamed = (name: string) => findFactDeclaration(rule.subject, name.replace(/^expected\./, ''))
  const sentence = template.replace(sentencePlaceholderPattern, (_, name: string) =>
    formatFactValue(resolvePlaceholder(name, evaluation), lang, factNamed(name)),
  )
  const stated = [...template.matchAll(sentencePlaceholderPattern)].map(([, name = '']) =>
    resolvePlaceholder(name, evaluation),
  )
  const lateDates = listUnmentionedLateCompletions(rule, evaluation, stated).map(({fact, actual}) => {
    const label = (factNamed(fact)?.label[lang] ?? fact).replace(/^./, (initial) => initial.toUpperCase())
    return translator(lang)('rules.sentence.actDate', {label, day: formatFactValue(actual, lang)})
  })
  return [sentence.replace(pluralAfterOne, '$1'), ...lateDates].join(' ')
}

/**
 * Returns the deadline that is quoted in the message for a rule result. This can differ from the result's `dueOn` when
 * a duty has several stages: `dueOn` is the deadline of the latest stage reached, but the message may report that an
 * earlier stage was late.
 */
export function findDeadlineQuotedInMessage(rule: Rule, evaluation: Evaluation): Day | null {
  const {outcome, dueOn, version, reasons} = evaluation
  const hasSteps = rule.versions.some((each) => each.from === version && each.dueOn.length > 1)
  if (outcome !== 'breached' || dueOn === null || !hasSteps) return dueOn
  const names = [
    ...selectRuleSentence(rule.sentences.breached, evaluation).th.matchAll(sentencePlaceholderPattern),
  ].map(([, name]) => name)
  const limit = reasons.find(
    ({fact, operator, holds}) => operator === 'onOrBefore' && holds === false && names.includes(`expected.${fact}`),
  )?.expected
  return typeof limit === 'string' && isDay(limit) ? limit : dueOn
}

/** Returns the first special-case sentence (`instead`) that matches the result, or else the default sentence. */
export const selectRuleSentence = (
  sentence: RuleBreachSentence,
  {reasons}: Pick<Evaluation, 'reasons'>,
): Omit<RuleBreachSentence, 'instead'> =>
  sentence.instead?.find(({when}) => when.every((one) => hasExpectedResult(one, reasons))) ?? sentence

const hasExpectedResult = (wanted: ExpectedComparison, reasons: readonly EvaluationReason[]): boolean =>
  reasons.find((reason) => isSameComparison(wanted, reason))?.holds === wanted.holds

/** Whether two comparisons have the same fact and operator. */
export const isSameComparison = (
  left: Pick<RuleComparison, 'fact' | 'operator'>,
  right: Pick<RuleComparison, 'fact' | 'operator'>,
): boolean => left.fact === right.fact && left.operator === right.operator

function undecidedSentence(rule: Rule, {missing}: Evaluation, lang: Lang): string {
  const t = translator(lang)
  const facts = missing.facts.map((name) => {
    const fact = rule.subject.facts[name]
    return (fact?.question ?? fact?.label)?.[lang] ?? name
  })
  const years = missing.holidayYears.map((year) => String(lang === 'th' ? year + 543 : year))
  const parts = [
    ...(facts.length > 0 ? [t('rules.sentence.missingFacts', {facts: facts.join(', ')})] : []),
    ...(years.length > 0 ? [t('rules.sentence.missingHolidays', {years: years.join(', ')})] : []),
    ...describeTimeBeforeRecords({missing}, lang),
  ]
  return [t('rules.sentence.undecided'), ...parts].join(' ')
}

const beforeRecordsKeys = {
  yes: 'rules.sentence.doneBeforeRecords',
  no: 'rules.sentence.beforeRecords',
  unknown: 'rules.sentence.unknownBeforeRecords',
}

function describeTimeBeforeRecords({missing}: Pick<Evaluation, 'missing'>, lang: Lang): string[] {
  if (!missing.recordsBeginOn) return []
  const day = formatDay(missing.recordsBeginOn, lang, 'long')
  return [translator(lang)(beforeRecordsKeys[missing.doneBeforeRecords ?? 'no'], {day})]
}

function resolvePlaceholder(name: string, evaluation: Evaluation): RecordedFactValue {
  // `dueOn` and `nextOn` normally mean the dates that the rule calculated. If it calculated none, keep looking, because
  // some record types have a value of their own with that name.
  if ((name === 'dueOn' || name === 'nextOn') && evaluation[name] !== null) return evaluation[name]
  // If a compared value of the record and a rule parameter have the same name, the placeholder gets the record's value.
  // A sentence can still refer to the parameter as `expected.<fact>`.
  const compared = evaluation.reasons.find(({fact}) => fact === name)
  if (compared) return compared.actual ?? null
  const parameter = evaluation.parameters[name]
  if (parameter !== undefined) return parameter
  const [, kind, fact] = /^(expected|late)\.(.*)$/.exec(name) ?? []
  if (kind === 'late') return daysLate(fact!, evaluation.reasons)
  return evaluation.reasons.find((reason) => reason.fact === fact && reason.operator !== 'known')?.expected ?? null
}

function daysLate(fact: string, reasons: readonly EvaluationReason[]): number | null {
  const reason = reasons.find((each) => isSameComparison({fact, operator: 'onOrBefore'}, each))
  if (typeof reason?.expected !== 'string' || typeof reason.actual !== 'string') return null
  return daysBetween(reason.expected, reason.actual)
}

/**
 * Formats a fact's value for display: dates in full, booleans as yes or no, numbers with separators, and codes by their
 * labels.
 */
export function formatFactValue(value: RecordedFactValue, lang: Lang, fact?: Fact): string {
  const t = translator(lang)
  if (value === null) return t('rules.sentence.none')
  if (typeof value === 'boolean') return t(value ? 'rules.sentence.yes' : 'rules.sentence.no')
  if (typeof value === 'number') return value.toLocaleString('en', {maximumFractionDigits: 20})
  if (typeof value !== 'string') return value.map((each) => formatFactValue(each, lang, fact)).join(', ')
  if (isDay(value)) return formatDay(value, lang, 'long')
  if (isInstant(value)) return formatInstant(value, lang)
  const key = fact?.valueKeys?.[value]
  return key ? t(key) : value
}
