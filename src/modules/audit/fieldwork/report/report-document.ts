// The text of the report, built from the records of the engagement. Always in Thai.

import {type Reader, translator} from '#core'
import {
  buildLabelledDocumentBlocks,
  codedFact,
  documentCell,
  headingBlock,
  numericCell,
  type RequestFacts,
} from '#services/approvals'
import {buildBodyFromStandardWording, type DocumentBlock} from '#services/documents'
import {type Day, formatBaht, formatNumber, parseTextIntoBlocks} from '#thai'
import {parseResultSummary} from '../../analytics/analysis/result.ts'
import {findTickSheet, isTickSheetConcluded, workingPaperSampleKey} from '../../analytics/sampling/tick-sheet.ts'
import {
  agencyResponseBlocks,
  loadLatestResponsesByFinding,
  responseSummaryRows,
} from '../../follow-up/finding/answer/answer.paper.ts'
import {listConfirmedResponses} from '../../follow-up/finding/answer/answer.store.ts'
import {calculateFindingBalance} from '../../follow-up/finding/balance.ts'
import {listIssuedFindingEditions} from '../../follow-up/finding/edition/edition.store.ts'
import {findingAmendmentBlocks, withdrawnFindingBlocks} from '../../follow-up/finding/edition/edition.text.ts'
import {findingAmountHeads, formatLongDateOrDash} from '../../follow-up/finding/finding.paper.ts'
import {type FindingRow, listEngagementFindings} from '../../follow-up/finding/finding.store.ts'
import {findingAmountFieldNames, groupCommonFindings} from '../../follow-up/finding/finding.ts'
import {commonFindingBlocks, describeFindingGroup} from '../../follow-up/finding/multi-agency/multi-agency.paper.ts'
import {findApprovedPlanItem} from '../../planning/plan/annual-audit-plan.store.ts'
import type {EngagementReportTable} from '../../tables.ts'
import {isAgencyAudited, isAuditRound, joinAgencyNames} from '../agency/engagement-agency.ts'
import {formatAuditWorkPhrase, isConsulting} from '../engagement/engagement.ts'
import {type EngagementWithRelatedRecords, listTeamMembershipsStartedByDate} from '../engagement/read-engagement.ts'
import type {EngagementTable} from '../engagement/tables.ts'
import {buildControlGapReportSection} from '../matrix/matrix.paper.ts'
import {parseStoredSample} from '../paper/sample.ts'
import {parseAttachedLedgerResults} from '../paper/working-paper.ts'
import {calculateOrderEffectOnFinding} from './order.ts'
import {listLedgerSamples, listWorkingPaperSamples, type ReportOrderRow} from './report.store.ts'
import {engagementReportApprovalKey} from './report.ts'
import {buildReportOrdersSection} from './report-orders.paper.ts'
import {buildReportTestsSection, buildRoundAgenciesSection} from './test-results.paper.ts'

const t = translator('th')

type Report = Pick<EngagementReportTable, 'summary' | 'rating' | 'disclosure' | 'edition' | 'state'> & {
  orders: ReportOrderRow[]
}

const defaultReportWording = `
  หน่วยงานตรวจสอบภายในได้{งานที่ปฏิบัติ} ของ{หน่วยรับตรวจ} แล้วเสร็จ ขอรายงานผลการตรวจสอบดังนี้
  {ที่มา}
  # บทสรุปผู้บริหาร
  {บทสรุป}
  {ข้อเสนอเพื่อสั่งการ}
  {ข้อมูลและผลการตรวจสอบ}
  {ข้อตรวจพบ}
  {วิธีสอบทาน}
  จึงเรียนมาเพื่อโปรดทราบ {คำขอให้สั่งการ}`

/**
 * Builds the report's body from the current records. Due dates are shown as they would be if the report were signed on
 * the date `on`.
 */
