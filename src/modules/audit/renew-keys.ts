import {loadUnitDirectoryOnDate} from '#modules/personnel'
import {type JobRunner, rebuildDerivedKeys} from '#services/jobs'
import {sortKey} from '#thai'

export const rebuildAuditSortKeys: JobRunner = async (deps, run) => {
  const units = await loadUnitDirectoryOnDate(deps.db)
  const auditables = await rebuildDerivedKeys(deps, run, 'auditable', ({agencyId, name}) => ({
    sortKey: sortKey(units.get(agencyId)?.name ?? '', name),
  }))
  const templates = await rebuildDerivedKeys(deps, run, 'procedureTemplate', ({subject}) => ({
    sortKey: sortKey(subject, ''),
  }))
  return run.signal.aborted ? null : {rows: auditables + templates}
}
