// An agency's answer as the auditors and the governor read it, and the auditors' reply.
import type {FindingResponseTable, FindingTable} from '../tables.ts'

/** The files of an answer: open to its agency, and to the auditors once its head has confirmed the answer. */
export const answerFiles = 'AgencyAnswer'

/** The edition of a finding, or the one that an answer is about. */
export const editionOf = ({edition}: {edition: number | null}): number => edition ?? 1

export const isConfirmed = ({confirmedOn}: Pick<FindingResponseTable, 'confirmedOn'>): boolean => confirmedOn !== null

/** The latest confirmed answer to a finding, and the id of an edition of it that is proposed. */
export type Heard = {stance: FindingResponseTable['stance'] | null; repliedOn: string | null; proposed: string | null}

/** The governor is not left alone with an objection: the auditors say what they make of it. */
export const awaitsReply = ({state, stance, repliedOn}: Pick<FindingTable, 'state'> & Heard): boolean =>
  (stance === 'in-part' || stance === 'disagree') && repliedOn === null && state !== 'withdrawn' && state !== 'closed'

/** A reply that went to the governor stays as he read it. A first reply is never too late. */
export const mayReply = ({reply, reportedOn}: FindingResponseTable, reportSubmittedOn: string | null): boolean =>
  reply === null || reportedOn === null || reportSubmittedOn === null
