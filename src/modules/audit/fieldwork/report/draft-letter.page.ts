// The letter that sends an agency its draft findings.

import type {Reader} from '#core'
import {orNotFound} from '#lib'
import {buildMemorandumModel, loadLetterhead} from '#services/approvals'
import {
  buildBodyFromStandardWording,
  type DocumentBlock,
  type DocumentTemplate,
  loadLastEditionModel,
  unarchivedDocumentsQuery,
} from '#services/documents'
import {loadOfficeNames} from '#services/signatures'
import {type Day, formatDay} from '#thai'
import {findingBlocks} from '../../follow-up/finding/finding.paper.ts'
import type {FindingRow} from '../../follow-up/finding/finding.store.ts'
import {missingFindingParts} from '../../follow-up/finding/finding.ts'
import {loadChiefAuditorSigning} from '../../letter-signing.ts'
import {buildEngagementEventSubject, requireEngagementAuthor} from '../engagement/authorship.ts'
import type {EngagementRow} from '../engagement/engagement.store.ts'
import {engagementPath, formatAuditWorkPhrase, isConsulting} from '../engagement/engagement.ts'
import {loadAuditeeAddressee, loadAuditLetterParties} from '../engagement/notice.page.ts'
import {
  type AgencyLetter,
  draftLetterPrintPath,
  draftLetterSendingPath,
  findLetterEngagement,
  findStatedResponseDueDate,
  formatLetterReference,
  isFirstAgencyLetter,
  listDraftLetters,
  loadLetterControlGaps,
} from './agency-letter.ts'
import {engagementReportPath} from './report.ts'
import {buildAgencyTestsSection} from './test-results.paper.ts'

/**
 * Whether the letter for the draft report can be drafted. This is already possible during fieldwork, because one form
 * both ends fieldwork and records the signed letter.
 */
export const canPrepareDraftReportLetter = (engagement: EngagementRow): boolean =>
  !isConsulting(engagement) && !engagement.draftIssuedOn && ['fieldwork', 'draft-report'].includes(engagement.state)

export const isDraftLetterUnsent = (letter: AgencyLetter): boolean =>
  isFirstAgencyLetter(letter) ? canPrepareDraftReportLetter(letter.engagement) : !letter.entry

async function findDraftLetter(db: Reader, id: string): Promise<AgencyLetter | undefined> {
  const engagement = await findLetterEngagement(db, id)
  return engagement && (await listDraftLetters(db, engagement)).find((letter) => letter.id === id)
}

export const draftReportLetter: DocumentTemplate = {
  name: 'draft-report',
  view: 'audit/letter',
  async draw(deps, db, id, on) {
    const read = await findDraftLetter(db, id)
    if (!read) return null
    const {engagement, entry} = read
    const isFirst = isFirstAgencyLetter(read)
    const draftIssuedOn = isFirst ? engagement.draftIssuedOn : (entry?.sentOn ?? null)
    if (isFirst && !draftIssuedOn && !canPrepareDraftReportLetter(engagement)) return null
    const day = draftIssuedOn ?? deps.clock.today()
    const findings = read.findings.filter(
      (row) => row.state !== 'withdrawn' && (row.issuedOn !== null || missingFindingParts(row).length === 0),
    )
    const names = await loadOfficeNames(deps, db, engagement.unitId)
    const from = await loadLetterhead(deps, db, engagement.unitId)
    const letter = entry?.letter ?? null
    const to = await loadAuditeeAddressee(deps, db, read)
    const responseDueOn = isFirst ? engagement.responseDueOn : findStatedResponseDueDate(read)
    const gaps = await loadLetterControlGaps(db, read)
    const tests =
      read.audited?.id === id || isFirst ? await buildAgencyTestsSection(db, engagement.id, read.agencyId) : []
    const {document, wording} = letterBody(
      {...engagement, draftIssuedOn, responseDueOn},
      findings,
      names.unit,
      {tests, gaps},
      isFirst || read.findings.length > 0,
    )
    const sheet = buildMemorandumModel({
      title: `ร่างรายงานผลการ${formatAuditWorkPhrase(engagement.title)}`,
      document,
      to,
      letter,
      day,
      from,
    })
    const signing = await loadChiefAuditorSigning(deps, db, engagement.unitId, day)
    // A letter that has gone out keeps its reference line, even if it had none.
    const archived = draftIssuedOn ? await loadLastEditionModel<{refers?: string | null}>(db, 'draft-report', id) : null
    const model = {
      ...sheet,
      date: draftIssuedOn && sheet.date,
      agencyId: read.agencyId,
      refers: archived || on ? (archived?.refers ?? null) : formatLetterReference(read, names.office),
      ...signing.model,
      responsibleUnit: names.unit,
      back: engagementReportPath(engagement.id),
    }
    return {
      model,
      wording,
      signing,
      named: await loadAuditLetterParties(deps, db, {...engagement, agencyId: read.agencyId}),
    }
  },
  async requireAuthor(deps, db, caller, id) {
    const letter = orNotFound(await findDraftLetter(db, id))
    const engagement = await requireEngagementAuthor(deps, db, caller, letter.engagement.id, 'lead')
    return {
      record: buildEngagementEventSubject(engagement),
      href: draftLetterPrintPath(letter),
      signatureForm: letter.audited ? `${engagementPath(engagement.id)}/draft-report` : draftLetterSendingPath(letter),
      stage: isDraftLetterUnsent(letter) ? 'draft' : 'frozen',
    }
  },
  unkept: unarchivedDocumentsQuery('draft-report', 'engagement', 'draftIssuedOn'),
}

