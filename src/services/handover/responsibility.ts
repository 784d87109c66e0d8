import type {Ability, Deps, Reader, Translate, Tx} from '#core'
import type {Day} from '#thai'

/** An official, with his account if he has one. */
export type Holder = {officialId: string; accountId: string | null; name: string}

/** One open thing that rests with a person. */
export type Responsibility = {
  id: string
  label: string
  /** For a thing that gets a new id when it passes: whether it is what remains of the one with this Thai label. */
  continues?(label: string): boolean
  href: string
  /** Other readers of the handover see only its kind. */
  mayRead(ability: Ability): boolean
  /** Whether he could give it to somebody else on its own page. Others can only propose a successor. */
  mayPass(ability: Ability): boolean
  /** Only those who may pass it learn that it exists, and no paper names or counts it. */
  secret?: boolean
}

/** `day` is the successor's first. `to` is null only for a kind that `mayLapse`. */
export type Passing = {id: string; from: Holder; to: Holder | null; day: Day; reason: string}

/** `waiting`: for its second person. */
export type Setback = 'waiting' | 'refused' | 'revoked'

export type ResponsibilityKind = {
  /** The message of its heading. */
  label: string
  /** The columns that name the responsible person, as `table.column`. A test looks for those that no kind has. */
  columns: readonly string[]
  /** Its records carry days, so it is passed at once with effect from the day. Other kinds wait for that day. */
  dated?: true
  /** It can end without a successor. */
  mayLapse?: true
  /** What would still rest with him on `day` or later, also if he has left. It checks no permission. */
  of(db: Reader, holder: Holder, day: Day, t: Translate, deps: Deps): Promise<Responsibility[]>
  /**
   * Calls the action of the record's own form, with all its guards. Left out where more is needed than a name, such as
   * an order: the handover then leads to `href`. @throws Refusal
   */
  pass?(tx: Tx, passing: Passing, deps: Deps): Promise<unknown>
  /** For a kind that the successor's own handover cannot return. */
  back?: {
    /** All that he ever held. It checks no permission. */
    of(db: Reader, holder: Holder, t: Translate): Promise<Responsibility[]>
    /** Undoes this passing for the days to come, by the actions of the record's own forms. @throws Refusal */
    pass(tx: Tx, passing: Passing, deps: Deps): Promise<unknown>
  }
  /** What `to` would not hold although it was passed to him from that day, by the id that it had with `from`. */
  setbacks?(db: Reader, from: Holder, to: Holder, day: Day): Promise<{id: string; setback: Setback}[]>
}

declare module '#core' {
  interface Module {
    /** What a person can hold in it. The names of the kinds are stored. */
    responsibilities?(): Promise<Record<string, ResponsibilityKind>>
  }
}
