// What a module is given (`Deps`) and what it gives (`Module`). Both are open: each service adds its own entries with
// `declare module '#core'`, next to the code that uses them.

import type {Logger} from 'pino'
import {cacheFor} from '#lib'
import type {Day} from '#thai'
import type {Config} from './config/config.ts'
import type {Reader} from './db/database.ts'
import type {Ability, DefineAbilities, Ties} from './permissions/ability.ts'
import type {Actor, Grant} from './permissions/actor.ts'
import type {RecordKind} from './record-kind.ts'
import type {Listener, TxDeps} from './transaction.ts'

export interface Deps extends TxDeps {
  config: Config
  log: Logger
  /** All of them. For what a person sees and for work that nobody asked for, see `modulesFor`. */
  modules: Module[]
  /** The names of the modules that the office has switched off. Inside a transaction, pass `tx.db`. */
  modulesOff(db?: Reader): Promise<string[]>
  /** The ability of an actor today. Inside a transaction, pass `tx.db`. */
  abilityOf(actor: Actor, db?: Reader): Promise<Ability>
}

/** The units (or other things) that each grant reaches on a day, by grant id. */
export type ResolveScope = (
  db: Reader,
  grants: Pick<Grant, 'id' | 'scopeKind' | 'scopeId'>[],
  day: string,
) => Promise<Map<string, string[]>>

/**
 * Single records that limit or extend what an actor may do beside his grants, such as items for which he has to leave
 * the room: ids, by the name under which `abilities.ts` asks for them.
 */
export type TiesOf = (db: Reader, actor: Actor, day: Day) => Promise<Ties>

export interface Module {
  name: string
  abilities?: DefineAbilities
  /** A resolver for each kind of grant scope that this module owns: `{unit: resolver}`. */
  scopes?: Record<string, ResolveScope>
  ties?: TiesOf
  /** Its kinds of record, by their subject in permissions. */
  records?: Record<string, RecordKind>
  /** A function, where the listeners need more than the transaction they run in. */
  listeners?: Listener[] | ((deps: Deps) => Listener[])
  /** Called before the program begins to serve, with the database ready. */
  start?(deps: Deps): Promise<void>
  /** Called when the program closes, before the database does. */
  stop?(deps: Deps): Promise<void>
}

const inUse = new WeakMap<Ability, Pick<Deps, 'modules'>>()

/** Notes which modules the office used when this ability was built. */
export const limitModules = (ability: Ability, used: Pick<Deps, 'modules'>): void => void inUse.set(ability, used)

/** The modules that the office uses, known from a caller's ability without a query. */
export const modulesFor = ({modules}: Pick<Deps, 'modules'>, {ability}: {ability: Ability}): Module[] =>
  inUse.get(ability)?.modules ?? modules

/** The same for code that is given only an ability. */
export const modulesOf = (ability: Ability): Module[] => modulesFor({modules: []}, {ability})

const cachedKinds = cacheFor<readonly Module[], Map<string, RecordKind>>(1)

/** All kinds of record, by their subject's name. */
export const recordKinds = ({modules}: {modules: readonly Module[]}): Map<string, RecordKind> =>
  cachedKinds(modules, '', () => new Map(modules.flatMap((module) => Object.entries(module.records ?? {}))))
