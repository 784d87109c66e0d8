import {directoryOn} from '#modules/personnel'
import {type JobRunner, renewKeys} from '#services/jobs'
import {sortKey} from '#thai'

export const renewAuditKeys: JobRunner = async (parts, run) => {
  const units = await directoryOn(parts.db)
  const auditables = await renewKeys(parts, run, 'auditable', ({agencyId, name}) => ({
    sortKey: sortKey(units.get(agencyId)?.name ?? '', name),
  }))
  const templates = await renewKeys(parts, run, 'procedureTemplate', ({subject}) => ({sortKey: sortKey(subject, '')}))
  return run.signal.aborted ? null : {rows: auditables + templates}
}
