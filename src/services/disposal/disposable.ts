// What a module declares about a kind of record, so that it can be put on a disposal list and destroyed.
import type {Ability, Reader, Subject, Tx} from '#core'
import type {Keys} from '#lib'
import type {Day} from '#thai'

/** `reference` is its number in a register and stays on the list for good, so it names nobody. */
export type Ended = {id: string; reference: string; endedOn: Day}

/** `ids`: its own, and those of the records that would go with it. `words`: all its text in which a name may stand. */
export type Content = {id: string; ids: string[]; words: (string | null)[]}

/** What people wrote, without the name of the officer who typed it. */
export const textsIn = (row: object): string[] =>
  Object.entries(row).flatMap(([name, is]) => (typeof is === 'string' && name !== 'recordedByName' ? is : []))

export type Disposable = {
  subject: Subject
  /** The readable records that ended by `until` and still exist, the oldest first; with `id`, only that one. */
  ended(db: Reader, ability: Ability, until: Day, id: string | undefined, today: Day): Promise<Ended[]>
  /** The id of the record with this number, ended or not, if the reader may read it and it is still there. */
  numbered(db: Reader, ability: Ability, reference: string, today: Day): Promise<string | undefined>
  contents(deps: {db: Reader; keys: Keys}, ids: string[]): Promise<Content[]>
  /** Records of another kind that are destroyed with these, by owner id. Their holds and retention protect both. */
  takes?: {kind: string; of(db: Reader, ids: string[]): Promise<Map<string, string[]>>}
  /** Locks the record, so that nobody opens it again before it is destroyed. */
  lock(tx: Tx, id: string): Promise<unknown>
  /** Deletes or empties its rows, and calls `wipe` for what the services store about them. */
  destroy(tx: Tx, id: string): Promise<void>
}

declare module '#core' {
  interface Module {
    /** Records that it can destroy, by their kind in `rules/parameters/retention.json`. */
    disposables?: Record<string, () => Promise<Disposable>>
  }
}
