// Who received which issued paper: the kinds of papers, when each can be sent, and the ways of sending.
import type {SettingKey} from '#services/settings'
import {engagementPath} from '../engagement/engagement.ts'
import type {EngagementTable} from '../engagement/tables.ts'

export const distributionPath = (engagementId: string): string => `${engagementPath(engagementId)}/distribution`

/** Words `distribution.paper.<paper>`. */
export const issuedPapers = ['notice', 'draft-report', 'report', 'follow-up-report'] as const
export type IssuedPaper = (typeof issuedPapers)[number]

/** Words `distribution.way.<way>`. */
export const channels = ['letter', 'circular', 'e-document', 'e-mail', 'by-hand'] as const

export const isIssuedPaper = (word: string): word is IssuedPaper => (issuedPapers as readonly string[]).includes(word)

export const usualRecipients = (paper: IssuedPaper): `audit.distribution.${IssuedPaper}` & SettingKey =>
  `audit.distribution.${paper}`

/** Stands for the agency of the engagement in a list of usual recipients. */
export const theAgency = 'หน่วยรับตรวจ'

/** The day from which a paper can be sent. Null if it does not exist yet. */
export const issuedSince = (engagement: EngagementTable, paper: IssuedPaper): string | null =>
  ({
    notice: engagement.notifiedOn,
    'draft-report': engagement.draftIssuedOn,
    report: engagement.reportDecidedOn,
    'follow-up-report': engagement.reportDecidedOn,
  })[paper]

/** All recipients, without duplicates. */
export const allRecipients = ({recipients, others}: {recipients: string[]; others: string | null}): string[] => [
  ...new Set([...recipients, ...(others ?? '').split('\n')].map((name) => name.trim()).filter(Boolean)),
]
