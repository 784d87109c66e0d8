// Builds the work programme, the engagement plan and the risk and control matrix as printable A4 documents, always in
// Thai.

import {type Deps, translator} from '#core'
import {documentCell, headingBlock, numericCell} from '#services/approvals'
import {type DocumentBlock, toBlockViews} from '#services/documents'
import {loadOfficeNames} from '#services/signatures'
import {type Day, formatDay} from '#thai'
import {loadAuditorNames} from '../../planning/auditor/auditor.store.ts'
import {withAgencyNamesAsOf} from '../agency/engagement-agency.store.ts'
import {buildMatrixPrintBlocks} from '../matrix/matrix.paper.ts'
import {matrixPath} from '../matrix/matrix.ts'
import {formatSignatureDate} from '../paper/paper-signature.page.ts'
import {findResponsibleOfficialId, programmePath} from '../programme/procedure.ts'
import {findProgrammeApproval} from '../programme/programme.ts'
import type {EngagementWithDetails} from '../programme/programme-loaders.ts'
import {findProgrammeSubmission, programmeSignOffs} from '../programme/programme-review.ts'
import {findStatedApprovalDate} from './approval-date.ts'
import {engagementPath} from './engagement.ts'
import {
  compareLeadFirst,
  type EngagementWithRelatedRecords,
  listTeamMembershipsStartedByDate,
} from './read-engagement.ts'
import type {AuditProcedureTable, SignOffTable} from './tables.ts'

const t = translator('th')
const longDate = (day: Day | null): string => (day === null ? '-' : formatDay(day, 'th', 'long'))
const shortDate = (day: Day | null): string => (day === null ? '-' : formatDay(day, 'th', 'short'))
const text = (text: string | null): DocumentBlock => ({kind: 'text', text: text ?? '-'})

type Signer = {name: string; post: string; when: string | null; how: string | null}

/** A printable A4 document of the audit unit: its heading, content and signature blocks. */
export type AuditPrintSheet = {
  title: string
  crumbs: []
  office: string
  under: string
  back: string
  blocks: DocumentBlock[]
  signers: Signer[]
  /** An annex printed after the signatures, in landscape orientation. */
  annex: {title: string; blocks: ReturnType<typeof toBlockViews>} | null
}

/**
 * Whether the engagement plan, work programme and matrix still await approval. Consulting engagements and audits
 * recorded from paper proceed without sign-offs.
 */
export function isEngagementPlanDraft(file: EngagementWithRelatedRecords): boolean {
  if (programmeSignOffs(file).length > 0) return !findProgrammeApproval(file)
  return !file.engagement.programmeApprovedOn && !file.engagement.startedOn
}

/** Builds the printable work programme (แนวการตรวจสอบ). */
export async function buildWorkProgrammePrintout(deps: Deps, read: EngagementWithDetails): Promise<AuditPrintSheet> {
  const {engagement, file, office} = await withNamesAtApproval(deps, read)
  return {
    title: 'แนวการตรวจสอบ',
    crumbs: [],
    office,
    under: engagement.title,
    back: programmePath(engagement.id),
    blocks: [buildFactsBlock(engagement.agencyName, file), ...programmeBlocks(file)],
    signers: buildSignatureBlocks(file),
    annex: buildMatrixAnnex('แนวการตรวจสอบ', file),
  }
}

/** Builds the printable engagement plan (แผนการปฏิบัติงานตรวจสอบ). */
export async function buildEngagementPlanPrintout(deps: Deps, read: EngagementWithDetails): Promise<AuditPrintSheet> {
  const {engagement, file, office} = await withNamesAtApproval(deps, read)
  const {small} = file
  return {
    title: 'แผนการปฏิบัติงานตรวจสอบ',
    crumbs: [],
    office,
    under: engagement.title,
    back: engagementPath(engagement.id),
    blocks: [
      buildFactsBlock(engagement.agencyName, file),
      headingBlock('วัตถุประสงค์'),
      ...numbered(small.objective.map(({words: objective}) => objective ?? '')),
      headingBlock('ขอบเขตการตรวจสอบ'),
      text(engagement.scope),
      headingBlock('เกณฑ์ที่ใช้ในการตรวจสอบ'),
      text(engagement.criteria),
      headingBlock('ความเสี่ยงและการควบคุมที่สำคัญ'),
      ...risksBlocks(file),
      headingBlock('ผู้ตรวจสอบและระยะเวลา'),
      ...teamBlocks(file),
      headingBlock('แนวการตรวจสอบ'),
      ...programmeBlocks(file),
    ],
    signers: buildSignatureBlocks(file),
    annex: buildMatrixAnnex('แผนการปฏิบัติงานตรวจสอบ', file),
  }
}

