import type {CommitteeRecordMetadataColumns} from '../tables.ts'

declare module '#core' {
  interface Database {
    agendaChange: AgendaChangeTable
    agendaChangeSeen: {changeId: string; accountId: string}
    answerCopy: EnclosureCopiedFromReplyTable
    itemNote: ItemNoteTable
    itemCopy: ItemCopyTable
    keeperRecusal: SecretaryRecusalTable
  }
}

/**
 * Records that the agenda enclosure `fileId` is a copy of a file that someone attached when answering a committee's
 * task or letter. The row remains if the secretary withdraws the enclosure, so that the file is not copied again.
 * `prefix` names the person or unit that answered, and is put in front of the copy's file name.
 */
export type EnclosureCopiedFromReplyTable = {fileId: string; itemId: string; originalId: string; prefix: string}

/** A private note, encrypted so that not even the administrator of the database can read it. */
export type ItemNoteTable = {id: string; itemId: string; accountId: string; textSealed: string; version: number}

/**
 * A numbered copy of a secret item's documents, issued to a member. An `electronic` copy is part of a downloaded
 * meeting pack and need not be returned.
 */
export type ItemCopyTable = CommitteeRecordMetadataColumns & {
  id: string
  itemId: string
  meetingId: string
  number: number
  memberId: string
  memberName: string
  givenOn: string
  returnedOn: string | null
  electronic?: 1 | null
}

/**
 * Records that a committee's secretary must stay out of an agenda item, so that someone else has to manage it. This
 * table is for secretaries who are not themselves members of the committee.
 */
export type SecretaryRecusalTable = CommitteeRecordMetadataColumns & {
  id: string
  itemId: string
  accountId: string
  name: string
  ground: string
  liftedAt: string | null
}

/**
 * A change to an agenda after the meeting notice, of which members are notified. `titleBefore` is the item's previous
 * title, or the name of a withdrawn attachment unless it was encrypted. A change that followed from another record
 * is recorded in the name of the system, and the secretary is notified of it too.
 */
export type AgendaChangeTable = CommitteeRecordMetadataColumns & {
  id: string
  meetingId: string
  itemId: string
  kind:
    | 'added'
    | 'changed'
    | 'reworded'
    | 'parties'
    | 'annex'
    | 'withdrawn'
    | 'givenUp'
    | 'givenUpInRoom'
    | 'papers'
    | 'paperWithdrawn'
    | 'paperReplaced'
    | 'paperRetitled'
    | 'paperPages'
  titleBefore: string | null
  titleAfter: string | null
}
