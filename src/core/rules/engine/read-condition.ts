// Parses and validates a rule condition. It rejects misleading forms that json-rules-engine would accept: an empty
// `all`, which would be true, or `notEqual` on a missing fact.

import {
  type Fact,
  type FactReference,
  type FactType,
  findFactDeclaration,
  isNullableFact,
  listAllowedFactValues,
  type Operand,
  type RuleComparison,
  type RuleCondition,
} from '#core/rules'
import {isDay} from '#thai'
import {type RuleOperator, ruleOperators} from './operators.ts'
import {
  isCompatibleFactType,
  isObject,
  parseFactReference,
  parseRuleParameterName,
  type RuleParseScope,
  reportAndReturnNull,
  reportRuleParseProblem,
  reportUnknownName,
} from './read-reference.ts'

type NonNullFacts = ReadonlySet<string>

const noFacts: NonNullFacts = new Set()

/**
 * Parses a top-level condition, which must be an `all` or `any` group. Reports the problems and returns null if it is
 * invalid.
 */
export function parseRootCondition(node: unknown, property: string, scope: RuleParseScope): RuleCondition | null {
  if (isObject(node) && 'fact' in node) return reportAndReturnNull(scope, property, 'rootIsLeaf')
  return readCondition(node, property, scope, noFacts)
}

function readCondition(
  node: unknown,
  property: string,
  scope: RuleParseScope,
  nonNullFacts: NonNullFacts,
): RuleCondition | null {
  if (!isObject(node)) return reportAndReturnNull(scope, property, 'notCondition')
  if ('not' in node) return reportAndReturnNull(scope, `${property}.not`, 'not')
  if ('all' in node) return readGroup('all', node, property, scope, nonNullFacts)
  if ('any' in node) return readGroup('any', node, property, scope, nonNullFacts)
  return readLeaf(node, property, scope, nonNullFacts)
}

function readGroup(
  kind: 'all' | 'any',
  node: Record<string, unknown>,
  property: string,
  scope: RuleParseScope,
  nonNullFacts: NonNullFacts,
) {
  const place = `${property}.${kind}`
  const children = node[kind]
  if (!checkAllowedKeys(node, [kind], property, scope)) return null
  if (!Array.isArray(children)) return reportAndReturnNull<RuleCondition>(scope, place, 'notList')
  if (children.length === 0) return reportAndReturnNull<RuleCondition>(scope, place, 'emptyGroup', {kind})
  const surer = kind === 'all' ? new Set([...nonNullFacts, ...children.flatMap(declaredKnown)]) : nonNullFacts
  const read = children.map((child, index) => readCondition(child, `${place}[${index}]`, scope, surer))
  if (read.some((child) => child === null)) return null
  const conditions = read as RuleCondition[]
  return kind === 'all' ? {all: conditions} : {any: conditions}
}

/**
 * If a rule condition has the form `{fact, operator: 'known', value: true}`, returns a list with that fact's name.
 * Returns an empty list for any other condition.
 */
const declaredKnown = (node: unknown): string[] =>
  isObject(node) && node.operator === 'known' && node.value === true && typeof node.fact === 'string' ? [node.fact] : []

function readLeaf(
  node: Record<string, unknown>,
  property: string,
  scope: RuleParseScope,
  nonNullFacts: NonNullFacts,
): RuleComparison | null {
  if (!checkAllowedKeys(node, ['fact', 'params', 'operator', 'value'], property, scope)) return null
  const left = parseFactReference(node, property, scope)
  const name = node.operator
  if (typeof name !== 'string') return reportAndReturnNull(scope, `${property}.operator`, 'missing')
  const operator = Object.hasOwn(ruleOperators, name) ? ruleOperators[name] : undefined
  if (!operator)
    return reportUnknownName(name, `${property}.operator`, 'unknownOperator', Object.keys(ruleOperators), scope.report)
  if (!('value' in node)) return reportAndReturnNull(scope, `${property}.value`, 'missing')
  if (!left || !operatorFits(name, operator, left.it, left.type, property, scope, nonNullFacts)) return null
  const fact = findFactDeclaration(scope.subject, left.it.fact)
  const value = readValue(node.value, operator.against(left.type), fact, `${property}.value`, scope)
  return value === undefined ? null : {...left.it, operator: name, value}
}

