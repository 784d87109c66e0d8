// The letter that asks an agency for the progress on its findings, and the reminder of that letter. Both enclose a reply
// table, which holds only what the agency can also read on its own pages.

import {type Reader, rowById, translator} from '#core'
import {orNotFound, pluckIds} from '#lib'
import {buildMemorandumModel} from '#services/approvals'
import {buildBodyFromStandardWording, type DocumentTemplate} from '#services/documents'
import {formatOfficePosition, loadOfficeNames} from '#services/signatures'
import {type Day, formatBaht, formatDay} from '#thai'
import {formatAuditWorkPhrase} from '../../fieldwork/engagement/engagement.ts'
import {loadAuditeeAddressee, loadAuditLetterParties} from '../../fieldwork/engagement/notice.page.ts'
import {omitSharedComment} from '../../fieldwork/report/order.ts'
import {loadAuditLetterSigning} from '../../letter-signing.ts'
import {summariseResponse} from '../finding/answer/answer.paper.ts'
import {loadResponsesAsOf} from '../finding/answer/answer.store.ts'
import {isResponseAfter} from '../finding/answer/answer.ts'
import {listEffectiveFollowUps} from '../finding/follow-up/follow-up.store.ts'
import {isGovernorOrderEntry} from '../finding/follow-up/follow-up.ts'
import {formatFindingSource} from '../finding/others/others.paper.ts'
import {calculateOutstandingOn, isCorrectedOn} from './reply-status.ts'
import {findPrintedReplyTable, type ReplyTable} from './reply-table.store.ts'
import {findRoundLetter, type RoundFinding, type RoundLetter, readLetterFindingIds} from './round.store.ts'
import {followUpLetterKind, followUpLetterPath, followUpRoundPath, followUpRounds, roundSendingPath} from './round.ts'

const long = (day: Day) => formatDay(day, 'th', 'long')
const short = (day: Day) => formatDay(day, 'th', 'short')

const letterWording = `
  ด้วย{หน่วยตรวจสอบ} จะติดตามผลการดำเนินการตามข้อตรวจพบและข้อเสนอแนะ ประจำ{ไตรมาส} เพื่อรายงานต่อ{ผู้รับรายงาน} ซึ่ง{หน่วยรับตรวจ}มีข้อตรวจพบที่ยังต้องติดตาม จำนวน {จำนวนข้อตรวจพบ} ข้อ {เงินค้างส่งคืน}
  ในการนี้ จึงขอให้รายงานผลการดำเนินการตามแบบที่ส่งมาด้วย พร้อมแนบสำเนาหลักฐานที่เกี่ยวข้อง ส่งให้{หน่วยตรวจสอบ} ภายในวันที่ {กำหนดรายงาน}
  จึงเรียนมาเพื่อทราบและดำเนินการต่อไป`

const reminderWording = `
  ตามหนังสือที่อ้างถึง ขอให้{หน่วยรับตรวจ}รายงานผลการดำเนินการตามข้อตรวจพบและข้อเสนอแนะ ประจำ{ไตรมาส} ภายในวันที่ {กำหนดรายงานเดิม} ความละเอียดแจ้งแล้ว นั้น
  บัดนี้ {หน่วยตรวจสอบ}ยังไม่ได้รับรายงานผลของข้อตรวจพบ จำนวน {จำนวนข้อตรวจพบ} ข้อ จึงขอให้เร่งรัดรายงานผลตามแบบที่ส่งมาด้วย พร้อมแนบสำเนาหลักฐานที่เกี่ยวข้อง ภายในวันที่ {กำหนดรายงาน} เพื่อรวบรวมรายงานต่อ{ผู้รับรายงาน}
  จึงเรียนมาเพื่อทราบและดำเนินการต่อไป`

/** A longer progress report is cut short, because the agency has its own text. */
const maxQuotedProgress = 300

function shorten(text: string): string {
  const letters = [...new Intl.Segmenter('th').segment(text)].map(({segment}) => segment)
  return letters.length > maxQuotedProgress ? `${letters.slice(0, maxQuotedProgress).join('')}…` : text
}

