// Keeps the numbers of an engagement's findings consecutive, because the report prints them.

import type {Tx} from '#core'
import type {FindingTable} from '../../../tables.ts'
import {findings, lockEngagementFindings} from '../finding.store.ts'
import {groupCommonFindings} from '../finding.ts'

const hasLeftUnit = ({issuedOn, seriousReportedOn}: FindingTable) => issuedOn !== null || seriousReportedOn !== null

/**
 * Moves the withdrawn drafts behind the other findings. A number that has left the audit unit stays, and so do all
 * lower numbers. The engagement must be locked.
 */
export async function renumberDraftFindings(tx: Tx, engagementId: string): Promise<void> {
  const all = groupCommonFindings(await lockEngagementFindings(tx.db, engagementId))
  const open = all.slice(all.findLastIndex((group) => group.some(hasLeftUnit)) + 1)
  const isWithdrawn = (group: FindingTable[]) => Number(group.every(({state}) => state === 'withdrawn'))
  for (const [at, group] of open.toSorted((one, other) => isWithdrawn(one) - isWithdrawn(other)).entries()) {
    const [{number}] = open[at] ?? group
    for (const row of group) if (number !== row.number) await findings.change(tx, row, {number})
  }
}
