// A rule's open deadline: a result with a due date whose duty can still be done.
import type {Caller, Deps} from '#core'
import type {Task} from '#services/tasks'
import type {Day} from '#thai'
import type {RuleResultTable} from '../tables.ts'

export type RuleDeadline = Pick<
  RuleResultTable,
  'subject' | 'subjectId' | 'ruleId' | 'occurrence' | 'unitId' | 'recordUnitId' | 'label'
> &
  Pick<RuleResultTable, 'outcome' | 'late' | 'versionFrom' | 'fingerprint' | 'nextOn' | 'grounds' | 'asOf'> & {
    /** The result's ID, or null if the record has just changed and the check has not stored the result yet. */
    id: string | null
    dueOn: Day
  }

declare module '#core/rules' {
  interface RuleSubject {
    /**
     * Words a deadline for the Today page, in the same way for every user. What it leaves out defaults to the rule's
     * title, the record's label and page, and the form that `mend` finds. Null means that it is too early to remind.
     */
    deadlineTask?(deadline: RuleDeadline, deps: Deps): DeadlineWording | Promise<DeadlineWording>
    /** Whether the user owes a deadline of a record that they may read. The default is `mayMend`. */
    owesDeadline?(caller: Caller, deadline: RuleDeadline): boolean
  }
}

export type DeadlineWording = Partial<Omit<Task, 'dueOn'>> | null
