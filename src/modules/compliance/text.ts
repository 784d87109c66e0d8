import {type Translate, translator} from '#core'
import {
  type Argument,
  type Condition,
  type Fact,
  factOf,
  hole,
  inText,
  isParameter,
  isReference,
  type Known,
  type Operand,
  type Parameters,
  type Reason,
  type Reference,
  type Rule,
  type RuleCase,
  type Version,
} from '#core/rules'
import type {Lang} from '#thai'

/** The context for describing a rule's conditions: the rule, the parameter values to show, and the language. */
export type Wording = {rule: Rule; parameters: Parameters; lang: Lang}

/** The view model of a condition: either a sentence, or a lead-in ("all of", "any of") with nested conditions. */
export type ConditionText = {text: string | null; lead: string | null; of: ConditionText[]}

export function describeCondition(condition: Condition, wording: Wording): ConditionText {
  const t = translator(wording.lang)
  if ('all' in condition || 'any' in condition) {
    const [kind, of] = 'all' in condition ? (['all', condition.all] as const) : (['any', condition.any] as const)
    const [only] = of
    if (only && of.length === 1) return describeCondition(only, wording)
    return {text: null, lead: t(`compliance.condition.${kind}`), of: of.map((each) => describeCondition(each, wording))}
  }
  const {fact, params, operator, value} = condition
  const subject = describeReference(params ? {fact, params} : {fact}, wording)
  const demanded = describeOperand(value, wording, factOf(wording.rule.subject, fact))
  return {text: `${subject} ${describeDemand(operator, demanded, value, t)}`, lead: null, of: []}
}

/** A condition on one line, joined by 'and' and 'or'. */
function inOneLine(condition: Condition, wording: Wording, isInner = false): string {
  if (!('all' in condition || 'any' in condition)) return describeCondition(condition, wording).text ?? ''
  const parts = 'all' in condition ? condition.all : condition.any
  const joint = translator(wording.lang)(`compliance.condition.${'all' in condition ? 'and' : 'or'}`)
  const text = parts.map((part) => inOneLine(part, wording, isInner || parts.length > 1)).join(` ${joint} `)
  return isInner && parts.length > 1 ? `(${text})` : text
}

/** Describes in one sentence whom a rule version applies to and what it requires. */
export const describeVersion = ({applies, requires}: Version, wording: Wording): string =>
  translator(wording.lang)(`compliance.condition.${applies ? 'where' : 'always'}`, {
    applies: applies ? inOneLine(applies, wording) : '',
    requires: inOneLine(requires, wording),
  })

/** Returns the rule's summary with the parameter values filled in, or a generated description if it has no summary. */
export const ruleSentence = (version: Version, wording: Wording): string =>
  wording.rule.summary?.[wording.lang].replace(hole, (_, name) => describeParameter(name, wording)) ??
  describeVersion(version, wording)

/** Describes what a comparison required of a fact: its operator and expected value. */
export const reasonDemand = ({operator, expected}: Reason, fact: Fact | undefined, lang: Lang): string =>
  describeDemand(operator, inText(expected, lang, fact), expected, translator(lang))

/** The operators whose label needs no value after it when the expected value is true. */
const plain = new Set(['known', 'validNationalId'])

function describeDemand(operator: string, expected: string, value: Operand | Known, t: Translate): string {
  if (value === true && plain.has(operator)) return t(`rules.operator.${operator}`)
  if (value === false && operator === 'known') return t('compliance.condition.notKnown')
  if (typeof value === 'boolean') return t('compliance.condition.answer', {answer: expected})
  return `${t(`rules.operator.${operator}`)} ${expected}`
}

function describeOperand(operand: Operand, wording: Wording, fact: Fact | undefined): string {
  if (isReference(operand)) return describeReference(operand, wording)
  return isParameter(operand) ? describeParameter(operand.parameter, wording) : inText(operand, wording.lang, fact)
}

/** The name of a fact, or for a computed value what it is computed from. */
export function describeReference({fact, params}: Reference, wording: Wording): string {
  const declared = factOf(wording.rule.subject, fact)
  if (declared) return declared.label[wording.lang]
  const t = translator(wording.lang)
  if (fact === 'later') return describeLaterTerm(params ?? {}, wording)
  if (fact === 'dayBefore') return t('compliance.term.dayBefore', {day: describeArgument(params?.day ?? '', wording)})
  const textOf = (name: string) => describeArgument(params?.[name] ?? '', wording)
  const number = (name: string) => describeParameter(String(params?.[name]), wording)
  const own = wording.rule.versions[0]?.terms[fact]?.words?.[wording.lang]
  if (own) return own.replace(hole, (_, name) => (String(params?.[name]) in wording.parameters ? number : textOf)(name))
  if (fact === 'asked') return parameterLabel(String(params?.number), t)
  if (fact === 'countOf') return t('compliance.term.countOf', {of: textOf('of')})
  if (fact === 'shareOf')
    return t('compliance.term.shareOf', {parts: number('parts'), outOf: number('outOf'), of: textOf('of')})
  const parts = Object.entries(params ?? {}).map(([, argument]) => describeArgument(argument, wording))
  return t(fact === 'sum' ? 'compliance.term.sum' : 'compliance.term.computed', {from: parts.join(', ')})
}

const stretches = ['days', 'workingDays', 'months', 'years'] as const

function describeLaterTerm(params: Readonly<Record<string, Argument>>, wording: Wording): string {
  const t = translator(wording.lang)
  const unit = stretches.find((name) => name in params) ?? 'days'
  const count = Number(wording.parameters[String(params[unit])])
  return t('compliance.term.later', {
    than: describeArgument(params.than ?? '', wording),
    stretch: t(`compliance.term.${unit}`, {count}),
  })
}

function describeArgument(argument: Argument, wording: Wording): string {
  if (Array.isArray(argument)) return argument.map((name) => describeReference({fact: name}, wording)).join(', ')
  if (typeof argument !== 'string') return describeReference(argument as Reference, wording)
  if (argument in wording.parameters) {
    const t = translator(wording.lang)
    return t('compliance.term.named', {name: parameterLabel(argument, t), value: describeParameter(argument, wording)})
  }
  return describeReference({fact: argument}, wording)
}

const describeParameter = (name: string, {parameters, lang}: Wording): string => inText(parameters[name] ?? null, lang)

/** Returns the translated label of a rule parameter. */
export const parameterLabel = (name: string, t: Translate): string => t(`compliance.parameter.${name}`)

export const caseFacts = ({subject}: Rule, {facts}: RuleCase, lang: Lang): string =>
  Object.entries(facts)
    .flatMap(([name, value]) => {
      const fact = factOf(subject, name)
      return fact && !fact.confidential ? `${fact.label[lang]}: ${inText(value as Known, lang, fact)}` : []
    })
    .join(' · ')
