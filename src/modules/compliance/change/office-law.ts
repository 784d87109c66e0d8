// An in-memory cache of the approved rule changes, because most pages need the rules and should not query the database
// for them.
import type {Deps, Listener, Module} from '#core'
import type {Day} from '#thai'
import {approvedRuleChangeIds, listApprovedRuleChanges} from './change.store.ts'
import type {RuleChangeTable} from './tables.ts'

export type AppliedRuleChange = Pick<
  RuleChangeTable,
  'id' | 'ruleId' | 'kind' | 'fromDay' | 'content' | 'shippedFingerprint'
> &
  Partial<Pick<RuleChangeTable, 'approvedOn' | 'recordedAt'>>

/**
 * The cached rule changes of the office. `changes` is replaced and never mutated, so that it can serve as a cache key
 * for derived data.
 */
type OfficeLaw = {changes: readonly AppliedRuleChange[]; today: Day; isStale?: boolean; timer?: NodeJS.Timeout}

declare module '#core' {
  interface Deps {
    officeLaw: OfficeLaw
  }
}

const joinIds = (rows: readonly {id: string}[]) => rows.map(({id}) => id).join()

export async function refreshOfficeRuleChanges({
  db,
  clock,
  officeLaw,
}: Pick<Deps, 'db' | 'clock' | 'officeLaw'>): Promise<void> {
  if (joinIds(await approvedRuleChangeIds(db, {})) !== joinIds(officeLaw.changes))
    officeLaw.changes = await listApprovedRuleChanges(db)
  officeLaw.today = clock.today()
  officeLaw.isStale = false
}

/** The polling interval, which determines how soon another Mukda process on the same database sees an approval. */
const pollMs = 2000

export async function watchOfficeRuleChanges(deps: Deps): Promise<void> {
  await refreshOfficeRuleChanges(deps)
  // Failures are logged only at debug level, because requests and jobs already report an unreachable database.
  const refresh = () => refreshOfficeRuleChanges(deps).catch((err) => deps.log.debug({err}, 'office law'))
  deps.officeLaw.timer ??= setInterval(refresh, pollMs).unref()
}

/**
 * Marks the cache as stale on any rule change event, so that `refreshStaleRuleChangesMiddleware` reloads it on this process's
 * next request.
 */
export const createRuleCacheInvalidator = ({officeLaw}: Deps): Listener => ({
  hears: ['RuleChange'],
  listen() {
    officeLaw.isStale = true
  },
})

export const refreshStaleRuleChangesMiddleware: NonNullable<Module['middleware']> = (deps) => async (_, next) => {
  if (deps.officeLaw.isStale) await refreshOfficeRuleChanges(deps)
  await next()
}

/** Returns `deps` as if the given rule change were approved and its start date had come. */
export function withTrialRuleChange<With extends Pick<Deps, 'officeLaw'>>(deps: With, change: AppliedRuleChange): With {
  const {changes, today} = deps.officeLaw
  const earlier = changes.filter(({id, ruleId}) => ruleId === change.ruleId && id < change.id)
  return {...deps, officeLaw: {changes: [...earlier, change], today: change.fromDay > today ? change.fromDay : today}}
}
