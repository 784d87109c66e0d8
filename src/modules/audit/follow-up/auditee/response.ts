// An agency's response to a finding: whether it agrees, why not, and what it will do, by whom and by when.
import type {Day} from '#thai'
import type {FindingResponseTable, FindingTable} from '../finding/tables.ts'

/**
 * Picks two of an agency's responses to a finding: the one that awaits confirmation, and the latest confirmed one.
 * Either can be null.
 */
export function findCurrentResponses(rows: readonly FindingResponseTable[]) {
  const waiting = rows.find(({confirmedOn}) => confirmedOn === null) ?? null
  const confirmed = rows.findLast(({confirmedOn}) => confirmedOn !== null) ?? null
  return {waiting, confirmed}
}

type Remedy = Pick<FindingTable, 'owner' | 'dueOn'>

/**
 * Returns a response's default values: the finding's responsible person and due date. A due date before `earliest` is
 * omitted.
 */
export const findingResponseDefaults = ({owner, dueOn}: Remedy, earliest: Day) => ({
  owner,
  actionDueOn: dueOn !== null && dueOn >= earliest ? dueOn : null,
})

/**
 * Clears the prefilled responsible person and due date from a response that states no action, because the agency has
 * not committed to them.
 */
export const clearUnusedResponseDefaults = <R extends Pick<FindingResponseTable, 'action' | 'owner' | 'actionDueOn'>>(
  response: R,
  {owner, dueOn}: Remedy,
): R =>
  response.action === null && response.owner === owner && (response.actionDueOn ?? dueOn) === dueOn
    ? {...response, owner: null, actionDueOn: null}
    : response
