// An individual development plan sets out what an official is to learn in a year, as agreed with their superior.

import {type Ability, canSome, type DefineAbilities, entity, withEvents} from '#core'
import {servingOfficial} from '#modules/performance'
import type {Day} from '#thai'
import {namedAfterOfficial} from '../names.store.ts'
import {developmentPath, keepers, type Recorded} from '../year/year.ts'

declare module '#core' {
  interface Permissions {
    IndividualPlan: 'read' | 'write' | 'transcribe' | 'settle' | 'approve' | 'accept'
  }
}

export const methods = ['work', 'others', 'course'] as const
/**
 * The statuses that a follow-up can give an activity. `moved` means that the activity continues in next year's plan.
 */
export const findings = ['running', 'done', 'moved'] as const

declare module '#core' {
  interface Database {
    individualPlan: Plan
    planActivity: Activity
  }
}

export type Plan = Recorded & {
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

export type Activity = Recorded & {
  planId: string
  need: string
  method: (typeof methods)[number] | null
  way: string | null
  startsOn: Day
  endsOn: Day
  progress: 'open' | (typeof findings)[number]
  hours: number | null
  result: string | null
}

export const planSubject = 'IndividualPlan'
export const plansPath = `${developmentPath}/plans`
export const planPath = (id: string): string => `${plansPath}/${id}`
export const followJob = 'development.follow-superiors'

export const isSettled = ({progress}: Activity): boolean => progress === 'done' || progress === 'moved'
export const isAgreed = ({state}: Plan): boolean => state === 'agreed' || state === 'done'
export const mayListPlans = (ability: Ability): boolean => canSome(ability, 'read', planSubject)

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
  allow(['read', 'write', 'transcribe', 'settle'], planSubject, {unitId: {$in: units(...keepers)}})
  allow('read', planSubject, {unitId: {$in: [...units('unit-head'), ...governed]}})
  allow(leads, planSubject, {superiorId: null, unitId: {$in: governed}})
  if (officialId === null) return
  if (servingOfficial({actor, tied})) {
    allow(leads, planSubject, {superiorId: officialId})
    allow('read', planSubject, {upperId: officialId})
  }
  allow(['read', 'write', 'accept'], planSubject, {officialId})
  forbid(['approve', 'transcribe', 'settle'], planSubject, {officialId})
}

const event = 'development.plan'

export const plans = entity('individualPlan', {
  subject: planSubject,
  event,
  name: namedAfterOfficial('individualPlan'),
  unlogged: ['officialId', 'appraisalId', 'superiorId', 'upperId'],
  page: {label: 'individualPlan.one', messages: 'individualPlan', href: planPath, abilities},
})

export const activities = withEvents('planActivity', {subject: planSubject, of: 'planId', event, known: ['need']})
