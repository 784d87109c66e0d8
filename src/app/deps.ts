import {type Config, type Deps, listInvariants, type Module, openDatabase, type Reader} from '#core'
import {type Clock, fixedDateClock, readKeys, systemClock} from '#lib'
import {listDisabledModules} from '#services/settings'
import {createRenderer} from '#web'
import {createEnabledModuleAbilities} from './abilities.ts'
import {createLog} from './log.ts'

/** Opens the database and creates the other dependencies. Close them with `deps.db.destroy()`. */
export function createDeps(
  config: Config,
  modules: Module[],
  own: Partial<Pick<Deps, 'db' | 'keys' | 'log'>> & {clock?: Clock} = {},
): Deps {
  const db = own.db ?? openDatabase(config.databaseUrl)
  const clock = own.clock ?? (config.today ? fixedDateClock(config.today) : systemClock())
  const base = {db, clock, modules, modulesOff: (reader: Reader = db) => listDisabledModules(reader, clock.today())}
  const deps: Deps = {
    config,
    ...base,
    keys: own.keys ?? readKeys(config.secretFile),
    log: own.log ?? createLog(config.logLevel),
    render: createRenderer(),
    listeners: [],
    invariants: listInvariants(modules),
    officeLaw: {changes: [], today: clock.today()},
    abilityOf: createEnabledModuleAbilities(base),
  }
  for (const {listeners = []} of modules)
    deps.listeners.push(...(typeof listeners === 'function' ? listeners(deps) : listeners))
  return deps
}
