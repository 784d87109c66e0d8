import type {Ability, Deps, Reader, Translate, Tx} from '#core'
import type {Day} from '#thai'

/** An official who hands over or receives responsibilities, with their account if they have one. */
export type ResponsibilityHolder = {officialId: string; accountId: string | null; name: string}

/** One open item for which a person is responsible. */
export type Responsibility = {
  id: string
  label: string
  /**
   * Returns whether this item is the same responsibility as an earlier item, identified by its Thai label. Some items
   * get a new id when they are handed over, so ids cannot be compared.
   */
  continues?(label: string): boolean
  href: string
  /** Returns whether the user may read the item. Other readers of the handover see only the item's type. */
  mayRead(ability: Ability): boolean
  /**
   * Returns whether the user could reassign the item on the item's own page. Other users can only propose a successor.
   */
  mayPass(ability: Ability): boolean
  /** A secret item is visible only to users who may reassign it, and no document names or counts it. */
  secret?: boolean
}

/**
 * The transfer of one responsibility. `day` is the successor's start date. `to` is null only for a type with
 * `mayLapse`.
 */
export type ResponsibilityTransfer = {
  id: string
  from: ResponsibilityHolder
  to: ResponsibilityHolder | null
  day: Day
  reason: string
}

/** Why a transfer is not in effect. `waiting` means that a second person has not confirmed it yet. */
export type TransferObstacle = 'waiting' | 'refused' | 'revoked'

export type ResponsibilityKind = {
  /** The message key of the heading for this type of responsibility. */
  label: string
  /**
   * The columns that name the responsible person, as `table.column`. A test looks for such columns that no
   * responsibility type covers.
   */
  columns: readonly string[]
  /**
   * Set if the records have effective dates, so that a transfer is written immediately and applies from the handover
   * date. Other types are transferred when that date arrives.
   */
  dated?: true
  /** Set if the responsibility can end without a successor. */
  mayLapse?: true
  /**
   * Lists the responsibilities that the holder would still have on or after `day`, even after leaving. Checks no
   * permission.
   */
  of(db: Reader, holder: ResponsibilityHolder, day: Day, t: Translate, deps: Deps): Promise<Responsibility[]>
  /**
   * Transfers a responsibility by calling the same action as the record's own form, so that all its checks apply. Omit
   * this if naming a successor is not enough, for example because a signed order is needed. The handover page then
   * links to the record (`href`).
   * @throws Refusal
   */
  pass?(tx: Tx, passing: ResponsibilityTransfer, deps: Deps): Promise<unknown>
  /** Reverses a transfer, for types that the successor cannot return through a handover of their own. */
  back?: {
    /** Lists every responsibility of this type that the holder ever had. Checks no permission. */
    of(db: Reader, holder: ResponsibilityHolder, t: Translate): Promise<Responsibility[]>
    /**
     * Reverses the transfer for future dates, through the actions of the record's own forms.
     * @throws Refusal
     */
    pass(tx: Tx, passing: ResponsibilityTransfer, deps: Deps): Promise<unknown>
  }
  /**
   * Lists the transfers from `from` to `to`, starting on `day`, that are not in effect, each with the reason. `id` is
   * the id that the responsibility had before the transfer.
   */
  setbacks?(
    db: Reader,
    from: ResponsibilityHolder,
    to: ResponsibilityHolder,
    day: Day,
  ): Promise<{id: string; setback: TransferObstacle}[]>
}

declare module '#core' {
  interface Module {
    /** The types of responsibility that a person can have in this module. The keys are stored in the database. */
    responsibilities?(): Promise<Record<string, ResponsibilityKind>>
  }
}