export async function buildEngagementReportBody(
  db: Reader,
  file: EngagementWithRelatedRecords,
  report: Report,
  on: Day | null,
) {
  const {engagement} = file
  const audited = file.agencies.filter(isAgencyAudited)
  const agency = joinAgencyNames(audited)
  const isRound = isAuditRound(file.agencies)
  if (isConsulting(engagement)) return adviceBody(file, agency, report, on)
  const {orders} = report
  const findings = await Array.fromAsync(await listEngagementFindings(db, engagement.id), async (row) => {
    const dueOn = (await calculateOrderEffectOnFinding(db, row, orders, on))?.dueOn ?? row.dueOn
    return {...row, dueOn, isProposedDay: dueOn !== row.dueOn}
  })
  const proposed = await buildReportOrdersSection(db, isRound ? null : engagement.agencyId, orders, findings)
  const payload = await loadLatestResponsesByFinding(db, await listConfirmedResponses(db, engagement.id))
  const editions = await listIssuedFindingEditions(db, engagement.id)
  const time = {responseDueOn: engagement.responseDueOn, final: report.state !== 'draft'}
  return buildBodyFromStandardWording({
    kind: engagementReportApprovalKey,
    unitId: engagement.unitId,
    shipped: defaultReportWording,
    required: {
      ที่มา: await buildAuditOriginParagraph(db, engagement),
      บทสรุป: parseTextIntoBlocks(report.summary),
      ข้อเสนอเพื่อสั่งการ: orders.length > 0 ? [headingBlock('ข้อเสนอเพื่อสั่งการ'), ...proposed] : [],
      ข้อมูลและผลการตรวจสอบ: [
        ...(orders.length > 0 ? [headingBlock('ข้อมูลการตรวจสอบ')] : []),
        {
          kind: 'facts',
          rows: [
            {label: 'หน่วยรับตรวจ', value: isRound ? `${audited.length} หน่วย ตามตารางด้านล่าง` : agency},
            {label: 'คณะผู้ตรวจสอบ', value: teamNames(file, on)},
            ...buildFactRows(file, report, findings),
            ...responseSummaryRows(findings, payload, time.final),
          ],
        },
        ...(await buildRoundAgenciesSection(db, file)),
        ...overviewBlocks(findings, isRound),
        ...(engagement.scope ? [headingBlock('ขอบเขต'), ...parseTextIntoBlocks(engagement.scope)] : []),
        ...(await buildReportSamplingSection(db, engagement.id)),
        ...(await buildReportTestsSection(db, engagement.id)),
        ...objectiveBlocks(file),
        ...conclusionBlocks(file),
      ],
      ข้อตรวจพบ: [
        ...groupCommonFindings(findings).flatMap((group) =>
          commonFindingBlocks(group, (row) => [
            ...findingAmendmentBlocks(editions, row.id),
            ...agencyResponseBlocks(row, payload.get(row.id), time),
          ]),
        ),
        ...totalBlocks(findings.map((row) => ({...row, ...calculateFindingBalance(row)}))),
        ...withdrawnFindingBlocks(editions),
        ...buildControlGapReportSection(file),
      ],
      วิธีสอบทาน: report.disclosure
        ? [headingBlock('วิธีสอบทานงานตรวจสอบ'), ...parseTextIntoBlocks(report.disclosure)]
        : [],
    },
    optional: {
      เรื่องที่ตรวจสอบ: engagement.title,
      งานที่ปฏิบัติ: formatAuditWorkPhrase(engagement.title),
      หน่วยรับตรวจ: agency,
      คำขอให้สั่งการ: orders.length > 0 ? 'และพิจารณาสั่งการตามที่เสนอ' : '',
    },
  })
}

