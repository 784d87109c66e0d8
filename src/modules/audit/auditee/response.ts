// An agency's response to a finding: whether it agrees, why not, and what it will do, by whom and by when.
import type {FindingResponseTable} from '../finding/tables.ts'

/** The response that waits to be confirmed, and the latest confirmed one. */
export function currentOf(rows: readonly FindingResponseTable[]) {
  const waiting = rows.find(({confirmedOn}) => confirmedOn === null) ?? null
  const confirmed = rows.findLast(({confirmedOn}) => confirmedOn !== null) ?? null
  return {waiting, confirmed}
}
