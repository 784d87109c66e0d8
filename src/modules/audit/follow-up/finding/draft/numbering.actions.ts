// Keeps the numbers of an engagement's findings consecutive, because the report prints them.
import type {Tx} from '#core'
import type {FindingTable} from '../../../tables.ts'
import {findings, lockEngagementFindings} from '../finding.store.ts'

const hasLeftUnit = ({issuedOn, seriousReportedOn}: FindingTable) => issuedOn !== null || seriousReportedOn !== null

/**
 * Moves the withdrawn drafts behind the other findings. A number that has left the audit unit stays, and so do all
 * lower numbers. The engagement must be locked.
 */
export async function renumberDraftFindings(tx: Tx, engagementId: string): Promise<void> {
  const all = await lockEngagementFindings(tx.db, engagementId)
  const open = all.slice(all.findLastIndex(hasLeftUnit) + 1)
  const ordered = open.toSorted((one, other) => Number(one.state === 'withdrawn') - Number(other.state === 'withdrawn'))
  for (const [at, row] of ordered.entries()) {
    const {number} = open[at] ?? row
    if (number !== row.number) await findings.change(tx, row, {number})
  }
}
