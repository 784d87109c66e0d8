// Parses the references in a compliance rule's conditions and deadlines. A reference names a fact of the record, the
// date of the check, or a term (a built-in function) with its arguments.

import {
  type FactReference,
  type FactType,
  findClosestName,
  findFactDeclaration,
  type ReportCatalogueProblem,
  type RuleFunctionArgument,
  type RuleFunctionDefinition,
  type RuleFunctionParameter,
  type Subject,
} from '#core/rules'
import {isDay} from '#thai'

/**
 * The facts, terms and parameters that a rule version may refer to. `used` collects the parameters that it does refer
 * to.
 */
export type RuleParseScope = {
  subject: Subject
  terms: Readonly<Record<string, RuleFunctionDefinition>>
  parameters: ReadonlyMap<string, FactType>
  used: Set<string>
  report: ReportCatalogueProblem
}

export type WithFactType<T> = {it: T; type: FactType}

export const isObject = (node: unknown): node is Record<string, unknown> =>
  typeof node === 'object' && node !== null && !Array.isArray(node)

/** Whether a value of type `input` can be used where `wanted` is expected. `int` and `number` are interchangeable. */
export const isCompatibleFactType = (wanted: FactType, input: FactType): boolean =>
  wanted === input || (isNumeric(wanted) && isNumeric(input))

const isNumeric = (type: FactType): boolean => type === 'int' || type === 'number'

export function typeOfParameter(value: unknown): FactType {
  if (typeof value === 'number') return Number.isInteger(value) ? 'int' : 'number'
  if (Array.isArray(value)) return 'list'
  return typeof value === 'string' && isDay(value) ? 'date' : 'text'
}

/** Parses `{fact}` or `{fact, params}`. Reports the problem and returns null if the reference is invalid. */
export function parseFactReference(
  node: Record<string, unknown>,
  property: string,
  scope: RuleParseScope,
): WithFactType<FactReference> | null {
  const name = node.fact
  if (typeof name !== 'string') return reportAndReturnNull(scope, `${property}.fact`, 'missing')
  const term = Object.hasOwn(scope.terms, name) ? scope.terms[name] : undefined
  if (term) return readTerm(name, term, node.params, property, scope)
  const fact = findFactDeclaration(scope.subject, name)
  if (!fact) return reportUnknownName(name, `${property}.fact`, 'unknownFact', listNamesInScope(scope), scope.report)
  if (node.params !== undefined) return reportAndReturnNull(scope, `${property}.params`, 'paramsOfFact', {fact: name})
  return {it: {fact: name}, type: fact.type}
}

function readTerm(
  name: string,
  term: RuleFunctionDefinition,
  params: unknown,
  property: string,
  scope: RuleParseScope,
): WithFactType<FactReference> | null {
  if (!isObject(params))
    return reportAndReturnNull(scope, `${property}.params`, 'paramsMissing', {term: name, names: paramNames(term)})
  const read: Record<string, RuleFunctionArgument> = {}
  let sound = true
  for (const [param, written] of Object.entries(params)) {
    const declared = Object.hasOwn(term.params, param) ? term.params[param] : undefined
    const argument = declared
      ? readArgument(declared, written, `${property}.params.${param}`, scope)
      : reportAndReturnNull<RuleFunctionArgument>(scope, `${property}.params.${param}`, 'unknownParam', {
          param,
          term: name,
          names: paramNames(term),
        })
    if (argument === null) sound = false
    else read[param] = argument
  }
  for (const [param, declared] of Object.entries(term.params)) {
    if (declared.optional || param in params) continue
    sound = reportRuleParseProblem(scope, `${property}.params.${param}`, 'missing')
  }
  if (term.exactlyOne && term.exactlyOne.filter((param) => param in params).length !== 1)
    return reportAndReturnNull(scope, `${property}.params`, 'exactlyOne', {
      term: name,
      names: term.exactlyOne.join(', '),
    })
  return sound ? {it: {fact: name, params: read}, type: term.gives} : null
}

function readArgument(
  declared: RuleFunctionParameter,
  written: unknown,
  property: string,
  scope: RuleParseScope,
): RuleFunctionArgument | null {
  if (declared.from === 'parameter') return parseRuleParameterName(written, declared.type, property, scope)
  if (declared.from === 'fact') return readFactArgument(declared, written, property, scope)
  if (!Array.isArray(written) || written.length === 0) return reportAndReturnNull(scope, property, 'listOfFacts')
  const read = written.map((one, place) => readFactArgument(declared, one, `${property}[${place}]`, scope))
  return read.every((one) => typeof one === 'string') ? read : null
}

function readFactArgument(
  declared: RuleFunctionParameter,
  written: unknown,
  property: string,
  scope: RuleParseScope,
): string | FactReference | null {
  if (typeof written !== 'string' && !(isObject(written) && declared.from === 'fact'))
    return reportAndReturnNull(scope, property, 'nameOfFact')
  const reference = parseFactReference(typeof written === 'string' ? {fact: written} : written, property, scope)
  if (!reference) return null
  if (!isCompatibleFactType(declared.type, reference.type))
    return reportAndReturnNull(scope, property, 'wrongType', {wanted: declared.type, given: reference.type})
  return typeof written === 'string' ? written : reference.it
}

/**
 * Checks that `written` names a parameter of the rule version with a suitable type. Returns the name, or null after
 * reporting the problem.
 */
export function parseRuleParameterName(
  written: unknown,
  wanted: FactType,
  property: string,
  scope: RuleParseScope,
): string | null {
  if (typeof written !== 'string') return reportAndReturnNull(scope, property, 'nameOfParameter')
  const input = scope.parameters.get(written)
  if (!input)
    return reportUnknownName(written, property, 'unknownParameter', [...scope.parameters.keys()], scope.report)
  scope.used.add(written)
  if (!isCompatibleFactType(wanted, input) || (wanted === 'int' && input === 'number'))
    return reportAndReturnNull(scope, property, 'wrongType', {wanted, given: input})
  return written
}

const listNamesInScope = (scope: RuleParseScope): string[] => [
  ...Object.keys(scope.subject.facts),
  'asOf',
  ...Object.keys(scope.terms),
]

const paramNames = (term: RuleFunctionDefinition): string => Object.keys(term.params).join(', ')

/** Reports a problem and returns null in place of what could not be read. */
export function reportAndReturnNull<T>(
  scope: RuleParseScope,
  property: string,
  key: string,
  values?: Record<string, string | number>,
): T | null {
  scope.report(property, key, values)
  return null
}

export function reportRuleParseProblem(
  scope: RuleParseScope,
  property: string,
  key: string,
  values?: Record<string, string | number>,
): false {
  scope.report(property, key, values)
  return false
}

/** Reports an unknown name. The message suggests a similar name, or else lists all valid names. */
export function reportUnknownName(
  name: string,
  property: string,
  key: string,
  names: string[],
  report: ReportCatalogueProblem,
): null {
  const meant = findClosestName(name, names)
  if (meant) report(property, `${key}Near`, {name, meant})
  else report(property, key, {name, names: names.join(', ') || '-'})
  return null
}
