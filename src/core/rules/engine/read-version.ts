// Reads one dated version of a rule: its parameters, its conditions and its deadlines.
import {
  builtInRuleFunctions,
  type ConditionalRuleDate,
  findFactDeclaration,
  type ReportCatalogueProblem,
  type RuleCondition,
  type RuleFile,
  type RuleFunctionArgument,
  type RuleParameters,
  type RuleVersion,
  type Subject,
} from '#core/rules'
import {computeJsonFingerprint} from './fingerprint.ts'
import {parseRootCondition} from './read-condition.ts'
import {
  isObject,
  parseFactReference,
  parseRuleParameterName,
  type RuleParseScope,
  reportAndReturnNull,
  reportUnknownName,
  typeOfParameter,
} from './read-reference.ts'

const noCondition = Symbol('no condition')

/**
 * The parsed conditions and deadlines of a rule version. They can be parsed even if other properties of the file are
 * invalid.
 */
export type RuleVersionLogic = Pick<
  RuleVersion,
  'onDay' | 'applies' | 'requires' | 'tooLateWhen' | 'dueOn' | 'nextOn' | 'terms'
>

/**
 * Parses the conditions and deadlines of a rule version. Reports the problems under `property` and returns null if they
 * are invalid.
 */
export function parseRuleVersionLogic(
  raw: Record<string, unknown>,
  property: string,
  subject: Subject,
  report: ReportCatalogueProblem,
): RuleVersionLogic | null {
  const terms = {...builtInRuleFunctions, ...subject.terms}
  const scope: RuleParseScope = {subject, terms, parameters: parameterTypes(raw.parameters), used: new Set(), report}
  const onDay = raw.onDay === undefined ? null : readOnDay(raw.onDay, `${property}.onDay`, scope)
  const applies = optionalRoot(raw.applies, `${property}.applies`, scope)
  const requires =
    raw.requires === undefined
      ? noCondition
      : (parseRootCondition(raw.requires, `${property}.requires`, scope) ?? noCondition)
  const tooLateWhen = optionalRoot(raw.tooLateWhen, `${property}.tooLateWhen`, scope)
  const dueOn = readSteps(raw.dueOn, `${property}.dueOn`, scope)
  const nextOn = readSteps(raw.nextOn, `${property}.nextOn`, scope)
  for (const [place, name] of (Array.isArray(raw.alsoUsed) ? raw.alsoUsed : []).entries())
    parseRuleParameterName(name, 'number', `${property}.alsoUsed[${place}]`, scope)
  for (const name of scope.parameters.keys())
    if (!scope.used.has(name)) report(`${property}.parameters.${name}`, 'unusedParameter', {name})
  if (onDay === undefined || applies === noCondition || requires === noCondition || tooLateWhen === noCondition)
    return null
  if (!dueOn || !nextOn) return null
  return {onDay, applies, requires, tooLateWhen, dueOn, nextOn, terms}
}

const parameterTypes = (raw: unknown): RuleParseScope['parameters'] =>
  new Map(isObject(raw) ? Object.entries(raw).map(([name, value]) => [name, typeOfParameter(value)]) : [])

function readOnDay(written: unknown, property: string, scope: RuleParseScope): string | undefined {
  if (typeof written !== 'string') return void scope.report(property, 'nameOfFact')
  const fact = findFactDeclaration(scope.subject, written)
  if (!fact || written === 'asOf')
    return void reportUnknownName(written, property, 'unknownFact', Object.keys(scope.subject.facts), scope.report)
  if (fact.type === 'date') return written
  return void scope.report(property, 'wrongType', {wanted: 'date', given: fact.type})
}

function optionalRoot(
  written: unknown,
  property: string,
  scope: RuleParseScope,
): RuleCondition | null | typeof noCondition {
  if (written === undefined) return null
  return parseRootCondition(written, property, scope) ?? noCondition
}

/**
 * Parses how a rule file calculates a date. The definition is either `{fact, params}` or a shorthand such as `{than,
 * months}`, meaning some months after a date. It can also be a list of these, in which the first entry whose `when`
 * condition holds is used.
 */
function readSteps(written: unknown, property: string, scope: RuleParseScope): ConditionalRuleDate[] | null {
  if (written === undefined) return []
  if (!Array.isArray(written)) return asList(readStep(written, property, scope))
  if (written.length === 0) return reportAndReturnNull(scope, property, 'emptyList')
  const steps = written.map((one, index) => readStep(one, `${property}[${index}]`, scope))
  const early = written.findIndex((one, index) => index < written.length - 1 && isObject(one) && !('when' in one))
  if (early >= 0) return reportAndReturnNull(scope, `${property}[${early}]`, 'stepNeverReached')
  return steps.every((step) => step !== null) ? (steps as ConditionalRuleDate[]) : null
}

const asList = (step: ConditionalRuleDate | null): ConditionalRuleDate[] | null => (step ? [step] : null)

function readStep(written: unknown, property: string, scope: RuleParseScope): ConditionalRuleDate | null {
  if (!isObject(written)) return reportAndReturnNull(scope, property, 'notDay')
  const {when, ...rest} = written
  const node = 'fact' in rest ? rest : {fact: 'later', params: rest as Record<string, RuleFunctionArgument>}
  const day = parseFactReference(node, property, scope)
  const condition = when === undefined ? undefined : parseRootCondition(when, `${property}.when`, scope)
  if (!day || condition === null) return null
  if (day.type !== 'date') return reportAndReturnNull(scope, property, 'wrongType', {wanted: 'date', given: day.type})
  return condition ? {when: condition, day: day.it} : {day: day.it}
}

/** Builds a rule version with its fingerprint. The end date `to` and the note do not affect the fingerprint. */
export function buildRuleVersion(
  rule: RuleFile,
  raw: RuleFile['versions'][number],
  meaning: RuleVersionLogic,
): RuleVersion {
  const {to, note, ...meant} = raw
  const {from, settings} = raw
  const parameters: RuleParameters = raw.parameters
  const fingerprint = computeJsonFingerprint({id: rule.id, subject: rule.subject, ...meant})
  return {from, to, parameters, settings, note: note ?? null, fingerprint, ...meaning}
}
