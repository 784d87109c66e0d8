// Builds the report of an assessment for the governor and the Comptroller General's Department. Like all official
// documents, the report is in Thai.
import {cell, type DocumentBlock, type DocumentBody, figure, heading, lines} from '#services/approvals'
import {shippedBody} from '#services/documents'
import {formatDay} from '#thai'
import {linesOf} from '../assessor/assessor.ts'
import type {AssessorTable} from '../assessor/tables.ts'
import type {EarlierAction, ImprovementActionTable} from '../improvement/tables.ts'
import type {Edition} from '../standard/standard.ts'
import {assessmentMatter, isBeingAmended, isFromReport, isSelf} from './assessment.ts'
import {externalKind} from './external-kind.ts'
import {concluded, highestOf, practicesOf, standingsOf} from './practice-score.ts'
import type {PracticeScoreTable, QualityAssessmentTable} from './tables.ts'
import {statedVerdict} from './verdict.ts'

export type Reported = {
  row: QualityAssessmentTable
  by: Edition
  scores: readonly PracticeScoreTable[]
  actions: readonly ImprovementActionTable[]
  /** Improvements of earlier assessments that were open when this one was completed. */
  earlier: readonly EarlierAction[]
  /** The external assessors who were still on the team when the assessment was completed. */
  team: readonly Assessor[]
}

type Assessor = Pick<AssessorTable, 'name' | 'post' | 'office'> & {leads: boolean}

export const assessorText = (row: Pick<QualityAssessmentTable, 'kind'>): string =>
  isSelf(row) ? 'หน่วยตรวจสอบภายในประเมินตนเอง' : `ประเมินโดย${externalKind(row.kind)?.name.th ?? row.kind}`

export const assessmentTitle = (row: QualityAssessmentTable): string =>
  `รายงานผลการประเมินคุณภาพงานตรวจสอบภายใน${isSelf(row) ? '' : 'จากภายนอกองค์กร'} ประจำปีงบประมาณ พ.ศ. ${row.fiscalYear}`

const day = (input: string | null): string => (input ? formatDay(input, 'th', 'short') : '-')

const amendsLine = 'ฉบับแก้ไขของรายงานที่ผู้ว่าราชการจังหวัดรับทราบเมื่อวันที่'
const periodLabel = 'ช่วงเวลาประเมิน'
const completionLabel = 'วันที่ประเมินแล้วเสร็จ'
const scoreHeading = 'คะแนนรายมาตรฐาน'
const planHeading = 'แผนปรับปรุง'
const earlierHeading = 'ข้อเสนอแนะจากการประเมินครั้งก่อนที่ยังไม่ยุติ'
const resultLabel = 'ผลการประเมิน'
const planColumns = ['สิ่งที่จะทำ', 'ผู้รับผิดชอบ', 'กำหนดเสร็จ']
const oldSignerLabel = 'ผู้ลงนามสรุปผลในระบบ'
const oldScoreLabel = 'คะแนน'

/**
 * Whether a report was frozen by an older Mukda version, which printed neither the highest score nor the sources of
 * recommendations.
 */
const hasOldLayout = ({blocks}: DocumentBody): boolean =>
  blocks.some((block, index) => {
    if (block.kind === 'facts') return block.rows.some(({label}) => label === oldSignerLabel)
    const title = blocks[index - 1]
    if (block.kind !== 'table' || title?.kind !== 'heading') return false
    if (title.text === earlierHeading) return block.head[1]?.text === planColumns[0]
    return title.text === scoreHeading && block.head.at(-1)?.text === oldScoreLabel
  })

/** Counts the improvements that a report prints without an owner or without a due date. */
export const countUnplannedRows = ({blocks}: DocumentBody): number =>
  blocks
    .flatMap((block) => (block.kind === 'table' && block.head.at(-1)?.text === planColumns.at(-1) ? block.rows : []))
    .filter((row) => row.slice(-2).some(({text}) => text === '-')).length

/**
 * Removes the calculated verdict that older Mukda versions printed before the percentage, unless a person stated a
 * verdict.
 */
export function removeUnstatedVerdict(
  blocks: readonly DocumentBlock[],
  {verdict}: QualityAssessmentTable,
): DocumentBlock[] {
  return blocks.map((block) => {
    if (verdict !== null || block.kind !== 'facts') return block
    return {
      ...block,
      rows: block.rows.map((fact) => ({...fact, value: fact.value.replace(/^.+ \((ร้อยละ [\d.]+)\)$/, '$1')})),
    }
  })
}

