// The section of the annual report that lists the year's main findings, and who may read it.
import {type Ability, can, translator} from '#core'
import {headingBlock, linesToBlocks, textBlock} from '#services/approvals'
import {type DocumentBlock, markRestrictedPassage} from '#services/documents'
import {formatBaht} from '#thai'
import {calculateFindingBalance} from '../finding/balance.ts'
import type {loadFindingsAsOfDate} from '../finding/opening-balance.store.ts'

const t = translator('th')

export type ReportedFinding = Awaited<ReturnType<typeof loadFindingsAsOfDate>>[number]

/** Formats a line of a proposed list. It ends with the names of its agencies, where `withoutAgencies` finds them. */
export const formatListLine = (line: string, names: readonly string[]): string =>
  `- ${line} (หน่วยรับตรวจ: ${names.join(', ')})`

export const withoutAgencies = (text: string): string => text.replace(/ \(หน่วยรับตรวจ: .*$/gm, '')

function describeStatus({closedOn, closureVerified, verifiedOn, doneReportedOn}: ReportedFinding): string {
  if (closedOn) return verifiedOn || closureVerified ? 'แก้ไขแล้วและยุติการติดตาม' : 'ยุติการติดตามโดยไม่ได้ยืนยันผล'
  if (verifiedOn) return 'แก้ไขแล้วและยืนยันผล'
  return doneReportedOn ? 'แจ้งว่าแก้ไขแล้วแต่ยังไม่ได้ยืนยันผล' : 'อยู่ระหว่างติดตาม'
}

function sumAmounts(rows: readonly ReportedFinding[]) {
  const sum = (amountOf: (row: ReportedFinding) => number | null) =>
    rows.reduce((total, row) => total + Number(amountOf(row) ?? 0), 0)
  return {
    ความเสียหาย: sum(({damage}) => damage),
    จ่ายไม่ถูกต้อง: sum(({wronglyPaid}) => wronglyPaid),
    ต้องส่งคืน: sum(({toReturn}) => toReturn),
    ส่งคืนแล้ว: sum((row) => calculateFindingBalance(row).returned),
  }
}

/** Describes one finding from its rows, of which a finding that is common to several agencies has one for each. */
function describeFinding(
  rows: readonly ReportedFinding[],
  {title, summary, severity, category}: ReportedFinding,
): string {
  const amounts = Object.entries(sumAmounts(rows)).filter(([, amount]) => amount > 0)
  const byStatus = [...Map.groupBy(rows, describeStatus)]
  const phrases = [
    summary ? `${summary} ตาม${title}` : title,
    ...(category ? [`หมวด${category}`] : []),
    `ระดับ${severity}`,
    ...amounts.map(([label, amount]) => `${label} ${formatBaht(amount)} บาท`),
    'สถานะ',
    ...byStatus.map(([status, some]) => (byStatus.length > 1 ? `${status} ${some.length} แห่ง` : status)),
  ]
  return formatListLine(
    phrases.join(' '),
    rows.map(({agencyName}) => agencyName),
  )
}

/**
 * Lists the findings of the two highest severities or with money, one to a line, the most severe and largest first. The
 * lines have no numbers, so that a new finding changes no other line.
 */
export function proposeMainFindings(findings: readonly ReportedFinding[], severities: readonly string[]): string {
  const rank = ({severity}: ReportedFinding) =>
    severities.includes(severity) ? severities.indexOf(severity) : Number.MAX_SAFE_INTEGER
  const groups = Map.groupBy(findings, ({id, engagementId, number}) =>
    engagementId ? `${engagementId}/${number}` : id,
  )
  return [...groups.values()]
    .map((rows) => ({
      rows,
      worst: rows.reduce((worst, row) => (rank(row) < rank(worst) ? row : worst)),
      amount: Math.max(...Object.values(sumAmounts(rows))),
    }))
    .filter(({worst, amount}) => rank(worst) < 2 || amount > 0)
    .sort((a, b) => rank(a.worst) - rank(b.worst) || b.amount - a.amount)
    .map(({rows, worst}) => describeFinding(rows, worst))
    .join('\n')
}

/** Archived and pending reports are searched for this heading, so it must not change with the form's label. */
const heading = 'ข้อตรวจพบที่สำคัญของปี'

export const mainFindingsBlocks = (text: string | null): DocumentBlock[] =>
  text ? [headingBlock(heading), ...linesToBlocks(text)] : []

/** Whether the user reads annual reports but not all findings of the unit, as an external assessor does. */
export const areMainFindingsWithheld = (ability: Ability, {id, unitId}: {id: string; unitId: string}): boolean =>
  can(ability, 'read', 'AnnualAuditReport', {id, unitId}) && !can(ability, 'inspect', 'Finding', {unitId})

/** Replaces the paragraphs between the section's heading and the next heading. Returns null if there is no section. */
function replaceSection(blocks: readonly DocumentBlock[], replace: (section: DocumentBlock[]) => DocumentBlock[]) {
  const start = blocks.findIndex((block) => block.kind === 'heading' && block.text === heading) + 1
  if (start === 0) return null
  const next = blocks.findIndex(({kind}, at) => at >= start && kind === 'heading')
  const end = next < 0 ? blocks.length : next
  return blocks.toSpliced(start, end - start, ...replace(blocks.slice(start, end)))
}

/** Marks the main findings of a printed report, so that its archived copy can be shown without them. */
export const markMainFindings = (blocks: readonly DocumentBlock[]): DocumentBlock[] =>
  replaceSection(blocks, (section) =>
    section.map((block) =>
      block.kind === 'text' ? {...block, text: markRestrictedPassage('main-findings', block.text)} : block,
    ),
  ) ?? [...blocks]

export const withholdMainFindings = (blocks: readonly DocumentBlock[]): DocumentBlock[] | null =>
  replaceSection(blocks, () => [textBlock(t('print.withheld'))])
