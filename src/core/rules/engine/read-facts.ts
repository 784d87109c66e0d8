// Validates the facts supplied for a subject. Invalid facts are reported by name, and events after the check date count
// as not having happened.

import {
  type Fact,
  type Facts,
  type FactValue,
  findClosestName,
  isNullableFact,
  listAllowedFactValues,
  type Subject,
  subjectMetadataKeys,
} from '#core/rules'
import type {Problem} from '#lib'
import {bangkokDay, type Day, isDay, isInstant} from '#thai'
import {isObject} from './read-reference.ts'

/** Either the validated facts as of the check date, or the problems found, each with its fact's name. */
export type ParsedFacts = {ok: true; facts: Facts} | {ok: false; problems: Problem[]}

/**
 * Validates and normalises a subject's facts as of a date. A missing fact stays unknown or takes its declared default.
 * An event after `asOf` becomes null, as does blank text where the fact allows null. The input may also contain `id`,
 * `label` and `unitId`.
 */
export function parseSubjectFacts(subject: Subject, input: unknown, asOf: Day): ParsedFacts {
  if (!isObject(input)) return {ok: false, problems: [problem('facts', 'notFacts')]}
  const problems: Problem[] = []
  const facts: Facts = {}
  for (const name of Object.keys(input)) {
    if (Object.hasOwn(subject.facts, name) || subjectMetadataKeys.includes(name)) continue
    problems.push(unknownFact(name, subject))
  }
  for (const {name, fact} of listDeclaredFacts(subject)) {
    const value = input[name]
    const wrong = value === undefined ? null : validateFactValue(name, fact, value)
    if (wrong) problems.push(wrong)
    else facts[name] = normaliseFactValue(fact, value as FactValue, asOf)
  }
  problems.push(...validateCountTotals(subject, facts))
  return problems.length > 0 ? {ok: false, problems} : {ok: true, facts}
}

/** Returns a problem for each count that exceeds its total, such as five members present out of four. */
const validateCountTotals = (subject: Subject, facts: Facts): Problem[] =>
  listDeclaredFacts(subject).flatMap(({name, fact}) => {
    const whole = fact.type === 'int' ? fact.atMost : undefined
    const count = facts[name]
    const most = whole === undefined ? undefined : facts[whole]
    if (whole === undefined || typeof count !== 'number' || typeof most !== 'number' || count <= most) return []
    return [problem(name, 'moreThan', {name, count, whole, most})]
  })

const declarations = new WeakMap<Subject, {name: string; fact: Fact}[]>()

/**
 * Lists a subject type's fact declarations. The list is cached, because it is needed for each of many thousands of
 * records.
 */
function listDeclaredFacts(subject: Subject): {name: string; fact: Fact}[] {
  const known = declarations.get(subject)
  if (known) return known
  const made = Object.entries(subject.facts).map(([name, fact]) => ({name, fact}))
  declarations.set(subject, made)
  return made
}

function unknownFact(name: string, subject: Subject): Problem {
  const meant = findClosestName(name, Object.keys(subject.facts))
  return meant
    ? problem(name, 'unknownFactNear', {name, subject: subject.name, meant})
    : problem(name, 'unknownFact', {name, subject: subject.name})
}

const problem = (field: string, key: string, values: Record<string, string | number> = {}): Problem => ({
  field,
  message: {key: `rules.input.${key}`, values},
})

function normaliseFactValue(fact: Fact, value: FactValue, asOf: Day): FactValue {
  if (value === undefined) return 'absent' in fact ? fact.absent : undefined
  if (fact.type === 'date') return value !== null && !fact.plan && (value as Day) > asOf ? null : value
  if (fact.type === 'instant') return value !== null && bangkokDay(value as string) > asOf ? null : value
  return fact.type === 'text' && fact.none && typeof value === 'string' && value.trim() === '' ? null : value
}

function validateFactValue(name: string, fact: Fact, value: unknown): Problem | null {
  if (value === null) return isNullableFact(fact) ? null : problem(name, 'neverNull', {name})
  if (fact.type === 'date') return dayProblem(name, value)
  if (!isOfType(fact, value)) return problem(name, `wrong-${fact.type}`, {name, value: JSON.stringify(value)})
  const outside = findDisallowedValue(fact, value)
  return outside === null
    ? null
    : problem(name, 'outsideSet', {name, value: outside, values: listAllowedFactValues(fact)?.join(', ') ?? ''})
}

/** The highest year accepted. A later year is taken to be a Buddhist Era year entered in place of a Gregorian year. */
const maxGregorianYear = 2400

function dayProblem(name: string, value: unknown): Problem | null {
  if (typeof value !== 'string') return problem(name, 'wrong-date', {name, value: JSON.stringify(value)})
  if (!isDay(value)) return problem(name, 'impossibleDay', {name, value})
  const year = Number(value.slice(0, 4))
  return year > maxGregorianYear ? problem(name, 'buddhistYear', {name, value, year: year - 543}) : null
}

function isOfType(fact: Fact, value: unknown): boolean {
  if (fact.type === 'instant') return typeof value === 'string' && isInstant(value)
  if (fact.type === 'flag') return typeof value === 'boolean'
  if (fact.type === 'number') return typeof value === 'number' && Number.isFinite(value)
  if (fact.type === 'int') return Number.isSafeInteger(value) && (value as number) >= 0
  if (fact.type === 'list') return Array.isArray(value) && value.every((item) => typeof item === 'string')
  return typeof value === 'string'
}

/** The first text that is not among the fact's allowed values; blank text is allowed where the fact can be null. */
function findDisallowedValue(fact: Fact, value: unknown): string | null {
  const values = listAllowedFactValues(fact)
  if (!values) return null
  if (Array.isArray(value)) return value.find((item) => !values.includes(item)) ?? null
  const text = value as string
  return values.includes(text) || (isNullableFact(fact) && text.trim() === '') ? null : text
}

/** Validates the check date. Returns the problem, or null if the date is valid. */
export const validateAsOfDate = (asOf: unknown): Problem | null =>
  asOf === undefined || asOf === null ? problem('asOf', 'noAsOf') : dayProblem('asOf', asOf)