/**
 * Extracts the results from a report, so that two reports can be compared. The improvement plan is left out because it
 * keeps changing. So are a self-assessment's assessors, because anyone who restores a score is added to them.
 */
export function findingsIn({blocks}: DocumentBody, row: QualityAssessmentTable): DocumentBlock[] {
  const plan = blocks.findIndex(
    (block) => block.kind === 'heading' && [planHeading, earlierHeading].includes(block.text),
  )
  const isCompared = ({label}: {label: string}) =>
    label === resultLabel || (!isSelf(row) && ![periodLabel, completionLabel].includes(label))
  return removeUnstatedVerdict(blocks, row)
    .slice(0, plan < 0 ? undefined : plan)
    .filter((block) => block.kind !== 'text' || !block.text.startsWith(amendsLine))
    .map((block) => (block.kind === 'facts' ? {...block, rows: block.rows.filter(isCompared)} : block))
}

const shipped = `
  ขอรายงานผลการประเมินคุณภาพงานตรวจสอบภายใน ประจำปีงบประมาณ พ.ศ. {ปีงบประมาณ} ({วิธีประเมิน}) ดังนี้
  {ผลการประเมิน}
  จึงเรียนมาเพื่อโปรดทราบ`

/** Builds the report. For a comparison with a `frozen` report it uses that report's layout, so that only facts differ. */
export function assessmentBody(reported: Reported, frozen?: DocumentBody) {
  const isOldLayout = frozen !== undefined && hasOldLayout(frozen)
  const {row, by, scores, actions} = reported
  return shippedBody({
    kind: assessmentMatter,
    unitId: row.unitId,
    shipped,
    required: {
      ผลการประเมิน: [
        ...lines(isBeingAmended(row) ? `${amendsLine} ${day(row.reportedOn)}` : null),
        {kind: 'facts', rows: factsOf(reported, isOldLayout, frozen)},
        ...lines(row.summary),
        ...(scores.some(({score}) => score !== null) ? scoreTable(by, scores, isOldLayout) : []),
        ...gapsOf(by, scores),
        ...listedRecommendations(actions),
        ...planOf(
          planHeading,
          actions.filter(({sameAsId}) => sameAsId === null),
        ),
        ...(isOldLayout ? planOf(earlierHeading, reported.earlier) : listEarlierRecommendations(reported.earlier)),
      ],
    },
    optional: {ปีงบประมาณ: String(row.fiscalYear), วิธีประเมิน: assessorText(row)},
  })
}

const scoreTable = (by: Edition, scores: readonly PracticeScoreTable[], isOldLayout: boolean): DocumentBlock[] => [
  heading(scoreHeading),
  {
    kind: 'table',
    head: [cell('รหัส'), cell('มาตรฐาน'), figure(isOldLayout ? oldScoreLabel : `คะแนน (เต็ม ${highestOf(by.scale)})`)],
    rows: standardRows(by, scores),
  },
]

/**
 * Describes the period of an assessment, or only its completion date if no start date was stated. For an assessment
 * entered afterwards, `startsOn` is merely the date of entry or the due date.
 */
function describeDates(row: QualityAssessmentTable, frozen?: DocumentBody) {
  const {startsOn, completedOn, dueOn, onPaper} = row
  const isKnown = !isFromReport(row) && startsOn < (completedOn ?? '') && !(onPaper === 1 && startsOn === dueOn)
  if (isKnown) return {label: periodLabel, value: `${day(startsOn)} ถึง ${day(completedOn)}`}
  // Earlier versions also called a single date a period.
  const hasPeriod = frozen?.blocks.some(
    (block) => block.kind === 'facts' && block.rows.some(({label}) => label === periodLabel),
  )
  return {label: hasPeriod ? periodLabel : completionLabel, value: day(completedOn)}
}

/**
 * Lists the assessors for the report. In a self-assessment they are the users who entered scores. If no external
 * assessor was registered, the assessing organisation is named.
 */
function assessorsOf({row, scores, team}: Reported) {
  const label = 'ผู้ประเมิน'
  if (isSelf(row)) return [{label, value: [...new Set(scores.map(({recordedByName}) => recordedByName))].join(', ')}]
  if (isFromReport(row)) return linesOf(row.assessorNames).map((value) => ({label, value}))
  if (team.length === 0) return [{label, value: externalKind(row.kind)?.name.th ?? row.kind}]
  return team
    .toSorted((a, b) => Number(b.leads) - Number(a.leads))
    .map(({name, post, office, leads}) => ({
      label: leads ? 'หัวหน้าคณะผู้ประเมิน' : label,
      value: [name, post, office].filter(Boolean).join(' '),
    }))
}

