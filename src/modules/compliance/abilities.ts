import type {DefineAbilities} from '#core'

declare module '#core' {
  interface Permissions {
    OfficeParameter: 'read' | 'set'
    Check: 'read' | 'run'
    RuleChange: 'read' | 'edit'
  }
}

/**
 * The roles that can be responsible for the compliance of a type of record, such as the head of HR for personnel
 * records. A `RuleSubject` names its responsible role in `keeper`.
 */
export const rolesResponsibleForRules = [
  'hr-head',
  'chief-auditor',
  'committee-secretary',
  'centre-head',
  'control-secretary',
  'privacy-officer',
] as const
const overseers = ['governor', 'deputy-governor', 'head-of-office', 'auditor'] as const

/** The type of background job that exports a long list of compliance results. */
export const exportResultsJob = 'compliance.export-results'

/**
 * The permissions of the compliance module. A user who may read a record may read its compliance results (see
 * `visible-results.store.ts`). Some rule parameters are left to the office to choose. They are set by the role that is
 * responsible for that type of record in the whole province. Everyone may read them, just as everyone may read the law.
 */
export const abilities: DefineAbilities = ({actor, allow, has, units, provinces}) => {
  if (actor.kind !== 'account') return
  allow('read', 'OfficeParameter')
  allow('read', 'Export', {accountId: actor.accountId, kind: exportResultsJob})
  if (has('head-of-office')) allow('read', 'Reading', {subject: 'Check'})
  if (has('governor', 'deputy-governor', 'head-of-office', 'chief-auditor', 'hr-head')) allow('read', 'Check')
  for (const role of new Set(actor.grants.map((grant) => grant.role)))
    allow('set', 'OfficeParameter', {keeper: role, unitId: {$in: units(role)}})
  if (!has(...rolesResponsibleForRules, ...overseers)) return
  allow('run', 'Check')
  allow('read', 'RuleChange')
  for (const keeper of rolesResponsibleForRules) allow('edit', 'RuleChange', {keeper, unitId: {$in: units(keeper)}})
  allow('edit', 'RuleChange', {unitId: {$in: provinces('head-of-office')}})
}
