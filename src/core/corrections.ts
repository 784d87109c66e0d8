// The two ways to put right what was recorded: a correction changes a row, a withdrawal takes it back. Both lock it,
// check permission, version and state, and put the reason into the trail.
import type {Reader} from './db/database.ts'
import type {Deps} from './module.ts'
import type {Tx} from './transaction.ts'

/** `parentId`: of the record that an entry belongs to. A `version` of null is not compared. */
type Target = {id: string; parentId?: string; version: number | null}

/** The input of a form that asks for no more than the reason. */
export type Reasoned = {reason: string}

type Declaration<Row, Input, Result, Parent> = {
  /** Whose version the form carries: by default the row's own. */
  version?: 'parent' | 'none'
  /** Runs before the form opens, and again on the locked row. @throws Refusal conflict, forbidden */
  guard?(db: Reader, row: Row): unknown
  /** Of the event, where there is no `apply`: by default `changed` or `removed`. */
  verb?: string
  /** The change, if it is more than storing the input or deleting the row. */
  apply?(tx: Tx, row: Row, input: Input, context: {deps: Deps; parent: Parent}): Promise<Result>
}

/** What `correction` and `withdrawal` return. Forms, imports and the example all go through `run`. */
export type Declared<Row, Input, Result> = Pick<Declaration<Row, Input, Result, never>, 'version' | 'guard'> & {
  run(tx: Tx, deps: Deps, target: Target, input: Input): Promise<Result>
}

type RowWriter<Row> = {
  change(tx: Tx, row: Row, changes: never, verb: string, more: {reason?: string}): Promise<void>
  remove(tx: Tx, row: Row, verb: string, more: {reason?: string}): Promise<void>
}

/** How the row is locked, which also checks the permission. Exactly one of them. */
type Access<Row, Action, Parent> =
  /** For an entity: what the caller must be allowed to do with it. */
  | {action: Action}
  /** For an entry: locks the record that it belongs to, which the column `of` names. */
  | {parent(tx: Tx, id: string, version: number | null): Promise<Parent>; of?: string}
  /** For a row with a lock of its own. */
  | {lock(tx: Tx, id: string, version: number | null): Promise<Row>}
  /** For an entry whose own lock takes that of its record too. */
  | {lockEntry(tx: Tx, parentId: string, id: string, version: number | null): Promise<Row>}

type Locks<Row, Action> = {
  of: string
  locked(tx: Tx, id: string, version: number | null, within: never): Promise<Row>
  lockForUpdate?(tx: Tx, id: string, action: Action, version: number | null): Promise<Row>
}

/** The methods `correction` and `withdrawal` of a table's rows. */
export function corrections<Row, Action = never>(rows: RowWriter<Row> & Locks<Row, Action>) {
  const declare =
    (kind: 'correction' | 'withdrawal') =>
    <Input = object, Result = void, Parent = undefined>(
      declaration: Access<Row, Action, Parent> & Declaration<Row, Input, Result, Parent>,
    ): Declared<Row, Input, Result> => {
      async function lock(tx: Tx, {id, parentId = '', version}: Target): Promise<{row: Row; parent?: Parent}> {
        if ('lock' in declaration) return {row: await declaration.lock(tx, id, version)}
        if ('lockEntry' in declaration) return {row: await declaration.lockEntry(tx, parentId, id, version)}
        if ('action' in declaration) return {row: await rows.lockForUpdate!(tx, id, declaration.action, version)}
        const ofParent = declaration.version === 'parent'
        const parent = await declaration.parent(tx, parentId, ofParent ? version : null)
        const within = {[declaration.of ?? rows.of]: parentId}
        return {parent, row: await rows.locked(tx, id, ofParent ? null : version, within as never)}
      }

      async function run(tx: Tx, deps: Deps, target: Target, input: Input): Promise<Result> {
        const {guard, verb, apply, version} = declaration
        const {row, parent} = await lock(tx, version === 'none' ? {...target, version: null} : target)
        await guard?.(tx.db, row)
        if (apply) return apply(tx, row, input, {deps, parent: parent as Parent})
        const {reason, ...changes} = input as Partial<Reasoned>
        const more = reason ? {reason} : {}
        if (kind === 'correction') await rows.change(tx, row, changes as never, verb ?? 'changed', more)
        else await rows.remove(tx, row, verb ?? 'removed', more)
        return undefined as Result
      }

      return {...declaration, run}
    }
  return {correction: declare('correction'), withdrawal: declare('withdrawal')}
}
