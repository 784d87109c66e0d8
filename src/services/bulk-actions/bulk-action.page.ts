// The page of a bulk action (`bulk-actions/form`): its fields, and the selected records with what would happen to each.
import {Refusal} from '#lib'
import type {BulkAction, BulkOutcome} from '#services/lists'
import {callout, type FormViewContext, rowField} from '#web'
import {type BulkRequest, fingerprint, isAccepted, planBulkAction} from './bulk-action.actions.ts'
import {maxSelectedRecords, maxShownRecords, type Selection} from './selection.ts'

const noPreview = {outcomes: [], refusals: []}

async function loadPreview(action: BulkAction, {context, rows}: Selection, request: BulkRequest) {
  try {
    return {outcomes: (await planBulkAction(action, context, rows, request)).outcomes, refusals: []}
  } catch (error) {
    if (!(error instanceof Refusal)) throw error
    const messages = error.problems.length > 0 ? error.problems.map(({message}) => message) : [error.reason]
    return {outcomes: [], refusals: messages.map(({key, values}) => context.t(key, values))}
  }
}

/** What needs the user's attention comes first. */
const rankOutcome = (outcome: BulkOutcome | undefined): number =>
  outcome?.refusals?.length ? 0 : outcome?.warnings?.length ? 1 : 2

function summarise({context: {t}}: Selection, outcomes: readonly BulkOutcome[], refusals: readonly string[]) {
  if (refusals.length > 0) return callout('attention', refusals.join(' '), null)
  if (outcomes.length === 0) return null
  const accepted = outcomes.filter(isAccepted)
  const refused = outcomes.length - accepted.length
  const warned = accepted.filter(({warnings}) => warnings?.length).length
  const notes = [
    ...(refused > 0 ? [t('bulk.refused', {count: refused})] : []),
    ...(warned > 0 ? [t('bulk.warned', {count: warned})] : []),
  ]
  const title = accepted.length > 0 ? t('bulk.accepted', {count: accepted.length}) : t('bulk.noneAccepted')
  return callout(notes.length > 0 ? 'attention' : 'info', title, notes.join(' ') || null)
}

/** @param request the form's values, or null while they are incomplete */
export async function buildBulkActionPage(
  action: BulkAction,
  selection: Selection,
  shown: FormViewContext,
  {request, rowFieldNames}: {request: BulkRequest | null; rowFieldNames: string[]},
) {
  const {context, rows, selectedCount, isTooLarge} = selection
  const {t} = context
  const {form, ...page} = await shown.page()
  const preview = request && rows.length > 0 ? await loadPreview(action, selection, request) : noPreview
  // No record is refused for an empty field that the user sees for the first time.
  const hasNewFields = rowFieldNames.some(
    (name) => shown.state.values?.[rowField(name, rows[0]?.id ?? '')] === undefined,
  )
  const isAskingForValues = hasNewFields && preview.refusals.length === 0 && !preview.outcomes.some(isAccepted)
  const {outcomes, refusals} = isAskingForValues ? noPreview : preview
  const outcomeById = new Map(outcomes.map((outcome) => [outcome.id, outcome]))
  const ranked = rows.toSorted((a, b) => rankOutcome(outcomeById.get(a.id)) - rankOutcome(outcomeById.get(b.id)))
  // A selection that is shown whole keeps its order, because an order's annex follows it.
  const listed = rows.length > maxShownRecords ? ranked.slice(0, maxShownRecords) : rows
  const isWhole = listed.length === rows.length
  const items = listed.map((row) => {
    const {change = null, warnings = [], refusals = []} = outcomeById.get(row.id) ?? {}
    const {name, under = null} = action.describe(row, context)
    const fields = rowFieldNames
      .flatMap((field) => form.fields[rowField(field, row.id)] ?? [])
      .map((field) => ({...field, rowLabel: `${field.label} ${name}`}))
    const outcome = refusals.length > 0 ? {change: null, warnings: []} : {change, warnings}
    return {id: row.id, name, under, isTicked: isWhole, ...outcome, refusals, fields}
  })
  const ofRows = new Set(items.flatMap(({fields}) => fields.map(({name}) => name)))
  const count = outcomes.filter(isAccepted).length
  return {
    ...page,
    form: {...form, list: form.list.filter(({name}) => !ofRows.has(name))},
    verb: t(outcomes.length > 0 ? 'bulk.previewAgain' : 'bulk.preview'),
    heading: t('bulk.selected', {count: rows.length}),
    items,
    rowFieldLabels: items[0]?.fields.map(({label}) => label) ?? [],
    hasInputs: form.list.length > 0,
    hasOutcomes: outcomes.length > 0,
    showsRowsFirst: outcomes.length > 0 || isAskingForValues,
    preview: isAskingForValues
      ? callout('info', t('bulk.enterValues'), null)
      : summarise(selection, outcomes, refusals),
    tableClass: isWhole ? 'has-ticks' : null,
    ids: isWhole ? null : rows.map(({id}) => id).join(),
    notes: [
      ...(isWhole ? [] : [t('bulk.partlyShown', {count: listed.length})]),
      ...(selectedCount > rows.length ? [t('bulk.gone', {count: selectedCount - rows.length})] : []),
    ],
    confirm:
      count > 0
        ? {
            label: t(`${action.messages}.submit`, {count}),
            previewed: `${fingerprint(request)}.${fingerprint(outcomes)}`,
          }
        : null,
    empty: {
      why: isTooLarge ? t('bulk.tooMany', {count: selectedCount, max: maxSelectedRecords}) : t('bulk.none'),
      todo: null,
      action: {label: t('bulk.backToList'), href: page.back},
    },
  }
}