/** Builds the paragraph that states the audit's origin: the annual plan, or a special order. */
async function buildAuditOriginParagraph(db: Reader, engagement: EngagementTable): Promise<DocumentBlock[]> {
  const {planItemId, fiscalYear, specialReason, specialLetter, specialDueOn} = engagement
  const parts = planItemId
    ? [
        `แผนการตรวจสอบประจำปีงบประมาณ พ.ศ. ${fiscalYear}`,
        !(await findApprovedPlanItem(db, planItemId)) && '(ภายหลังปรับออกจากแผน)',
      ]
    : [
        'งานนอกแผนการตรวจสอบ',
        specialLetter && `ตามหนังสือหรือคำสั่งที่ ${specialLetter}`,
        specialReason,
        specialDueOn && `กำหนดให้รายงานผลภายในวันที่ ${formatLongDateOrDash(specialDueOn)}`,
      ]
  return buildLabelledDocumentBlocks('ที่มา', parts.filter(Boolean).join(' '))
}

/**
 * Returns the facts and the text of the parts that the audit team can still edit after submission. Agency responses are
 * excluded, so that a late response cannot delay the governor's decision.
 */
export async function describeEditableReportParts(db: Reader, file: EngagementWithRelatedRecords) {
  const {engagement} = file
  const facts = isConsulting(engagement) ? {คำปรึกษา: engagement.answer} : await listAuditFacts(db, file)
  const blocks = isConsulting(engagement)
    ? parseTextIntoBlocks(engagement.answer)
    : [
        ...(await buildAuditOriginParagraph(db, engagement)),
        {kind: 'facts' as const, rows: typeAndDateRows(engagement)},
        ...objectiveBlocks(file),
        ...conclusionBlocks(file),
      ]
  return {
    facts: {เรื่อง: engagement.title, ขอบเขต: engagement.scope, ...facts},
    redrawn: {opening: '', blocks: [...parseTextIntoBlocks(engagement.scope), ...blocks], closing: ''},
  }
}

async function listAuditFacts(db: Reader, {engagement, small}: EngagementWithRelatedRecords): Promise<RequestFacts> {
  const {planItemId, kind} = engagement
  const isInPlan = Boolean(planItemId && (await findApprovedPlanItem(db, planItemId)))
  const special = planItemId ? undefined : engagement
  return {
    อยู่ในแผนการตรวจสอบ: codedFact(isInPlan, isInPlan ? 'ใช่' : 'ไม่ใช่'),
    หนังสือหรือคำสั่งที่ให้ตรวจ: special?.specialLetter ?? null,
    เหตุที่ตรวจนอกแผน: special?.specialReason ?? null,
    กำหนดรายงานผล: formatLongDateOrDash(special?.specialDueOn ?? null),
    ประเภทการตรวจสอบ: codedFact(kind, t(`audit.kind.${kind}`)),
    วันเริ่มปฏิบัติงาน: formatLongDateOrDash(engagement.startedOn),
    วันที่ปฏิบัติงานเสร็จ: formatLongDateOrDash(engagement.fieldworkEndedOn),
    วันที่แจ้งร่างรายงาน: formatLongDateOrDash(engagement.draftIssuedOn),
    ผลตามวัตถุประสงค์: small.objective.map(({id, words, more}) => ({id, วัตถุประสงค์: words, ผลการตรวจสอบ: more})),
    สรุปผลโดยรวม: engagement.conclusion,
  }
}

const defaultAdviceWording = `
  ตามที่{ผู้ขอรับคำปรึกษา}ขอรับคำปรึกษาเรื่อง “{เรื่องที่ขอรับคำปรึกษา}” {วันที่ขอ} นั้น ขอรายงานผลดังนี้
  {ผู้รับและผู้ให้คำปรึกษา}
  {ขอบเขต}
  # สรุป
  {บทสรุป}
  # คำปรึกษา
  {คำปรึกษา}
  จึงเรียนมาเพื่อโปรดทราบ`

