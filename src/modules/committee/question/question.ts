// ข้อซักถาม: what a member asks about an item before the meeting, and the secretary's answer.
import {agendaItemPath} from '../agenda/agenda-item.ts'
import type {AgendaItemTable, CommitteeRecordMetadataColumns} from '../tables.ts'

declare module '#core' {
  interface Database {
    itemQuestion: QuestionTable
  }
}

/**
 * A member's question about an agenda item. `accountId` is the member's account, even if the secretary entered the
 * question. `seenAt` is when the member read the answer.
 */
export type QuestionTable = CommitteeRecordMetadataColumns & {
  id: string
  itemId: string
  memberName: string
  accountId: string | null
  askedOn: string
  text: string
  answer: string | null
  answeredOn: string | null
  answeredByName: string | null
  seenAt: string | null
  version: number
}

type Item = Pick<AgendaItemTable, 'id' | 'meetingId'>

export const questionsPath = (item: Item): string => `${agendaItemPath(item)}/questions`
export const questionsAnchor = (item: Item): string => `${agendaItemPath(item)}#questions`
