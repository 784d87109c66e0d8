import type {Choices} from './notice.ts'

declare module '#core' {
  interface Database {
    noticeChoice: Choices & {id: string; accountId: string; version: number}
    noticeTold: NoticeToldTable
    /** A record that has changed; the row stays until the people it may concern have been checked. */
    noticeChange: {id: string; subject: string; subjectId: string}
  }
}

/** `known` is `Known` as JSON, and null before the first mail. `digestOn`: the last morning he was checked. */
export type NoticeToldTable = {accountId: string; known: string | null; digestOn: string | null}