function factsOf(reported: Reported, isOldLayout: boolean, frozen?: DocumentBody) {
  const {row, by, scores} = reported
  const result = concluded(scores, by.scale)
  const verdict = statedVerdict(row, scores)
  const score = result ? `ร้อยละ ${result.percent.toFixed(1)}` : row.statedScore && `คะแนน ${row.statedScore}`
  return [
    {label: 'มาตรฐานที่ใช้ประเมิน', value: by.name.th},
    ...assessorsOf(reported),
    describeDates(row, frozen),
    {label: resultLabel, value: verdict && score ? `${verdict} (${score})` : (verdict ?? score ?? '-')},
    ...(row.verdictByName ? [{label: isOldLayout ? oldSignerLabel : 'ผู้สรุปผลการประเมิน', value: row.verdictByName}] : []),
  ]
}

const standardRows = ({standards}: Edition, scores: readonly PracticeScoreTable[]) => {
  const standings = standingsOf(scores)
  return standards.flatMap(({code, th}) => {
    const standing = standings.get(code)
    if (!standing) return []
    return [[cell(code), cell(th), figure(standing.average === null ? 'ไม่เกี่ยวข้อง' : standing.average.toFixed(1))]]
  })
}

/** The gaps with their recommendations and, if there are any, the audit unit's answers. */
function gapsOf(by: Edition, scores: readonly PracticeScoreTable[]): DocumentBlock[] {
  const found = new Map(scores.filter(({gap}) => gap !== null).map((row) => [row.practice, row]))
  if (found.size === 0) return []
  const answered = [...found.values()].some(({answer}) => answer !== null)
  const rows = practicesOf(by).flatMap(({practice}) => {
    const row = found.get(practice.code)
    if (!row) return []
    const cells = [cell(practice.code), cell(row.gap ?? ''), cell(row.remedy ?? '')]
    return [answered ? [...cells, cell(row.answer ?? '-')] : cells]
  })
  const head = [cell('รหัส'), cell('สิ่งที่ยังขาด'), cell('ข้อเสนอแนะ')]
  return [
    heading('ข้อสังเกตและข้อเสนอแนะ'),
    {kind: 'table', head: answered ? [...head, cell('คำชี้แจงของหน่วยตรวจสอบภายใน')] : head, rows},
  ]
}

function listedRecommendations(actions: readonly ImprovementActionTable[]): DocumentBlock[] {
  const rows = actions
    .filter(({isListed}) => isListed)
    .map(({practice, gap, recommendation}) => [practice, gap, recommendation].map((text) => cell(text || '-')))
  const head = ['รหัส', 'ข้อสังเกต', 'ข้อเสนอแนะ'].map(cell)
  return rows.length === 0 ? [] : [heading('ข้อเสนอแนะของผู้ประเมิน'), {kind: 'table', head, rows}]
}

const planOf = (title: string, actions: readonly ImprovementActionTable[]): DocumentBlock[] =>
  actions.length === 0
    ? []
    : [
        heading(title),
        {
          kind: 'table',
          head: ['รหัส', ...planColumns].map(cell),
          rows: actions.map(({practice, remedy, ownerName, dueOn}) => [
            cell(practice || '-'),
            cell(remedy),
            cell(ownerName ?? '-'),
            cell(day(dueOn)),
          ]),
        },
      ]

function listEarlierRecommendations(actions: readonly EarlierAction[]): DocumentBlock[] {
  const rows = actions.map(({kind, fiscalYear, practice, recommendation, remedy, ownerName, dueOn}) =>
    [
      `${assessorText({kind})} ปีงบประมาณ พ.ศ. ${fiscalYear}`,
      `${practice} ${recommendation ?? remedy}`.trim(),
      remedy === recommendation ? 'ดำเนินการตามข้อเสนอแนะ' : remedy,
      ownerName ?? '-',
      day(dueOn),
    ].map(cell),
  )
  const head = ['ที่มา', 'ข้อเสนอแนะ', ...planColumns].map(cell)
  return rows.length === 0 ? [] : [heading(earlierHeading), {kind: 'table', head, rows}]
}
