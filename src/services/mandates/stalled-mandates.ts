import {can} from '#core'
import {
  appointConfirmerRemedy,
  hasConfirmerAmong,
  type StalledRequest,
  type StalledRequestLoader,
} from '#services/accounts'
import {mandateConfirmerRoles} from './abilities.ts'
import {listMandates, mayHaveUnconfirmedMandate} from './mandate.store.ts'
import {mandatePath, mandateState} from './mandate.ts'

/** Lists the waiting mandates that nobody can confirm. Their recorders and their recipients wait for them. */
export const listStalledMandates: StalledRequestLoader = async (deps, accountId) => {
  const mayBeWaiting =
    accountId === null ||
    (await mayHaveUnconfirmedMandate(deps.db, {accountId})) ||
    (await mayHaveUnconfirmedMandate(deps.db, {recordedBy: accountId}))
  if (!mayBeWaiting) return []
  const stalled: StalledRequest[] = []
  for (const row of await listMandates(deps.db, {})) {
    if (mandateState(row, deps.clock.today()) !== 'waiting') continue
    if (accountId !== null && accountId !== row.accountId && accountId !== row.recordedBy) continue
    if (await hasConfirmerAmong(deps, mandateConfirmerRoles, ({ability}) => can(ability, 'confirm', 'Mandate', row)))
      continue
    stalled.push({
      problem: {key: 'mandate.stalled'},
      remedy: appointConfirmerRemedy,
      href: mandatePath(row.id),
      mayRead: (ability) => can(ability, 'read', 'Mandate', row),
    })
  }
  return stalled
}