const adviceBody = (
  {engagement, small}: EngagementWithRelatedRecords,
  agency: string,
  {summary}: Report,
  on: Day | null,
) =>
  buildBodyFromStandardWording({
    kind: 'consulting-report',
    unitId: engagement.unitId,
    shipped: defaultAdviceWording,
    required: {
      ผู้รับและผู้ให้คำปรึกษา: [
        {
          kind: 'facts',
          rows: [
            {label: 'หน่วยรับบริการ', value: agency},
            {label: 'ผู้ให้คำปรึกษา', value: teamNames({engagement, small}, on)},
          ],
        },
      ],
      ขอบเขต: engagement.scope ? [headingBlock('ขอบเขตที่ตกลง'), ...parseTextIntoBlocks(engagement.scope)] : [],
      บทสรุป: parseTextIntoBlocks(summary),
      คำปรึกษา: parseTextIntoBlocks(engagement.answer),
    },
    optional: {
      ผู้ขอรับคำปรึกษา: engagement.askedBy ?? 'หน่วยรับบริการ',
      เรื่องที่ขอรับคำปรึกษา: engagement.title,
      วันที่ขอ: engagement.askedOn ? `เมื่อวันที่ ${formatLongDateOrDash(engagement.askedOn)}` : '',
    },
  })

/**
 * Builds the overall conclusion. It is omitted if it only repeats the conclusion on the engagement's single objective.
 */
function conclusionBlocks({
  engagement: {conclusion},
  small: {objective},
}: EngagementWithRelatedRecords): DocumentBlock[] {
  const isRepeated = objective.length === 1 && objective[0]?.more === conclusion
  return conclusion && !isRepeated ? [headingBlock('สรุปผลโดยรวม'), ...parseTextIntoBlocks(conclusion)] : []
}

/** Formats the team's names, lead first. Omits members who left before fieldwork began or joined after the report. */
function teamNames(
  {engagement, small}: Pick<EngagementWithRelatedRecords, 'engagement' | 'small'>,
  on: Day | null,
): string {
  const day = engagement.reportSubmittedOn ?? on
  const members = listTeamMembershipsStartedByDate(small, day).filter(
    ({fromDay, toDay}) => toDay === null || (toDay >= (fromDay ?? '') && toDay >= (engagement.startedOn ?? '')),
  )
  const lead = members.findLast(
    ({more, toDay}) => more === 'lead' && (toDay === null || (day !== null && day <= toDay)),
  )
  const others = new Set(members.filter(({who}) => who !== lead?.who).map(({whoName}) => whoName))
  return [...(lead ? [`${lead.whoName} (หัวหน้าคณะ)`] : []), ...others].join('\n') || 'ไม่ได้บันทึก'
}

/** Builds the table of findings that accompanies the executive summary. */
function overviewBlocks(findings: readonly FindingRow[], isRound: boolean): DocumentBlock[] {
  const rows = groupCommonFindings(findings).map((group) => {
    const {title, severity} = describeFindingGroup(group)
    const agencies = isRound ? [group.map(({agencyName}) => agencyName).join(', ')] : []
    return [numericCell(String(group[0].number)), ...[title, ...agencies, severity].map(documentCell)]
  })
  const head = [numericCell('ที่'), ...['ข้อตรวจพบ', ...(isRound ? ['หน่วยรับตรวจ'] : []), 'ระดับ'].map(documentCell)]
  return rows.length === 0 ? [] : [{kind: 'table', head, rows}]
}

const typeAndDateRows = (engagement: EngagementTable) => [
  {label: 'ประเภทการตรวจสอบ', value: t(`audit.kind.${engagement.kind}`)},
  {
    label: 'ปฏิบัติงาน',
    value: `${formatLongDateOrDash(engagement.startedOn)} ถึง ${formatLongDateOrDash(engagement.fieldworkEndedOn)}`,
  },
  {label: 'แจ้งร่างรายงานเมื่อ', value: formatLongDateOrDash(engagement.draftIssuedOn)},
]

