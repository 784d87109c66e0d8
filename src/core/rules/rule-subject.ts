// How a module gives its records to the rules.

import type {Expression} from 'kysely'
import type {Ability, Batch, Caller, Deps, EventFilter, Permissions, Reader, Recorded, Role} from '#core'
import type {Day} from '#thai'
import type {Occurrence} from './occurrence.ts'
import type {Facts, Subject} from './subject.ts'

/** A subject judged by the rules of law, with its facts. They are read for many records at once, never one by one. */
export interface RuleSubject {
  subject: Subject
  /** Ids of rules of one other subject that apply to these records too. It then has their facts and no own rules. */
  borrows?: readonly string[]
  /** Ids of its own rules that apply only to the records of a subject that `borrows` them. */
  leaves?: readonly string[]
  /** Its name in abilities and in the trail, such as `Official`. */
  record: keyof Permissions
  /**
   * Facts of the given records, or of all in order of id after `after`: `limit` of them, unless fewer are left. They
   * are those of today or, with `on`, of another day, as far as the records tell.
   */
  facts(deps: Deps, which: Batch, on?: Day | null): Promise<RuleRecord[]>
  /** Finds the form that resolves a result. `fact` is the first fact that is missing or fails the rule. */
  mend(subjectId: string, fact: string, context: MendContext): ResolvingForm | Promise<ResolvingForm>
  /** Whether the reader keeps the record. The default is the action `correct` on `record`. */
  mayMend?(ability: Ability, record: {id: string; unitId: string | null}): boolean
  /** The role that is responsible for these records, and may change the settings of their rules. */
  keeper?: Role
  /**
   * For the page of another record, such as an order with its lines: ids of the records whose results are shown there
   * too. Subjects of one `record` give the same answer.
   */
  within?(db: Reader, page: {subject: string; id: string}): Expression<unknown> | null
  /** Its records have no page, so the page that `within` names shows all their results, not only pressing ones. */
  hasNoPage?: true
  /** Nobody may learn that such a record changed: its checks are in no count, no event and no list of jobs. */
  secret?: true
  /** A fact may change on a coming day and change back, as with a duty for two weeks. The forecast reads every day. */
  changesBack?: true
  /**
   * Instead of `changesBack`, where records are many: the days after `after` on which their dated rows begin or end.
   * Between two of them nothing changes back. Only those of `ids` are needed, unless that is null.
   */
  turningDays?(db: Reader, after: Day, ids: string[] | null): Promise<TurningDay[]>
  /** Records whose facts change through events of other records. Left out: only the records the events are about. */
  touchedBy?: Required<EventFilter> & {ids(db: Reader, events: readonly Recorded[]): Promise<string[]>}
}

export type MendContext = {
  deps: Deps
  caller: Caller
  ruleId: string
  unitId: string | null
  /** The key of the result's occurrence, or an empty text. */
  occurrence: string
  /** The act is over, so only a correction of the record could change the result. */
  isPast: boolean
}

/**
 * The path of a form. A plain path is offered to readers who pass `mayMend`, and others are referred to the `keeper`.
 * A form with other permissions states whether the reader may send it, and the role that may.
 * `waitsFor` names what must happen before any form can be sent. Null means that no form changes the result.
 */
export type ResolvingForm =
  | string
  | {href: string; isAllowed: boolean; role?: Role}
  | {waitsFor: 'agency' | 'assessor' | 'meeting' | 'period'}
  | null

/** `id` null: of every record. */
export type TurningDay = {id: string | null; day: Day}

export type RuleRecord = {
  id: string
  label: string
  unitId: string | null
  /** Another unit that owes what these rules (or all) demand, and so has the results. Null: a body outside the register. */
  owedBy?: {unitId: string | null; rules?: readonly string[]}
  facts: Facts
  /** For each rule that the record may owe several times, its occurrences, oldest first. Each gets its own result. */
  occurrences?: Readonly<Record<string, readonly Occurrence[]>>
  /** No rule judges the record itself any more, as with a person who has left. Its occurrences keep their results. */
  onlyOccurrences?: boolean
}

/** For `facts` that leaves rows out after reading them. It reads on, because a check ends at the first short batch. */
export async function fullBatch<Row extends {id: string}, Kept>(
  which: Batch,
  read: (which: Batch) => Promise<Row[]>,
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
    /** Its records as facts for the rules. */
    ruleSubjects?: RuleSubject[]
  }
}
