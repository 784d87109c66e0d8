// The approved changes, held in memory because most pages need the rules and should not ask the database for them.
import type {Deps, Listener, Module} from '#core'
import type {Day} from '#thai'
import {approvedChanges, approvedIds} from './change.store.ts'
import type {RuleChangeTable} from './tables.ts'

export type Applied = Pick<RuleChangeTable, 'id' | 'ruleId' | 'kind' | 'fromDay' | 'content' | 'shippedFingerprint'> &
  Partial<Pick<RuleChangeTable, 'approvedOn' | 'recordedAt'>>

/** `changes` is replaced, never altered, so that what is made from it can be cached by it. */
type OfficeLaw = {changes: readonly Applied[]; today: Day; isStale?: boolean; timer?: NodeJS.Timeout}

declare module '#core' {
  interface Deps {
    officeLaw: OfficeLaw
  }
}

const idsOf = (rows: readonly {id: string}[]) => rows.map(({id}) => id).join()

export async function refreshOfficeLaw({
  db,
  clock,
  officeLaw,
}: Pick<Deps, 'db' | 'clock' | 'officeLaw'>): Promise<void> {
  if (idsOf(await approvedIds(db, {})) !== idsOf(officeLaw.changes)) officeLaw.changes = await approvedChanges(db)
  officeLaw.today = clock.today()
  officeLaw.isStale = false
}

/** How soon another program on the same database follows an approval. */
const pollMs = 2000

export async function watchOfficeLaw(deps: Deps): Promise<void> {
  await refreshOfficeLaw(deps)
  // while the database is away, requests and jobs say so already
  const refresh = () => refreshOfficeLaw(deps).catch((err) => deps.log.debug({err}, 'office law'))
  deps.officeLaw.timer ??= setInterval(refresh, pollMs).unref()
}

/** With `refreshIfStale`, this program follows its own approvals from the next request on. */
export const markStale = ({officeLaw}: Deps): Listener => ({
  hears: ['RuleChange'],
  listen() {
    officeLaw.isStale = true
  },
})

export const refreshIfStale: NonNullable<Module['middleware']> = (deps) => async (_, next) => {
  if (deps.officeLaw.isStale) await refreshOfficeLaw(deps)
  await next()
}

/** As if this change were approved too, and its day had come. */
export function withChange<With extends Pick<Deps, 'officeLaw'>>(deps: With, change: Applied): With {
  const {changes, today} = deps.officeLaw
  const earlier = changes.filter(({id, ruleId}) => ruleId === change.ruleId && id < change.id)
  return {...deps, officeLaw: {changes: [...earlier, change], today: change.fromDay > today ? change.fromDay : today}}
}
