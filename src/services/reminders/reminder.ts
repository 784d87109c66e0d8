import type {Caller, Deps, Reader, Translate} from '#core'
import {addDays, type Day, type Lang} from '#thai'

export const remindersPath = '/reminders'

/** For this many days, a reminder stays on its recipient's Today page and a second reminder gets a warning. */
export const reminderDays = 7

export const firstRecentReminderDay = (today: Day): Day => addDays(today, 1 - reminderDays)

type ReminderContext = {deps: Deps; db: Reader; today: Day}

export type ReminderKind<Row extends {id: string} = {id: string}> = {
  /** Loads those of the records that this person may read and still has to act on. */
  listOwed(context: ReminderContext, person: Pick<Caller, 'actor' | 'ability'>, ids: string[]): Promise<readonly Row[]>
  /** `name` is null for a secret record. */
  describe(
    row: Row,
    reader: {deps: Deps; lang: Lang; t: Translate},
  ): Promise<{name: string | null; href: string; dueOn: Day | null}>
}

declare module '#core' {
  interface Module {
    /** The kinds of record that people can be reminded of, by the `kind` of their bulk actions. */
    reminders?: Record<string, () => Promise<ReminderKind>>
  }
  interface Database {
    reminder: {id: string; kind: string; recordId: string; accountId: string; senderId: string; sentOn: Day}
  }
}
