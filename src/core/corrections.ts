// The two ways to fix a recorded error: a correction changes a row, and a withdrawal retracts it. Both lock the row,
// check permission, version and status, and record the reason in the audit trail.
import type {Reader} from './db/database.ts'
import type {Deps} from './module.ts'
import type {Tx} from './transaction.ts'

/**
 * The row to correct or withdraw. `parentId` is the ID of its parent record, if any. A null `version` skips the check
 * for concurrent changes.
 */
type CorrectionTarget = {id: string; parentId?: string; version: number | null}

/** The input of a form that asks for no more than the reason. */
export type ReasonOnlyInput = {reason: string}

type CorrectionOptions<Row, Input, Result, Parent> = {
  /**
   * Which version number the form submits to detect concurrent edits: the parent record's version, or none. By default
   * the form submits the version of the row being fixed.
   */
  version?: 'parent' | 'none'
  /**
   * Checks that the row may be corrected or withdrawn. Runs before the form opens, and again on the locked row.
   * @throws Refusal conflict, forbidden
   */
  guard?(db: Reader, row: Row): unknown
  /** The verb of the audit event, used when there is no `apply`. The default is `changed` or `removed`. */
  verb?: string
  /** Performs the change. By default, a correction stores the input and a withdrawal deletes the row. */
  apply?(tx: Tx, row: Row, input: Input, context: {deps: Deps; parent: Parent}): Promise<Result>
}

/**
 * A correction or withdrawal, as returned by `correction` and `withdrawal`. Forms, imports and the demo data all
 * execute it through `run`.
 */
export type RunnableCorrection<Row, Input, Result> = Pick<
  CorrectionOptions<Row, Input, Result, never>,
  'version' | 'guard'
> & {
  run(tx: Tx, deps: Deps, target: CorrectionTarget, input: Input): Promise<Result>
}

type RowWriter<Row> = {
  change(tx: Tx, row: Row, changes: never, verb: string, more: {reason?: string}): Promise<void>
  remove(tx: Tx, row: Row, verb: string, more: {reason?: string}): Promise<void>
}

/**
 * The ways to lock the row that is being corrected or withdrawn. Locking also checks the caller's permission. Each
 * correction or withdrawal uses exactly one of these ways.
 */
type LockStrategy<Row, Action, Parent> =
  /**
   * For a top-level record (entity). The row is locked directly, and the caller must have permission for `action` on
   * it.
   */
  | {action: Action}
  /** For a child row: `parent` locks the parent record, and `of` names the column that refers to it. */
  | {parent(tx: Tx, id: string, version: number | null): Promise<Parent>; of?: string}
  /** Use this variant to supply a custom function that locks and returns the row to be corrected. */
  | {lock(tx: Tx, id: string, version: number | null): Promise<Row>}
  /** For a row that belongs to a parent record. This one function locks both the parent and the row. */
  | {lockEntry(tx: Tx, parentId: string, id: string, version: number | null): Promise<Row>}

type Locks<Row, Action> = {
  of: string
  locked(tx: Tx, id: string, version: number | null, within: never): Promise<Row>
  lockForUpdate?(tx: Tx, id: string, action: Action, version: number | null): Promise<Row>
}

/** Builds the `correction` and `withdrawal` methods for the rows of a table. */
export function buildCorrectionMethods<Row, Action = never>(rows: RowWriter<Row> & Locks<Row, Action>) {
  const declare =
    (kind: 'correction' | 'withdrawal') =>
    <Input = object, Result = void, Parent = undefined>(
      declaration: LockStrategy<Row, Action, Parent> & CorrectionOptions<Row, Input, Result, Parent>,
    ): RunnableCorrection<Row, Input, Result> => {
      async function lock(
        tx: Tx,
        {id, parentId = '', version}: CorrectionTarget,
      ): Promise<{row: Row; parent?: Parent}> {
        if ('lock' in declaration) return {row: await declaration.lock(tx, id, version)}
        if ('lockEntry' in declaration) return {row: await declaration.lockEntry(tx, parentId, id, version)}
        if ('action' in declaration) return {row: await rows.lockForUpdate!(tx, id, declaration.action, version)}
        const ofParent = declaration.version === 'parent'
        const parent = await declaration.parent(tx, parentId, ofParent ? version : null)
        const within = {[declaration.of ?? rows.of]: parentId}
        return {parent, row: await rows.locked(tx, id, ofParent ? null : version, within as never)}
      }

      async function run(tx: Tx, deps: Deps, target: CorrectionTarget, input: Input): Promise<Result> {
        const {guard, verb, apply, version} = declaration
        const {row, parent} = await lock(tx, version === 'none' ? {...target, version: null} : target)
        await guard?.(tx.db, row)
        if (apply) return apply(tx, row, input, {deps, parent: parent as Parent})
        const {reason, ...changes} = input as Partial<ReasonOnlyInput>
        const more = reason ? {reason} : {}
        if (kind === 'correction') await rows.change(tx, row, changes as never, verb ?? 'changed', more)
        else await rows.remove(tx, row, verb ?? 'removed', more)
        return undefined as Result
      }

      return {...declaration, run}
    }
  return {correction: declare('correction'), withdrawal: declare('withdrawal')}
}
