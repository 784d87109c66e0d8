// Who may approve a programme as it is now: its signatures, its authors, and the way of review that is open.

import {createHash} from 'node:crypto'
import {conflict, forbidden, Refusal} from '#lib'
import type {SignOffTable} from '../engagement/tables.ts'
import {handsOf} from '../matrix/matrix.ts'
import {draftersOf} from './procedure.ts'
import {contentOf, programmeApproval, type Signed} from './programme.ts'
import {type ReviewMethod, type ReviewParams, reviewMethodOf, reviewMethods} from './review-method.ts'

/** The checklist for a second look at one's own programme. Words `programme.check.<item>`. */
export const checklist = ['objectives', 'risks', 'criteria', 'sample', 'evidence', 'time'] as const

export const programmeSignOffs = ({signOffs}: Signed): SignOffTable[] =>
  signOffs.filter(({subject}) => subject === 'programme')

/** The preparer's signature on the programme as it is now. None if it has been returned since. */
export function submissionOf(signed: Signed): SignOffTable | undefined {
  const content = contentOf(signed)
  const last = programmeSignOffs(signed).findLast((each) => each.role !== 'reviewer' && each.content === content)
  return last?.role === 'preparer' ? last : undefined
}

/** The reason it was last returned for, until the next version is signed. */
export function returnOf(signed: Signed): SignOffTable | undefined {
  const last = programmeSignOffs(signed).at(-1)
  return last?.role === 'returner' ? last : undefined
}

/** Everybody who wrote part of it or of its matrix, or signed it as its preparer. */
export function preparersOf(signed: Signed): string[] {
  const submitted = submissionOf(signed)
  const drafters = [...signed.procedures.flatMap(draftersOf), ...(signed.matrix ?? []).flatMap(handsOf)]
  return [...new Set([...drafters, ...(submitted?.accountId ? [submitted.accountId] : [])])]
}

/** 'returned': and not changed since; 'changed': differs from what was signed. */
export type ProgrammeState = 'empty' | 'draft' | 'submitted' | 'returned' | 'approved' | 'changed'

export function programmeState(signed: Signed): ProgrammeState {
  if (signed.procedures.length === 0) return 'empty'
  if (programmeApproval(signed)) return 'approved'
  if (submissionOf(signed)) return 'submitted'
  if (returnOf(signed)?.content === contentOf(signed)) return 'returned'
  return programmeSignOffs(signed).length > 0 ? 'changed' : 'draft'
}

/** The number of different versions signed so far, including this one. */
export function editionOf(signed: Signed): number {
  const contents = programmeSignOffs(signed).map(({content}) => content)
  return new Set([...contents, contentOf(signed)]).size
}

/** Identifies the version of the programme a form was shown with. */
export const fingerprint = (signed: Omit<Signed, 'signOffs'>): string =>
  createHash('sha256').update(contentOf(signed)).digest('hex')

/**
 * The way in which this account may approve the programme as it is now.
 * @throws Refusal conflict: not submitted, signed already, or too early for a second look; forbidden: wrote part of it,
 * or is not a reviewer
 */
export function requireReviewMethod(signed: Signed, params: ReviewParams, accountId: string | null): ReviewMethod {
  const state = programmeState(signed)
  if (state === 'approved') throw conflict('programme.problem.signedAlready')
  if (state !== 'submitted') throw conflict('programme.problem.notSubmitted')
  const method = reviewMethodOf(params, accountId)
  if (method) return method
  if (accountId === null || !params.preparerIds.includes(accountId)) throw forbidden('programme.problem.notReviewer')
  const second = reviewMethods(params).find((found) => found.way === 'second-look')
  // a second look only needs time, but everybody else is told why he may never approve it
  if (second?.reason.key === 'reviewWay.closed.tooEarly') throw new Refusal('conflict', second.reason)
  throw forbidden('programme.problem.ownProgramme')
}
