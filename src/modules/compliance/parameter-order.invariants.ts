import {type Deps, defineInvariant, type Module, type Reader} from '#core'
import {compliancePaths} from './addresses.ts'
import {loadBuiltInRuleCatalogue} from './catalogue.ts'
import {listChangesOfRules} from './change/change.store.ts'
import {listParameterHistory} from './office-parameter.store.ts'
import {ascendingParameters, listParameterOrderViolations, type ParameterSources} from './parameter-order.ts'

const ruleIds = Object.keys(ascendingParameters)

async function loadSources(
  db: Reader,
  ids: string[],
  {modules}: {modules: readonly Module[]},
): Promise<ParameterSources[]> {
  const shipped = loadBuiltInRuleCatalogue({modules})
  const changes = Map.groupBy(await listChangesOfRules(db, ids), ({ruleId}) => ruleId)
  const values = Map.groupBy(await listParameterHistory(db), ({ruleId}) => ruleId)
  return ids.map((id) => ({id, shipped, changes: changes.get(id) ?? [], values: values.get(id) ?? []}))
}

/** A rule's parameters are in order on every day, whether their values come from the office or from a rule change. */
export const parameterOrder = defineInvariant({
  name: 'compliance.parameter-order',
  record: 'OfficeParameter',
  ids: ruleIds,
  correctedBy: 'set',
  href: compliancePaths.rule,
  touchedBy: {hears: ['OfficeParameter', 'RuleChange'], ids: async () => ruleIds},
  load: loadSources,
  check: listParameterOrderViolations,
})

/** Lists the errors that a form's new values or its new rule change would cause. */
export async function listParameterOrderProblems(
  {db, modules, clock}: Deps,
  ruleId: string,
  {changes = [], values = []}: Partial<Pick<ParameterSources, 'changes' | 'values'>>,
) {
  return (await loadSources(db, [ruleId], {modules})).flatMap((before) => {
    const after = {...before, changes: [...before.changes, ...changes], values: [...before.values, ...values]}
    return parameterOrder.listProblems(clock.today(), after, before)
  })
}