const defaultWording = `
  ตามที่{หน่วยตรวจสอบ}ได้{งานที่ปฏิบัติ} นั้น บัดนี้การปฏิบัติงานเสร็จสิ้นแล้ว ขอส่งร่างรายงานผลการตรวจสอบ ซึ่ง{จำนวนข้อตรวจพบ} มาเพื่อโปรดพิจารณา
  {ข้อตรวจพบ}
  {ผลการประเมินการควบคุม}
  จึงเรียนมาเพื่อโปรดแจ้งผลการพิจารณา{สิ่งที่ขอให้ชี้แจง} {กำหนดชี้แจง} จะขอบคุณยิ่ง`

const requestedResponse = 'เป็นรายข้อ ว่าเห็นด้วย เห็นด้วยบางส่วน หรือไม่เห็นด้วยพร้อมเหตุผล ตลอดจนการดำเนินการ ผู้รับผิดชอบ และกำหนดเวลา'

const formatDeadline = (dueOn: Day) => `ภายในวันที่ ${formatDay(dueOn, 'th', 'long')}`

/** Builds the replacement of the due date in a letter's archived copy. */
export const buildDeadlineCorrection = (from: Day | null, to: Day | null) =>
  from && to ? {from: formatDeadline(from), to: formatDeadline(to)} : undefined

/** The letter to the agency, with its findings and the date by which to answer. */
function letterBody(
  engagement: EngagementRow,
  findings: readonly FindingRow[],
  unitName: string,
  {tests, gaps}: Record<'tests' | 'gaps', DocumentBlock[]>,
  hasDeadline: boolean,
) {
  const due = engagement.responseDueOn
  // The response deadline is calculated from the letter's date. An unissued letter has no date yet, so both dates are
  // left blank to be written in by hand.
  const deadline = engagement.draftIssuedOn ? due && formatDeadline(due) : `ภายในวันที่ ${'.'.repeat(32)}`
  return buildBodyFromStandardWording({
    kind: 'draft-report',
    unitId: engagement.unitId,
    shipped: defaultWording,
    required: {
      ข้อตรวจพบ: [...tests, ...findings.flatMap((row) => findingBlocks(row))],
      ผลการประเมินการควบคุม: gaps,
      กำหนดชี้แจง: (hasDeadline && deadline) || '',
    },
    optional: {
      หน่วยตรวจสอบ: unitName,
      เรื่องที่ตรวจสอบ: engagement.title,
      งานที่ปฏิบัติ: formatAuditWorkPhrase(engagement.title),
      จำนวนข้อตรวจพบ: findings.length > 0 ? `มีข้อตรวจพบ ${findings.length} ข้อ` : 'ไม่มีข้อตรวจพบ',
      สิ่งที่ขอให้ชี้แจง: findings.length > 0 ? requestedResponse : '',
    },
  })
}
