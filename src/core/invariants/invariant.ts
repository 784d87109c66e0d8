// An invariant is a condition that must always hold for a record, whichever form, import, job or program wrote it.
import type {Message, Problem} from '#lib'
import type {Day} from '#thai'
import type {Reader} from '../db/database.ts'
import type {TableName} from '../db/rows.ts'
import type {Ability, Action, Subject} from '../permissions/ability.ts'
import type {EventFilter, RecordedEvent} from '../trail/event.ts'

export type Violation = {
  /** Shown to whoever caused the violation and to the record's owners, so it must name nothing that is secret from them. */
  message: Message
  /** The form fields that can cause it. The error appears at the first one that the submitted form has. */
  field?: string | readonly string[]
  /** Tells apart violations of one record that have the same message, such as the IDs of the two rows that overlap. */
  key?: string
  /** How bad it is, such as the number of surplus holders. A change that increases it is refused. The default is 1. */
  size?: number
  /** Set if the office may really mean it. A form then asks a question, and nothing is refused. */
  asks?: true
  /** Set if a program's promised input can cause it. It is stored without a question, and becomes a task. */
  isTolerated?: true
  /** Set for a fact that is entered twice. It is refused even when a signed paper is recorded. */
  isDuplicate?: true
}

/** Finds the records that the events of other record types affect. */
export type TouchedRecords = Required<EventFilter> & {
  ids(db: Reader, events: readonly RecordedEvent[]): Promise<readonly string[]>
}

/** What `load` gets besides the database. `module.ts` adds the modules, which this folder may not import. */
// biome-ignore lint/suspicious/noEmptyInterface: it is extended by declaration merging
export interface InvariantLoadContext {}

type Records =
  | {
      /** The table of the shared record. Its row is locked before the check, so concurrent changes are checked in turn. */
      table: TableName
    }
  | {
      table?: undefined
      /** All IDs, for records that have no row of their own, such as settings. Nothing is locked. */
      ids: readonly string[]
    }

export type Invariant<State = never, S extends Subject = Subject> = Records & {
  /** The name is stored with old violations, as in `personnel.position`. */
  name: string
  /** The record's permission subject. Its own events always start the check. */
  record: S
  /** Whoever may perform this action on a record gets the task to correct a stored violation. */
  correctedBy: NoInfer<Action<S>>
  /** Whether the user may correct any record, if a permission on another subject can allow that too. */
  mayCorrectSome?(ability: Ability): boolean
  /** Selects the records that the user may correct, if the ability's conditions on the row alone do not decide that. */
  selectCorrectable?(db: Reader, ability: Ability, ids: string[]): {execute(): Promise<{id: string}[]>}
  /** The page that the task opens. The default is the record's page. */
  href?(id: string): string
  touchedBy?: TouchedRecords
  /** Event types that only bring existing facts into the register. Their violations become tasks, and are not refused. */
  revealedBy?: readonly string[]
  /** Loads what `check` needs for up to 500 records, in a fixed number of queries. The default is the table's rows. */
  load?(db: Reader, ids: string[], context: InvariantLoadContext): Promise<readonly ({id: string} & NoInfer<State>)[]>
  /** A pure function, so that forms and previews can call it with values that are not stored yet. */
  check(state: State, today: Day): readonly Violation[]
}

export type AnyInvariant = Records &
  Pick<
    Invariant,
    'name' | 'record' | 'mayCorrectSome' | 'selectCorrectable' | 'href' | 'touchedBy' | 'revealedBy' | 'check'
  > & {
    correctedBy: string
    load?(db: Reader, ids: string[], context?: InvariantLoadContext): Promise<readonly {id: string}[]>
  }

export type FoundViolation = Violation & {invariant: string; id: string}

export const listViolationFields = ({field = []}: Violation): readonly string[] => [field].flat()

/** Selects the violations in `after` that are new, or larger than in `before`. */
export function selectWorsened<V extends Violation & {invariant?: string; id?: string}>(
  after: readonly V[],
  before: readonly V[],
): V[] {
  const keyOf = ({invariant, id, message, key, field}: V) => [invariant, id, message.key, key, field].join('\n')
  const growth = new Map<string, number>()
  for (const each of after) growth.set(keyOf(each), (growth.get(keyOf(each)) ?? 0) + (each.size ?? 1))
  for (const each of before) growth.set(keyOf(each), (growth.get(keyOf(each)) ?? 0) - (each.size ?? 1))
  return after.filter((each) => Number(growth.get(keyOf(each))) > 0)
}

/** Turns violations into a form's errors. Of those with one message at one field, only the largest is shown. */
export function toProblems<V extends Violation>(
  violations: readonly V[],
  fieldOf: (violation: V) => string,
): Problem[] {
  const alike = Map.groupBy(violations, (each) => {
    const field = fieldOf(each)
    return field ? `${field} ${each.message.key}` : JSON.stringify(each.message)
  })
  return [...alike.values()]
    .map((group) => group.reduce((one, other) => ((other.size ?? 1) > (one.size ?? 1) ? other : one)))
    .map((each) => ({field: fieldOf(each), message: each.message}))
}

/** Finds the first field of a violation whose value differs between two states, or else its first field. */
function findChangedField(violation: Violation, after: unknown, before: unknown): string {
  const fields = listViolationFields(violation)
  return fields.find((name) => Object(after)[name] !== Object(before)[name]) ?? fields[0] ?? ''
}

export function defineInvariant<State, S extends Subject>(invariant: Invariant<State, S>) {
  return {
    ...invariant,
    /**
     * Lists the errors that a change would cause, for a form's `check` or a preview, so that they appear together with
     * the other errors. `before` is the stored state, and is omitted for a new record.
     */
    listProblems: (today: Day, after: State, before?: State): Problem[] =>
      toProblems(
        selectWorsened(invariant.check(after, today), before ? invariant.check(before, today) : []).filter(
          ({asks, isTolerated}) => !asks && !isTolerated,
        ),
        (each) => findChangedField(each, after, before),
      ),
  }
}
