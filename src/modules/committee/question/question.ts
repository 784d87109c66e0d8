// ข้อซักถาม: what a member asks about an item before the meeting, and the secretary's answer.
import {itemPath} from '../agenda/agenda-item.ts'
import type {AgendaItemTable, Recorded} from '../tables.ts'

declare module '#core' {
  interface Database {
    itemQuestion: QuestionTable
  }
}

/** `accountId`: that of the member who asks, also if the secretary typed it. `seenAt`: when he read the answer. */
export type QuestionTable = Recorded & {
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

export const questionsPath = (item: Item): string => `${itemPath(item)}/questions`
export const questionsAnchor = (item: Item): string => `${itemPath(item)}#questions`
