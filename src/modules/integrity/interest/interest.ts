// An official's private interests. Any official may declare them at any time, and anyone who takes up an
// NACC-designated position is asked to declare them.

import type {DefineAbilities} from '#core'
import {hasActorLeft, type OfficialPositionSummary} from '#modules/personnel'
import {buildNormalisedSearchText} from '#thai'
import type {InterestTable, PostChangeTable} from './tables.ts'

export const interestSubject = 'Interest'
export const interestsPath = '/integrity/interests'
export const interestPath = (id: string): string => `${interestsPath}/${id}`
export const officialInterestsPath = (officialId: string): string => `${interestsPath}/officials/${officialId}`

export const postChangeSubject = 'PostChange'
export const postChangePath = (id: string): string => `/integrity/post-changes/${id}`

/** The types of private interest that the law restricts (CI-04), plus `other` for an interest that no law forbids. */
export const interestTypes = ['contract', 'shares', 'concession', 'job', 'other'] as const
export const interestHolderTypes = ['self', 'spouse'] as const

/**
 * Returns true if a position matches the setting that lists the NACC-designated positions. Each line of the setting is
 * a position type, a type with its level, or the start of a position title.
 */
export const isNaccDesignatedPosition = (
  position: Pick<OfficialPositionSummary, 'post' | 'positionType' | 'positionLevel'>,
  listed: readonly string[],
) => {
  const type = position.positionType ?? ''
  const level = position.positionLevel ?? ''
  const ranks = [
    buildNormalisedSearchText(type),
    buildNormalisedSearchText(type, level),
    buildNormalisedSearchText(type, 'ระดับ', level),
  ]
  return listed.some(
    (line) =>
      ranks.includes(buildNormalisedSearchText(line)) ||
      buildNormalisedSearchText(position.post ?? '').startsWith(buildNormalisedSearchText(line)),
  )
}

export const isAwaitingInterestDeclaration = ({state, postTaken, declaredOn}: PostChangeTable): boolean =>
  state === 'standing' && postTaken !== null && declaredOn === null

/**
 * Lists the company shares and concessions that an official must give up because of a new position. Only those declared
 * on taking up the position count, not those declared later.
 */
export const listInterestsToDivest = (change: PostChangeTable, interests: readonly InterestTable[]): InterestTable[] =>
  interests.filter(
    ({officialId, nature, declaredOn, givenUpOn}) =>
      change.postTaken !== null &&
      officialId === change.officialId &&
      (nature === 'shares' || nature === 'concession') &&
      declaredOn <= (change.declaredOn ?? declaredOn) &&
      (givenUpOn === null || givenUpOn >= change.effectiveOn),
  )

/**
 * Defines the permissions on private interests for the official concerned, the governor, and HR, which also records
 * declarations made on paper.
 */
export const interestAbilities: DefineAbilities = ({actor, allow, forbid, provinces, tied}) => {
  if (actor.kind !== 'account') return
  const {officialId} = actor
  const ofHr = {unitId: {$in: provinces('hr-head', 'hr-officer')}}
  for (const subject of [interestSubject, postChangeSubject] as const) {
    if (officialId) allow(hasActorLeft(tied) ? 'read' : ['read', 'declare'], subject, {officialId})
    allow(['read', 'list', 'declare', 'correct'], subject, ofHr)
    if (officialId) forbid('correct', subject, {officialId})
    allow(['read', 'list'], subject, {unitId: {$in: provinces('governor')}})
  }
  forbid('correct', interestSubject, {withdrawnOn: {$ne: null}})
  allow(['notify', 'waive'], postChangeSubject, ofHr)
  if (officialId) forbid('waive', postChangeSubject, {officialId})
}
