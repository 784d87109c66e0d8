/**
 * Who may approve a charter or an annual plan (internal audit rule of the Ministry of Finance). 'other' is anybody
 * else.
 */
export const approvers = ['governor', 'audit-committee', 'other'] as const

export type Approver = (typeof approvers)[number]

export const approverMessageKey = (approver: Approver): string => `audit.approver.${approver}`

export const approverMessageKeys = Object.fromEntries(
  approvers.map((approver) => [approver, approverMessageKey(approver)]),
)
