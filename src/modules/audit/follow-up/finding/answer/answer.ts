// An agency's answer as the auditors and the governor read it, and the auditors' reply.
import type {FindingResponseTable, FindingTable} from '../tables.ts'

/**
 * The subject name for files attached to a response. The agency can open them, and so can the auditors once the
 * agency's head has confirmed the response.
 */
export const responseFilesSubject = 'AgencyAnswer'

/** Returns the version number of a finding, or of the finding that a response refers to. Null means version 1. */
export const findingVersionNumber = ({edition}: {edition: number | null}): number => edition ?? 1

export const isResponseConfirmed = ({confirmedOn}: Pick<FindingResponseTable, 'confirmedOn'>): boolean =>
  confirmedOn !== null

/**
 * The stance and reply date of a finding's latest confirmed response. `proposed` is the id of a pending amendment or
 * withdrawal, if any.
 */
export type FindingResponseSummary = {
  stance: FindingResponseTable['stance'] | null
  repliedOn: string | null
  proposed: string | null
}

/**
 * Whether the agency disputes an open finding and the auditors have not replied. The governor must get their reply
 * together with the objection.
 */
export const awaitsAuditorReply = ({
  state,
  stance,
  repliedOn,
}: Pick<FindingTable, 'state'> & FindingResponseSummary): boolean =>
  (stance === 'in-part' || stance === 'disagree') && repliedOn === null && state !== 'withdrawn' && state !== 'closed'

/**
 * Whether the auditors may write or change their reply. A first reply is always allowed, but a reply submitted with the
 * report is final.
 */
export const canReplyToResponse = (
  {reply, reportedOn}: FindingResponseTable,
  reportSubmittedOn: string | null,
): boolean => reply === null || reportedOn === null || reportSubmittedOn === null
