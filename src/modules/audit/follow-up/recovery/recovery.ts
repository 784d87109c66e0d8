// Money that came back on findings: an agency's repayments, and the payments in tort cases.
import type {Day} from '#thai'
import {findingsPath} from '../finding/finding.ts'
import type {FindingTable} from '../finding/tables.ts'

export const recoveriesPath = `${findingsPath}/recoveries`

/** `beforeIssue` is the amount that a finding's draft stated as already repaid. It has no receipt and no date. */
export const recoveryKinds = ['receipt', 'tort', 'beforeIssue'] as const

export type Recovery = Pick<FindingTable, 'title' | 'agencyId' | 'state' | 'category' | 'issuedOn'> & {
  id: string
  findingId: string
  kind: (typeof recoveryKinds)[number]
  receivedOn: Day | null
  amount: number
  reference: string | null
}
