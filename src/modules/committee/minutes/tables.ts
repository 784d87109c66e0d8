import type {CommitteeRecordMetadataColumns} from '../tables.ts'

declare module '#core' {
  interface Database {
    minutesComment: MinutesCommentTable
  }
}

/** A member's remark, on one item or (`itemId` null) on the minutes as a whole. */
export type MinutesCommentTable = CommitteeRecordMetadataColumns & {
  id: string
  minutesId: string
  memberId: string
  itemId: string | null
  text: string
  answer: string | null
  version: number
}
