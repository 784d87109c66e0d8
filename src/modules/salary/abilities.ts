import type {DefineAbilities} from '#core'
import {exportLettersJobName} from './round/round.ts'

declare module '#core' {
  interface Permissions {
    SalaryTable: 'read' | 'edit'
    SalaryRound: 'read' | 'edit'
    /** `inspect` adds the line's history, which shows how the increase was drafted. */
    SalaryLine: 'read' | 'inspect' | 'edit'
  }
}

/**
 * Defines the permissions for salary increases. A round covers the whole province's pay, so only province-wide HR roles
 * edit it. The governor can read a round, and so can the screening committee while the round is open. Officials read
 * their own result once it is ordered, and can never edit it. Unit heads see scores in the appraisal module, but no
 * salary data.
 */
export const abilities: DefineAbilities = ({actor, allow, forbid, has, units}) => {
  if (actor.kind !== 'account') return
  for (const subject of ['SalaryTable', 'SalaryRound', 'SalaryLine'] as const) {
    if (has('hr-head', 'hr-officer')) allow(['read', 'edit'], subject, {unitId: {$in: units('hr-head', 'hr-officer')}})
    if (has('governor')) allow('read', subject, {unitId: {$in: units('governor')}})
  }
  allow('inspect', 'SalaryLine', {unitId: {$in: units('hr-head', 'hr-officer', 'governor')}})
  if (has('hr-head', 'hr-officer')) {
    allow('read', 'Reading', {subject: 'SalaryRound'})
    allow('read', 'Export', {accountId: actor.accountId, kind: exportLettersJobName})
  }
  if (has('committee-member'))
    allow('read', 'SalaryRound', {committeeId: {$in: units('committee-member')}, state: 'open'})
  if (actor.officialId === null) return
  allow('read', 'SalaryLine', {officialId: actor.officialId, state: {$in: ['ordered', 'replaced']}})
  forbid('edit', 'SalaryLine', {officialId: actor.officialId})
}
