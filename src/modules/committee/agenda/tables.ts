import type {Recorded} from '../tables.ts'

declare module '#core' {
  interface Database {
    agendaChange: AgendaChangeTable
    agendaChangeSeen: {changeId: string; accountId: string}
    answerCopy: AnswerCopyTable
    itemNote: ItemNoteTable
    itemCopy: ItemCopyTable
    keeperRecusal: KeeperRecusalTable
  }
}

/**
 * The enclosure `fileId` is a copy of an answer's file. The row outlasts an enclosure that the secretary withdraws, so
 * that it does not come again. `prefix` begins the copy's name, and says whose answer it is.
 */
export type AnswerCopyTable = {fileId: string; itemId: string; originalId: string; prefix: string}

/** A private note, encrypted so that not even the administrator of the database can read it. */
export type ItemNoteTable = {id: string; itemId: string; accountId: string; textSealed: string; version: number}

/**
 * A numbered copy of an item's secret papers, with the member who has it until it is returned. `electronic`:
 * it is part of the pack that he downloaded, and is not expected back.
 */
export type ItemCopyTable = Recorded & {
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

/** A secretary without a seat whom an item concerns, so that somebody else must keep it. */
export type KeeperRecusalTable = Recorded & {
  id: string
  itemId: string
  accountId: string
  name: string
  ground: string
  liftedAt: string | null
}

/**
 * A change that members are told of after the notice. `titleBefore` is the title as they knew it, or the name of a
 * paper that was withdrawn, unless that was encrypted.
 */
export type AgendaChangeTable = Recorded & {
  id: string
  meetingId: string
  itemId: string
  kind:
    | 'added'
    | 'changed'
    | 'reworded'
    | 'withdrawn'
    | 'papers'
    | 'paperWithdrawn'
    | 'paperReplaced'
    | 'paperRetitled'
    | 'paperPages'
  titleBefore: string | null
  titleAfter: string | null
}
