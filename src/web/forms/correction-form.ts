// The part of a form that follows from a declared correction or withdrawal. The form adds its path and its `load`.
import type {Declared, Deps, Reader, Tx} from '#core'
import {notFound} from '#lib'
import type {Ctx} from '../http/context.ts'
import * as field from './field.ts'
import type {Submission} from './form-declaration.ts'

/** Why something is corrected or withdrawn. It goes into the event. */
export const correctionReason = field.textarea(2000, {label: 'paperRecord.field.reason', rows: 2})

type Identified = {id: string; version?: number}

/** What the form has loaded: the row itself, or a record with the row as its `entry`. */
type Loaded<Row> = Row | (Identified & {entry: Row})

const rowOf = <Row extends Identified>(record: Loaded<Row>): Row => ('entry' in record ? record.entry : record)

function declaredForm<Row extends Identified, Input, Result>(deps: Deps, declared: Declared<Row, Input, Result>) {
  return {
    requireOpen: (record: Loaded<Row>) => declared.guard?.(deps.db, rowOf(record)),
    version(record: Loaded<Row>) {
      if (declared.version === 'none') return undefined
      return (declared.version === 'parent' ? record : rowOf(record)).version
    },
    run: (tx: Tx, record: Loaded<Row>, input: Input, {version}: Submission) =>
      declared.run(tx, deps, {id: rowOf(record).id, parentId: record.id, version}, input),
  }
}

/** Shows the row as it stands. The form names its `fields`, among them `reason: correctionReason`. */
export const correctionForm = <Row extends Identified, Input, Result>(
  deps: Deps,
  correction: Declared<Row, Input, Result>,
) => ({
  ...declaredForm(deps, correction),
  values: (record: Loaded<Row>): object => rowOf(record),
  merges: true,
})

/** Asks for the reason, unless the form names other `fields`. */
export const withdrawalForm = <Row extends Identified, Input, Result>(
  deps: Deps,
  withdrawal: Declared<Row, Input, Result>,
) => ({
  ...declaredForm(deps, withdrawal),
  fields: {reason: correctionReason},
})

/**
 * A button on another page, which asks nothing. The part `param` of the path names the row, and `:id` its record.
 * The row need not be loaded, so a second click is no error.
 */
export const withdrawalButton = <Row, Result>(deps: Deps, withdrawal: Declared<Row, object, Result>, param = 'id') => ({
  run: (tx: Tx, _record: unknown, input: object, sent: Submission) =>
    withdrawal.run(tx, deps, {id: sent.param(param), parentId: sent.param('id'), version: sent.version}, input),
})

/**
 * A `load` for a record with the one of its entries that the part `param` of the path names.
 * Give it a name before the form: called inside the declaration, its type is inferred too late.
 */
export const loadEntry =
  <Parent extends Identified, Entry extends Identified>(
    {db}: Deps,
    loadParent: (ctx: Ctx) => Promise<Parent>,
    entriesOf: (db: Reader, parentId: string) => Promise<readonly Entry[]>,
    param: string,
  ) =>
  async (ctx: Ctx): Promise<Parent & {entry: Entry}> => {
    const parent = await loadParent(ctx)
    const entry = (await entriesOf(db, parent.id)).find(({id}) => id === ctx.params[param])
    if (!entry) throw notFound()
    return {...parent, entry}
  }
