// An agency's response to a finding: whether it agrees, why not, and what it will do, by whom and by when.
import type {Day} from '#thai'
import type {FindingResponseTable, FindingTable} from '../finding/tables.ts'

/** The response that waits to be confirmed, and the latest confirmed one. */
export function currentOf(rows: readonly FindingResponseTable[]) {
  const waiting = rows.find(({confirmedOn}) => confirmedOn === null) ?? null
  const confirmed = rows.findLast(({confirmedOn}) => confirmedOn !== null) ?? null
  return {waiting, confirmed}
}

type Remedy = Pick<FindingTable, 'owner' | 'dueOn'>

/** A response begins with the owner and the day of its finding. A day before `earliest` is left out. */
export const suggestedRemedy = ({owner, dueOn}: Remedy, earliest: Day = '') => ({
  owner,
  actionDueOn: dueOn !== null && dueOn >= earliest ? dueOn : null,
})

/** An agency that will do nothing has not promised the owner and the day that its form began with. */
export const withoutSuggestion = <R extends Pick<FindingResponseTable, 'action' | 'owner' | 'actionDueOn'>>(
  response: R,
  {owner, dueOn}: Remedy,
): R =>
  response.action === null && response.owner === owner && (response.actionDueOn ?? dueOn) === dueOn
    ? {...response, owner: null, actionDueOn: null}
    : response
