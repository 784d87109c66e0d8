import {type Translate, translator} from '#core'
import {
  type EvaluationReason,
  type Fact,
  type FactReference,
  findFactDeclaration,
  formatFactValue,
  isFactReference,
  isParameterReference,
  type Operand,
  type RecordedFactValue,
  type Rule,
  type RuleCondition,
  type RuleFunctionArgument,
  type RuleParameters,
  type RuleTestCase,
  type RuleVersion,
  sentencePlaceholderPattern,
} from '#core/rules'
import type {Lang} from '#thai'

/** The context for describing a rule's conditions: the rule, the parameter values to show, and the language. */
export type RuleTextContext = {rule: Rule; parameters: RuleParameters; lang: Lang}

/** The view model of a condition: either a sentence, or a lead-in ("all of", "any of") with nested conditions. */
export type ConditionText = {text: string | null; lead: string | null; of: ConditionText[]}

export function describeCondition(condition: RuleCondition, wording: RuleTextContext): ConditionText {
  const t = translator(wording.lang)
  if ('all' in condition || 'any' in condition) {
    const [kind, of] = 'all' in condition ? (['all', condition.all] as const) : (['any', condition.any] as const)
    const [only] = of
    if (only && of.length === 1) return describeCondition(only, wording)
    return {text: null, lead: t(`compliance.condition.${kind}`), of: of.map((each) => describeCondition(each, wording))}
  }
  const {fact, params, operator, value} = condition
  const subject = describeFactReference(params ? {fact, params} : {fact}, wording)
  const demanded = describeOperand(value, wording, findFactDeclaration(wording.rule.subject, fact))
  return {text: `${subject} ${describeDemand(operator, demanded, value, t)}`, lead: null, of: []}
}

/** A condition on one line, joined by 'and' and 'or'. */
function formatConditionInline(condition: RuleCondition, wording: RuleTextContext, isInner = false): string {
  if (!('all' in condition || 'any' in condition)) return describeCondition(condition, wording).text ?? ''
  const parts = 'all' in condition ? condition.all : condition.any
  const joint = translator(wording.lang)(`compliance.condition.${'all' in condition ? 'and' : 'or'}`)
  const text = parts.map((part) => formatConditionInline(part, wording, isInner || parts.length > 1)).join(` ${joint} `)
  return isInner && parts.length > 1 ? `(${text})` : text
}

/** Describes in one sentence whom a rule version applies to and what it requires. */
export const describeRuleVersion = ({applies, requires}: RuleVersion, wording: RuleTextContext): string =>
  translator(wording.lang)(`compliance.condition.${applies ? 'where' : 'always'}`, {
    applies: applies ? formatConditionInline(applies, wording) : '',
    requires: formatConditionInline(requires, wording),
  })

/** Returns the rule's summary with the parameter values filled in, or a generated description if it has no summary. */
export const formatRuleSummary = (version: RuleVersion, wording: RuleTextContext): string =>
  wording.rule.summary?.[wording.lang].replace(sentencePlaceholderPattern, (_, name) =>
    describeParameter(name, wording),
  ) ?? describeRuleVersion(version, wording)

/**
 * Describes what a comparison required of a fact: its operator and expected value.
 * @param source describes where the expected value comes from, and stands in for a value that is missing
 */
export function describeExpectedValue(
  {operator, expected}: EvaluationReason,
  fact: Fact | undefined,
  lang: Lang,
  source: string | null,
): string {
  const t = translator(lang)
  if (expected !== null) return describeDemand(operator, formatFactValue(expected, lang, fact), expected, t)
  const missing = source ? t('compliance.condition.missingOf', {source}) : t('compliance.condition.missing')
  return describeDemand(operator, missing, expected, t)
}

/**
 * Operators that are described by their label alone when a rule expects `true`. For example, the text says that a date
 * is known, without adding 'yes'.
 */
const unaryOperators = new Set(['known', 'validNationalId'])

function describeDemand(operator: string, expected: string, value: Operand | RecordedFactValue, t: Translate): string {
  if (value === true && unaryOperators.has(operator)) return t(`rules.operator.${operator}`)
  if (value === false && operator === 'known') return t('compliance.condition.notKnown')
  if (typeof value === 'boolean') return t('compliance.condition.answer', {answer: expected})
  return `${t(`rules.operator.${operator}`)} ${expected}`
}

