// An individual development plan sets out what an official is to learn in a year, as agreed with their superior.

import {type Ability, canSome, type DefineAbilities, entity, withEvents} from '#core'
import {getServingOfficialId} from '#modules/performance'
import {hasActorLeft} from '#modules/personnel'
import type {Day} from '#thai'
import {createOfficialNameLookup} from '../names.store.ts'
import {developmentEditorRoles, developmentPath, type VersionedRowColumns} from '../year/year.ts'

declare module '#core' {
  interface Permissions {
    IndividualPlan: 'read' | 'write' | 'transcribe' | 'settle' | 'approve' | 'accept'
  }
}

export const developmentMethods = ['work', 'others', 'course'] as const
/**
 * The statuses that a follow-up can give an activity. `moved` means that the activity continues in next year's plan.
 */
export const activityFollowUpStatuses = ['running', 'done', 'moved'] as const

declare module '#core' {
  interface Database {
    individualPlan: IndividualPlan
    planActivity: PlanActivity
  }
}

export type IndividualPlan = VersionedRowColumns & {
  officialId: string
  unitId: string
  fiscalYear: number
  appraisalId: string | null
  /** The official's superior, or null if the superior is the governor. */
  superiorId: string | null
  superiorName: string
  upperId: string | null
  /**
   * `proposed` means that only one of the official and the superior has agreed. `done` means that every activity is
   * completed or moved to next year.
   */
  state: 'draft' | 'proposed' | 'agreed' | 'done'
  officialAgreedOn: Day | null
  superiorAgreedOn: Day | null
  /** The name of the superior who agreed, who may differ from the current superior. */
  superiorAgreedBy: string | null
}

export type PlanActivity = VersionedRowColumns & {
  planId: string
  need: string
  method: (typeof developmentMethods)[number] | null
  way: string | null
  startsOn: Day
  endsOn: Day
  progress: 'open' | (typeof activityFollowUpStatuses)[number]
  hours: number | null
  result: string | null
}

export const individualPlanSubject = 'IndividualPlan'
export const individualPlansPath = `${developmentPath}/plans`
export const individualPlanPath = (id: string): string => `${individualPlansPath}/${id}`
export const syncSuperiorsJob = 'development.follow-superiors'

export const isActivityFinished = ({progress}: PlanActivity): boolean => progress === 'done' || progress === 'moved'
export const isPlanAgreed = ({state}: IndividualPlan): boolean => state === 'agreed' || state === 'done'
export const canListIndividualPlans = (ability: Ability): boolean => canSome(ability, 'read', individualPlanSubject)

/**
 * The permissions on individual plans. The official, their superiors and HR may read a plan. The official agrees with
 * `accept`, and the superior with `approve`. HR may record signatures on paper (`transcribe`). The superior and HR may
 * complete an activity (`settle`). No one may approve, transcribe or settle their own plan.
 */
const abilities: DefineAbilities = ({allow, forbid, units, mandates, actor, tied}) => {
  const {officialId} = actor
  const acting = mandates().filter(({mandate}) => mandate.office === 'governor' && mandate.matters === null)
  const governed = [...units('governor'), ...acting.flatMap((each) => each.units)]
  const leads = ['read', 'write', 'approve', 'settle'] as const
  allow(['read', 'write', 'transcribe', 'settle'], individualPlanSubject, {
    unitId: {$in: units(...developmentEditorRoles)},
  })
  allow('read', individualPlanSubject, {unitId: {$in: [...units('unit-head'), ...governed]}})
  allow(leads, individualPlanSubject, {superiorId: null, unitId: {$in: governed}})
  if (officialId === null) return
  if (getServingOfficialId({actor, tied})) {
    allow(leads, individualPlanSubject, {superiorId: officialId})
    allow('read', individualPlanSubject, {upperId: officialId})
  }
  allow(hasActorLeft(tied) ? 'read' : ['read', 'write', 'accept'], individualPlanSubject, {officialId})
  forbid(['approve', 'transcribe', 'settle'], individualPlanSubject, {officialId})
}

const event = 'development.plan'

export const individualPlans = entity('individualPlan', {
  subject: individualPlanSubject,
  event,
  name: createOfficialNameLookup('individualPlan'),
  unlogged: ['officialId', 'appraisalId', 'superiorId', 'upperId'],
  page: {label: 'individualPlan.one', messages: 'individualPlan', href: individualPlanPath, abilities},
})

export const planActivities = withEvents('planActivity', {
  subject: individualPlanSubject,
  of: 'planId',
  event,
  known: ['need'],
})
