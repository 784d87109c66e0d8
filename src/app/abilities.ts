// Abilities, given the modules that the office uses. They are kept between requests, so that costs a page no query.
import {type DefineAbilities, type Deps, limitModules, type Module} from '#core'
import {abilitiesOver} from '#services/accounts'

/** A module that is off allows nothing, so its records show nowhere. What it forbids stays forbidden. */
export function abilitiesInUse(deps: Pick<Deps, 'db' | 'clock' | 'modules' | 'modulesOff'>): Deps['abilityOf'] {
  const builders = new Map<string, Deps['abilityOf']>()
  return async (actor, db = deps.db) => {
    const off = await deps.modulesOff(db)
    const isOn = ({name}: Module) => !off.includes(name)
    const build = builders.getOrInsertComputed(off.join(), () =>
      abilitiesOver(
        deps.modules.map((module) => (isOn(module) ? module : allowingNothing(module))),
        deps,
      ),
    )
    const ability = await build(actor, db)
    const modules = off.length > 0 ? deps.modules.filter(isOn) : null
    limitModules(ability, modules ? {modules} : deps)
    return ability
  }
}

function allowingNothing({abilities, records = {}, ...module}: Module): Module {
  const parts = [abilities, ...Object.values(records).map((kind) => kind.abilities)]
  const onlyForbids: DefineAbilities = (define) => {
    for (const part of parts) part?.({...define, allow: () => {}})
    // its papers that were on their way to a signature wait until it is on again
    const papers = {matter: {$in: Object.keys(module.approvalKinds ?? {})}}
    define.forbid(['read', 'decide', 'follow', 'record'], 'DecisionStep', papers)
    define.forbid(['read', 'recall'], 'Decision', papers)
  }
  return {...module, abilities: onlyForbids}
}
