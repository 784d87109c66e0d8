// The letter that tells the agency of an amendment or a withdrawal.
import type {Reader} from '#core'
import {letterheadOf, memo, officeNames, postOf} from '#services/approvals'
import {type DocumentTemplate, unarchivedIn} from '#services/documents'
import {addresseeOf, partiesOf} from '../../../fieldwork/engagement/notice.page.ts'
import {chiefAuditorName} from '../../../memorandum.ts'
import {longDay} from '../finding.paper.ts'
import {findingById} from '../finding.store.ts'
import {editionById} from './edition.store.ts'
import {editionBlocks} from './edition.text.ts'
import {contentOf, editionPath} from './edition.ts'

/** An edition with its finding, and how papers call the two. For a document, so without checking who reads. */
export async function editionToWrite(db: Reader, id: string) {
  const edition = await editionById(db, id)
  const finding = edition && (await findingById(db, edition.findingId))
  if (!edition || !finding) return null
  const act = `${edition.kind === 'amendment' ? 'แก้ไขเพิ่มเติม' : 'ถอน'}ข้อตรวจพบที่ ${finding.number}`
  const about = `ข้อตรวจพบที่ ${finding.number} “${contentOf(edition).was.title}” จากการตรวจสอบเรื่อง “${finding.engagementTitle}”`
  return {edition, finding, act, about}
}

export const editionLetter: DocumentTemplate = {
  name: 'finding-edition',
  view: 'audit/letter',
  async draw(deps, db, id) {
    const read = await editionToWrite(db, id)
    if (read?.edition.state !== 'issued') return null
    const {edition, finding, act, about} = read
    const names = await officeNames(deps, db, finding.unitId)
    const from = await letterheadOf(deps, db, finding.unitId)
    const who = edition.way === 'governor' ? 'ผู้ว่าราชการจังหวัดได้อนุมัติให้' : 'ได้พิจารณาทบทวนแล้ว ขอ'
    const document = {
      opening: `ตามที่${names.unit}ได้แจ้ง${about} เมื่อวันที่ ${longDay(finding.issuedOn)} นั้น บัดนี้${who}${act} ดังนี้`,
      blocks: editionBlocks(edition),
      closing:
        edition.kind === 'amendment'
          ? `จึงเรียนมาเพื่อโปรดพิจารณาชี้แจงข้อตรวจพบฉบับที่ ${edition.edition} นี้ ภายในวันที่ ${longDay(finding.answerDueOn)} จะขอบคุณยิ่ง`
          : 'จึงเรียนมาเพื่อโปรดทราบ ทั้งนี้ ไม่ต้องชี้แจงหรือดำเนินการตามข้อตรวจพบนี้อีก',
    }
    const title = `แจ้งการ${act} ${finding.engagementTitle}`
    const to = await addresseeOf(deps, db, finding)
    const sheet = memo({title, to, letter: edition.letter, document, day: edition.endedOn ?? '', from})
    const signerName = await chiefAuditorName(db, edition.endedOn ?? '')
    const model = {...sheet, signerName, signer: postOf('unit-head', names), back: editionPath(id)}
    return {model, named: await partiesOf(deps, db, finding)}
  },
  unkept: unarchivedIn('finding-edition', 'findingEdition', 'endedOn', {state: 'issued'}),
}
