import type {DefineAbilities} from '#core'

declare module '#core' {
  interface Permissions {
    OfficeParameter: 'read' | 'set'
    Check: 'read' | 'run'
    RuleChange: 'read' | 'edit'
  }
}

/** The roles that are the `keeper` of some subject. */
export const keepers = [
  'hr-head',
  'chief-auditor',
  'committee-secretary',
  'centre-head',
  'control-secretary',
  'privacy-officer',
] as const
const overseers = ['governor', 'deputy-governor', 'head-of-office', 'auditor'] as const

/** The kind of job that writes a long list of results. */
export const exportResultsJob = 'compliance.export-results'

/**
 * Whoever may read a record may read its results; see `visible-results.store.ts`. The office's own numbers are set by
 * whoever keeps the subject for the whole province. Everybody may know them, as everybody may know the law.
 */
export const abilities: DefineAbilities = ({actor, allow, has, units, provinces}) => {
  if (actor.kind !== 'account') return
  allow('read', 'OfficeParameter')
  allow('read', 'Export', {accountId: actor.accountId, kind: exportResultsJob})
  if (has('head-of-office')) allow('read', 'Reading', {subject: 'Check'})
  if (has('governor', 'deputy-governor', 'head-of-office', 'chief-auditor', 'hr-head')) allow('read', 'Check')
  for (const role of new Set(actor.grants.map((grant) => grant.role)))
    allow('set', 'OfficeParameter', {keeper: role, unitId: {$in: units(role)}})
  if (!has(...keepers, ...overseers)) return
  allow('run', 'Check')
  allow('read', 'RuleChange')
  for (const keeper of keepers) allow('edit', 'RuleChange', {keeper, unitId: {$in: units(keeper)}})
  allow('edit', 'RuleChange', {unitId: {$in: provinces('head-of-office')}})
}
