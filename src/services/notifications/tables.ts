import type {NotificationPreferences} from './notice.ts'

declare module '#core' {
  interface Database {
    noticeChoice: NotificationPreferences & {id: string; accountId: string; version: number}
    noticeTold: NotificationStateTable
    /** A queue of changed records. Each row stays until Mukda has checked who should be notified of that change. */
    noticeChange: {id: string; subject: string; subjectId: string}
  }
}

/**
 * An account's notification state. `known` is `NotifiedItems` as JSON, or null before the first email. `digestOn` is
 * the date of the account's last digest check.
 */
export type NotificationStateTable = {accountId: string; known: string | null; digestOn: string | null}