const matrixName = 'ตารางความเสี่ยงและการควบคุม'

function risksBlocks({engagement: {risks}, matrix}: EngagementWithRelatedRecords): DocumentBlock[] {
  if (matrix.length === 0) return [text(risks)]
  return [...(risks === null ? [] : [text(risks)]), text(`รายละเอียดตาม${matrixName}แนบท้าย จำนวน ${matrix.length} ข้อ`)]
}

/**
 * Builds the annex with the risk and control matrix. Test results are left out, because the signatures do not cover
 * them.
 */
const buildMatrixAnnex = (documentName: string, file: EngagementWithRelatedRecords): AuditPrintSheet['annex'] =>
  file.matrix.length === 0
    ? null
    : {title: `${matrixName} แนบท้าย${documentName}`, blocks: toBlockViews(buildMatrixPrintBlocks(file, null))}

/**
 * Builds the printable risk and control matrix with its test results. `withFindings` is true if the user may see the
 * findings.
 */
export async function buildRiskMatrixPrintout(deps: Deps, read: EngagementWithDetails, withFindings: boolean) {
  const {engagement, file, office} = await withNamesAtApproval(deps, read)
  return {
    title: matrixName,
    isDraft: isEngagementPlanDraft(read.file),
    crumbs: [],
    office,
    under: `${engagement.title} หน่วยรับตรวจ ${engagement.agencyName} ปีงบประมาณ พ.ศ. ${engagement.fiscalYear}`,
    back: matrixPath(engagement.id),
    blocks: toBlockViews(buildMatrixPrintBlocks(file, {findings: withFindings ? file.findings : []})),
  }
}

/**
 * Replaces the current names of the audit unit, the agency and the team members with the names they had when the work
 * programme was approved.
 */
async function withNamesAtApproval(deps: Deps, {engagement, file}: EngagementWithDetails) {
  const day = findProgrammeApproval(file)?.signedOn ?? engagement.programmeApprovedOn
  const {unit, office} = await loadOfficeNames(deps, deps.db, engagement.unitId, day)
  const ids = file.small.member.flatMap(({who}) => who ?? [])
  const names = day && ids.length > 0 ? await loadAuditorNames(deps.db, ids, day) : null
  const member = file.small.member.map((each) => ({...each, whoName: names?.get(each.who ?? '') ?? each.whoName}))
  return {
    engagement: await withAgencyNamesAsOf(deps.db, engagement, day),
    file: {...file, small: {...file.small, member}},
    office: [...new Set([unit, office])].filter(Boolean).join(' '),
  }
}

const numbered = (some: readonly string[]): DocumentBlock[] =>
  some.length === 0 ? [text(null)] : some.map((each, at) => text(`${at + 1}. ${each}`))

const buildFactsBlock = (agency: string, {engagement}: EngagementWithRelatedRecords): DocumentBlock => ({
  kind: 'facts',
  rows: [
    {label: 'หน่วยรับตรวจ', value: agency},
    {label: 'ประเภทการตรวจสอบ', value: t(`audit.kind.${engagement.kind}`)},
    {label: 'ปีงบประมาณ', value: `พ.ศ. ${engagement.fiscalYear}`},
    {label: 'คนวันตามแผน', value: String(engagement.personDays)},
  ],
})

/**
 * Builds the table of the engagement team. Former members are listed with the days they were scheduled for. Members who
 * joined after the report are omitted, because they did none of the work.
 */
