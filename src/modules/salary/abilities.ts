import type {DefineAbilities} from '#core'

declare module '#core' {
  interface Permissions {
    SalaryTable: 'read' | 'edit'
    SalaryRound: 'read' | 'edit'
    SalaryLine: 'read' | 'edit'
  }
}

/**
 * A round holds the pay of the whole province, so only HR of the whole province keeps it. The governor reads it, and
 * the screening committee does while it is open. Everybody reads his own result once it is ordered, and nobody works
 * on his own. Heads see scores in the appraisal, and nothing here.
 */
export const abilities: DefineAbilities = ({actor, allow, forbid, has, units}) => {
  if (actor.kind !== 'account') return
  for (const subject of ['SalaryTable', 'SalaryRound', 'SalaryLine'] as const) {
    if (has('hr-head', 'hr-officer')) allow(['read', 'edit'], subject, {unitId: {$in: units('hr-head', 'hr-officer')}})
    if (has('governor')) allow('read', subject, {unitId: {$in: units('governor')}})
  }
  if (has('hr-head', 'hr-officer')) allow('read', 'Reading', {subject: 'SalaryRound'})
  if (has('committee-member'))
    allow('read', 'SalaryRound', {committeeId: {$in: units('committee-member')}, state: 'open'})
  if (actor.officialId === null) return
  allow('read', 'SalaryLine', {officialId: actor.officialId, state: {$in: ['ordered', 'replaced']}})
  forbid('edit', 'SalaryLine', {officialId: actor.officialId})
}
