// Helpers for the auditors' and the governor's view of an agency's response to a finding, and for the auditors' reply
// to it.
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

/** Whether a response came after a follow-up step. On the same date, the order of entry decides. */
export const isResponseAfter = (
  {id, confirmedOn}: {id: string; confirmedOn: string},
  step?: {id: string; onDay: string},
): boolean => !step || (confirmedOn === step.onDay ? id > step.id : confirmedOn > step.onDay)

/**
 * Summarises the agency's latest confirmed response to an audit finding. `stance` is whether the agency agrees, and
 * `repliedOn` is when the auditors replied. `proposed` is the ID of a pending amendment or withdrawal of the finding,
 * if any.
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
