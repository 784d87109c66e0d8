// The interface that a module implements for a record type, so that its old records can be listed for disposal and
// destroyed.
import type {Ability, Reader, Subject, Tx} from '#core'
import type {Keys} from '#lib'
import type {Day} from '#thai'

/**
 * A record that has ended. `reference` is its register number, which stays on the disposal list permanently and so must
 * not name anyone.
 */
export type DisposalCandidateRecord = {id: string; reference: string; endedOn: Day}

/**
 * A record's searchable content. `ids` are its own id and those of the records destroyed with it, and `words` is all
 * its text that may contain a name.
 */
export type DisposableRecordSearchContent = {id: string; ids: string[]; words: (string | null)[]}

/** Returns all string values of a row, except the name of the officer who entered it. */
export const extractRowTexts = (row: object): string[] =>
  Object.entries(row).flatMap(([name, is]) => (typeof is === 'string' && name !== 'recordedByName' ? is : []))

export type DisposableRecordType = {
  subject: Subject
  /**
   * Lists the records that were closed on or before `until`, have not been destroyed, and that the user may read,
   * oldest first. If `id` is given, only that record is considered.
   */
  ended(
    db: Reader,
    ability: Ability,
    until: Day,
    id: string | undefined,
    today: Day,
  ): Promise<DisposalCandidateRecord[]>
  /**
   * Finds the id of the record with this register number, whether or not it has ended, provided that it still exists
   * and the user may read it.
   */
  numbered(db: Reader, ability: Ability, reference: string, today: Day): Promise<string | undefined>
  contents(deps: {db: Reader; keys: Keys}, ids: string[]): Promise<DisposableRecordSearchContent[]>
  /**
   * Declares child records of another type (`kind`) that are destroyed together with these records. `of` returns the
   * child IDs for each parent ID. A parent cannot be destroyed while a child is under a legal hold or still within its
   * retention period.
   */
  takes?: {kind: string; of(db: Reader, ids: string[]): Promise<Map<string, string[]>>}
  /** Locks the record, so that it cannot be reopened before it is destroyed. */
  lock(tx: Tx, id: string): Promise<unknown>
  /** Deletes or blanks the record's rows, and calls `wipeDataAttachedToRecords` for the data that services store about them. */
  destroy(tx: Tx, id: string): Promise<void>
}

declare module '#core' {
  interface Module {
    /** The types of record that the module can destroy, keyed as in `rules/parameters/retention.json`. */
    disposables?: Record<string, () => Promise<DisposableRecordType>>
  }
}