function operatorFits(
  name: string,
  operator: RuleOperator,
  left: FactReference,
  type: FactType,
  property: string,
  scope: RuleParseScope,
  nonNullFacts: NonNullFacts,
): boolean {
  const fact = findFactDeclaration(scope.subject, left.fact)
  const place = `${property}.operator`
  if (!operator.on.includes(type))
    return reportRuleParseProblem(scope, place, 'operatorOnType', {operator: name, type, types: operator.on.join(', ')})
  if (name === 'known' && fact && !isNullableFact(fact))
    return reportRuleParseProblem(scope, place, 'alwaysKnown', {fact: left.fact})
  const unsure = fact ? isNullableFact(fact) && !nonNullFacts.has(left.fact) : true
  if (operator.denies && unsure)
    return reportRuleParseProblem(scope, place, 'firesOnNone', {operator: name, fact: left.fact})
  return true
}

/** Parses the right-hand value of a comparison. Reports the problem and returns undefined if it is invalid. */
function readValue(
  written: unknown,
  wanted: FactType,
  fact: Fact | undefined,
  property: string,
  scope: RuleParseScope,
): Operand | undefined {
  if (written === null) return void scope.report(property, 'nullValue')
  if (isObject(written)) return readNamedValue(written, wanted, property, scope)
  const problem = literalProblem(written, wanted)
  if (problem) return void scope.report(property, problem, {wanted})
  const outside = findDisallowedValue(fact, written)
  if (outside !== null)
    return void scope.report(property, 'outsideSet', {
      value: outside,
      values: (fact && listAllowedFactValues(fact))?.join(', ') ?? '',
    })
  return written as Operand
}

function readNamedValue(
  node: Record<string, unknown>,
  wanted: FactType,
  property: string,
  scope: RuleParseScope,
): Operand | undefined {
  if ('parameter' in node) {
    if (!checkAllowedKeys(node, ['parameter'], property, scope)) return undefined
    const name = parseRuleParameterName(
      node.parameter,
      wanted === 'int' ? 'number' : wanted,
      `${property}.parameter`,
      scope,
    )
    return name === null ? undefined : {parameter: name}
  }
  if (!checkAllowedKeys(node, ['fact', 'params'], property, scope)) return undefined
  const reference = parseFactReference(node, property, scope)
  if (!reference) return undefined
  if (isCompatibleFactType(wanted, reference.type)) return reference.it
  return void scope.report(property, 'wrongType', {wanted, given: reference.type})
}

function literalProblem(written: unknown, wanted: FactType): string | null {
  if (wanted === 'int' || wanted === 'number')
    return typeof written !== 'number' ? 'wrongLiteral' : written === 0 ? null : 'bareNumber'
  if (wanted === 'flag') return typeof written === 'boolean' ? null : 'wrongLiteral'
  if (wanted === 'list') return isTexts(written) ? null : 'wrongLiteral'
  if (typeof written !== 'string' || written.trim() === '') return 'wrongLiteral'
  return wanted === 'date' && !isDay(written) ? 'day' : null
}

const isTexts = (written: unknown): boolean =>
  Array.isArray(written) && written.length > 0 && written.every((item) => typeof item === 'string')

/** The first text that is not among the fact's allowed values. */
function findDisallowedValue(fact: Fact | undefined, written: unknown): string | null {
  const values = fact && listAllowedFactValues(fact)
  if (!values) return null
  const texts = typeof written === 'string' ? [written] : Array.isArray(written) ? (written as string[]) : []
  return texts.find((text) => !values.includes(text)) ?? null
}

function checkAllowedKeys(
  node: Record<string, unknown>,
  known: string[],
  property: string,
  scope: RuleParseScope,
): boolean {
  const strange = Object.keys(node).filter((key) => !known.includes(key))
  for (const key of strange) {
    const place = property ? `${property}.${key}` : key
    scope.report(
      place,
      key === 'path' ? 'path' : 'unknownProperty',
      key === 'path' ? undefined : {names: known.join(', ')},
    )
  }
  return strange.length === 0
}
