// An official's private interests. Anybody may declare them at any time; whoever takes a listed post is asked to.

import type {DefineAbilities} from '#core'
import type {PostHeld} from '#modules/personnel'
import {searchText} from '#thai'
import type {InterestTable, PostChangeTable} from './tables.ts'

export const interestSubject = 'Interest'
export const interestsPath = '/integrity/interests'
export const interestPath = (id: string): string => `${interestsPath}/${id}`
export const interestsOfPath = (officialId: string): string => `${interestsPath}/officials/${officialId}`

export const postChangeSubject = 'PostChange'
export const postChangePath = (id: string): string => `/integrity/post-changes/${id}`

/** CI-04, and `other` for a tie that no law forbids. */
export const natures = ['contract', 'shares', 'concession', 'job', 'other'] as const
export const holders = ['self', 'spouse'] as const

/** A line of the setting is a type of position, a type with its level, or the beginning of a title. */
export const isListed = (
  held: Pick<PostHeld, 'post' | 'positionType' | 'positionLevel'>,
  listed: readonly string[],
) => {
  const type = held.positionType ?? ''
  const level = held.positionLevel ?? ''
  const ranks = [searchText(type), searchText(type, level), searchText(type, 'ระดับ', level)]
  return listed.some(
    (line) => ranks.includes(searchText(line)) || searchText(held.post ?? '').startsWith(searchText(line)),
  )
}

export const awaitsDeclaration = ({state, postTaken, declaredOn}: PostChangeTable): boolean =>
  state === 'standing' && postTaken !== null && declaredOn === null

/** The shares and concessions that he declared on taking the post. Later ones are no matter of this change. */
export const givingUpOf = (change: PostChangeTable, interests: readonly InterestTable[]): InterestTable[] =>
  interests.filter(
    ({officialId, nature, declaredOn, givenUpOn}) =>
      change.postTaken !== null &&
      officialId === change.officialId &&
      (nature === 'shares' || nature === 'concession') &&
      declaredOn <= (change.declaredOn ?? declaredOn) &&
      (givenUpOn === null || givenUpOn >= change.effectiveOn),
  )

/** For the official himself, for HR, which also records what he declared on paper, and for the governor. */
export const interestAbilities: DefineAbilities = ({actor, allow, forbid, provinces}) => {
  if (actor.kind !== 'account') return
  const {officialId} = actor
  const ofHr = {unitId: {$in: provinces('hr-head', 'hr-officer')}}
  for (const subject of [interestSubject, postChangeSubject] as const) {
    if (officialId) allow(['read', 'declare'], subject, {officialId})
    allow(['read', 'list', 'declare', 'correct'], subject, ofHr)
    if (officialId) forbid('correct', subject, {officialId})
    allow(['read', 'list'], subject, {unitId: {$in: provinces('governor')}})
  }
  forbid('correct', interestSubject, {withdrawnOn: {$ne: null}})
  allow(['notify', 'waive'], postChangeSubject, ofHr)
  if (officialId) forbid('waive', postChangeSubject, {officialId})
}
