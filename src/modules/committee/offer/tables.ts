import type {Json} from '#lib'
import type {Concerned} from '#services/agenda-offers'
import type {Recorded} from '../tables.ts'

declare module '#core' {
  interface Database {
    agendaOffer: OfferTable
  }
}

export type OfferState = 'waiting' | 'placed' | 'refused' | 'withdrawn'

/**
 * A record of another department that is to come before a committee, summed up for its members. `concerned`: a list of
 * `Concerned` as JSON. `refusal`: why the secretary did not take it up.
 */
export type OfferTable = Recorded & {
  id: string
  committeeId: string
  unitId: string
  subject: string
  subjectId: string
  kind: string | null
  title: string
  background: string | null
  proposal: string | null
  secrecy: string
  /** 1 if the record's attachments become papers of the item. */
  withFiles: number | null
  concerned: Json<Concerned[]>
  note: string | null
  state: OfferState
  itemId: string | null
  refusal: string | null
  /** The next four are filled if a member proposed it. `seenAt`: when he took note of what became of it. */
  memberName: string | null
  accountId: string | null
  proposedOn: string | null
  seenAt: string | null
  version: number
}
