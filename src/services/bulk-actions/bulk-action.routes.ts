import type {Deps} from '#core'
import {conflict, Refusal} from '#lib'
import {scheduleJob} from '#services/jobs'
import type {BulkAction} from '#services/lists'
import {
  type Ctx,
  type Fields,
  field,
  formGroup,
  listBackdatedFields,
  parseFields,
  parseQueryParams,
  type Routes,
  withQuery,
} from '#web'
import {
  applyBulkAction,
  type BulkJobPayload,
  type BulkRequest,
  bulkActionJob,
  fingerprint,
} from './bulk-action.actions.ts'
import {buildBulkActionPage} from './bulk-action.page.ts'
import {loadSelection, maxShownRecords, type Selection} from './selection.ts'

type Entered = Readonly<Record<string, unknown>>

const linkToList = ({source}: Selection) => withQuery(source.path, source.query)

/** Serves the form of a bulk action. It saves only what its preview has shown. */
export function serveBulkAction(router: Routes, deps: Deps, action: BulkAction): void {
  const ownFields = action.fields ?? {}
  const suggest = async ({context, rows}: Selection, ctx: Ctx) =>
    ({...(await action.suggest?.(context, rows, parseQueryParams(ctx)))}) as Entered
  const readEntered = async (selection: Selection, ctx: Ctx) =>
    ctx.method === 'POST' ? ctx.state.body : suggest(selection, ctx)
  const rowFieldsFor = ({rows}: Selection, entered: Entered) =>
    ((rows.length <= maxShownRecords && action.rowFields?.(entered)) || {}) as Fields
  const repeatForRows = (selection: Selection, entered: Entered) => {
    const fields = rowFieldsFor(selection, entered)
    return field.rows({keys: selection.rows.map(({id}) => id), fieldsOf: () => fields})
  }
  const toRequest = ({rows: selected}: Selection, {rows, preview: _, ...input}: Entered, ctx: Ctx): BulkRequest => ({
    ids: selected.map(({id}) => id),
    input,
    rows: (rows as BulkRequest['rows']).filter((row) => Object.keys(row).length > 1),
    lang: ctx.state.lang,
  })

  /** Returns null if the values are not valid yet. */
  async function readRequest(selection: Selection, entered: Entered, ctx: Ctx) {
    try {
      const input = parseFields({...ownFields, rows: repeatForRows(selection, entered)}, entered)
      return (await action.check?.(input, selection.context))?.length ? null : toRequest(selection, input, ctx)
    } catch (error) {
      if (error instanceof Refusal) return null
      throw error
    }
  }

  formGroup<Selection>(router, deps, {
    messages: action.messages,
    keyOf: () => action.messages,
    above: (selection, t) => [{label: t(selection.source.list.title), href: linkToList(selection)}],
  })('act', {
    path: action.path,
    load: (ctx) => loadSelection(ctx, deps, action),
    fields: {
      ...ownFields,
      rows: field.rows({keys: [], fieldsOf: (): Fields => ({})}),
      preview: field.checkbox({kind: 'hidden'}),
    },
    adapt: async (selection, ctx) => ({rows: repeatForRows(selection, await readEntered(selection, ctx))}),
    widgets: async ({context, rows}) => ({...(await action.widgets?.(context, rows))}),
    suggest,
    page: (selection, t) => ({verb: t('bulk.preview'), hidden: [{name: 'list', value: linkToList(selection)}]}),
    view: 'bulk-actions/form',
    async model(selection, shown, ctx) {
      const entered = await readEntered(selection, ctx)
      const request = shown.state.problems.length > 0 ? null : await readRequest(selection, entered, ctx)
      const rowFieldNames = Object.keys(rowFieldsFor(selection, entered))
      return buildBulkActionPage(action, selection, shown, {request, rowFieldNames})
    },
    check: async (input, {context}) => (await action.check?.(input, context)) ?? [],
    previewIf: 'preview',
    async run(tx, selection, input, {ctx}) {
      const request = toRequest(selection, input, ctx)
      const [ofRequest, previewed = ''] = String(ctx.state.body.previewed).split('.')
      if (ofRequest !== fingerprint(request)) throw conflict('bulk.inputChanged')
      if (request.ids.length <= maxShownRecords) return applyBulkAction(tx, deps, action, request, previewed)
      const pastDays = listBackdatedFields(ownFields, input, tx.today).map(([, day]) => day)
      const payload: BulkJobPayload = {path: action.path, request, previewed, pastDays, back: linkToList(selection)}
      const id = await scheduleJob(tx.db, {kind: bulkActionJob, payload, accountId: tx.actor.accountId})
      return {location: `/jobs/${id}`, said: {key: 'bulk.scheduled'}}
    },
    redirect: ({location}, selection) => location ?? linkToList(selection),
    flash: ({said}) => said,
  })
}
