import {directoryOn} from '#modules/personnel'
import {type JobRunner, renewKeys} from '#services/jobs'
import {sortKey} from '#thai'

export const renewAuditKeys: JobRunner = async (deps, run) => {
  const units = await directoryOn(deps.db)
  const auditables = await renewKeys(deps, run, 'auditable', ({agencyId, name}) => ({
    sortKey: sortKey(units.get(agencyId)?.name ?? '', name),
  }))
  const templates = await renewKeys(deps, run, 'procedureTemplate', ({subject}) => ({sortKey: sortKey(subject, '')}))
  return run.signal.aborted ? null : {rows: auditables + templates}
}
