// Defines which parts of an audit's work programme are signed, and checks whether those parts have changed since they
// were signed.

import {z} from 'zod'
import {createImmutableJsonReader} from '#lib'
import type {EngagementWithRelatedRecords} from '../engagement/read-engagement.ts'
import type {AuditProcedureTable, SignOffTable} from '../engagement/tables.ts'
import {getMatrixContentForSignOff, type MatrixRow} from '../matrix/matrix.ts'

/**
 * Serialises the content that a work programme's signature covers: the procedures and the matrix. Assignees and due
 * dates are excluded, so they may change later. Without a matrix, the content is just the list of procedures, to match
 * existing signatures.
 */
export function serialiseProgrammeForSignature(
  all: readonly AuditProcedureTable[],
  matrix: readonly MatrixRow[] = [],
): string {
  const procedures = all.map(({id, subject, purpose, what, population, sample}) => ({
    id,
    subject,
    purpose,
    what,
    population,
    sample,
  }))
  return JSON.stringify(matrix.length === 0 ? procedures : {procedures, matrix: getMatrixContentForSignOff(matrix)})
}

const signedRowsSchema = z.array(z.looseObject({id: z.string()}))

/** Reads what `serialiseProgrammeForSignature` wrote. The rows are only compared as text, so their other fields are not checked. */
export const readSignedProgramme = createImmutableJsonReader(
  'signed programme',
  z.union([signedRowsSchema, z.object({procedures: signedRowsSchema, matrix: signedRowsSchema})]),
)

export type SignableProgramme = Pick<EngagementWithRelatedRecords, 'procedures' | 'signOffs'> &
  Partial<Pick<EngagementWithRelatedRecords, 'matrix'>>

export const serialiseCurrentProgramme = ({procedures, matrix}: Omit<SignableProgramme, 'signOffs'>): string =>
  serialiseProgrammeForSignature(procedures, matrix)

const listApprovals = ({signOffs}: SignableProgramme): SignOffTable[] =>
  signOffs.filter(({subject, role}) => subject === 'programme' && role === 'reviewer')

/**
 * Finds the approval sign-off that matches the work programme's current content. Returns undefined if the programme was
 * never approved or has changed since.
 */
export function findProgrammeApproval(signed: SignableProgramme): SignOffTable | undefined {
  const now = serialiseCurrentProgramme(signed)
  return listApprovals(signed).findLast(({content}) => content === now)
}

export const isProgrammeApproved = (signed: SignableProgramme): boolean => findProgrammeApproval(signed) !== undefined

/**
 * Whether the engagement's risk and control matrix is unchanged since its work programme was last approved. Also true
 * if the engagement never had such a matrix.
 */
export function isMatrixApproved(signed: SignableProgramme): boolean {
  const approved = readSignedProgramme(listApprovals(signed).at(-1)?.content ?? '[]')
  const matrix = Array.isArray(approved) ? [] : approved.matrix
  return (
    isProgrammeApproved(signed) ||
    JSON.stringify(matrix) === JSON.stringify(getMatrixContentForSignOff(signed.matrix ?? []))
  )
}
