// Who received which issued paper: the kinds of papers, when each can be sent, and the ways of sending.
import {z} from 'zod'
import type {SettingKey} from '#services/settings'
import {choice, optionalText, requiredText, thaiDate} from '#web/fields'
import {engagementPath} from '../engagement/engagement.ts'
import type {EngagementTable} from '../engagement/tables.ts'

export const distributionPath = (engagementId: string): string => `${engagementPath(engagementId)}/distribution`

/** Words `distribution.paper.<paper>`. */
export const issuedPapers = ['notice', 'draft-report', 'report', 'follow-up-report'] as const
export type IssuedPaper = (typeof issuedPapers)[number]

/** Words `distribution.way.<way>`. */
export const ways = ['letter', 'circular', 'e-document', 'e-mail', 'by-hand'] as const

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

const several = z
  .union([z.string(), z.array(z.string())])
  .nullish()
  .transform((given) => [...new Set([given ?? []].flat().filter(Boolean))])

/** One or more recipients: `others` has one on each line. */
export const newDistribution = z.object({
  recipients: several,
  others: optionalText(4000),
  letter: requiredText(120),
  sentOn: thaiDate(),
  way: choice(ways),
})

export type NewDistribution = z.output<typeof newDistribution>

/** All recipients, without duplicates. */
export const allRecipients = ({recipients, others}: Pick<NewDistribution, 'recipients' | 'others'>): string[] => [
  ...new Set([...recipients, ...(others ?? '').split('\n')].map((name) => name.trim()).filter(Boolean)),
]
