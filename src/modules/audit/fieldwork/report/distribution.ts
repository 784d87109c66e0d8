// The distribution list of an engagement: the types of issued document, when each can be sent, and the delivery
// channels.
import type {SettingKey} from '#services/settings'
import {engagementPath} from '../engagement/engagement.ts'
import type {DistributionTable, EngagementTable} from '../engagement/tables.ts'

export const distributionPath = (engagementId: string): string => `${engagementPath(engagementId)}/distribution`

/** The types of document that an engagement issues. Their labels have the message keys `distribution.paper.<type>`. */
export const issuedDocumentKinds = ['notice', 'draft-report', 'report', 'follow-up-report'] as const
export type IssuedDocumentKind = (typeof issuedDocumentKinds)[number]

/** The channels by which a document can be sent. Their labels have the message keys `distribution.way.<channel>`. */
export const distributionChannels = ['letter', 'circular', 'e-document', 'e-mail', 'by-hand'] as const

export const isIssuedDocumentKind = (word: string): word is IssuedDocumentKind =>
  (issuedDocumentKinds as readonly string[]).includes(word)

export const usualRecipientsSettingKey = (
  documentKind: IssuedDocumentKind,
): `audit.distribution.${IssuedDocumentKind}` & SettingKey => `audit.distribution.${documentKind}`

/** The placeholder for the audited agency in a list of usual recipients. */
export const auditeePlaceholder = 'หน่วยรับตรวจ'

/** Returns the date from which a document can be sent, or null if it has not been issued yet. */
export const documentIssueDate = (engagement: EngagementTable, documentKind: IssuedDocumentKind): string | null =>
  ({
    notice: engagement.notifiedOn,
    'draft-report': engagement.draftIssuedOn,
    report: engagement.reportDecidedOn,
    'follow-up-report': engagement.reportDecidedOn,
  })[documentKind]

/** All recipients, without duplicates. */
export const listDistinctRecipients = ({
  recipients,
  others,
}: {
  recipients: string[]
  others: string | null
}): string[] => [...new Set([...recipients, ...(others ?? '').split('\n')].map((name) => name.trim()).filter(Boolean))]

/**
 * Finds the distribution entry that was created automatically when the audit notice or the draft report was issued.
 * That entry cannot be edited directly; it changes when the engagement's dates and letter numbers are corrected.
 */
export const findAutomaticDistributionEntry = (
  rows: readonly DistributionTable[],
  paper: string,
): DistributionTable | undefined =>
  paper === 'notice' || paper === 'draft-report' ? rows.find((row) => row.paper === paper) : undefined
