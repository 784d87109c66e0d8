// CASL indexes all rules of an ability at once, in 50 kB for each person. A visit needs few of them, so they are
// given to CASL by action and subject, when they are first asked for.
import {createMongoAbility, detectSubjectType, type ForcedSubject, type MongoAbility} from '@casl/ability'
import {type ConditionSource, holds, readCondition} from './conditions.ts'

export type Untyped = MongoAbility<[string, string | ForcedSubject<string>]>
type Rules = ReturnType<Untyped['rulesFor']>

/** Makes CASL read conditions as the SQL of `visible` does. */
function conditionsMatcher(source: ConditionSource) {
  const condition = readCondition(source)
  return (row: Record<string, unknown>) => holds(condition, row)
}

const names = (named: unknown, name: string, any: string): boolean =>
  named === name || named === any || (Array.isArray(named) && (named.includes(name) || named.includes(any)))

const none: Rules = []

const numbers = new Map<string, Map<string, number>>()
let questions = 0

/** Numbers the questions that the program asks, so that an ability can keep all its answers in one short array. */
function numberOf(action: string, subject: string): number {
  return numbers.getOrInsertComputed(subject, () => new Map()).getOrInsertComputed(action, () => questions++)
}

/** Answers as CASL's own ability with the same rules does. */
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
    // CASL lists a rule once for each of its actions that applies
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
