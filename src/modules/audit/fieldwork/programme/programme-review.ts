// Derives a work programme's review status from its sign-offs and authors, and decides who may approve it.

import {createHash} from 'node:crypto'
import {conflict, forbidden, Refusal} from '#lib'
import type {SignOffTable} from '../engagement/tables.ts'
import {matrixRowAuthorIds} from '../matrix/matrix.ts'
import {procedureAuthorIds} from './procedure.ts'
import {findProgrammeApproval, type SignableProgramme, serialiseCurrentProgramme} from './programme.ts'
import {
  findAvailableReviewMethod,
  listReviewMethodStatuses,
  type ReviewerEligibilityParams,
  type ReviewMethod,
} from './review-method.ts'

/**
 * The checklist for a self-check, in which an auditor reviews their own work programme. The labels have the message
 * keys `programme.check.<item>`.
 */
export const programmeSelfCheckItems = ['objectives', 'risks', 'criteria', 'sample', 'evidence', 'time'] as const

export const programmeSignOffs = ({signOffs}: SignableProgramme): SignOffTable[] =>
  signOffs.filter(({subject}) => subject === 'programme')

/**
 * Finds the preparer's signature on the work programme's current content. Returns undefined if the programme has since
 * been returned.
 */
export function findProgrammeSubmission(signed: SignableProgramme): SignOffTable | undefined {
  const content = serialiseCurrentProgramme(signed)
  const last = programmeSignOffs(signed).findLast((each) => each.role !== 'reviewer' && each.content === content)
  return last?.role === 'preparer' ? last : undefined
}

/**
 * Finds the sign-off that returned the work programme, with the reason. Returns undefined once a later version has been
 * signed.
 */
export function findProgrammeReturnForRevision(signed: SignableProgramme): SignOffTable | undefined {
  const last = programmeSignOffs(signed).at(-1)
  return last?.role === 'returner' ? last : undefined
}

/** Lists the accounts that wrote part of the work programme or its matrix, or signed it as preparer. */
export function programmePreparerIds(signed: SignableProgramme): string[] {
  const submitted = findProgrammeSubmission(signed)
  const drafters = [
    ...signed.procedures.flatMap(procedureAuthorIds),
    ...(signed.matrix ?? []).flatMap(matrixRowAuthorIds),
  ]
  return [...new Set([...drafters, ...(submitted?.accountId ? [submitted.accountId] : [])])]
}

/**
 * The review status of a work programme. 'returned': returned by the reviewer and unchanged since. 'changed': edited
 * after it was signed.
 */
export type ProgrammeState = 'empty' | 'draft' | 'submitted' | 'returned' | 'approved' | 'changed'

export function programmeState(signed: SignableProgramme): ProgrammeState {
  if (signed.procedures.length === 0) return 'empty'
  if (findProgrammeApproval(signed)) return 'approved'
  if (findProgrammeSubmission(signed)) return 'submitted'
  if (findProgrammeReturnForRevision(signed)?.content === serialiseCurrentProgramme(signed)) return 'returned'
  return programmeSignOffs(signed).length > 0 ? 'changed' : 'draft'
}

/**
 * Returns the work programme's version number: the count of distinct signed versions, including the current content.
 */
export function programmeVersionNumber(signed: SignableProgramme): number {
  const contents = programmeSignOffs(signed).map(({content}) => content)
  return new Set([...contents, serialiseCurrentProgramme(signed)]).size
}

/** Hashes the work programme's content, to detect changes made after a form was shown. */
export const programmeFingerprint = (signed: Omit<SignableProgramme, 'signOffs'>): string =>
  createHash('sha256').update(serialiseCurrentProgramme(signed)).digest('hex')

/**
 * Returns the review method by which this account may approve the work programme.
 * @throws Refusal conflict: the programme is not submitted or is already signed, or it is too early for a self-check;
 * forbidden: the user is an author or is not a reviewer
 */
export function requireReviewMethod(
  signed: SignableProgramme,
  params: ReviewerEligibilityParams,
  accountId: string | null,
): ReviewMethod {
  const state = programmeState(signed)
  if (state === 'approved') throw conflict('programme.problem.signedAlready')
  if (state !== 'submitted') throw conflict('programme.problem.notSubmitted')
  const method = findAvailableReviewMethod(params, accountId)
  if (method) return method
  if (accountId === null || !params.preparerIds.includes(accountId)) throw forbidden('programme.problem.notReviewer')
  const second = listReviewMethodStatuses(params).find((found) => found.way === 'second-look')
  // If no other reviewer exists, an author may review their own work programme after a waiting period. If that wait is
  // the only obstacle, the error states when it ends. Otherwise the author is simply forbidden.
  if (second?.reason.key === 'reviewWay.closed.tooEarly') throw new Refusal('conflict', second.reason)
  throw forbidden('programme.problem.ownProgramme')
}
