import type {DefineAbilities} from '#core'

declare module '#core' {
  interface Permissions {
    OfficeParameter: 'read' | 'set'
    Check: 'read'
  }
}

/** The kind of job that writes a long list of results. */
export const exportResultsJob = 'compliance.export-results'

/**
 * Whoever may read a record may read its results; see `visible-results.store.ts`. The office's own numbers are set by
 * whoever keeps the subject for the whole province. Everybody may know them, as everybody may know the law.
 */
export const abilities: DefineAbilities = ({actor, allow, has, units}) => {
  if (actor.kind !== 'account') return
  allow('read', 'OfficeParameter')
  allow('read', 'Export', {accountId: actor.accountId, kind: exportResultsJob})
  if (has('head-of-office')) allow('read', 'Reading', {subject: 'Check'})
  if (has('governor', 'deputy-governor', 'head-of-office', 'chief-auditor', 'hr-head')) allow('read', 'Check')
  for (const role of new Set(actor.grants.map((grant) => grant.role)))
    allow('set', 'OfficeParameter', {keeper: role, unitId: {$in: units(role)}})
}
