// The official announcement that publishes the names of the officials with top appraisal ratings.

import {loadUnitDirectoryOnDate} from '#modules/personnel'
import {documentCell, headingBlock, numericCell, textBlock} from '#services/approvals'
import {
  buildBodyFromStandardWording,
  type DocumentBlock,
  type DocumentTemplate,
  loadDocumentSigning,
  toDocumentView,
  unarchivedDocumentsQuery,
} from '#services/documents'
import {formatNumber} from '#thai'
import {requireRoundAnnouncementAuthor} from '../../round/announcement.paper.ts'
import {formatAppraisalPeriod} from '../../round/round.paper.ts'
import {type AppraisalRoundRow, roundById} from '../../round/round.store.ts'
import {getRoundScheme} from '../../round/round.ts'
import {buildTopRatingsPrintout} from './honours.page.ts'
import {countUnreleasedAppraisals, findTopRatingsAnnouncement, listTopRatedOfficials} from './honours.store.ts'
import {honoursPrintPath, honoursPublicationPath, publishedGrades} from './honours.ts'

const defaultText = `
  ตามที่{หน่วยงาน}ได้ดำเนิน{ชื่อการประเมิน}ของ{ผู้รับการประเมิน} {รอบการประเมิน} นั้น
  เพื่อยกย่องชมเชยและสร้างแรงจูงใจในการปฏิบัติงาน จึงประกาศรายชื่อผู้มีผลการประเมินระดับดีเด่นและดีมาก ดังนี้
  {รายชื่อ}
  {ร้อยละที่ใช้เลื่อนเงินเดือน}
  {ผู้ที่ยังไม่ได้รับแจ้งผล}
  จึงประกาศมาให้ทราบโดยทั่วกัน`

type Lists = ReturnType<typeof buildTopRatingsPrintout> & {untold: string | null}

function honoursBody(round: AppraisalRoundRow, {grades, percents, untold}: Lists) {
  const {about, people} = getRoundScheme(round)
  const head = [numericCell('ที่'), documentCell('ชื่อและนามสกุล'), documentCell('ตำแหน่ง'), documentCell('หน่วยงาน')]
  const tables = grades.flatMap(({grade, rows: officials}): DocumentBlock[] => {
    const rows = officials.map(({at, name, position, unit}) => [
      numericCell(String(at)),
      documentCell(name),
      documentCell(position ?? ''),
      documentCell(unit),
    ])
    return [headingBlock(grade), rows.length > 0 ? {kind: 'table', head, rows} : textBlock('ไม่มี')]
  })
  return buildBodyFromStandardWording({
    kind: 'appraisal-honours',
    unitId: round.unitId,
    shipped: defaultText,
    required: {
      รอบการประเมิน: formatAppraisalPeriod(round),
      รายชื่อ: tables,
      ร้อยละที่ใช้เลื่อนเงินเดือน:
        percents.length > 0 ? [headingBlock('ร้อยละของฐานในการคำนวณที่ใช้เลื่อนเงินเดือน'), ...percents.map(textBlock)] : [],
      ผู้ที่ยังไม่ได้รับแจ้งผล: untold ?? '',
    },
    optional: {หน่วยงาน: round.unitName, ชื่อการประเมิน: about.th, ผู้รับการประเมิน: people.th},
  })
}

/** The document template for the announcement of top ratings. A document is identified by the ID of its round. */
export const honoursAnnouncementTemplate: DocumentTemplate = {
  name: 'appraisal-honours',
  view: 'performance/round/print',
  async draw(deps, db, roundId, on) {
    const round = await roundById(db, roundId)
    const honours = await findTopRatingsAnnouncement(db, roundId)
    if (!round || (!honours && round.toldOn === null)) return null
    const names = new Map<string, Awaited<ReturnType<typeof listTopRatedOfficials>>>()
    for (const grade of publishedGrades)
      names.set(grade, await listTopRatedOfficials(db, {roundId, grade, after: null, limit: null}))
    const sheet = buildTopRatingsPrintout({round, honours, directory: await loadUnitDirectoryOnDate(db, on)}, names)
    const count = await countUnreleasedAppraisals(db, roundId)
    const untold = count > 0 ? `ทั้งนี้ ไม่รวมผู้ที่ยังไม่ได้รับแจ้งผลการประเมิน ${formatNumber(count)} คน` : null
    const {document, wording} = honoursBody(round, {...sheet, untold})
    const office = round.unitKind === 'province' ? 'governor' : 'unit-head'
    const signing = await loadDocumentSigning(deps, db, {
      offices: [office],
      unitId: round.unitId,
      matter: 'performance-documents',
      day: honours?.publishedOn,
    })
    const model = {
      ...sheet,
      untold,
      head: `ประกาศ${round.unitName}`,
      subject: `รายชื่อ${getRoundScheme(round).people.th}ผู้มีผลการประเมินระดับดีเด่นและดีมาก ${formatAppraisalPeriod(round)}`,
      document: toDocumentView(document),
      announcedOn: honours?.publishedOn ?? null,
      ...signing.model,
      signedAs: [],
    }
    return {model, wording, signing, named: []}
  },
  async requireAuthor(deps, db, caller, roundId) {
    const {record} = await requireRoundAnnouncementAuthor(deps, db, caller, roundId)
    return {
      record,
      href: honoursPrintPath(roundId),
      signatureForm: honoursPublicationPath(roundId),
      stage: (await findTopRatingsAnnouncement(db, roundId)) ? 'frozen' : 'draft',
    }
  },
  unkept: unarchivedDocumentsQuery('appraisal-honours', 'appraisalHonours', 'publishedOn', {}, 'roundId'),
}
