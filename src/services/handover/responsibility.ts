import type {Ability, Deps, Reader, Translate, Tx} from '#core'
import type {Day} from '#thai'

/** An official who hands over or receives responsibilities, with their account if they have one. */
export type ResponsibilityHolder = {officialId: string; accountId: string | null; name: string}

/** One open item for which a person is responsible. */
export type Responsibility = {
  id: string
  label: string
  /**
   * Returns whether this responsibility is the one that was earlier listed under the given Thai label. IDs cannot be
   * compared, because some responsibilities get a new ID when they are handed over.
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
 * The transfer of one responsibility to a successor, who starts on `day`. `to` is null if the responsibility ends
 * without a successor, which only types with `mayLapse` allow.
 */
export type ResponsibilityTransfer = {
  id: string
  from: ResponsibilityHolder
  to: ResponsibilityHolder | null
  day: Day
  reason: string
}

/** Why a transfer is not in effect. `waiting` means that a second person has not confirmed it yet. */
export type TransferNotInEffectReason = 'waiting' | 'refused' | 'revoked'

export type ResponsibilityKind = {
  /** The message key of the heading for this type of responsibility. */
  label: string
  /**
   * The database columns that store who has this responsibility, each as `table.column`. A test uses this list to find
   * columns that name a responsible person but are not covered by any handover. Such a column must be listed here, or
   * be exempted with a reason in `test/modules/personnel/handover/responsible-columns.test.ts`.
   */
  columns: readonly string[]
  /**
   * Set if this type of responsibility is stored with effective dates. A transfer to a successor is then saved at once,
   * to take effect on the handover date. Without this flag, the transfer is not made until that date arrives.
   */
  dated?: true
  /** Set if the responsibility is never done in a role. Its transfer then does not wait for the successor's roles. */
  needsNoRole?: true
  /** Set if the responsibility can end without a successor. */
  mayLapse?: true
  /**
   * Lists the responsibilities that are assigned to this person on or after `day`, even if the person has left by then.
   * Does not check permissions.
   */
  of(db: Reader, holder: ResponsibilityHolder, day: Day, t: Translate, deps: Deps): Promise<Responsibility[]>
  /**
   * Transfers a responsibility by calling the same action as the record's own form, so that all its checks apply. Omit
   * this if naming a successor is not enough, for example because a signed order is needed. The handover page then
   * links to the record (`href`).
   * @throws Refusal
   */
  pass?(tx: Tx, passing: ResponsibilityTransfer, deps: Deps): Promise<unknown>
  /**
   * Set for a responsibility that other work requires, such as a role. Gives it to the successor without permission or
   * confirmation, to find out which work waits only for it. The caller must roll the transaction back.
   */
  simulate?(tx: Tx, passing: Pick<ResponsibilityTransfer, 'id' | 'to' | 'day'>): Promise<void>
  /** Set together with `simulate`. Whether the successor has the same responsibility in force on `day`. */
  isHeldBySuccessor?(db: Reader, passing: Pick<ResponsibilityTransfer, 'id' | 'to' | 'day'>): Promise<boolean>
  /**
   * Gives a transferred responsibility back to its original holder. Implement this only if the successor cannot simply
   * hand it back with an ordinary handover.
   */
  back?: {
    /** Lists every responsibility of this type that the holder ever had. Checks no permission. */
    of(db: Reader, holder: ResponsibilityHolder, t: Translate): Promise<Responsibility[]>
    /**
     * Gives the responsibility back to its original holder, leaving past dates unchanged. It uses the same actions as
     * the record's own forms.
     * @throws Refusal
     */
    pass(tx: Tx, passing: ResponsibilityTransfer, deps: Deps): Promise<unknown>
  }
  /**
   * Lists the responsibilities that should have passed from the person `from` to the person `to` on `day`, but have
   * not. `setback` gives the reason. `id` is the responsibility's ID before the transfer.
   */
  setbacks?(
    db: Reader,
    from: ResponsibilityHolder,
    to: ResponsibilityHolder,
    day: Day,
  ): Promise<{id: string; setback: TransferNotInEffectReason}[]>
}

declare module '#core' {
  interface Module {
    /** The types of responsibility that a person can have in this module. The keys are stored in the database. */
    responsibilities?(): Promise<Record<string, ResponsibilityKind>>
  }
}
