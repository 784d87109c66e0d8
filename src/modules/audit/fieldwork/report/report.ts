// Rules for an engagement's report: how orders relate to findings, and how the report discloses who reviewed the work.

import type {Day} from '#thai'
import type {FindingResponseTable, FindingTable} from '../../follow-up/finding/tables.ts'
import type {EngagementReportTable, ProposedAgencyOrderTable} from '../../tables.ts'
import {engagementPath} from '../engagement/engagement.ts'
import type {EngagementWithRelatedRecords} from '../engagement/read-engagement.ts'
import type {SignOffTable} from '../engagement/tables.ts'

export const engagementReportApprovalKey = 'engagement-report'

export const engagementReportPath = (engagementId: string): string => `${engagementPath(engagementId)}/report`

/**
 * Drafts an order in Thai from a finding's recommendation. The responsible person comes from the agency's response, if
 * it names anyone. The due date is the finding's or, if that has passed, the response's.
 */
export function draftOrderFromFinding(finding: FindingTable, response: FindingResponseTable | null, today: Day) {
  return {
    agencyId: finding.agencyId,
    findings: [finding.id],
    what: `${finding.recommendation}\n(ผู้รับผิดชอบ: ${response?.owner ?? finding.owner})`,
    byWhen: [finding.dueOn, response?.actionDueOn].find((day) => day && day >= today) ?? null,
  }
}

/** Proposes a report's summary in Thai, from the titles of its findings. */
export const proposeReportSummary = (findings: readonly Pick<FindingTable, 'number' | 'title'>[]): string =>
  findings.length === 0
    ? 'ไม่มีข้อตรวจพบ'
    : [`มีข้อตรวจพบ ${findings.length} เรื่อง ดังนี้`, ...findings.map(({number, title}) => `${number}. ${title}`)].join('\n')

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
