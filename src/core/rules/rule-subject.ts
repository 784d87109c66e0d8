// The interface through which a module supplies its records to the compliance rules.

import type {Expression} from 'kysely'
import type {
  Ability,
  Caller,
  Deps,
  EventFilter,
  Permissions,
  Reader,
  RecordBatchSelector,
  RecordedEvent,
  Role,
  Tx,
} from '#core'
import type {Day} from '#thai'
import type {Occurrence} from './occurrence.ts'
import type {Facts, Subject} from './subject.ts'

/**
 * A record type that the compliance rules check, with the function that loads its facts. Facts are always loaded in
 * batches.
 */
export interface RuleSubject {
  subject: Subject
  /**
   * The IDs of another record type's rules that should run on this type's records. All must come from the same type. A
   * type that borrows rules must supply the facts that they check, and has no rules of its own.
   */
  borrows?: readonly string[]
  /**
   * The IDs of rules that are declared for this record type but are not run on its records. They run only for another
   * record type that lists them in `borrows`.
   */
  leaves?: readonly string[]
  /**
   * The IDs of the rules whose occurrences are rounds of one duty, such as a follow-up every 60 days. Totals count a
   * record's missed rounds once.
   */
  repeatingRules?: readonly string[]
  /** The records' subject name in permissions and the audit trail, such as `Official`. */
  record: keyof Permissions
  /**
   * Loads the facts of a batch of records: those with the given IDs, or the next `limit` in ID order (fewer only at the
   * end). The facts are as of today or, as far as the records allow, as of the date `on`.
   * `isFuture` is set if `on` is after the real today, so that issued orders can count before they are applied.
   */
  facts(deps: Deps, which: RecordBatchSelector, on?: Day | null, isFuture?: boolean): Promise<RuleRecord[]>
  /**
   * Finds the form in which a user can fix a failed or undecided compliance check. `fact` names the first value that is
   * missing or violates the rule.
   */
  mend(subjectId: string, fact: string, context: FormToFixBreachContext): FormToFixBreach | Promise<FormToFixBreach>
  /** Whether the user may correct the record. By default, this requires the action `correct` on `record`. */
  mayMend?(ability: Ability, record: {id: string; unitId: string | null}): boolean
  /**
   * Set if access to a record follows a person after a transfer, while the results of `rules` (by default, all rules)
   * can stay with the former unit. A user then also needs the permission to read in the result's unit, unless the record
   * is the user's own. `selectRecordIds` selects the records of the given officials.
   */
  staysWithUnit?: {rules?: readonly string[]; selectRecordIds(db: Reader, officialIds: string[]): Expression<unknown>}
  /** The role that is responsible for these records, and may change the settings of their rules. */
  keeper?: Role
  /**
   * Set if the office's own values of these `rules` record an order that delegates a power. Such a value may start on
   * the order's past date, and `apply` then updates the records that were entered in the meantime.
   */
  delegation?: {
    rules: readonly string[]
    apply(tx: Tx, deps: Deps, change: {name: string; from: Day}): Promise<void>
  }
  /**
   * Selects the IDs of the child records whose compliance results are also shown on `page`. For example, the page of a
   * personnel order shows the results of its entries. All `RuleSubject`s with the same `record` must return the same
   * IDs.
   */
  within?(db: Reader, page: {subject: string; id: string}): Expression<unknown> | null
  /**
   * Set if these records have no page of their own. Their parent record's page (see `within`) then shows all their
   * compliance results, not only the urgent ones.
   */
  hasNoPage?: true
  /**
   * Set if even the fact that a record changed is confidential. Its checks then appear in no count, audit event or job
   * list.
   */
  secret?: true
  /**
   * Set if every year adds many records whose facts then stay as they are, such as salary increases. The nightly check
   * and the forecast cover the old records in rotation. A change that `touchedBy` does not report can therefore take a
   * month to reach an old record's results.
   */
  accumulates?: true
  /**
   * Set if a fact may change on a future date and later revert, as with a two-week assignment. The forecast then loads
   * the facts for every date.
   */
  changesBack?: true
  /**
   * Lists the dates after `after` on which a history row of these records begins or ends. Between two such dates, no
   * fact can change and then change back. For large tables this is faster than `changesBack`, which loads the facts for
   * every date. A null `ids` means all records.
   */
  turningDays?(db: Reader, after: Day, ids: string[] | null): Promise<FactChangeDate[]>
  /**
   * Declares which events on other records can change this record type's compliance facts. `ids` finds the records that
   * such events affect. If omitted, an event affects only its own record.
   */
  touchedBy?: Required<EventFilter> & {ids(db: Reader, events: readonly RecordedEvent[]): Promise<string[]>}
}

