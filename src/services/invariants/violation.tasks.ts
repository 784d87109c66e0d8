import {listEnabledModules, recordKinds} from '#core'
import type {Task, TaskLoader, TaskSource} from '#services/tasks'
import {listCurrentViolations, mayCorrectSome, selectCorrectableIds} from './violation.store.ts'

export const mayCorrectViolations: TaskSource['concerns'] = ({ability}, {modules}) =>
  modules.some(({invariants = []}) => invariants.some((invariant) => mayCorrectSome(ability, invariant)))

/** Lists one task for each violating record that the user may correct. */
export const listViolationTasks: TaskLoader = async (deps, caller) => {
  const enabled = listEnabledModules(deps, caller).flatMap(({invariants = []}) => invariants)
  const tasks: Task[] = []
  for (const {name, violations} of await listCurrentViolations(deps.db, deps.invariants, deps.clock.today())) {
    const invariant = enabled.find((each) => each.name === name)
    if (!invariant) continue
    const byRecord = Map.groupBy(violations, ({id}) => id)
    const allowed = await selectCorrectableIds(deps.db, caller.ability, invariant, [...byRecord.keys()])
    const kind = recordKinds(deps).get(invariant.record)
    const ids = [...byRecord.keys()].filter((id) => allowed.has(id))
    const names = ids.length > 0 ? await kind?.names?.(deps.db, ids.slice(0, 500), 'th') : undefined
    for (const id of ids) {
      const recordName = names?.get(id)
      tasks.push({
        label: {key: 'invariant.task'},
        ...(recordName && {verb: {key: 'invariant.taskOf', values: {name: recordName}}}),
        about: byRecord.get(id)?.[0]?.message ?? {key: 'invariant.task'},
        href: invariant.href?.(id) ?? kind?.href?.(id) ?? '/',
        secret: true,
      })
    }
  }
  return tasks
}
