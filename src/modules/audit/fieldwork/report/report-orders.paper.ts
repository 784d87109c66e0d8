import type {Reader} from '#core'
import {buildLabelledDocumentBlocks} from '#services/approvals'
import {formatLongDateOrDash} from '../../follow-up/finding/finding.paper.ts'
import type {FindingRow} from '../../follow-up/finding/finding.store.ts'
import {joinAgencyNames} from '../agency/engagement-agency.ts'
import {addFindingStatusToOrders} from './order.ts'
import type {ReportOrderRow} from './report.store.ts'
/**
 * Builds the report's numbered list of orders for the governor to give. Each order is one paragraph, unless its text has
 * several, and an order on a common finding is stated once. If all orders are addressed to `agencyId`, no agency is named.
 */
export async function buildReportOrdersSection(
  db: Reader,
  agencyId: string | null,
  orders: ReportOrderRow[],
  findings: FindingRow[],
) {
  const namesAgency = orders.some((order) => order.agencyId !== agencyId)
  const all = await addFindingStatusToOrders(db, orders, findings)
  return [
    ...Map.groupBy(all, ({number, day, about, isDone}) => JSON.stringify([number, day, about, isDone])).values(),
  ].flatMap((same) => {
    const [{number, what, day, about, isDone}] = same as [(typeof all)[number]]
    const typed = what.replace(/^(.*)\n(?=\(ผู้รับผิดชอบ)/, '$1 ')
    const end = [day && `ภายในวันที่ ${formatLongDateOrDash(day)}`, about && `(${about})`].filter(Boolean).join(' ')
    const whole = [typed, end].join(typed.includes('\n') ? '\n\n' : ' ').trimEnd()
    return buildLabelledDocumentBlocks(
      namesAgency ? `ข้อ ${number} ${joinAgencyNames(same)}` : `ข้อ ${number}`,
      isDone ? about : whole,
    )
  })
}
