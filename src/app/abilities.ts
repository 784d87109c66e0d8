// Builds abilities from the modules that the office has enabled. Abilities are cached between requests, so this adds no
// query to a page.
import {type DefineAbilities, type Deps, type Module, rememberEnabledModules} from '#core'
import {createAbilityBuilder} from '#services/accounts'
import {listApprovalMatters} from '#services/approvals'

/**
 * Creates the function that builds a user's ability. A disabled module grants no permissions, so its records appear
 * nowhere, but its prohibitions still apply.
 */
export function createEnabledModuleAbilities(
  deps: Pick<Deps, 'db' | 'clock' | 'modules' | 'modulesOff'>,
): Deps['abilityOf'] {
  const builders = new Map<string, Deps['abilityOf']>()
  return async (actor, db = deps.db) => {
    const off = await deps.modulesOff(db)
    const isOn = ({name}: Module) => !off.includes(name)
    const build = builders.getOrInsertComputed(off.join(), () =>
      createAbilityBuilder(
        deps.modules.map((module) => (isOn(module) ? module : withoutGrants(module))),
        deps,
      ),
    )
    const ability = await build(actor, db)
    const modules = off.length > 0 ? deps.modules.filter(isOn) : null
    rememberEnabledModules(ability, modules ? {modules} : deps)
    return ability
  }
}

function withoutGrants({abilities, records = {}, ...module}: Module): Module {
  const parts = [abilities, ...Object.values(records).map((kind) => kind.abilities)]
  const onlyForbids: DefineAbilities = (define) => {
    for (const part of parts) part?.({...define, allow: () => {}})
    // The module's pending approval requests are blocked until the module is enabled again.
    const papers = {matter: {$in: listApprovalMatters([module])}}
    define.forbid(['read', 'decide', 'follow', 'record'], 'DecisionStep', papers)
    define.forbid(['read', 'recall'], 'Decision', papers)
  }
  return {...module, abilities: onlyForbids}
}
