// Rules for an engagement's report: how orders relate to findings, and how the report discloses who reviewed the work.

import type {Day} from '#thai'
import {groupCommonFindings} from '../../follow-up/finding/finding.ts'
import type {FindingResponseTable, FindingTable} from '../../follow-up/finding/tables.ts'
import type {EngagementReportTable, ProposedAgencyOrderTable} from '../../tables.ts'
import {engagementPath} from '../engagement/engagement.ts'
import type {EngagementWithRelatedRecords} from '../engagement/read-engagement.ts'
import type {SignOffTable} from '../engagement/tables.ts'

export const engagementReportApprovalKey = 'engagement-report'

export const engagementReportPath = (engagementId: string): string => `${engagementPath(engagementId)}/report`

/**
 * Drafts an order in Thai from a finding's recommendation. The responsible person comes from the agency's response, if
 * it names anyone. An order on a common finding names nobody, so that it is the same for all agencies. The due date is the finding's or, if that has passed, the response's.
 */
export function draftOrderFromFinding(finding: FindingTable, response: FindingResponseTable | null, today: Day) {
  return {
    agencyId: finding.agencyId,
    findings: [finding.id],
    what: `${finding.recommendation}${finding.commonId ? '' : `\n(ผู้รับผิดชอบ: ${response?.owner ?? finding.owner})`}`,
    byWhen: [finding.dueOn, response?.actionDueOn].find((day) => day && day >= today) ?? null,
  }
}

/** Proposes a report's summary in Thai, from the titles of its findings. */
export function proposeReportSummary(
  findings: readonly Pick<FindingTable, 'id' | 'commonId' | 'number' | 'title'>[],
): string {
  const lines = groupCommonFindings(findings).map(
    ([{number, title}, ...others]) =>
      `${number}. ${title}${others.length > 0 ? ` (พบที่หน่วยรับตรวจ ${others.length + 1} หน่วย)` : ''}`,
  )
  return lines.length === 0 ? 'ไม่มีข้อตรวจพบ' : [`มีข้อตรวจพบ ${lines.length} เรื่อง ดังนี้`, ...lines].join('\n')
}

type OrderToNumber = Pick<ProposedAgencyOrderTable, 'id' | 'what' | 'byWhen'> & {commonId: string | null}

/** Numbers a report's orders from 1. Orders on one common finding share a number, if their text and due date are the same. */
export function numberOrders<Order extends OrderToNumber>(orders: readonly Order[]) {
  const keyOf = ({id, commonId, what, byWhen}: Order) => (commonId ? JSON.stringify([commonId, what, byWhen]) : id)
  const distinct = [...new Set(orders.map(keyOf))]
  return orders.map((order) => ({...order, number: distinct.indexOf(keyOf(order)) + 1}))
}

/**
 * Whether an order concerns a finding. An order that names no findings concerns the findings whose recommendation it
 * quotes.
 */
export const isOrderAboutFinding = (
  {agencyId, what, findingIds}: Pick<ProposedAgencyOrderTable, 'agencyId' | 'what' | 'findingIds'>,
  finding: FindingTable,
): boolean =>
  agencyId === finding.agencyId &&
  (findingIds?.includes(finding.id) ?? (finding.recommendation !== null && what.includes(finding.recommendation)))

/** Returns the latest reviewer sign-off for the work programme and for each working paper. */
const latestReviews = (signOffs: readonly SignOffTable[]): SignOffTable[] => {
  const latest = new Map<string, SignOffTable>()
  for (const each of signOffs) if (each.role === 'reviewer') latest.set(`${each.subject} ${each.subjectId}`, each)
  return [...latest.values()]
}

/**
 * Builds the report's Thai disclosure of work that was reviewed by an outside peer or by the preparer's self-check.
 * Returns null if other auditors of the unit reviewed everything.
 */
export function buildReviewMethodDisclosure({signOffs}: Pick<EngagementWithRelatedRecords, 'signOffs'>): string | null {
  const reviews = latestReviews(signOffs)
  const sentences = (['peer', 'second-look'] as const).flatMap((method) => {
    const some = reviews.filter((each) => each.way === method)
    if (some.length === 0) return []
    const papers = some.filter(({subject}) => subject === 'paper').length
    const reviewedWork = [
      ...(some.length > papers ? ['แนวการตรวจสอบ'] : []),
      ...(papers > 0 ? [`กระดาษทำการ ${papers} ฉบับ`] : []),
    ].join('และ')
    const names = [...new Set(some.map(({name}) => name))].join(', ')
    return [
      method === 'peer'
        ? `${reviewedWork}สอบทานโดยผู้ตรวจสอบภายในจากหน่วยงานอื่น (${names})`
        : `${reviewedWork}สอบทานโดยผู้จัดทำทบทวนซ้ำด้วยตนเองตามแบบตรวจรายการหลังเว้นระยะเวลา (${names}) เนื่องจากไม่มีผู้ตรวจสอบภายในคนอื่นที่สอบทานได้`,
    ]
  })
  return sentences.length > 0 ? `การเปิดเผยวิธีสอบทาน: ${sentences.join(' และ')}` : null
}

export const isReportDecided = ({state}: EngagementReportTable): boolean => state === 'noted' || state === 'ordered'
