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
   * The IDs of rules that were written for another record type but also apply to this type. They must all come from the
   * same record type. This type must supply the values that those rules check, and has no rules of its own.
   */
  borrows?: readonly string[]
  /**
   * The IDs of rules that are declared for this record type but are not run on its records. They run only for another
   * record type that lists them in `borrows`.
   */
  leaves?: readonly string[]
  /** The records' subject name in permissions and the audit trail, such as `Official`. */
  record: keyof Permissions
  /**
   * Loads the facts of a batch of records: those with the given IDs, or the next `limit` in ID order (fewer only at the
   * end). The facts are as of today or, as far as the records allow, as of the date `on`.
   */
  facts(deps: Deps, which: RecordBatchSelector, on?: Day | null): Promise<RuleRecord[]>
  /**
   * Finds the form in which a user can fix a failed or undecided compliance check. `fact` names the first value that is
   * missing or violates the rule.
   */
  mend(subjectId: string, fact: string, context: FormToFixBreachContext): FormToFixBreach | Promise<FormToFixBreach>
  /** Whether the user may correct the record. By default, this requires the action `correct` on `record`. */
  mayMend?(ability: Ability, record: {id: string; unitId: string | null}): boolean
  /** The role that is responsible for these records, and may change the settings of their rules. */
  keeper?: Role
  /**
   * Selects the IDs of the child records whose compliance results are also shown on `page`. For example, the page of a
   * personnel order shows the results of its entries. All `RuleSubject`s with the same `record` must return the same
   * IDs.
   */
  within?(db: Reader, page: {subject: string; id: string}): Expression<unknown> | null
  /**
   * Set if the records have no page of their own. The page that `within` refers to then shows all their results, not
   * only the urgent ones.
   */
  hasNoPage?: true
  /**
   * Set if even the fact that a record changed is confidential. Its checks then appear in no count, audit event or job
   * list.
   */
  secret?: true
  /**
   * Set if a fact may change on a future date and later revert, as with a two-week assignment. The forecast then loads
   * the facts for every date.
   */
  changesBack?: true
  /**
   * A faster alternative to `changesBack` for large tables. Lists the dates after `after` on which the records' dated
   * rows begin or end; no fact reverts between two such dates. `ids` limits the records, and null means all.
   */
  turningDays?(db: Reader, after: Day, ids: string[] | null): Promise<FactChangeDate[]>
  /**
   * Finds the records whose facts are affected by events of other records. If omitted, an event affects only its own
   * record.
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
   * Another unit that is responsible for the listed `rules` (by default all) and is assigned their results. A null
   * `unitId` means a body outside the unit register.
   */
  owedBy?: {unitId: string | null; rules?: readonly string[]}
  facts: Facts
  /** For each rule that the record may owe several times, its occurrences, oldest first. Each gets its own result. */
  occurrences?: Readonly<Record<string, readonly Occurrence[]>>
  /**
   * True if the record itself is no longer checked, as with an official who has left. The recurring duties listed in
   * `occurrences` still have their results.
   */
  onlyOccurrences?: boolean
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
  for (let {after} = which; ; ) {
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
