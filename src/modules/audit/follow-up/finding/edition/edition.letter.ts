// The letter that notifies the agency that a finding is amended or withdrawn.
import type {Reader} from '#core'
import {orNotFound} from '#lib'
import {letterheadOf, memo, officeNames, postOf} from '#services/approvals'
import {type DocumentTemplate, lastModel, shippedBody, unarchivedIn} from '#services/documents'
import type {Day} from '#thai'
import {chiefAuditorName} from '../../../chief-auditor.store.ts'
import {workPhrase} from '../../../fieldwork/engagement/engagement.ts'
import {addresseeOf, partiesOf} from '../../../fieldwork/engagement/notice.page.ts'
import {longDay} from '../finding.paper.ts'
import {findingById} from '../finding.store.ts'
import {findingRecord, requireFindingAuthor} from '../finding-authorship.ts'
import {editionById} from './edition.store.ts'
import {editionBlocks} from './edition.text.ts'
import {contentOf, editionPath, lacksLetter} from './edition.ts'

/**
 * Loads an amendment or withdrawal with its finding, and the Thai phrases by which documents refer to them. Makes no
 * permission check.
 */
export async function editionToWrite(db: Reader, id: string, {quotesTitle = false} = {}) {
  const edition = await editionById(db, id)
  const finding = edition && (await findingById(db, edition.findingId))
  if (!edition || !finding) return null
  const act = `${edition.kind === 'amendment' ? 'แก้ไขเพิ่มเติม' : 'ถอน'}ข้อตรวจพบที่ ${finding.number}`
  const title = finding.engagementTitle ?? ''
  const work = quotesTitle ? `ตรวจสอบเรื่อง “${title}”` : workPhrase(title)
  const about = `ข้อตรวจพบที่ ${finding.number} “${contentOf(edition).was.title}” จากการ${work}`
  return {edition, finding, act, about}
}

const shippedAmendment = `
  ตามที่{หน่วยตรวจสอบ}ได้แจ้ง{ข้อตรวจพบเดิม} เมื่อวันที่ {วันที่แจ้ง} นั้น บัดนี้{ผลการพิจารณา}{การแก้ไขหรือถอน} ดังนี้
  {เหตุผลและรายละเอียด}
  จึงเรียนมาเพื่อโปรดพิจารณาชี้แจงข้อตรวจพบฉบับที่ {ฉบับที่} นี้ ภายในวันที่ {กำหนดชี้แจง} จะขอบคุณยิ่ง`

const shippedWithdrawal = `
  ตามที่{หน่วยตรวจสอบ}ได้แจ้ง{ข้อตรวจพบเดิม} เมื่อวันที่ {วันที่แจ้ง} นั้น บัดนี้{ผลการพิจารณา}{การแก้ไขหรือถอน} ดังนี้
  {เหตุผลและรายละเอียด}
  จึงเรียนมาเพื่อโปรดทราบ ทั้งนี้ ไม่ต้องชี้แจงหรือดำเนินการตามข้อตรวจพบนี้อีก`

/**
 * Builds the template of the letter about an amendment or withdrawal, dated `signedOn`. If that is null, the letter
 * keeps its archived date, initially the date of issue.
 */
export const editionLetterOn = (signedOn: Day | null): DocumentTemplate => ({
  name: 'finding-edition',
  view: 'audit/letter',
  async draw(deps, db, id) {
    const read = await editionToWrite(db, id)
    if (read?.edition.state !== 'issued') return null
    const {edition, finding, act, about} = read
    const names = await officeNames(deps, db, finding.unitId)
    const from = await letterheadOf(deps, db, finding.unitId)
    const who = edition.way === 'governor' ? 'ผู้ว่าราชการจังหวัดได้อนุมัติให้' : 'ได้พิจารณาทบทวนแล้ว ขอ'
    const isAmendment = edition.kind === 'amendment'
    const {document, wording} = shippedBody({
      kind: `finding-${edition.kind}-letter`,
      unitId: finding.unitId,
      shipped: isAmendment ? shippedAmendment : shippedWithdrawal,
      required: {
        การแก้ไขหรือถอน: act,
        เหตุผลและรายละเอียด: editionBlocks(edition),
        ...(isAmendment && {กำหนดชี้แจง: longDay(finding.answerDueOn)}),
      },
      optional: {
        หน่วยตรวจสอบ: names.unit,
        ข้อตรวจพบเดิม: about,
        วันที่แจ้ง: longDay(finding.issuedOn),
        ผลการพิจารณา: who,
        ฉบับที่: String(edition.edition),
      },
    })
    const archived = await lastModel<{signedOn?: Day}>(db, 'finding-edition', id)
    const day = signedOn ?? archived?.signedOn ?? edition.endedOn ?? ''
    const title = `แจ้งการ${act} จากการ${workPhrase(finding.engagementTitle ?? '')}`
    const to = await addresseeOf(deps, db, finding)
    const sheet = memo({title, to, letter: edition.letter, document, day, from})
    const signerName = await chiefAuditorName(db, finding.unitId, day)
    const model = {
      ...sheet,
      signerName,
      signer: postOf('unit-head', names),
      signedOn: day,
      responsibleUnit: names.unit,
      back: editionPath(id),
    }
    return {model, wording, named: await partiesOf(deps, db, finding)}
  },
  async requireAuthor(deps, db, caller, id) {
    const edition = orNotFound(await editionById(db, id))
    const finding = await requireFindingAuthor(deps, db, caller, edition.findingId, 'work')
    const stage = lacksLetter(edition, finding) ? 'unsigned' : 'frozen'
    return {record: findingRecord(finding), href: `${editionPath(id)}/print`, stage}
  },
  unkept: unarchivedIn('finding-edition', 'findingEdition', 'endedOn', {state: 'issued'}),
})

export const editionLetter = editionLetterOn(null)
