// Builds the text with which an amended year-end score sheet, and its notices to agencies, refer to the previously
// approved scores.
import type {Reader} from '#core'
import {appendAmendmentNumberToTitle, toDocumentBlocks} from '#services/approvals'
import type {DocumentBody} from '#services/documents'
import {type Day, formatDay} from '#thai'
import {formatOptionalScore} from '../agreement/agreements.page.ts'
import {listResultNoticeSnapshots} from './closing.store.ts'
import {type AgencyResultNotice, readResultNoticeJson} from './closing.ts'

/** An agency's score as it is printed, or null if the agency has no score. */
type PrintedScore = {agreementId: string; name: string; score: string | null}
export type ApprovedYearEndScores = {approvedOn: Day; scores: PrintedScore[]}

/** Loads the agencies' year-end scores from the snapshot stored with the approved request `decisionId`. */
export async function readApprovedYearEndScores(
  db: Reader,
  decisionId: string,
  approvedOn: Day,
): Promise<ApprovedYearEndScores> {
  const scores = (await listResultNoticeSnapshots(db, decisionId)).map(({agreementId, score, notice}) => ({
    agreementId,
    name: readResultNoticeJson(notice).agency,
    score: formatOptionalScore(score),
  }))
  return {approvedOn, scores}
}

const editionName = ({approvedOn}: ApprovedYearEndScores) => `ฉบับที่อนุมัติเมื่อวันที่ ${formatDay(approvedOn, 'th', 'long')}`

const findScore = (scores: readonly PrintedScore[], id: string) =>
  scores.find(({agreementId}) => agreementId === id)?.score ?? null

/** Lists the agencies whose score differs from the previous edition, including those that only one edition has. */
export function buildScoreChanges(
  previous: ApprovedYearEndScores,
  scores: readonly PrintedScore[],
): DocumentBody['blocks'] {
  const names = new Map([...previous.scores, ...scores].map(({agreementId, name}) => [agreementId, name]))
  const rows = [...names].flatMap(([id, name]) => {
    const before = findScore(previous.scores, id)
    const after = findScore(scores, id)
    return before === after ? [] : [[name, before ?? '-', after ?? '-']]
  })
  return toDocumentBlocks([
    rows.length > 0
      ? {heading: `คะแนนที่แก้ไขจาก${editionName(previous)}`, table: {head: ['หน่วยงาน', 'คะแนนเดิม', 'คะแนนใหม่'], rows}}
      : {text: `ฉบับนี้ใช้แทน${editionName(previous)} โดยคะแนนสิ้นปีของทุกหน่วยงานคงเดิม`},
  ])
}

/**
 * Marks an agency's result notice as amendment `number`, and adds a note on the score that it replaces. An agency's
 * first notice is returned unchanged.
 */
export function amendResultNotice(
  notice: AgencyResultNotice,
  {agreementId, score}: Omit<PrintedScore, 'name'>,
  previous: ApprovedYearEndScores,
  number: number,
): AgencyResultNotice {
  const before = previous.scores.find((each) => each.agreementId === agreementId)
  if (!before) return notice
  const formerScore = before.score === null ? 'ซึ่งไม่มีคะแนนสิ้นปี' : `ซึ่งได้คะแนนสิ้นปี ${before.score}`
  const text = `แบบแจ้งผลนี้ใช้แทน${editionName(previous)} ${score && score === before.score ? 'โดยคะแนนสิ้นปีคงเดิม' : formerScore}`
  return {
    ...notice,
    title: appendAmendmentNumberToTitle(notice.title, String(number)),
    document: {...notice.document, blocks: [...notice.document.blocks, ...toDocumentBlocks([{text}])]},
  }
}
