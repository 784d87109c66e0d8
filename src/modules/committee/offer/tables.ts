import type {Json} from '#lib'
import type {AffectedPerson} from '#services/agenda-offers'
import type {CommitteeRecordMetadataColumns} from '../tables.ts'

declare module '#core' {
  interface Database {
    agendaOffer: ProposedAgendaItemTable
  }
}

/**
 * A person whom an offered record concerns. `wasListed` is set if the secretary had already listed the person on the
 * agenda item, where the person then stays whatever happens to the record.
 */
export type OfferedPerson = AffectedPerson & {wasListed?: true}

export type OfferState = 'waiting' | 'placed' | 'refused' | 'withdrawn'

/**
 * Another department's record that is proposed for a committee's agenda, summarised for the members. `concerned` is a
 * JSON list of the people whom the record concerns now. `refusal` is the secretary's reason for rejecting it.
 */
export type ProposedAgendaItemTable = CommitteeRecordMetadataColumns & {
  id: string
  committeeId: string
  unitId: string
  subject: string
  subjectId: string
  kind: string | null
  title: string
  background: string | null
  proposal: string | null
  /** The record's table as it is now. See `serializeAnnex`. */
  annex?: string | null
  secrecy: string
  /** 1 if the record's attachments become attachments of the agenda item. */
  withFiles: number | null
  concerned: Json<OfferedPerson[]>
  note: string | null
  state: OfferState
  itemId: string | null
  refusal: string | null
  /**
   * This field and the next three are set only for a member's proposal. `seenAt` is when the member acknowledged the
   * outcome.
   */
  memberName: string | null
  accountId: string | null
  proposedOn: string | null
  seenAt: string | null
  version: number
}