const buildFactRows = (
  {engagement, agencies}: EngagementWithRelatedRecords,
  report: Report,
  findings: readonly FindingRow[],
) => [
  ...typeAndDateRows(engagement),
  ...[
    ...Map.groupBy(
      // The table of a round's agencies has the dates of their own letters.
      findings.filter(
        ({letterId}) => letterId !== null && !agencies.some(({id, isAudited}) => isAudited && id === letterId),
      ),
      ({letterId}) => letterId,
    ).values(),
  ].map((own) => ({
    label: `แจ้งข้อตรวจพบที่ ${own.map(({number}) => number).join(', ')} เมื่อ`,
    value: formatLongDateOrDash(own[0]?.issuedOn ?? null),
  })),
  ...(report.rating ? [{label: 'ผลการประเมินโดยรวม', value: report.rating}] : []),
  {label: 'ข้อตรวจพบ', value: `${groupCommonFindings(findings).length} ข้อ`},
]

function objectiveBlocks({small}: EngagementWithRelatedRecords): DocumentBlock[] {
  if (small.objective.length === 0) return []
  const rows = [...small.objective]
    .sort((a, b) => (a.amount ?? 0) - (b.amount ?? 0))
    .map((each) => [documentCell(each.words ?? ''), documentCell(each.more ?? '-')])
  return [
    headingBlock('ผลตามวัตถุประสงค์'),
    {kind: 'table', head: [documentCell('วัตถุประสงค์'), documentCell('ผลการตรวจสอบ')], rows},
  ]
}

function totalBlocks(findings: readonly FindingRow[]): DocumentBlock[] {
  // Omit a column if no finding records that amount, so that an unknown amount is not shown as zero.
  const parts = findingAmountFieldNames.filter((part) => findings.some((row) => row[part] !== null))
  const sums = parts.map((part) => findings.reduce((sum, row) => sum + (row[part] ?? 0), 0))
  if (sums.every((sum) => sum === 0)) return []
  return [
    headingBlock('จำนวนเงินรวมทุกข้อตรวจพบ (บาท)'),
    {
      kind: 'table',
      head: parts.map((part) => numericCell(findingAmountHeads[part])),
      rows: [sums.map((sum) => numericCell(formatBaht(sum)))],
    },
  ]
}

/**
 * Builds the report's section on the samples in the working papers. A ledger sample that is attached to no working
 * paper was only a trial, and is omitted.
 */
export async function buildReportSamplingSection(db: Reader, engagementId: string): Promise<DocumentBlock[]> {
  const ofLedgers = await listLedgerSamples(db, engagementId)
  const samples = (await listWorkingPaperSamples(db, engagementId)).flatMap((paper) => {
    const entry = (key: string, title: string, method: string, counts: (number | null)[]) => {
      const name = `${title} (${paper.reference})`
      const sheet = findTickSheet(paper, key)
      const conclusion = sheet?.concluded && isTickSheetConcluded(sheet) ? sheet.concluded.conclusion : null
      return {
        row: [
          documentCell(name),
          documentCell(t(method)),
          ...counts.map((items) => numericCell(items === null ? '-' : formatNumber(items))),
        ],
        blocks: buildLabelledDocumentBlocks(`ข้อสรุปจากตัวอย่าง ${name}`, conclusion),
      }
    }
    const own = parseStoredSample(paper.sample)
    const attached = ofLedgers.filter(({id}) => parseAttachedLedgerResults(paper).some((result) => result.id === id))
    return [
      ...(own
        ? [entry(workingPaperSampleKey, paper.title, `paper.sample.method.${own.method}`, [own.count, own.size])]
        : []),
      // Samples stored by earlier releases have no `population`, and were drawn from all ledger rows.
      ...attached.map(({id, title, kind, count, size, summary}) =>
        entry(id, title, `analysis.kind.${kind}.name`, [
          parseResultSummary({summary}).population?.count ?? count,
          size,
        ]),
      ),
    ]
  })
  if (samples.length === 0) return []
  const head = [
    documentCell('เรื่องที่ตรวจ (กระดาษทำการ)'),
    documentCell('วิธีเลือก'),
    numericCell('รายการทั้งหมด'),
    numericCell('ตัวอย่าง'),
  ]
  const rows = samples.map(({row}) => row)
  return [headingBlock('ตัวอย่างที่ตรวจสอบ'), {kind: 'table', head, rows}, ...samples.flatMap(({blocks}) => blocks)]
}
