import type {DefineAbilities} from '#core'

/**
 * Defines the permissions for monitoring an appraisal round. HR sees the progress and scores of its offices. An
 * agency's clerk and a unit head see the progress in their own units. The governor sees the score distribution. A
 * committee sees all scores of the round that it screens, and its secretary or HR records its opinions. Everyone may
 * read the announcement of top ratings.
 */
export const calibrationAbilities: DefineAbilities = ({actor, allow, has, units}) => {
  if (actor.kind !== 'account') return
  const hrRoles = ['hr-head', 'hr-officer'] as const
  if (has(...hrRoles)) {
    const inOwnUnits = {unitId: {$in: units(...hrRoles)}}
    allow(['follow', 'calibrate'], 'Appraisal', inOwnUnits)
    allow('remind', 'AppraisalRound', inOwnUnits)
    allow(['read', 'opine', 'edit'], 'AppraisalScreening', inOwnUnits)
  }
  const followers = ['agency-hr-clerk', 'unit-head'] as const
  if (has(...followers)) {
    allow('follow', 'Appraisal', {unitId: {$in: units(...followers)}})
    allow('read', 'AppraisalRound', {state: {$in: ['announced', 'open', 'told', 'destroyed']}})
  }
  if (has('governor')) {
    allow('calibrate', 'Appraisal', {unitId: {$in: units('governor')}})
    allow('read', 'AppraisalScreening', {unitId: {$in: units('governor')}})
  }
  if (has('committee-secretary'))
    allow(['read', 'opine'], 'AppraisalScreening', {committeeUnitId: {$in: units('committee-secretary')}})
  if (has('committee-member')) allow('read', 'AppraisalScreening', {committeeId: {$in: units('committee-member')}})
}
