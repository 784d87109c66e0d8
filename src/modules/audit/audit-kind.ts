/** The types of audit in long-term and annual plans. Their labels have the message keys `audit.kind.<kind>`. */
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
