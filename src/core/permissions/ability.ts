// An actor's permissions as CASL rules. Modules define the rules with `allow` and `forbid`, and other code checks them
// with `can`.
import {AbilityBuilder, createMongoAbility, type ForcedSubject, subject as tagged} from '@casl/ability'
import {AbilityOnDemand, type UntypedAbility} from './ability-on-demand.ts'
import type {Actor, Role} from './actor.ts'
import type {ConditionSource} from './conditions.ts'
import {type Mandate, mandateAgencyKey} from './mandate.ts'

/**
 * Maps each record type to the actions that can be permitted on it. Modules extend this interface, for example with
 * `Official: 'read' | 'correct'`.
 */
// biome-ignore lint/suspicious/noEmptyInterface: modules add to it
export interface Permissions {}
export type Subject = keyof Permissions
export type Action<S extends Subject = Subject> = Permissions[S]

/**
 * Named lists of record IDs that affect an actor's permissions. Each module adds its own, such as
 * `'committee.barred-items': string[]`. See `ActorAccessListLoader`. @public
 */
// biome-ignore lint/suspicious/noEmptyInterface: modules add to it
export interface ActorLinkedRecordIds {}
export type ActorLinkName = keyof ActorLinkedRecordIds
export type ActorLinks = Readonly<Partial<ActorLinkedRecordIds>>

type Rules = ReturnType<UntypedAbility['rulesFor']>

/** The part of CASL's ability that is used, with each action checked against its subject. */
export type Ability = {
  readonly rules: UntypedAbility['rules']
  can(action: 'manage', subject: 'all'): boolean
  can<S extends Subject>(action: Action<S>, subject: S | ForcedSubject<S>, field?: string): boolean
  rulesFor<S extends Subject>(action: Action<S>, subject: S, field?: string): Rules
  possibleRulesFor<S extends Subject>(action: Action<S>, subject: S): Rules
}

/** The signature of `allow` and `forbid`. `manage` is CASL's wildcard for every action. */
type Define = <S extends Subject>(
  action: Action<S> | readonly Action<S>[] | 'manage',
  subject: S,
  ...more: [] | [ConditionSource] | [string[], ConditionSource?]
) => void

/**
 * The functions with which a module's `abilities.ts` defines permissions. `units(...roles)` returns the IDs of the
 * units in which the actor has those roles.
 */
export type Abilities = {
  actor: Actor
  allow: Define
  forbid: Define
  has(...roles: Role[]): boolean
  units(...roles: Role[]): string[]
  /** The provinces in which the actor holds one of these roles, at whatever unit. */
  provinces(...roles: Role[]): string[]
  /** Returns the IDs in one named list of records linked to the actor. See `ActorAccessListLoader`. */
  tied(to: ActorLinkName): string[]
  /** Lists the actor's mandates to decide on another's behalf, each with the units and provinces it covers. */
  mandates(): {mandate: Mandate; units: string[]; provinces: string[]}[]
}

export type DefineAbilities = (define: Abilities) => void

/**
 * The IDs of the organisational units in which a user's authority applies. There is one entry per role assignment,
 * keyed by its ID, and one per agency covered by a mandate (delegated authority), keyed by `mandateAgencyKey`.
 */
export type UnitsByScope = Map<string, string[]>

/** The key under which `UnitsByScope` holds the province of a role assignment. */
export const grantProvinceKey = (grantId: string): string => `province of ${grantId}`

export function buildAbility(
  definitions: DefineAbilities[],
  actor: Actor,
  reach: UnitsByScope,
  ties: ActorLinks = {},
): Ability {
  const {can, cannot, rules} = new AbilityBuilder<UntypedAbility>(createMongoAbility)
  const granted = (wanted: Role[]) => actor.grants.filter((grant) => wanted.includes(grant.role))
  const unitLists = new Map<string, string[]>()
  const define: Abilities = {
    actor,
    allow: (action, subject, ...more) => {
      if (!matchesNoRows(more.at(-1))) (can as Define)(action, subject, ...more)
    },
    forbid: cannot as Define,
    has: (...wanted) => granted(wanted).length > 0,
    // Cache the array of unit IDs for each combination of role grants. Otherwise about a hundred permission rules would
    // each hold their own copy.
    units: (...wanted) =>
      unitLists.getOrInsertComputed(
        granted(wanted)
          .map(({id}) => id)
          .join(),
        () => [...new Set(granted(wanted).flatMap((grant) => reach.get(grant.id) ?? []))],
      ),
    provinces: (...wanted) => [
      ...new Set(granted(wanted).flatMap((grant) => reach.get(grantProvinceKey(grant.id)) ?? [])),
    ],
    tied: (to) => ties[to] ?? [],
    mandates: () =>
      actor.mandates.map((mandate) => ({
        mandate,
        units: mandate.agencyIds.flatMap((unitId) => reach.get(mandateAgencyKey(mandate, unitId)) ?? []),
        provinces: mandate.agencyIds.flatMap(
          (unitId) => reach.get(grantProvinceKey(mandateAgencyKey(mandate, unitId))) ?? [],
        ),
      })),
  }
  // Anyone who can run a command on this machine already has the database and its keys. The audit trail names the
  // console as the actor.
  if (actor.kind === 'console' || actor.kind === 'system') can('manage', 'all')
  else for (const part of definitions) part(define)
  // Put prohibitions last, so that they override what any module allows: in CASL the last rule wins.
  const last = rules.toSorted((one, other) => Number(one.inverted ?? false) - Number(other.inverted ?? false))
  return new AbilityOnDemand(last)
}

/**
 * Whether a permission condition can never match, because it has an empty `$in` list. For example, a rule for the units
 * of a role becomes `{unitId: {$in: []}}` if the user lacks that role.
 */
const matchesNoRows = (condition: unknown): boolean =>
  typeof condition === 'object' &&
  condition !== null &&
  Object.values(condition).some((wanted) => wanted?.$in?.length === 0)

/** Whether the ability allows an action on one row. */
export function can<S extends Subject>(
  ability: Ability,
  action: Action<S>,
  type: S,
  row: object,
  field?: string,
): boolean {
  // CASL would answer for the whole type if it were given something other than an object.
  const input = Object(row)
  const decisive = ability
    .possibleRulesFor(action, type)
    .find((rule) => rule.matchesField(field) && rule.matchesConditions(input))
  return decisive !== undefined && !decisive.inverted
}

/**
 * Returns a function that checks whether the action is allowed on a field of one row. The row's conditions are
 * evaluated only once.
 */
export function buildFieldPermissionCheck<S extends Subject>(
  ability: Ability,
  action: Action<S>,
  type: S,
  row: object,
): (field: string) => boolean {
  const input = tagged(type, {...row})
  const rules = ability.possibleRulesFor(action, type).filter((rule) => rule.matchesConditions(input as never))
  return (field) => {
    const rule = rules.find((each) => each.matchesField(field))
    return rule !== undefined && !rule.inverted
  }
}

/**
 * Whether the user may perform the action on at least some records of this type. Use it to decide whether to show a
 * menu item or link. Never use it to authorise access to a particular record.
 */
export const canSome = <S extends Subject>(ability: Ability, action: Action<S>, type: S): boolean =>
  ability.can(action, type)