function describeOperand(operand: Operand, wording: RuleTextContext, fact: Fact | undefined): string {
  if (isFactReference(operand)) return describeFactReference(operand, wording)
  return isParameterReference(operand)
    ? describeParameter(operand.parameter, wording)
    : formatFactValue(operand, wording.lang, fact)
}

/**
 * Returns a readable label for a value that a rule checks. For a computed value, such as the day before some date, the
 * label describes the calculation.
 */
export function describeFactReference({fact, params}: FactReference, wording: RuleTextContext): string {
  const declared = findFactDeclaration(wording.rule.subject, fact)
  if (declared) return declared.label[wording.lang]
  const t = translator(wording.lang)
  if (fact === 'later') return describeLaterTerm(params ?? {}, wording)
  if (fact === 'dayBefore') return t('compliance.term.dayBefore', {day: describeArgument(params?.day ?? '', wording)})
  const textOf = (name: string) => describeArgument(params?.[name] ?? '', wording)
  const number = (name: string) => describeParameter(String(params?.[name]), wording)
  const own = wording.rule.versions[0]?.terms[fact]?.words?.[wording.lang]
  if (own)
    return own.replace(sentencePlaceholderPattern, (_, name) =>
      (String(params?.[name]) in wording.parameters ? number : textOf)(name),
    )
  if (fact === 'asked') return parameterLabel(String(params?.number), t)
  if (fact === 'countOf') return t('compliance.term.countOf', {of: textOf('of')})
  if (fact === 'shareOf')
    return t('compliance.term.shareOf', {parts: number('parts'), outOf: number('outOf'), of: textOf('of')})
  const parts = Object.entries(params ?? {}).map(([, argument]) => describeArgument(argument, wording))
  return t(fact === 'sum' ? 'compliance.term.sum' : 'compliance.term.computed', {from: parts.join(', ')})
}

const durationUnits = ['days', 'workingDays', 'months', 'years'] as const

function describeLaterTerm(params: Readonly<Record<string, RuleFunctionArgument>>, wording: RuleTextContext): string {
  const t = translator(wording.lang)
  const unit = durationUnits.find((name) => name in params) ?? 'days'
  const count = Number(wording.parameters[String(params[unit])])
  return t('compliance.term.later', {
    than: describeArgument(params.than ?? '', wording),
    stretch: t(`compliance.term.${unit}`, {count}),
  })
}

function describeArgument(argument: RuleFunctionArgument, wording: RuleTextContext): string {
  if (Array.isArray(argument)) return argument.map((name) => describeFactReference({fact: name}, wording)).join(', ')
  if (typeof argument !== 'string') return describeFactReference(argument as FactReference, wording)
  if (argument in wording.parameters) {
    const t = translator(wording.lang)
    return t('compliance.term.named', {name: parameterLabel(argument, t), value: describeParameter(argument, wording)})
  }
  return describeFactReference({fact: argument}, wording)
}

const describeParameter = (name: string, {parameters, lang}: RuleTextContext): string =>
  formatFactValue(parameters[name] ?? null, lang)

export const isApproverParameter = (name: string): boolean => name.endsWith('Approver')

/** Formats a parameter's value. An approver is stored as a number, and shown as its office. */
export const formatParameterValue = (name: string, value: RecordedFactValue, lang: Lang): string =>
  isApproverParameter(name) && typeof value === 'number'
    ? translator(lang)(`compliance.approver.${value}`)
    : formatFactValue(value, lang)

/** Returns the translated label of a rule parameter. */
export const parameterLabel = (name: string, t: Translate): string => t(`compliance.parameter.${name}`)

export const formatRuleCaseFacts = ({subject}: Rule, {facts}: RuleTestCase, lang: Lang): string =>
  Object.entries(facts)
    .flatMap(([name, value]) => {
      const fact = findFactDeclaration(subject, name)
      return fact && !fact.confidential
        ? `${fact.label[lang]}: ${formatFactValue(value as RecordedFactValue, lang, fact)}`
        : []
    })
    .join(' · ')

/** Labels the test case at the index `at`. A Thai name is replaced by the case's number on an English page. */
export const labelRuleCase = (name: string, at: number, {lang, t}: {lang: Lang; t: Translate}): string =>
  lang === 'en' && /\p{Script=Thai}/u.test(name) ? t('compliance.rule.caseNumber', {number: at + 1}) : name
