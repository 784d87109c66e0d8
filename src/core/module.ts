// The dependencies that a module receives (`Deps`) and the features it provides (`Module`). Each service extends both
// interfaces with `declare module '#core'`, next to the code that uses the additions.

import type {Logger} from 'pino'
import {createObjectCache} from '#lib'
import type {Day} from '#thai'
import type {Config} from './config/config.ts'
import type {Reader} from './db/database.ts'
import type {AnyInvariant} from './invariants/invariant.ts'
import type {Ability, ActorLinks, DefineAbilities} from './permissions/ability.ts'
import type {Actor, Grant} from './permissions/actor.ts'
import type {RecordKind} from './record-kind.ts'
import type {Listener, TxDeps} from './transaction.ts'

export interface Deps extends TxDeps {
  config: Config
  log: Logger
  /** All modules, including those switched off. For pages and automatic work, use `listEnabledModules`. */
  modules: Module[]
  /** The names of the modules that the office has switched off. Inside a transaction, pass `tx.db`. */
  modulesOff(db?: Reader): Promise<string[]>
  /** Loads the permissions that an actor has today. Inside a transaction, pass `tx.db`. */
  abilityOf(actor: Actor, db?: Reader): Promise<Ability>
}

/**
 * Resolves the IDs of the units (or other records) that each role assignment covers on a date, keyed by the
 * assignment's ID.
 */
export type ResolveScope = (
  db: Reader,
  grants: Pick<Grant, 'id' | 'scopeKind' | 'scopeId'>[],
  day: string,
) => Promise<Map<string, string[]>>

/**
 * Loads the IDs of individual records that restrict or extend an actor's permissions beyond their roles, such as agenda
 * items they are recused from. The lists are keyed by the names that `abilities.ts` passes to `tied`.
 */
export type ActorAccessListLoader = (db: Reader, actor: Actor, day: Day) => Promise<ActorLinks>

/**
 * Everything that a module declares about one kind of document. Each service adds its part, next to the code that uses
 * it. A part that needs code is a loader, so that the start of the program does not load that code.
 */
// biome-ignore lint/suspicious/noEmptyInterface: the services add the properties
export interface DocumentDeclaration {}

/**
 * A module's documents by name. The name is stored: it is the `matter` of the document's approval requests, or else the
 * name of its template or editable text. Only a document with none of these can be renamed.
 */
export type DocumentDeclarations = Record<string, DocumentDeclaration>

export interface Module {
  name: string
  abilities?: DefineAbilities
  /**
   * A role is granted for a scope, such as a unit. This maps each type of scope that the module defines to a function
   * that finds the IDs it covers, for example `{unit: resolver}`.
   */
  scopes?: Record<string, ResolveScope>
  ties?: ActorAccessListLoader
  /** The module's record types, keyed by permission subject. */
  records?: Record<string, RecordKind>
  documents?: DocumentDeclarations
  /** What must always hold for the module's records. Every transaction checks those that it has touched. */
  invariants?: readonly AnyInvariant[]
  /** The module's event listeners. Use the function form if they need `Deps` as well as their transaction. */
  listeners?: Listener[] | ((deps: Deps) => Listener[])
  /** Called before the program begins to serve, with the database ready. */
  start?(deps: Deps): Promise<void>
  /** Called when the program closes, before the database does. */
  stop?(deps: Deps): Promise<void>
}

const enabledModulesByAbility = new WeakMap<Ability, Pick<Deps, 'modules'>>()

/** Records which modules were enabled when this ability was built. */
export const rememberEnabledModules = (ability: Ability, used: Pick<Deps, 'modules'>): void =>
  void enabledModulesByAbility.set(ability, used)

/** Lists the modules that the office has enabled. They are known from the caller's ability, so no query is needed. */
export const listEnabledModules = ({modules}: Pick<Deps, 'modules'>, {ability}: {ability: Ability}): Module[] =>
  enabledModulesByAbility.get(ability)?.modules ?? modules

/** Lists the modules that were enabled when an ability was built, for code that has no `Deps`. */
export const listEnabledModulesFromAbility = (ability: Ability): Module[] =>
  listEnabledModules({modules: []}, {ability})

/** Lists the documents that the modules declare, each with its name. */
export const listDeclaredDocuments = (modules: readonly Module[]): (DocumentDeclaration & {name: string})[] =>
  modules.flatMap(({documents = {}}) => Object.entries(documents).map(([name, parts]) => ({name, ...parts})))

const cachedKinds = createObjectCache<readonly Module[], Map<string, RecordKind>>(1)

/** All kinds of record, by their subject's name. */
export const recordKinds = ({modules}: {modules: readonly Module[]}): Map<string, RecordKind> =>
  cachedKinds(modules, '', () => new Map(modules.flatMap((module) => Object.entries(module.records ?? {}))))

declare module './invariants/invariant.ts' {
  interface InvariantLoadContext {
    modules: readonly Module[]
  }
}

/** Lists the invariants of all modules, each with its context bound to its `load`. */
export const listInvariants = (modules: readonly Module[]): AnyInvariant[] =>
  modules
    .flatMap(({invariants = []}) => invariants)
    .map(({load, ...invariant}) => (load ? {...invariant, load: (db, ids) => load(db, ids, {modules})} : invariant))
