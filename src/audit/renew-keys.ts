import {directoryOn} from '../personnel/index.ts'
import type {JobRunner} from '../platform/jobs/index.ts'
import {renewKeys} from '../platform/renew-keys.ts'
import {sortKey} from '../platform/thai/sort-key.ts'

export const renewAuditKeys: JobRunner = async (parts, run) => {
  const units = await directoryOn(parts.db)
  const auditables = await renewKeys(parts, run, 'auditable', ({agencyId, name}) => ({
    sortKey: sortKey(units.get(agencyId)?.name ?? '', name),
  }))
  const templates = await renewKeys(parts, run, 'procedureTemplate', ({subject}) => ({sortKey: sortKey(subject, '')}))
  return run.signal.aborted ? null : {rows: auditables + templates}
}
