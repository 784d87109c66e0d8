// The text of the report, built from the records of the engagement. Always in Thai.

import {type Reader, translator} from '#core'
import {cell, type DocumentBlock, figure, heading, labelled} from '#services/approvals'
import {shippedBody} from '#services/documents'
import {type Day, formatBaht, formatNumber, typedBlocks} from '#thai'
import {summaryOf} from '../../analytics/analysis/result.ts'
import {isConcluded, ownSample, sheetOf} from '../../analytics/sampling/tick-sheet.ts'
import {answerBlocks, answeredBy, answerFacts} from '../../follow-up/finding/answer/answer.paper.ts'
import {answersIn} from '../../follow-up/finding/answer/answer.store.ts'
import {balanceOf} from '../../follow-up/finding/balance.ts'
import {editionsIssuedIn} from '../../follow-up/finding/edition/edition.store.ts'
import {amendedBlocks, withdrawnBlocks} from '../../follow-up/finding/edition/edition.text.ts'
import {findingBlocks, longDay} from '../../follow-up/finding/finding.paper.ts'
import {type FindingRow, findingsOf} from '../../follow-up/finding/finding.store.ts'
import {moneyParts} from '../../follow-up/finding/finding.ts'
import {approvedItem} from '../../planning/plan/annual-audit-plan.store.ts'
import type {EngagementReportTable} from '../../tables.ts'
import {engagementById} from '../engagement/engagement.store.ts'
import {isConsulting, workPhrase} from '../engagement/engagement.ts'
import {type EngagementFile, placesUntil} from '../engagement/read-engagement.ts'
import type {EngagementTable} from '../engagement/tables.ts'
import {gapBlocks} from '../matrix/matrix.paper.ts'
import {sampleOf} from '../paper/sample.ts'
import {resultsIn} from '../paper/working-paper.ts'
import {effectOf, ordersWithFindings} from './order.ts'
import {ledgerSamplesOf, type OrderRow, ordersOf, paperSamplesOf} from './report.store.ts'
import {reportMatter} from './report.ts'

const t = translator('th')

type Report = Pick<EngagementReportTable, 'id' | 'summary' | 'rating' | 'disclosure' | 'edition' | 'state'>

