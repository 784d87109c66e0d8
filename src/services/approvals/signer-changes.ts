// A signer may correct a document by hand while signing it on paper. Mukda then has two approval requests: the
// original, with the memorandum as printed, and a new one with the corrected data. They are recognised by keys in their
// `names` JSON column: `supersededOn` on the original, and `signedRequestId` on the new request.
import {parseNamesAtSubmission} from './decision.ts'
import type {DecisionTable} from './tables.ts'

export type RequestStateAndNames = Pick<DecisionTable, 'state' | 'names'>

/** Whether a request was approved on paper and then set aside so that the signer's changes could be entered. */
export const isRecalledForSignerEdits = (request: RequestStateAndNames): boolean =>
  request.state === 'recalled' && parseNamesAtSubmission(request)?.supersededOn !== undefined

/**
 * If this approval request was created to store a signer's handwritten corrections, returns the ID of the original
 * request that was printed and signed. Otherwise returns undefined.
 */
export const getSignedRequestId = (request: RequestStateAndNames): string | undefined =>
  request.state === 'approved' || isRecalledForSignerEdits(request)
    ? parseNamesAtSubmission(request)?.signedRequestId
    : undefined