async function buildReplyRow(db: Reader, finding: RoundFinding, number: number, day: Day) {
  const {title, engagementTitle, recommendation, dueOn, respondedOn} = finding
  const all = await omitSharedComment(db, finding, await listEffectiveFollowUps(db, finding.id))
  const steps = all.filter(({onDay}) => onDay <= day)
  const order = steps.findLast(isGovernorOrderEntry)?.words
  const progress = steps.findLast(({kind}) => kind === 'progress')
  const statement = steps.slice(progress ? steps.indexOf(progress) : 0).findLast(({kind}) => kind === 'letter-received')
  const response = (await loadResponsesAsOf(db, [finding.id], day)).get(finding.id)
  const setback = steps
    .slice(progress ? steps.indexOf(progress) : 0)
    .findLast(({kind}) => kind === 'not-verified' || kind === 'reopened')
  const outstanding = calculateOutstandingOn(finding, day)

  const lines = (...texts: (string | false | null | undefined)[]) => texts.filter(Boolean).join('\n')
  const isUnanswered = finding.state === 'issued' || (respondedOn ?? '') > day
  const reports = [
    ...(response && isResponseAfter(response, progress)
      ? [{id: response.id, onDay: response.confirmedOn, percent: null, words: summariseResponse(response)}]
      : []),
    ...[progress, statement].filter((each) => each !== undefined),
  ]
    .toSorted((one, other) => one.onDay.localeCompare(other.onDay) || one.id.localeCompare(other.id))
    .map(({onDay, percent, words}) =>
      lines(short(onDay) + (percent === null ? '' : ` ร้อยละ ${percent}`), shorten(words)),
    )
  return {
    number,
    title,
    source: engagementTitle
      ? `ข้อตรวจพบที่ ${finding.number} จากการ${formatAuditWorkPhrase(engagementTitle)}`
      : formatFindingSource(finding),
    asked: lines(
      recommendation && !order?.includes(recommendation) && recommendation,
      order && `ข้อสั่งการ: ${order}`,
      !isCorrectedOn(finding, day) ? dueOn && `กำหนดแล้วเสร็จ ${short(dueOn)}` : 'คงเหลือเฉพาะการส่งเงินคืน',
    ),
    outstanding: outstanding ? formatBaht(outstanding) : '-',
    progress: lines(
      ...reports,
      isUnanswered ? 'ยังไม่ได้ชี้แจง โปรดระบุด้วยว่าเห็นด้วยหรือไม่' : reports.length === 0 && 'ยังไม่ได้รายงาน',
      setback &&
        `${short(setback.onDay)} ${translator('th')(`followUp.kind.${setback.kind}`)}: ${shorten(setback.words)}`,
    ),
  }
}

/** Builds the reply table as of `day`. A reminder keeps the numbers of the first letter's table. */
async function buildReplyTable(db: Reader, {findings}: RoundLetter, first: RoundLetter, day: Day): Promise<ReplyTable> {
  const order = first.sentOn ? readLetterFindingIds(first) : pluckIds(findings)
  return {
    findingIds: pluckIds(findings),
    engagementIds: [...new Set(findings.flatMap(({engagementId}) => engagementId ?? []))],
    owed: findings.reduce((sum, each) => sum + calculateOutstandingOn(each, day), 0),
    rows: await Array.fromAsync(findings, (each) => buildReplyRow(db, each, order.indexOf(each.id) + 1, day)),
  }
}

export const followUpLetter: DocumentTemplate = {
  name: followUpLetterKind,
  view: 'audit/follow-up/round/letter',
  async draw(deps, db, id) {
    const found = await findRoundLetter(db, id, deps.clock.today())
    if (!found) return null
    const {round, letter, row} = found
    const {first} = row
    const {sentOn, remindsId} = letter
    const parties = {unitId: round.unitId, agencyId: letter.agencyId}
    const day = sentOn ?? deps.clock.today()
    const names = await loadOfficeNames(deps, db, round.unitId)
    const quarter = `ไตรมาสที่ ${round.quarter} ปีงบประมาณ พ.ศ. ${round.fiscalYear}`
    const printedTable = sentOn ? await findPrintedReplyTable(db, id, sentOn) : letter.printedTable
    const table = printedTable ?? (await buildReplyTable(db, letter, first, day))
    const {owed} = table
    const {document, wording} = buildBodyFromStandardWording({
      ...(remindsId
        ? {kind: 'follow-up-reminder', shipped: reminderWording}
        : {kind: followUpLetterKind, shipped: letterWording}),
      unitId: round.unitId,
      required: {กำหนดรายงาน: long(letter.dueOn)},
      optional: {
        หน่วยตรวจสอบ: names.unit,
        หน่วยรับตรวจ: first.agencyName,
        ผู้รับรายงาน: formatOfficePosition('governor', names),
        ไตรมาส: quarter,
        จำนวนข้อตรวจพบ: String(table.rows.length),
        เงินค้างส่งคืน: owed > 0 ? `และมีเงินค้างส่งคืนรวม ${formatBaht(owed)} บาท` : '',
        ...(remindsId && {กำหนดรายงานเดิม: long(first.dueOn)}),
      },
    })
    const signing = await loadAuditLetterSigning(deps, db, parties, day)
    const title = `${remindsId ? 'ขอให้เร่งรัดรายงาน' : 'ติดตาม'}ผลการดำเนินการตามข้อตรวจพบและข้อเสนอแนะ`
    const to = await loadAuditeeAddressee(deps, db, parties)
    const model = {
      ...buildMemorandumModel({title, to, from: names.office, letter: letter.letter, day, document}),
      ...(!sentOn && {date: null}),
      refers: remindsId && first.sentOn && `หนังสือ${names.office} ที่ ${first.letter} ลงวันที่ ${long(first.sentOn)}`,
      enclosed: 'แบบรายงานผลการดำเนินการ จำนวน 1 ชุด',
      annex: {agency: letter.agencyName, quarter},
      table,
      ...signing.model,
      responsibleUnit: names.unit,
      back: followUpRoundPath(round.id),
    }
    return {model, wording, signing, changing: table, named: await loadAuditLetterParties(deps, db, parties)}
  },
  async requireAuthor(_, db, {ability}, id) {
    const letter = orNotFound(await rowById(db, 'followUpLetter', id))
    const {unitId} = await followUpRounds.require(db, ability, letter.roundId, 'edit')
    return {
      record: {subject: 'FollowUpRound', subjectId: letter.roundId, unitId},
      href: `${followUpLetterPath(letter)}/print`,
      signatureForm: roundSendingPath(letter.roundId),
      stage: letter.sentOn ? 'frozen' : 'draft',
    }
  },
  unkept: async () => [],
}
