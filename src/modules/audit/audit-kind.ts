/** The types of audits in long-term and annual plans. Words `audit.kind.<kind>`. */
export const auditKinds = [
  'financial',
  'compliance',
  'performance',
  'it',
  'management',
  'special',
  'consulting',
  'follow-up',
] as const

export type AuditKind = (typeof auditKinds)[number]
