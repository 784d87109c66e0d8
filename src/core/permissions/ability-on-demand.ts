// CASL indexes all rules of an ability at once, which takes 50 kB per user. A session needs few of the rules, so they
// are passed to CASL lazily, by action and subject.
import {createMongoAbility, detectSubjectType, type ForcedSubject, type MongoAbility} from '@casl/ability'
import {type ConditionSource, parsePermissionCondition, rowMatchesCondition} from './conditions.ts'

export type UntypedAbility = MongoAbility<[string, string | ForcedSubject<string>]>
type Rules = ReturnType<UntypedAbility['rulesFor']>

/** Makes CASL evaluate conditions with the same semantics as the SQL that `visible` generates. */
function conditionsMatcher(source: ConditionSource) {
  const condition = parsePermissionCondition(source)
  return (row: Record<string, unknown>) => rowMatchesCondition(condition, row)
}

const matchesName = (named: unknown, name: string, any: string): boolean =>
  named === name || named === any || (Array.isArray(named) && (named.includes(name) || named.includes(any)))

const none: Rules = []

const permissionIndexes = new Map<string, Map<string, number>>()
let nextPermissionIndex = 0

/**
 * Assigns a sequential index to each pair of action and subject, so that an ability can cache its rule lookups in one
 * short array.
 */
function getPermissionIndex(action: string, subject: string): number {
  return permissionIndexes
    .getOrInsertComputed(subject, () => new Map())
    .getOrInsertComputed(action, () => nextPermissionIndex++)
}

/** A replacement for CASL's ability that gives the same results, but indexes rules only when they are first needed. */
export class AbilityOnDemand {
  readonly rules: UntypedAbility['rules']
  readonly #answers: (Rules | undefined)[] = []

  constructor(rules: UntypedAbility['rules']) {
    this.rules = rules
  }

  possibleRulesFor(action: string, subject: string): Rules {
    const number = getPermissionIndex(action, subject)
    this.#answers[number] ??= this.#find(action, subject)
    return this.#answers[number]
  }

  #find(action: string, subject: string): Rules {
    const own = this.rules.filter(
      (rule) => matchesName(rule.subject, subject, 'all') && matchesName(rule.action, action, 'manage'),
    )
    if (own.length === 0) return none
    // Remove duplicates, because CASL lists a rule once for each of its matching actions.
    return [...new Set(createMongoAbility<UntypedAbility>(own, {conditionsMatcher}).possibleRulesFor(action, subject))]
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