export type FormToFixBreachContext = {
  deps: Deps
  caller: Caller
  ruleId: string
  unitId: string | null
  /**
   * For a recurring duty, the key of the occurrence that was checked, such as a fiscal year. Otherwise an empty string.
   */
  occurrence: string
  /** True if the duty can no longer be performed, so that only correcting the recorded data could change the result. */
  isPast: boolean
}

/**
 * Where a user can fix a failed or undecided compliance check.
 * - A string is the form's path. It is shown to users who pass `mayMend`; other users are told to ask the responsible
 * role (`keeper`).
 * - `{href, isAllowed, role}` is a form with its own permissions: whether this user may submit it, and which role may.
 * - `{waitsFor}` names who or what must be waited for first.
 * - Null means that no form can change the result.
 */
export type FormToFixBreach =
  | string
  | {href: string; isAllowed: boolean; role?: Role}
  | {waitsFor: 'agency' | 'assessor' | 'meeting' | 'period'}
  | null

/** A date on which a record's facts change. A null `id` means every record. */
export type FactChangeDate = {id: string | null; day: Day}

export type RuleRecord = {
  id: string
  label: string
  unitId: string | null
  /**
   * Set if a unit other than the record's own must comply with `rules` (by default, all rules). The compliance results
   * of those rules are assigned to that unit. A null `unitId` means an outside body that is not in the unit register.
   */
  owedBy?: {unitId: string | null; rules?: readonly string[]}
  facts: Facts
  /**
   * Some rules apply to the same record repeatedly, for example once a year. This maps each such rule to its
   * occurrences, oldest first. Each occurrence gets its own compliance result.
   */
  occurrences?: Readonly<Record<string, readonly Occurrence[]>>
  /**
   * True if the record itself is no longer checked, as with an official who has left. The recurring duties listed in
   * `occurrences` still have their results.
   */
  onlyOccurrences?: boolean
  /**
   * The first day on which the duty can be done, such as the first day of its year. By default, it is the day from which
   * the deadline counts. If it is before the office's records begin, the office is asked whether the duty was done. A
   * recurring duty whose previous act is recorded needs no question, so it opens no earlier than the records.
   */
  opensOn?: Day
  /** Set while a deadline that is counted in hours is open. A result that is due on its date is breached from this instant. */
  dueAt?: string
}

/**
 * Loads a full batch for a `facts` function that filters rows after reading them. It keeps reading until the batch is
 * full, because a compliance check stops at the first short batch.
 */
export async function readFilteredBatch<Row extends {id: string}, Kept>(
  which: RecordBatchSelector,
  read: (which: RecordBatchSelector) => Promise<Row[]>,
  keep: (rows: Row[]) => Kept[] | Promise<Kept[]>,
): Promise<Kept[]> {
  if ('ids' in which) return keep(await read(which))
  const found: Kept[] = []
  for (let {after} = which; ;) {
    const rows = await read({after, limit: which.limit})
    found.push(...(await keep(rows)))
    after = rows.at(-1)?.id ?? null
    if (rows.length < which.limit || found.length >= which.limit) return found.slice(0, which.limit)
  }
}

declare module '#core' {
  interface Module {
    /** The module's record types that the compliance rules check. */
    ruleSubjects?: RuleSubject[]
  }
}
