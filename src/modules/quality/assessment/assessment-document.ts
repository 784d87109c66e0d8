// Builds the report of an assessment for the governor and the Comptroller General's Department. Like all official
// documents, the report is in Thai.
import {codedFact, documentCell, headingBlock, linesToBlocks, numericCell, type RequestFacts} from '#services/approvals'
import {buildBodyFromStandardWording, type DocumentBlock, type DocumentBody} from '#services/documents'
import {formatDay} from '#thai'
import {splitTrimmedLines} from '../assessor/assessor.ts'
import type {AssessorTable} from '../assessor/tables.ts'
import type {EarlierImprovement, ImprovementActionTable} from '../improvement/tables.ts'
import type {StandardsEdition} from '../standard/standard.ts'
import {
  assessmentApprovalKindName,
  isBeingAmended,
  isFromExternalAssessorReport,
  isSelfAssessment,
} from './assessment.ts'
import {findExternalAssessmentKind} from './external-kind.ts'
import {
  averageScoresByStandard,
  calculateAssessmentResult,
  highestScaleScore,
  listEditionPractices,
} from './practice-score.ts'
import type {PracticeScoreTable, QualityAssessmentTable} from './tables.ts'
import {getManuallyEnteredVerdict} from './verdict.ts'

export type AssessmentReportData = {
  row: QualityAssessmentTable
  by: StandardsEdition
  scores: readonly PracticeScoreTable[]
  actions: readonly ImprovementActionTable[]
  /** Improvements of earlier assessments that were open when this one was completed. */
  earlier: readonly EarlierImprovement[]
  /** The external assessors who were still on the team when the assessment was completed. */
  team: readonly Assessor[]
  /** The office's band for the score, if the verdict departs from it. */
  departedBand: {th: string} | undefined
}

type Assessor = Pick<AssessorTable, 'name' | 'post' | 'office'> & {leads: boolean}

export const formatAssessedByText = (row: Pick<QualityAssessmentTable, 'kind'>): string =>
  isSelfAssessment(row)
    ? 'หน่วยตรวจสอบภายในประเมินตนเอง'
    : `ประเมินโดย${findExternalAssessmentKind(row.kind)?.name.th ?? row.kind}`

export const assessmentTitle = (row: QualityAssessmentTable): string =>
  `รายงานผลการประเมินคุณภาพงานตรวจสอบภายใน${isSelfAssessment(row) ? '' : 'จากภายนอกองค์กร'} ประจำปีงบประมาณ พ.ศ. ${row.fiscalYear}`

const formatShortDate = (input: string | null): string => (input ? formatDay(input, 'th', 'short') : '-')

const amendsLine = 'ฉบับแก้ไขของรายงานที่ผู้ว่าราชการจังหวัดรับทราบเมื่อวันที่'
const periodLabel = 'ช่วงเวลาประเมิน'
const completionLabel = 'วันที่ประเมินแล้วเสร็จ'
const scoreHeading = 'คะแนนรายมาตรฐาน'
const planHeading = 'แผนปรับปรุง'
const earlierHeading = 'ข้อเสนอแนะจากการประเมินครั้งก่อนที่ยังไม่ยุติ'
const resultLabel = 'ผลการประเมิน'
const reasonLabel = 'เหตุผลประกอบผลการประเมิน'
const planColumns = ['สิ่งที่จะทำ', 'ผู้รับผิดชอบ', 'กำหนดเสร็จ']

/** Counts the improvements that a report prints without an owner or without a due date. */
export const countImprovementsLackingOwnerOrDate = ({blocks}: DocumentBody): number =>
  blocks
    .flatMap((block) => (block.kind === 'table' && block.head.at(-1)?.text === planColumns.at(-1) ? block.rows : []))
    .filter((row) => row.slice(-2).some(({text}) => text === '-')).length

/**
 * Removes the calculated verdict that older Mukda versions printed before the percentage, unless a person stated a
 * verdict.
 */
