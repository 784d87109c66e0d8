// Builds the common parts of a form declaration for a correction or withdrawal. The caller adds `path` and `load`.
import type {Deps, Reader, RunnableCorrection, Tx} from '#core'
import {notFound} from '#lib'
import type {Ctx} from '../http/context.ts'
import * as field from './field.ts'
import type {FormSubmissionContext} from './form-declaration.ts'

/** The field for the reason of a correction or withdrawal, which is stored in the audit event. */
export const correctionReason = field.textarea(2000, {label: 'paperRecord.field.reason', rows: 2})

type Identified = {id: string; version?: number}

/**
 * The result of a correction form's `load`: either the row to correct, or its parent record with that row in `entry`.
 */
type Loaded<Row> = Row | (Identified & {entry: Row})

const getTargetRow = <Row extends Identified>(record: Loaded<Row>): Row => ('entry' in record ? record.entry : record)

function declaredForm<Row extends Identified, Input, Result>(
  deps: Deps,
  declared: RunnableCorrection<Row, Input, Result>,
) {
  return {
    requireOpen: (record: Loaded<Row>) => declared.guard?.(deps.db, getTargetRow(record)),
    version(record: Loaded<Row>) {
      if (declared.version === 'none') return undefined
      return (declared.version === 'parent' ? record : getTargetRow(record)).version
    },
    run: (tx: Tx, record: Loaded<Row>, input: Input, {version}: FormSubmissionContext) =>
      declared.run(tx, deps, {id: getTargetRow(record).id, parentId: record.id, version}, input),
  }
}

/**
 * Builds the form options for a correction, prefilled with the row's current values. The caller adds `fields`,
 * including `reason: correctionReason`.
 */
export const correctionForm = <Row extends Identified, Input, Result>(
  deps: Deps,
  correction: RunnableCorrection<Row, Input, Result>,
) => ({
  ...declaredForm(deps, correction),
  values: (record: Loaded<Row>): object => getTargetRow(record),
  merges: true,
})

/** Builds the form options for a withdrawal. The form asks only for a reason, unless the caller overrides `fields`. */
export const withdrawalForm = <Row extends Identified, Input, Result>(
  deps: Deps,
  withdrawal: RunnableCorrection<Row, Input, Result>,
) => ({
  ...declaredForm(deps, withdrawal),
  fields: {reason: correctionReason},
})

/**
 * Builds the form options for a withdrawal button that has no page or fields of its own. The path parameter `param`
 * identifies the row, and `:id` its parent record. The row is not loaded first, so a second click causes no error.
 */
export const withdrawalButton = <Row, Result>(
  deps: Deps,
  withdrawal: RunnableCorrection<Row, object, Result>,
  param = 'id',
) => ({
  run: (tx: Tx, _record: unknown, input: object, sent: FormSubmissionContext) =>
    withdrawal.run(tx, deps, {id: sent.param(param), parentId: sent.param('id'), version: sent.version}, input),
})

/**
 * Builds a form's `load` for a parent record and its child entry, which the path parameter `param` identifies. Assign
 * the result to a constant first: inside the form declaration, its type is inferred too late.
 */
export const createChildEntryLoader =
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
