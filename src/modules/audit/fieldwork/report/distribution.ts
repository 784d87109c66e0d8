// Who received which issued paper: the kinds of papers, when each can be sent, and the ways of sending.
import type {SettingKey} from '#services/settings'
import {engagementPath} from '../engagement/engagement.ts'
import type {DistributionTable, EngagementTable} from '../engagement/tables.ts'

export const distributionPath = (engagementId: string): string => `${engagementPath(engagementId)}/distribution`

/** Words `distribution.paper.<paper>`. */
export const issuedDocumentKinds = ['notice', 'draft-report', 'report', 'follow-up-report'] as const
export type IssuedDocumentKind = (typeof issuedDocumentKinds)[number]

/** Words `distribution.way.<way>`. */
export const channels = ['letter', 'circular', 'e-document', 'e-mail', 'by-hand'] as const

export const isIssuedDocumentKind = (word: string): word is IssuedDocumentKind =>
  (issuedDocumentKinds as readonly string[]).includes(word)

export const usualRecipients = (
  documentKind: IssuedDocumentKind,
): `audit.distribution.${IssuedDocumentKind}` & SettingKey => `audit.distribution.${documentKind}`

/** Stands for the agency of the engagement in a list of usual recipients. */
export const theAgency = 'หน่วยรับตรวจ'

/** The day from which a paper can be sent. Null if it does not exist yet. */
export const issuedSince = (engagement: EngagementTable, documentKind: IssuedDocumentKind): string | null =>
  ({
    notice: engagement.notifiedOn,
    'draft-report': engagement.draftIssuedOn,
    report: engagement.reportDecidedOn,
    'follow-up-report': engagement.reportDecidedOn,
  })[documentKind]

/** All recipients, without duplicates. */
export const allRecipients = ({recipients, others}: {recipients: string[]; others: string | null}): string[] => [
  ...new Set([...recipients, ...(others ?? '').split('\n')].map((name) => name.trim()).filter(Boolean)),
]

/** The entry that the step of the notice or of the draft report made. It is put right with that step. */
export const sentWithStep = (rows: readonly DistributionTable[], paper: string): DistributionTable | undefined =>
  paper === 'notice' || paper === 'draft-report' ? rows.find((row) => row.paper === paper) : undefined