export function removeLegacyCalculatedVerdict(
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

/** Returns a report without its improvement plan, which keeps changing after the report is noted. */
export function dropImprovementPlan(document: DocumentBody): DocumentBody {
  const {blocks} = document
  const plan = blocks.findIndex(
    (block) => block.kind === 'heading' && [planHeading, earlierHeading].includes(block.text),
  )
  return {...document, blocks: blocks.slice(0, plan < 0 ? undefined : plan)}
}

const defaultWording = `
  ขอรายงานผลการประเมินคุณภาพงานตรวจสอบภายใน ประจำปีงบประมาณ พ.ศ. {ปีงบประมาณ} ({วิธีประเมิน}) ดังนี้
  {ผลการประเมิน}
  จึงเรียนมาเพื่อโปรดทราบ`

export function buildAssessmentReportBody(reported: AssessmentReportData) {
  const {row, by, scores, actions} = reported
  return buildBodyFromStandardWording({
    kind: assessmentApprovalKindName,
    unitId: row.unitId,
    shipped: defaultWording,
    required: {
      ผลการประเมิน: [
        ...linesToBlocks(isBeingAmended(row) ? `${amendsLine} ${formatShortDate(row.reportedOn)}` : null),
        {kind: 'facts', rows: buildFactRows(reported)},
        ...linesToBlocks(row.summary),
        ...(scores.some(({score}) => score !== null) ? scoreTable(by, scores) : []),
        ...buildGapBlocks(by, scores),
        ...listedRecommendations(actions),
        ...buildPlanBlocks(
          planHeading,
          actions.filter(({sameAsId}) => sameAsId === null),
        ),
        ...listEarlierRecommendations(reported.earlier),
      ],
    },
    optional: {ปีงบประมาณ: String(row.fiscalYear), วิธีประเมิน: formatAssessedByText(row)},
  })
}

const scoreTable = (by: StandardsEdition, scores: readonly PracticeScoreTable[]): DocumentBlock[] => [
  headingBlock(scoreHeading),
  {
    kind: 'table',
    head: [documentCell('รหัส'), documentCell('มาตรฐาน'), numericCell(`คะแนน (เต็ม ${highestScaleScore(by.scale)})`)],
    rows: standardRows(by, scores),
  },
]

/**
 * Describes the period of an assessment, or only its completion date if no start date was stated. For an assessment
 * entered afterwards, `startsOn` is merely the date of entry or the due date.
 */
function describeDates(row: QualityAssessmentTable) {
  const {startsOn, completedOn, dueOn, onPaper} = row
  const isKnown =
    !isFromExternalAssessorReport(row) && startsOn < (completedOn ?? '') && !(onPaper === 1 && startsOn === dueOn)
  if (isKnown) return {label: periodLabel, value: `${formatShortDate(startsOn)} ถึง ${formatShortDate(completedOn)}`}
  return {label: completionLabel, value: formatShortDate(completedOn)}
}

/**
 * Lists the assessors for the report. In a self-assessment they are the users who entered scores. If no external
 * assessor was registered, the assessing organisation is named.
 */
function buildAssessorRows({row, scores, team}: AssessmentReportData) {
  const label = 'ผู้ประเมิน'
  if (isSelfAssessment(row))
    return [{label, value: [...new Set(scores.map(({recordedByName}) => recordedByName))].join(', ')}]
  if (isFromExternalAssessorReport(row)) return splitTrimmedLines(row.assessorNames).map((value) => ({label, value}))
  if (team.length === 0) return [{label, value: findExternalAssessmentKind(row.kind)?.name.th ?? row.kind}]
  return team
    .toSorted((a, b) => Number(b.leads) - Number(a.leads))
    .map(({name, post, office, leads}) => ({
      label: leads ? 'หัวหน้าคณะผู้ประเมิน' : label,
      value: [name, post, office].filter(Boolean).join(' '),
    }))
}

function buildFactRows(reported: AssessmentReportData) {
  const {row, by, scores, departedBand} = reported
  const result = calculateAssessmentResult(scores, by.scale)
  const verdict = getManuallyEnteredVerdict(row, scores)
  const score = result ? `ร้อยละ ${result.percent.toFixed(1)}` : row.statedScore && `คะแนน ${row.statedScore}`
  return [
    {label: 'มาตรฐานที่ใช้ประเมิน', value: by.name.th},
    ...buildAssessorRows(reported),
    describeDates(row),
    {label: resultLabel, value: verdict && score ? `${verdict} (${score})` : (verdict ?? score ?? '-')},
    ...(departedBand
      ? [{label: 'เทียบกับช่วงคะแนน', value: `ผลการประเมินต่างจากช่วงคะแนนของหน่วยงาน ซึ่งให้ผลเป็น “${departedBand.th}”`}]
      : []),
    ...(row.verdictReason ? [{label: reasonLabel, value: row.verdictReason}] : []),
    ...(row.verdictByName ? [{label: 'ผู้สรุปผลการประเมิน', value: row.verdictByName}] : []),
  ]
}

const standardRows = ({standards}: StandardsEdition, scores: readonly PracticeScoreTable[]) => {
  const averages = averageScoresByStandard(scores)
  return standards.flatMap(({code, th}) => {
    const standardAverage = averages.get(code)
    if (!standardAverage) return []
    return [
      [
        documentCell(code),
        documentCell(th),
        numericCell(standardAverage.average === null ? 'ไม่เกี่ยวข้อง' : standardAverage.average.toFixed(1)),
      ],
    ]
  })
}

/**
 * Builds the report section that lists where the audit unit falls short of the standards, with the assessors'
 * recommendations and any responses from the unit.
 */
function buildGapBlocks(by: StandardsEdition, scores: readonly PracticeScoreTable[]): DocumentBlock[] {
  const found = new Map(scores.filter(({gap}) => gap !== null).map((row) => [row.practice, row]))
  if (found.size === 0) return []
  const answered = [...found.values()].some(({answer}) => answer !== null)
  const rows = listEditionPractices(by).flatMap(({practice}) => {
    const row = found.get(practice.code)
    if (!row) return []
    const cells = [documentCell(practice.code), documentCell(row.gap ?? ''), documentCell(row.remedy ?? '')]
    return [answered ? [...cells, documentCell(row.answer ?? '-')] : cells]
  })
  const head = [documentCell('รหัส'), documentCell('สิ่งที่ยังขาด'), documentCell('ข้อเสนอแนะ')]
  return [
    headingBlock('ข้อสังเกตและข้อเสนอแนะ'),
    {kind: 'table', head: answered ? [...head, documentCell('คำชี้แจงของหน่วยตรวจสอบภายใน')] : head, rows},
  ]
}

function listedRecommendations(actions: readonly ImprovementActionTable[]): DocumentBlock[] {
  const rows = actions
    .filter(({isListed}) => isListed)
    .map(({practice, gap, recommendation}) => [practice, gap, recommendation].map((text) => documentCell(text || '-')))
  const head = ['รหัส', 'ข้อสังเกต', 'ข้อเสนอแนะ'].map(documentCell)
  return rows.length === 0 ? [] : [headingBlock('ข้อเสนอแนะของผู้ประเมิน'), {kind: 'table', head, rows}]
}

const buildPlanBlocks = (title: string, actions: readonly ImprovementActionTable[]): DocumentBlock[] =>
  actions.length === 0
    ? []
    : [
        headingBlock(title),
        {
          kind: 'table',
          head: ['รหัส', ...planColumns].map(documentCell),
          rows: actions.map(({practice, remedy, ownerName, dueOn}) => [
            documentCell(practice || '-'),
            documentCell(remedy),
            documentCell(ownerName ?? '-'),
            documentCell(formatShortDate(dueOn)),
          ]),
        },
      ]

function listEarlierRecommendations(actions: readonly EarlierImprovement[]): DocumentBlock[] {
  const rows = actions.map(({kind, fiscalYear, practice, recommendation, remedy, ownerName, dueOn}) =>
    [
      `${formatAssessedByText({kind})} ปีงบประมาณ พ.ศ. ${fiscalYear}`,
      `${practice} ${recommendation ?? remedy}`.trim(),
      remedy === recommendation ? 'ดำเนินการตามข้อเสนอแนะ' : remedy,
      ownerName ?? '-',
      formatShortDate(dueOn),
    ].map(documentCell),
  )
  const head = ['ที่มา', 'ข้อเสนอแนะ', ...planColumns].map(documentCell)
  return rows.length === 0 ? [] : [headingBlock(earlierHeading), {kind: 'table', head, rows}]
}

/**
 * Lists the results that a report states. A self-assessment's assessors are no result, because they include everyone
 * who entered a score, even a user who only restored an earlier value.
 */
export function listAssessmentResultFacts(reported: AssessmentReportData): RequestFacts {
  const {row, by, scores, actions} = reported
  const averages = averageScoresByStandard(scores)
  return {
    ...(!isSelfAssessment(row) && listAssessorFacts(reported)),
    มาตรฐานที่ใช้ประเมิน: codedFact(row.edition, by.name.th),
    ผลการประเมิน: getManuallyEnteredVerdict(row, scores) ?? null,
    ...(row.verdictReason && {[reasonLabel]: row.verdictReason}),
    คะแนนรวม: calculateAssessmentResult(scores, by.scale)?.percent.toFixed(1) ?? row.statedScore,
    สรุปผล: row.summary,
    คะแนนรายมาตรฐาน: [...averages].map(([code, {average}]) => ({
      id: code,
      มาตรฐาน: code,
      คะแนน: average?.toFixed(1) ?? null,
    })),
    ข้อสังเกตและข้อเสนอแนะ: scores.flatMap(({practice, gap, remedy, answer}) =>
      gap === null ? [] : {id: practice, รหัส: practice, สิ่งที่ยังขาด: gap, ข้อเสนอแนะ: remedy, คำชี้แจง: answer},
    ),
    ข้อเสนอแนะของผู้ประเมิน: actions.flatMap(({id, isListed, practice, gap, recommendation}) =>
      isListed ? {id, ข้อเสนอแนะ: recommendation, รหัส: practice, ข้อสังเกต: gap} : [],
    ),
  }
}

const listAssessorFacts = (reported: AssessmentReportData): RequestFacts => ({
  ผู้ประเมิน: buildAssessorRows(reported)
    .map(({value}) => value)
    .join('\n'),
  ผู้สรุปผลการประเมิน: reported.row.verdictByName,
})

const toImprovementFacts = ({id, remedy, ownerName, dueOn}: ImprovementActionTable) => ({
  id,
  สิ่งที่จะทำ: remedy,
  ผู้รับผิดชอบ: ownerName,
  กำหนดเสร็จ: formatShortDate(dueOn),
})

/** Lists all facts that a report states. */
export function listAssessmentReportFacts(reported: AssessmentReportData): RequestFacts {
  const {row, actions, earlier} = reported
  return {
    วิธีประเมิน: codedFact(row.kind, formatAssessedByText(row)),
    ...listAssessorFacts(reported),
    วันที่ประเมิน: describeDates(row).value,
    ...listAssessmentResultFacts(reported),
    แผนปรับปรุง: actions.filter(({sameAsId}) => sameAsId === null).map(toImprovementFacts),
    ข้อเสนอแนะจากการประเมินครั้งก่อน: earlier.map(toImprovementFacts),
  }
}