const shippedReport = `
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
export async function reportBody(db: Reader, file: EngagementFile, report: Report, on: Day | null) {
  const {engagement} = file
  const agency = (await engagementById(db, engagement.id))?.agencyName ?? ''
  if (isConsulting(engagement)) return adviceBody(file, agency, report, on)
  const orders = await ordersOf(db, report.id)
  const findings = await Array.fromAsync(await findingsOf(db, engagement.id), async (row) => {
    const dueOn = (await effectOf(db, row, orders, on))?.dueOn ?? row.dueOn
    return {...row, dueOn, isProposedDay: dueOn !== row.dueOn}
  })
  const proposed = await orderBlocks(db, engagement, orders, findings)
  const payload = await answeredBy(db, await answersIn(db, engagement.id))
  const editions = await editionsIssuedIn(db, engagement.id)
  const time = {responseDueOn: engagement.responseDueOn, final: report.state !== 'draft'}
  return shippedBody({
    kind: reportMatter,
    unitId: engagement.unitId,
    shipped: shippedReport,
    required: {
      ที่มา: await originBlocks(db, engagement),
      บทสรุป: typedBlocks(report.summary),
      ข้อเสนอเพื่อสั่งการ: orders.length > 0 ? [heading('ข้อเสนอเพื่อสั่งการ'), ...proposed] : [],
      ข้อมูลและผลการตรวจสอบ: [
        ...(orders.length > 0 ? [heading('ข้อมูลการตรวจสอบ')] : []),
        {
          kind: 'facts',
          rows: [
            {label: 'หน่วยรับตรวจ', value: agency},
            {label: 'คณะผู้ตรวจสอบ', value: teamNames(file, on)},
            ...factsOf(engagement, report, findings),
            ...answerFacts(findings, payload, time.final),
          ],
        },
        ...overviewBlocks(findings),
        ...(engagement.scope ? [heading('ขอบเขต'), ...typedBlocks(engagement.scope)] : []),
        ...(await sampleBlocks(db, engagement.id)),
        ...objectiveBlocks(file),
        ...conclusionBlocks(file),
      ],
      ข้อตรวจพบ: [
        ...findings.flatMap((row) => [
          ...findingBlocks(row),
          ...amendedBlocks(editions, row.id),
          ...answerBlocks(row, payload.get(row.id), time),
        ]),
        ...totalBlocks(findings.map((row) => ({...row, ...balanceOf(row)}))),
        ...withdrawnBlocks(editions),
        ...gapBlocks(file),
      ],
      วิธีสอบทาน: report.disclosure ? [heading('วิธีสอบทานงานตรวจสอบ'), ...typedBlocks(report.disclosure)] : [],
    },
    optional: {
      เรื่องที่ตรวจสอบ: engagement.title,
      งานที่ปฏิบัติ: workPhrase(engagement.title),
      หน่วยรับตรวจ: agency,
      คำขอให้สั่งการ: orders.length > 0 ? 'และพิจารณาสั่งการตามที่เสนอ' : '',
    },
  })
}

/** Builds the paragraph that states the audit's origin: the annual plan, or a special order. */
export async function originBlocks(db: Reader, engagement: EngagementTable): Promise<DocumentBlock[]> {
  const {planItemId, fiscalYear, specialReason, specialLetter, specialDueOn} = engagement
  const parts = planItemId
    ? [
        `แผนการตรวจสอบประจำปีงบประมาณ พ.ศ. ${fiscalYear}`,
        !(await approvedItem(db, planItemId)) && '(ภายหลังปรับออกจากแผน)',
      ]
    : [
        'งานนอกแผนการตรวจสอบ',
        specialLetter && `ตามหนังสือหรือคำสั่งที่ ${specialLetter}`,
        specialReason,
        specialDueOn && `กำหนดให้รายงานผลภายในวันที่ ${longDay(specialDueOn)}`,
      ]
  return labelled('ที่มา', parts.filter(Boolean).join(' '))
}

/**
 * Builds the parts of the report that the team can still change while it awaits a decision. Agency responses are
 * excluded, so that a late response cannot delay the report.
 */
export const correctableBlocks = (file: EngagementFile): DocumentBlock[] => [
  ...typedBlocks(file.engagement.scope),
  ...(isConsulting(file.engagement)
    ? typedBlocks(file.engagement.answer)
    : [{kind: 'facts' as const, rows: courseOf(file.engagement)}, ...objectiveBlocks(file), ...conclusionBlocks(file)]),
]

const shippedAdvice = `
  ตามที่{ผู้ขอรับคำปรึกษา}ขอรับคำปรึกษาเรื่อง “{เรื่องที่ขอรับคำปรึกษา}” {วันที่ขอ} นั้น ขอรายงานผลดังนี้
  {ผู้รับและผู้ให้คำปรึกษา}
  {ขอบเขต}
  # สรุป
  {บทสรุป}
  # คำปรึกษา
  {คำปรึกษา}
  จึงเรียนมาเพื่อโปรดทราบ`

const adviceBody = ({engagement, small}: EngagementFile, agency: string, {summary}: Report, on: Day | null) =>
  shippedBody({
    kind: 'consulting-report',
    unitId: engagement.unitId,
    shipped: shippedAdvice,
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
      ขอบเขต: engagement.scope ? [heading('ขอบเขตที่ตกลง'), ...typedBlocks(engagement.scope)] : [],
      บทสรุป: typedBlocks(summary),
      คำปรึกษา: typedBlocks(engagement.answer),
    },
    optional: {
      ผู้ขอรับคำปรึกษา: engagement.askedBy ?? 'หน่วยรับบริการ',
      เรื่องที่ขอรับคำปรึกษา: engagement.title,
      วันที่ขอ: engagement.askedOn ? `เมื่อวันที่ ${longDay(engagement.askedOn)}` : '',
    },
  })

/**
 * Builds the overall conclusion. It is omitted if it only repeats the conclusion on the engagement's single objective.
 */
function conclusionBlocks({engagement: {conclusion}, small: {objective}}: EngagementFile): DocumentBlock[] {
  const isRepeated = objective.length === 1 && objective[0]?.more === conclusion
  return conclusion && !isRepeated ? [heading('สรุปผลโดยรวม'), ...typedBlocks(conclusion)] : []
}

/** Formats the team's names, lead first. Omits members who left before fieldwork began or joined after the report. */
function teamNames({engagement, small}: Pick<EngagementFile, 'engagement' | 'small'>, on: Day | null): string {
  const day = engagement.reportSubmittedOn ?? on
  const members = placesUntil(small, day).filter(
    ({fromDay, toDay}) => toDay === null || (toDay >= (fromDay ?? '') && toDay >= (engagement.startedOn ?? '')),
  )
  const lead = members.findLast(
    ({more, toDay}) => more === 'lead' && (toDay === null || (day !== null && day <= toDay)),
  )
  const others = new Set(members.filter(({who}) => who !== lead?.who).map(({whoName}) => whoName))
  return [...(lead ? [`${lead.whoName} (หัวหน้าคณะ)`] : []), ...others].join('\n') || 'ไม่ได้บันทึก'
}

/** Builds the table of findings that accompanies the executive summary. */
function overviewBlocks(findings: readonly FindingRow[]): DocumentBlock[] {
  const rows = findings.map(({number, title, severity}) => [figure(String(number)), cell(title), cell(severity)])
  return rows.length === 0 ? [] : [{kind: 'table', head: [figure('ที่'), cell('ข้อตรวจพบ'), cell('ระดับ')], rows}]
}

const courseOf = (engagement: EngagementTable) => [
  {label: 'ประเภทการตรวจสอบ', value: t(`audit.kind.${engagement.kind}`)},
  {label: 'ปฏิบัติงาน', value: `${longDay(engagement.startedOn)} ถึง ${longDay(engagement.fieldworkEndedOn)}`},
  {label: 'แจ้งร่างรายงานเมื่อ', value: longDay(engagement.draftIssuedOn)},
]

const factsOf = (engagement: EngagementTable, report: Report, findings: readonly FindingRow[]) => [
  ...courseOf(engagement),
  ...(report.rating ? [{label: 'ผลการประเมินโดยรวม', value: report.rating}] : []),
  {label: 'ข้อตรวจพบ', value: `${findings.length} ข้อ`},
]

function objectiveBlocks({small}: EngagementFile): DocumentBlock[] {
  if (small.objective.length === 0) return []
  const rows = [...small.objective]
    .sort((a, b) => (a.amount ?? 0) - (b.amount ?? 0))
    .map((each) => [cell(each.words ?? ''), cell(each.more ?? '-')])
  return [heading('ผลตามวัตถุประสงค์'), {kind: 'table', head: [cell('วัตถุประสงค์'), cell('ผลการตรวจสอบ')], rows}]
}

const moneyHeads = {
  damage: 'ความเสียหาย',
  wronglyPaid: 'จ่ายไม่ถูกต้อง',
  toReturn: 'ต้องส่งคืน',
  returned: 'ส่งคืนแล้ว',
} as const

function totalBlocks(findings: readonly FindingRow[]): DocumentBlock[] {
  // Omit a column if no finding records that amount, so that an unknown amount is not shown as zero.
  const parts = moneyParts.filter((part) => findings.some((row) => row[part] !== null))
  const sums = parts.map((part) => findings.reduce((sum, row) => sum + (row[part] ?? 0), 0))
  if (sums.every((sum) => sum === 0)) return []
  return [
    heading('จำนวนเงินรวมทุกข้อตรวจพบ (บาท)'),
    {
      kind: 'table',
      head: parts.map((part) => figure(moneyHeads[part])),
      rows: [sums.map((sum) => figure(formatBaht(sum)))],
    },
  ]
}

/**
 * Builds the numbered orders, each as one paragraph unless it was entered as several. Agencies are named only if some
 * order is for an agency other than the auditee.
 */
export async function orderBlocks(db: Reader, {agencyId}: EngagementTable, orders: OrderRow[], findings: FindingRow[]) {
  const namesAgency = orders.some((order) => order.agencyId !== agencyId)
  return (await ordersWithFindings(db, orders, findings)).flatMap(({number, agencyName, what, day, about, isDone}) => {
    const typed = what.replace(/^(.*)\n(?=\(ผู้รับผิดชอบ)/, '$1 ')
    const end = [day && `ภายในวันที่ ${longDay(day)}`, about && `(${about})`].filter(Boolean).join(' ')
    const whole = [typed, end].join(typed.includes('\n') ? '\n\n' : ' ').trimEnd()
    return labelled(namesAgency ? `ข้อ ${number} ${agencyName}` : `ข้อ ${number}`, isDone ? about : whole)
  })
}


/**
 * Builds the report's section on the samples in the working papers. A ledger sample that is attached to no working
 * paper was only a trial, and is omitted.
 */
export async function sampleBlocks(db: Reader, engagementId: string): Promise<DocumentBlock[]> {
  const ofLedgers = await ledgerSamplesOf(db, engagementId)
  const samples = (await paperSamplesOf(db, engagementId)).flatMap((paper) => {
    const entry = (key: string, title: string, method: string, counts: (number | null)[]) => {
      const name = `${title} (${paper.reference})`
      const sheet = sheetOf(paper, key)
      const conclusion = sheet?.concluded && isConcluded(sheet) ? sheet.concluded.conclusion : null
      return {
        row: [
          cell(name),
          cell(t(method)),
          ...counts.map((items) => figure(items === null ? '-' : formatNumber(items))),
        ],
        blocks: labelled(`ข้อสรุปจากตัวอย่าง ${name}`, conclusion),
      }
    }
    const own = sampleOf(paper.sample)
    const attached = ofLedgers.filter(({id}) => resultsIn(paper).some((result) => result.id === id))
    return [
      ...(own ? [entry(ownSample, paper.title, `paper.sample.method.${own.method}`, [own.count, own.size])] : []),
      // Samples stored by earlier releases have no `population`, and were drawn from all ledger rows.
      ...attached.map(({id, title, kind, count, size, summary}) =>
        entry(id, title, `analysis.kind.${kind}.name`, [summaryOf({summary}).population?.count ?? count, size]),
      ),
    ]
  })
  if (samples.length === 0) return []
  const head = [cell('เรื่องที่ตรวจ (กระดาษทำการ)'), cell('วิธีเลือก'), figure('รายการทั้งหมด'), figure('ตัวอย่าง')]
  const rows = samples.map(({row}) => row)
  return [heading('ตัวอย่างที่ตรวจสอบ'), {kind: 'table', head, rows}, ...samples.flatMap(({blocks}) => blocks)]
}
