import type {Abilities, ConditionSource, DefineAbilities, Office} from '#core'
import {hasActorLeft} from '#modules/personnel'
import {excludeFormerUnitRecords, getServingOfficialId} from '../actor-links.store.ts'
import type {AppraisalRoundState, AppraisalState} from './tables.ts'

const publicStates: AppraisalRoundState[] = ['announced', 'open', 'told', 'destroyed']
const afterScoring: AppraisalState[] = ['scored', 'forwarded', 'reviewed', 'told', 'acknowledged']
const afterForwarding = afterScoring.slice(1)
const underReview: AppraisalState[] = ['scored', 'forwarded']
const unreleasedStates: AppraisalState[] = ['under-way', 'scored', 'forwarded', 'reviewed']
export const resultReleasedAppraisalStates: AppraisalState[] = ['told', 'acknowledged']

/**
 * Grants the permissions of an official's superiors. `as` returns the condition under which the user is an appraisal's
 * appraiser, reviewer or upper reviewer.
 */
function allowSuperior(
  allow: Abilities['allow'],
  as: (place: 'assessor' | 'reviewer' | 'upper') => Record<string, ConditionSource[string]>,
): void {
  const readConditions = [
    as('assessor'),
    {...as('reviewer'), state: {$in: afterScoring}},
    {...as('upper'), state: {$in: afterForwarding}},
  ]
  for (const subject of ['Appraisal', 'AppraisalResult'] as const)
    for (const which of readConditions) allow('read', subject, which)
  allow('inspect', 'AppraisalResult', as('assessor'))
  allow('review', 'Appraisal', {...as('reviewer'), state: 'scored'})
  allow('review', 'Appraisal', {...as('upper'), state: 'forwarded'})
  allow('witness', 'Appraisal', {...as('assessor'), state: 'told'})
  allow('develop', 'Appraisal', {...as('assessor'), state: {$in: unreleasedStates}})
  allow(['read', 'assess'], 'AppraisalShare', as('assessor'))
}

/**
 * Defines the permissions on appraisals. A round's rules are public once it is announced. An appraisal can be read by
 * its official, the superiors it has reached, the unit head and HR. Its result (`AppraisalResult`, the same rows) is
 * hidden from the official until it is released. An appraiser for part of the period reads only that segment. HR
 * records what superiors signed on paper (`transcribe`), and may reopen only what it recorded. No one appraises
 * themselves or administers their own appraisal, whatever their roles.
 */
export const appraisalAbilities: DefineAbilities = ({actor, allow, forbid, has, tied, units, mandates}) => {
  if (actor.kind !== 'account') return
  const executiveRoles = ['governor', 'deputy-governor', 'head-of-office'] as const
  const hrRoles = ['hr-head', 'hr-officer'] as const
  if (actor.officialId !== null || has(...executiveRoles)) allow('read', 'AppraisalRound', {state: {$in: publicStates}})
  if (has(...executiveRoles)) allow('read', 'AppraisalRound', {unitId: {$in: units(...executiveRoles)}})
  if (has(...hrRoles)) {
    const inOwnUnits = {unitId: {$in: units(...hrRoles)}}
    for (const subject of ['AppraisalRound', 'Appraisal', 'AppraisalGrievance', 'UnitAssessor'] as const)
      allow(['read', 'edit'], subject, inOwnUnits)
    for (const subject of ['AppraisalResult', 'AppraisalShare'] as const) allow('read', subject, inOwnUnits)
    allow('inspect', 'AppraisalResult', inOwnUnits)
    allow('witness', 'Appraisal', {...inOwnUnits, state: 'told'})
    allow('transcribe', 'Appraisal', {...inOwnUnits, state: {$in: underReview}})
    allow('transcribe', 'AppraisalShare', {...inOwnUnits, state: {$in: ['agreeing', 'under-way']}})
    allow('transcribe', 'AppraisalShare', {...inOwnUnits, onPaper: 1})
    allow('appraise', 'Unit', {id: {$in: units(...hrRoles)}})
  }
  allow('read', 'Appraisal', {unitId: {$in: units('unit-head')}})
  allow(['read', 'inspect'], 'AppraisalResult', {unitId: {$in: units('unit-head')}})
  const allowOffice = (office: Office, unitIds: string[]) =>
    allowSuperior(allow, (place) => ({[`${place}Office`]: office, unitId: {$in: unitIds}}))
  if (has('governor')) allowOffice('governor', units('governor'))
  for (const {mandate, units: covered} of mandates())
    if (mandate.office === 'governor' && mandate.matters === null) allowOffice('governor', covered)
  const {officialId} = actor
  if (officialId === null) return
  if (getServingOfficialId({actor, tied}))
    allowSuperior(allow, (place) => ({[`${place}Id`]: officialId, ...excludeFormerUnitRecords(tied)}))
  const own = {officialId}
  forbid(['assess', 'transcribe'], 'AppraisalShare', own)
  forbid(['review', 'transcribe', 'witness', 'edit'], 'Appraisal', own)
  forbid('edit', 'AppraisalGrievance', own)
  forbid('inspect', 'AppraisalResult', own)
  forbid('read', 'AppraisalResult', {...own, state: {$in: unreleasedStates}})
  allow('read', 'AppraisalResult', {...own, state: {$in: resultReleasedAppraisalStates}})
  allow('read', 'Appraisal', own)
  allow('read', 'AppraisalShare', own)
  if (!hasActorLeft(tied)) {
    allow('self-assess', 'AppraisalShare', own)
    allow('develop', 'Appraisal', {...own, state: {$in: unreleasedStates}})
  }
  allow('acknowledge', 'Appraisal', {...own, state: 'told'})
  allow('grieve', 'Appraisal', {...own, state: {$in: resultReleasedAppraisalStates}})
  allow(['read', 'withdraw'], 'AppraisalGrievance', own)
}
