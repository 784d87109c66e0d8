// Plans a bulk action, and writes it only if the plan is still the one that the user has seen.
import {hash} from 'node:crypto'
import {type Caller, type Deps, type Reader, type Translate, type Tx, transact, translateTerms, translator} from '#core'
import {conflict, forbidden} from '#lib'
import type {JobRunner} from '#services/jobs'
import {type BulkAction, type BulkContext, type BulkOutcome, listBulkActions} from '#services/lists'
import type {Day, Lang} from '#thai'
import {withPastDateHooks} from '#web'

export const bulkActionJob = 'lists.act'

/** The selected records with the form's valid values. `rows` has the values of single records, by their `key`. */
export type BulkRequest = {
  ids: string[]
  input: Record<string, unknown>
  rows: readonly {key: string}[]
  lang: Lang
}

export const fingerprint = (value: unknown): string => hash('sha256', JSON.stringify(value)).slice(0, 16)

export const isAccepted = ({refusals}: BulkOutcome): boolean => !refusals?.length

export const buildBulkContext = (
  deps: Deps,
  {ability, actor}: Caller,
  lang: Lang,
  tx: Tx | null = null,
): BulkContext => ({
  deps,
  db: (tx?.db ?? deps.db) as Reader,
  tx,
  ability,
  actor,
  today: deps.clock.today(),
  lang,
  t: translator(lang),
})

/** Loads the records in the order in which they were selected. */
export async function loadSelectedRows(action: BulkAction, context: BulkContext, ids: string[]) {
  const rows = new Map((ids.length > 0 ? await action.load(context, ids) : []).map((row) => [row.id, row]))
  return ids.flatMap((id) => rows.get(id) ?? [])
}

/** Translates the stored terms among a message's values. The page cannot do so in a sentence that quotes Thai. */
const withTranslatedTerms =
  ({t, lang}: BulkContext): Translate =>
  (key, values) => {
    const translate = (value: string | number) => (typeof value === 'string' ? translateTerms(value, lang) : value)
    return t(key, values && Object.fromEntries(Object.entries(values).map(([name, value]) => [name, translate(value)])))
  }

export function planBulkAction(
  action: BulkAction,
  context: BulkContext,
  rows: readonly {id: string}[],
  request: BulkRequest,
) {
  const rowInputs = new Map(request.rows.map((row) => [row.key, row]))
  return action.plan(
    {...context, t: withTranslatedTerms(context)},
    rows,
    request.input,
    (id) => rowInputs.get(id) ?? {},
  )
}

/**
 * Writes all accepted changes.
 * @param previewed the fingerprint of the outcomes that the user has seen
 * @throws Refusal conflict if the outcomes are different now
 */
export async function applyBulkAction(tx: Tx, deps: Deps, action: BulkAction, request: BulkRequest, previewed: string) {
  const context = buildBulkContext(deps, tx.caller, request.lang, tx)
  const plan = await planBulkAction(action, context, await loadSelectedRows(action, context, request.ids), request)
  const count = plan.outcomes.filter(isAccepted).length
  if (count === 0 || fingerprint(plan.outcomes) !== previewed) throw conflict('bulk.recordsChanged')
  // The preview has shown the action's questions as warnings, each beside its record.
  const location = await plan.write({...tx, ask: undefined})
  return {
    location: typeof location === 'string' ? location : null,
    said: {key: `${action.messages}.said`, values: {count}},
  }
}

export type BulkJobPayload = {path: string; request: BulkRequest; previewed: string; pastDays: Day[]; back: string}

export const applyBulkActionJob: JobRunner = async (deps, {caller, payload, conclude}) => {
  const {path, request, previewed, pastDays, back} = payload as BulkJobPayload
  const action = (await listBulkActions({deps, ...caller})).find((each) => each.path === path)
  if (!action) throw forbidden()
  return transact(deps, caller, async (tx) => {
    const {location, said} = await withPastDateHooks(tx, deps, pastDays, (tx) =>
      applyBulkAction(tx, deps, action, request, previewed),
    )
    const result = {location: location ?? back, said}
    await conclude(tx, result)
    return result
  })
}
