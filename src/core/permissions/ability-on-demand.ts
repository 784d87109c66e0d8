// CASL indexes all rules of an ability at once, which takes 50 kB per user. A session needs few of the rules, so they
// are passed to CASL lazily, by action and subject.
import {createMongoAbility, detectSubjectType, type ForcedSubject, type MongoAbility} from '@casl/ability'
import {type ConditionSource, holds, readCondition} from './conditions.ts'

export type Untyped = MongoAbility<[string, string | ForcedSubject<string>]>
type Rules = ReturnType<Untyped['rulesFor']>

/** Makes CASL evaluate conditions with the same semantics as the SQL that `visible` generates. */
function conditionsMatcher(source: ConditionSource) {
  const condition = readCondition(source)
  return (row: Record<string, unknown>) => holds(condition, row)
}

const names = (named: unknown, name: string, any: string): boolean =>
  named === name || named === any || (Array.isArray(named) && (named.includes(name) || named.includes(any)))

const none: Rules = []

const numbers = new Map<string, Map<string, number>>()
let questions = 0

/**
 * Assigns a sequential index to each pair of action and subject, so that an ability can cache its rule lookups in one
 * short array.
 */
function numberOf(action: string, subject: string): number {
  return numbers.getOrInsertComputed(subject, () => new Map()).getOrInsertComputed(action, () => questions++)
}

/** A replacement for CASL's ability that gives the same results, but indexes rules only when they are first needed. */
export class AbilityOnDemand {
  readonly rules: Untyped['rules']
  readonly #answers: (Rules | undefined)[] = []

  constructor(rules: Untyped['rules']) {
    this.rules = rules
  }

  possibleRulesFor(action: string, subject: string): Rules {
    const number = numberOf(action, subject)
    this.#answers[number] ??= this.#find(action, subject)
    return this.#answers[number]
  }

  #find(action: string, subject: string): Rules {
    const own = this.rules.filter((rule) => names(rule.subject, subject, 'all') && names(rule.action, action, 'manage'))
    if (own.length === 0) return none
    // Remove duplicates, because CASL lists a rule once for each of its matching actions.
    return [...new Set(createMongoAbility<Untyped>(own, {conditionsMatcher}).possibleRulesFor(action, subject))]
  }

  rulesFor(action: string, subject: string, field?: string): Rules {
    return this.possibleRulesFor(action, subject).filter((rule) => rule.matchesField(field))
  }

  can(action: string, subject: string | ForcedSubject<string>, field?: string): boolean {
    const type = typeof subject === 'string' ? subject : detectSubjectType(subject)
    const decisive = this.possibleRulesFor(action, type).find(
      (rule) => rule.matchesField(field) && rule.matchesConditions(subject),
    )
    return decisive !== undefined && !decisive.inverted
  }
}
