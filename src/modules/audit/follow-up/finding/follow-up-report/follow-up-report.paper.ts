// รายงานผลการติดตาม: a memorandum to the governor on the follow-up of findings. Always in Thai, as official papers are.

import {translator} from '#core'
import {buildLabelledDocumentBlocks, documentCell, headingBlock, numericCell, textBlock} from '#services/approvals'
import {buildBodyFromStandardWording, type DocumentBlock} from '#services/documents'
import {type Day, formatBaht, formatDay} from '#thai'
import {formatAuditWorkPhrase} from '../../../fieldwork/engagement/engagement.ts'
import {listFindingDebts, type TortTotals} from '../balance.ts'
import {findingProgressBadge} from '../board/board.page.ts'
import {buildTortTotalsSection, findingDebtBlocks} from '../finding.paper.ts'
import {awaitsCorrectiveAction, awaitsVerification, isFindingInFollowUp} from '../follow-up/follow-up.ts'
import {describeFindingPeriodBalances, type PeriodBalances} from '../opening-balance.ts'
import {formatFindingSource} from '../others/others.paper.ts'
import {buildExternalReplyBadge} from '../others/others.ts'
import type {ReportedFinding, WithdrawnFinding} from './follow-up-report.store.ts'

const t = translator('th')
const long = (day: Day) => formatDay(day, 'th', 'long')
const short = (day: Day | null) => (day === null ? '-' : formatDay(day, 'th', 'short'))

const isLate = (row: ReportedFinding, day: Day) => awaitsCorrectiveAction(row) && row.dueOn !== null && row.dueOn < day

/**
 * The scope of a follow-up report: one engagement or a period. `tort` is null if the user may not read every tort case.
 * An engagement's report never has tort totals, because the agency receives it.
 */
type ReportScope = {unitId: string; unitName: string; day: Day; gap?: boolean; tort?: TortTotals | null} & (
  | {engagement: string}
  | {from: Day; to: Day; balances: PeriodBalances; letters: DocumentBlock[]}
)

const describeScope = (of: ReportScope): string =>
  'engagement' in of ? `การ${formatAuditWorkPhrase(of.engagement)}` : `ช่วงวันที่ ${long(of.from)} ถึงวันที่ ${long(of.to)}`

const defaultWording = `
  {หน่วยตรวจสอบ}ได้ติดตามผลการดำเนินการตามข้อตรวจพบและข้อเสนอแนะ {เรื่องหรือช่วงเวลา} ข้อมูล ณ วันที่ {วันที่ของข้อมูล} มีสาระสำคัญดังนี้
  # สรุปผลการติดตาม
  {สรุปผล}
  {ผลการติดตามรายข้อ}
  จึงเรียนมาเพื่อโปรดทราบ {คำขอให้เร่งรัด}`

