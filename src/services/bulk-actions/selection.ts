// Reads which records a bulk action's form is about.
import type {Deps} from '#core'
import {notFound} from '#lib'
import {type BulkAction, findListAt, readListedIds} from '#services/lists'
import type {Ctx} from '#web'
import {buildBulkContext, loadSelectedRows} from './bulk-action.actions.ts'

export const maxSelectedRecords = 10_000

/** A larger selection is written by a job, has no fields for single records, and is previewed in part. */
export const maxShownRecords = 200

/** Each value of `ids` is one ID, or several with commas between them. */
const readIds = (sent: unknown): string[] =>
  [sent].flat().flatMap((value) => (typeof value === 'string' ? (value.match(/[^,]{1,200}/g) ?? []) : []))

/**
 * Loads the selected records. The choice of all rows is resolved when the form is opened, so that a record which joins
 * the list afterwards is not changed unseen.
 * @throws Refusal not-found
 */
export async function loadSelection(ctx: Ctx, deps: Deps, action: BulkAction) {
  const {caller, lang, body} = ctx.state
  if (!action.allows(caller.ability, caller.actor)) throw notFound()
  const isOpening = ctx.method !== 'POST'
  const sent = isOpening ? ctx.query : body
  const address = typeof sent.list === 'string' ? sent.list : ''
  const source = (await findListAt(deps, ctx, address)) ?? (await findListAt(deps, ctx, action.listPath))
  if (!source) throw notFound()
  const named = isOpening && sent.all ? await readListedIds(deps, ctx, source, action.kind) : readIds(sent.ids)
  const selected = [...new Set(named)]
  const isTooLarge = selected.length > maxSelectedRecords
  const context = buildBulkContext(deps, caller, lang)
  const rows = isTooLarge ? [] : await loadSelectedRows(action, context, selected)
  return {source, context, rows, selectedCount: selected.length, isTooLarge}
}

export type Selection = Awaited<ReturnType<typeof loadSelection>>
