// The internal audit charter. The governor decides on its editions; it is published to the audited agencies and
// reviewed every year.

export const charterApprovalKindName = 'audit-charter'
export const charterReviewRuleId = 'comptroller-general/charter-reviewed-yearly'

export const chartersPath = '/audit/charter'
export const charterPath = (id: string): string => `${chartersPath}/${id}`