/** Builds the follow-up report: the counts, the findings by agency with their progress, and the amounts. */
export function buildFollowUpReport(
  all: readonly ReportedFinding[],
  withdrawn: readonly WithdrawnFinding[],
  of: ReportScope,
) {
  const rows = all.filter(({closedOn}) => !('from' in of) || closedOn === null || closedOn >= of.from)
  const open = rows.filter(isFindingInFollowUp)
  const late = open.filter((row) => isLate(row, of.day))
  const undecided = open.filter(({isUndecided}) => isUndecided)
  const isAgencyLate = late.some(({isUndecided}) => !isUndecided)
  const count = (label: string, number: number) => ({label, value: `${number} ข้อ`})
  const body = buildBodyFromStandardWording({
    kind: 'follow-up-report',
    unitId: of.unitId,
    shipped: defaultWording,
    required: {
      วันที่ของข้อมูล: long(of.day),
      สรุปผล: [
        ...(of.gap ? [textBlock(t('engagement.gap'))] : []),
        {
          kind: 'facts',
          rows: [
            count('ข้อตรวจพบทั้งหมด', rows.length),
            count(
              `ยุติการติดตาม${'from' in of ? 'ในช่วงนี้' : 'แล้ว'} โดยผู้ตรวจสอบยืนยันการแก้ไข`,
              rows.filter(({closureVerified}) => closureVerified).length,
            ),
            count('อยู่ระหว่างติดตาม', open.length),
            count('ในจำนวนนี้เกินกำหนด', late.length),
            count('ในจำนวนนี้รอยืนยันผล', open.filter(awaitsVerification).length),
            count('ในจำนวนนี้ยืนยันผลแล้ว รอยุติ', open.filter(({verifiedOn}) => verifiedOn).length),
            ...(undecided.length > 0 ? [count('ในจำนวนนี้อยู่ในรายงานการตรวจสอบที่ยังไม่ได้พิจารณา', undecided.length)] : []),
            count('หน่วยรับตรวจยังไม่ได้ชี้แจง', open.filter(({state}) => state === 'issued').length),
            ...(withdrawn.length > 0 ? [count('ถอนแล้ว ไม่นับรวมข้างต้น', withdrawn.length)] : []),
            ...listMoneyFacts(all, rows, of),
          ],
        },
        ...('balances' in of ? describeFindingPeriodBalances(of.balances, t).map(textBlock) : []),
        ...repaidBlocks(all.filter(({repaidInPeriod}) => repaidInPeriod !== 0)),
        ...findingDebtBlocks(listFindingDebts(all)),
        ...(of.tort === null ? [textBlock('ฉบับนี้ไม่แสดงยอดคงค้างทางละเมิด')] : buildTortTotalsSection(of.tort)),
        ...('letters' in of ? of.letters : []),
      ],
      ผลการติดตามรายข้อ: [
        ...[...Map.groupBy(rows, ({agencyName}) => agencyName)].flatMap(([agency, own]) => [
          headingBlock(agency),
          ...progressBlocks(own, of),
        ]),
        ...withdrawnBlocks(withdrawn),
      ],
    },
    optional: {
      หน่วยตรวจสอบ: of.unitName,
      เรื่องหรือช่วงเวลา: describeScope(of),
      คำขอให้เร่งรัด: isAgencyLate ? 'และโปรดสั่งการหน่วยรับตรวจที่เกินกำหนดให้เร่งดำเนินการต่อไป' : '',
    },
  })
  return {unitId: of.unitId, title: `รายงานผลการติดตามข้อตรวจพบ ${describeScope(of)}`, ...body}
}

/**
 * Lists the amounts of the summary. A period's report begins with what came back in the period, on any finding. The
 * other amounts are cumulative, and concern the findings that the report lists.
 */
function listMoneyFacts(all: readonly ReportedFinding[], listed: readonly ReportedFinding[], of: ReportScope) {
  type Amount = 'toReturn' | 'returned' | 'recovered' | 'repaidInPeriod' | 'repaidBeforePeriod'
  const sum = (rows: readonly ReportedFinding[], name: Amount) =>
    rows.reduce((total, row) => total + Number(row[name]), 0)
  const money = (label: string, satang: number, isStated = satang > 0) =>
    isStated ? [{label, value: `${formatBaht(satang)} บาท`}] : []
  const toReturn = sum(listed, 'toReturn')
  const recovered = sum(listed, 'recovered')
  const repaid = (label: string) => [
    ...money(label, sum(listed, 'returned') + recovered, toReturn + recovered > 0),
    ...(of.tort ? money('ในจำนวนนี้เป็นเงินชดใช้ทางละเมิด', recovered) : []),
  ]
  if (!('from' in of)) return [...money('เงินที่ต้องเรียกคืน', toReturn), ...repaid('เรียกคืนได้แล้ว')]
  const issuedInPeriod = all.filter(({issuedOn}) => (issuedOn ?? '') >= of.from)
  return [
    ...money('เรียกคืนได้ในช่วงนี้', sum(all, 'repaidInPeriod'), sum(all, 'toReturn') + sum(all, 'recovered') > 0),
    ...money('ได้คืนก่อนแจ้งข้อตรวจพบของช่วงนี้ ไม่นับรวมข้างต้น', sum(issuedInPeriod, 'repaidBeforePeriod')),
    ...money('เงินที่ต้องเรียกคืนทั้งหมดตามข้อตรวจพบในรายงานนี้', toReturn),
    ...repaid(`เรียกคืนได้สะสมถึงวันที่ ${short(of.day)}`),
  ]
}