function teamBlocks({
  engagement: {startedOn, reportSubmittedOn},
  small,
}: EngagementWithRelatedRecords): DocumentBlock[] {
  const places = listTeamMembershipsStartedByDate(small, reportSubmittedOn)
  const people = [...new Map(places.map((place) => [place.who, place])).values()]
    .filter(
      ({who, toDay}) =>
        toDay === null ||
        (startedOn && startedOn <= toDay) ||
        small.slot.some((slot) => slot.who === who && slot.fromDay! <= toDay),
    )
    .sort(compareLeadFirst)
  if (people.length === 0) return [text(null)]
  const rows = people.map(({who, whoName, more, toDay: until}) => {
    const own = small.slot.filter((slot) => slot.who === who)
    return [
      documentCell(
        `${whoName ?? ''}${until && (!reportSubmittedOn || until < reportSubmittedOn) ? ` (ถึง ${shortDate(until)})` : ''}`,
      ),
      documentCell(more === 'lead' ? 'หัวหน้าคณะตรวจสอบ' : 'ผู้ตรวจสอบ'),
      documentCell(own.map(({fromDay, toDay}) => `${shortDate(fromDay)} ถึง ${shortDate(toDay)}`).join(', ') || '-'),
      numericCell(String(own.reduce((sum, {amount}) => sum + Number(amount ?? 0), 0) || '-')),
    ]
  })
  return [
    {
      kind: 'table',
      head: [documentCell('ชื่อ'), documentCell('หน้าที่'), documentCell('ระยะเวลา'), numericCell('คนวัน')],
      rows,
    },
  ]
}

function programmeBlocks({engagement, procedures, small, papers}: EngagementWithRelatedRecords): DocumentBlock[] {
  if (procedures.length === 0) return [text('ยังไม่ได้กำหนดวิธีการตรวจสอบ')]
  /**
   * Returns the name of a procedure's assignee. A departing auditor is named only if the procedure has been started or
   * is due before the departure.
   */
  function assigneeOf(procedure: AuditProcedureTable) {
    const {id, dueOn} = procedure
    const officialId = findResponsibleOfficialId(procedure, {engagement, small})
    const {whoName, toDay} = small.member.findLast(({who}) => who === officialId) ?? {}
    const workEnds = engagement.fieldworkEndedOn ?? dueOn
    const isStillAssigned =
      !toDay || (workEnds && workEnds <= toDay) || papers.some(({procedureId}) => procedureId === id)
    return (isStillAssigned && whoName) || '-'
  }
  return [
    {
      kind: 'table',
      head: [
        numericCell('ที่'),
        documentCell('เรื่องและวัตถุประสงค์'),
        documentCell('วิธีการตรวจสอบ'),
        documentCell('ประชากรและตัวอย่าง'),
        documentCell('ผู้ตรวจสอบ'),
        documentCell('กำหนดเสร็จ'),
        documentCell('กระดาษทำการ'),
      ],
      rows: procedures.map((row, at) => [
        numericCell(String(at + 1)),
        documentCell(`${row.subject}\n${row.purpose}`),
        documentCell(row.notDoneReason === null ? row.what : `${row.what} (ไม่ได้ดำเนินการ: ${row.notDoneReason})`),
        documentCell(
          [row.population && `ประชากร: ${row.population}`, row.sample && `ตัวอย่าง: ${row.sample}`]
            .filter(Boolean)
            .join('\n') || '-',
        ),
        documentCell(assigneeOf(row)),
        documentCell(shortDate(row.dueOn)),
        documentCell(
          papers
            .filter(({procedureId}) => procedureId === row.id)
            .map(({reference}) => reference)
            .join(', ') || '-',
        ),
      ]),
    },
  ]
}

/**
 * Builds the signature blocks. Each shows a signature only if it is valid for the printed text, and otherwise a blank
 * line to sign on.
 */
function buildSignatureBlocks(file: EngagementWithRelatedRecords): Signer[] {
  const {programmeApprovedOn} = file.engagement
  const approval = findProgrammeApproval(file)
  const isFirstApproval = approval === programmeSignOffs(file).find(({role}) => role === 'reviewer')
  const statedOn = isFirstApproval ? findStatedApprovalDate(file) : null
  const reviewer = signer('ผู้สอบทานและอนุมัติ', approval, programmeApprovedOn)
  return [
    signer('ผู้จัดทำ', findProgrammeSubmission(file), programmeApprovedOn),
    statedOn ? {...reviewer, when: `${longDate(statedOn)} (${reviewer.when})`} : reviewer,
  ]
}

const signer = (post: string, signed: SignOffTable | undefined, approvedOn: Day | null): Signer =>
  signed
    ? {
        name: signed.name,
        post,
        when: formatSignatureDate(signed, approvedOn),
        how: signed.way === 'own' ? 'ลงนามในระบบ' : t(`reviewWay.way.${signed.way}`),
      }
    : {name: '                                              ', post, when: null, how: null}
