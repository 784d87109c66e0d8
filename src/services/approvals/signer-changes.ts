// When a signer changes facts by hand, the signed request keeps the memorandum and a later request holds the corrected
// facts. Both are marked in their frozen `names`.
import {parseFrozenNames} from './decision.ts'
import type {DecisionTable} from './tables.ts'

export type SignerChangeMarkers = Pick<DecisionTable, 'state' | 'names'>

/** Whether a request was approved on paper and then set aside so that the signer's changes could be entered. */
export const isSupersededBySigner = (request: SignerChangeMarkers): boolean =>
  request.state === 'recalled' && parseFrozenNames(request)?.supersededOn !== undefined

/** For a request that only holds corrected facts, returns the id of the request whose memorandum was signed. */
export const getSignedRequestId = (request: SignerChangeMarkers): string | undefined =>
  request.state === 'approved' || isSupersededBySigner(request) ? parseFrozenNames(request)?.signedRequestId : undefined
