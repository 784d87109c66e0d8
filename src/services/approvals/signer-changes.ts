// When a signer changes facts by hand, the signed request keeps the memorandum and a later request holds the corrected
// facts. Both are marked in their frozen `names`.
import {namesOf} from './decision.ts'
import type {DecisionTable} from './tables.ts'

export type MarkedRequest = Pick<DecisionTable, 'state' | 'names'>

/** Whether a request was approved on paper and then set aside so that the signer's changes could be entered. */
export const isSupersededBySigner = (request: MarkedRequest): boolean =>
  request.state === 'recalled' && namesOf(request)?.supersededOn !== undefined

/** For a request that only holds corrected facts, returns the id of the request whose memorandum was signed. */
export const signedRequestIdOf = (request: MarkedRequest): string | undefined =>
  request.state === 'approved' || isSupersededBySigner(request) ? namesOf(request)?.signedRequestId : undefined
