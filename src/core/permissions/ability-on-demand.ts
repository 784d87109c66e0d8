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

/** 0 is a question that was not asked yet. */
const verdict = {no: 1, yes: 2}

function allows(rules: Rules, subject: string | ForcedSubject<string>, field?: string): boolean {
  const decisive = rules.find((rule) => rule.matchesField(field) && rule.matchesConditions(subject))
  return decisive !== undefined && !decisive.inverted
}

const numbers = new Map<string, Map<string, number>>()
let questions = 0

/** Numbers the questions that the program asks, so that an ability can keep its answers by number. */
function numberOf(action: string, subject: string): number {
  return numbers.getOrInsertComputed(subject, () => new Map()).getOrInsertComputed(action, () => questions++)
}

/** Answers as CASL's own ability with the same rules does. */
export class AbilityOnDemand {
  readonly rules: Untyped['rules']
  readonly #rulesByQuestion = new Map<number, Rules>()
  /** Most questions are only whether anything of a kind is allowed. They need a byte each, and no rules. */
  #verdicts = new Uint8Array(questions)

  constructor(rules: Untyped['rules']) {
    this.rules = rules
  }

  possibleRulesFor(action: string, subject: string): Rules {
    return this.#rulesByQuestion.getOrInsertComputed(numberOf(action, subject), () => this.#find(action, subject))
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
    if (typeof subject === 'string' && field === undefined) return this.#canSome(action, subject)
    const type = typeof subject === 'string' ? subject : detectSubjectType(subject)
    return allows(this.possibleRulesFor(action, type), subject, field)
  }

  #canSome(action: string, subject: string): boolean {
    const number = numberOf(action, subject)
    if (number >= this.#verdicts.length) {
      const longer = new Uint8Array(2 * questions)
      longer.set(this.#verdicts)
      this.#verdicts = longer
    }
    this.#verdicts[number] ||= allows(this.#find(action, subject), subject) ? verdict.yes : verdict.no
    return this.#verdicts[number] === verdict.yes
  }
}
