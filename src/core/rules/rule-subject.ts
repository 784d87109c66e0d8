// How a module gives its records to the rules.
import type {Expression} from 'kysely'
import type {Deps, Hearing, Permissions, Reader, Recorded, Role} from '#core'
import type {Day} from '#thai'
import type {Facts, Subject} from './subject.ts'

/** A subject judged by the rules of law, with its facts. They are read for many records at once, never one by one. */
export type RuleSubject = {
  subject: Subject
  /** Rules of one other subject that judge these records too, by their ids. It has their facts, and no rules of its own. */
  borrows?: readonly string[]
  /** Its own rules that judge only the records of a subject that borrows them. */
  leaves?: readonly string[]
  /** Its name in abilities and in the trail, such as `Official`. */
  record: keyof Permissions
  /**
   * Facts of the given records, or of all in order of id after `after`: `limit` of them, unless fewer are left. They
   * are those of today or, with `on`, of another day, as far as the records tell.
   */
  facts(
    deps: Deps,
    which: {ids: string[]} | {after: string | null; limit: number},
    on?: Day | null,
  ): Promise<RuleRecord[]>
  /** The address at which a fact can be corrected. */
  mend(subjectId: string, fact: string): string
  /** The role that keeps these records and sets those numbers of their rules that an office may set. */
  keeper?: Role
  /**
   * For the page of another record, such as an order with its lines: ids of the records whose results are shown there
   * too. Subjects of one `record` give the same answer.
   */
  within?(db: Reader, page: {subject: string; id: string}): Expression<unknown> | null
  /** Its records are parts of the page that `within` names, so all their results stand there, not only pressing ones. */
  hasNoPage?: true
  /** Nobody may learn that such a record changed: its checks are in no count, no event and no list of jobs. */
  secret?: true
  /** Records whose facts change through events of other records. Left out: only the records the events are about. */
  touchedBy?: Required<Hearing> & {ids(db: Reader, events: readonly Recorded[]): Promise<string[]>}
}

export type RuleRecord = {id: string; label: string; unitId: string | null; facts: Facts}

declare module '#core' {
  interface Module {
    /** Its records as facts for the rules. */
    ruleSubjects?: RuleSubject[]
  }
}