function repaidBlocks(repaid: readonly ReportedFinding[]): DocumentBlock[] {
  if (repaid.length === 0) return []
  const head = [documentCell('ข้อตรวจพบ'), documentCell('หน่วยรับตรวจ'), numericCell('บาท')]
  const rows = repaid.map((row) => [
    documentCell(row.repaidInPeriod < 0 ? `${row.title} (ปรับลดยอดที่บันทึกไว้ก่อนช่วงนี้)` : row.title),
    documentCell(row.agencyName),
    numericCell(formatBaht(row.repaidInPeriod)),
  ])
  const total = numericCell(formatBaht(repaid.reduce((sum, row) => sum + row.repaidInPeriod, 0)))
  return [
    headingBlock('เงินที่ได้คืนในช่วงนี้'),
    {kind: 'table', head, rows: [...rows, [documentCell('รวมได้คืนในช่วงนี้'), documentCell(''), total]]},
  ]
}

function formatTitle(row: ReportedFinding): string {
  if (row.engagementId === null) return `${row.title} (${formatFindingSource(row)})`
  return row.isUndecided ? `${row.title} (รายงานการตรวจสอบยังไม่ได้รับการพิจารณา)` : row.title
}

const formatResultSource = ({lastKind, lastOn}: ReportedFinding) =>
  lastKind &&
  `${lastKind === 'response' ? 'คำชี้แจงของหน่วยรับตรวจ' : t(`followUp.kind.${lastKind}`)} เมื่อวันที่ ${short(lastOn)}`

/**
 * Builds a summary table of findings, followed by their long texts, whose lists and tables would not fit in a column.
 */
function progressBlocks(findings: readonly ReportedFinding[], of: ReportScope): DocumentBlock[] {
  // In the report on one engagement, each finding keeps its number from the audit report.
  const numberOf = (row: ReportedFinding, at: number) => String('engagement' in of ? row.number : at + 1)
  const rows = findings.map((row, at) => [
    numericCell(numberOf(row, at)),
    documentCell(formatTitle(row)),
    documentCell(
      `${short(row.dueOn)}${row.isOrdered ? ' ตามข้อสั่งการผู้ว่าราชการจังหวัด' : ''}${isLate(row, of.day) ? ' (เกินกำหนด)' : ''}`,
    ),
    documentCell(findingProgressBadge(row, t).label),
    // An agency's partial figure is out of date once the auditors have verified the correction.
    numericCell(row.percent === null || (row.percent < 100 && row.verifiedOn) ? '-' : String(row.percent)),
  ])
  return [
    {
      kind: 'table',
      head: [
        numericCell('ที่'),
        documentCell('ข้อตรวจพบ'),
        documentCell('กำหนด'),
        documentCell('สถานะ'),
        numericCell('ร้อยละ'),
      ],
      rows,
    },
    ...findings.flatMap((row, at) => [
      headingBlock(`${numberOf(row, at)}. ${row.title}`),
      ...buildLabelledDocumentBlocks('ข้อเสนอแนะ', row.recommendation),
      ...buildLabelledDocumentBlocks('ผลการติดตามล่าสุด', row.lastWords ?? 'ยังไม่มีบันทึก'),
      // State the source of the latest update, so that an agency's own claim is not mistaken for the auditors' result.
      ...buildLabelledDocumentBlocks('ที่มา', formatResultSource(row)),
      ...buildLabelledDocumentBlocks(
        'หนังสือตอบหน่วยงานที่ตรวจพบ',
        buildExternalReplyBadge(row, undefined, of.day, t)?.label ?? null,
      ),
    ]),
  ]
}

function withdrawnBlocks(withdrawn: readonly WithdrawnFinding[]): DocumentBlock[] {
  const blocks = withdrawn.flatMap(({number, title, agencyName, endedOn, reason, toReturn, returned}) => [
    textBlock(`ข้อตรวจพบที่ ${number} ${title} (${agencyName}) ถอนเมื่อวันที่ ${short(endedOn)}`),
    ...buildLabelledDocumentBlocks('เหตุผล', reason),
    ...(toReturn
      ? [textBlock(`เดิมต้องส่งคืน ${formatBaht(toReturn)} บาท ได้คืนแล้ว ${formatBaht(returned ?? 0)} บาท ไม่นับรวมในยอดข้างต้น`)]
      : []),
  ])
  return blocks.length === 0 ? [] : [headingBlock('ข้อตรวจพบที่ถอนแล้ว ไม่ต้องติดตามต่อ'), ...blocks]
}
