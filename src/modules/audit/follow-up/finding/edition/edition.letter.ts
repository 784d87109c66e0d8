// The letter that notifies the agency that a finding is amended or withdrawn.

import {type Reader, translator} from '#core'
import {orNotFound} from '#lib'
import {buildMemorandumModel, loadLetterhead} from '#services/approvals'
import {
  buildBodyFromStandardWording,
  type DocumentTemplate,
  loadLastEditionModel,
  unarchivedDocumentsQuery,
} from '#services/documents'
import {loadOfficeNames} from '#services/signatures'
import type {Day} from '#thai'
import {formatAuditWorkPhrase} from '../../../fieldwork/engagement/engagement.ts'
import {loadAuditeeAddressee, loadAuditLetterParties} from '../../../fieldwork/engagement/notice.page.ts'
import {loadChiefAuditorSigning} from '../../../letter-signing.ts'
import {formatLongDateOrDash} from '../finding.paper.ts'
import {findingById} from '../finding.store.ts'
import {formatFindingNumber} from '../finding.ts'
import {buildFindingEventSubject, requireFindingAuthor} from '../finding-authorship.ts'
import {findingEditionById} from './edition.store.ts'
import {buildFindingEditionPrintBlocks} from './edition.text.ts'
import {findingEditionPath, lacksLetterNumber, parseFindingEditionContent} from './edition.ts'

/**
 * Loads an amendment or withdrawal with its finding, and the Thai phrases by which documents refer to them. Makes no
 * permission check.
 */
export async function loadEditionForDocument(db: Reader, id: string) {
  const edition = await findingEditionById(db, id)
  const finding = edition && (await findingById(db, edition.findingId))
  if (!edition || !finding) return null
  const act = `${edition.kind === 'amendment' ? 'แก้ไขเพิ่มเติม' : 'ถอน'}ข้อตรวจพบที่ ${formatFindingNumber(finding, translator('th'))}`
  const work = formatAuditWorkPhrase(finding.engagementTitle ?? '')
  const about = `ข้อตรวจพบที่ ${finding.number} “${parseFindingEditionContent(edition).was.title}” จากการ${work}`
  return {edition, finding, act, about}
}

const defaultAmendmentWording = `
  ตามที่{หน่วยตรวจสอบ}ได้แจ้ง{ข้อตรวจพบเดิม} เมื่อวันที่ {วันที่แจ้ง} นั้น บัดนี้{ผลการพิจารณา}{การแก้ไขหรือถอน} ดังนี้
  {เหตุผลและรายละเอียด}
  จึงเรียนมาเพื่อโปรดพิจารณาชี้แจงข้อตรวจพบฉบับที่ {ฉบับที่} นี้ ภายในวันที่ {กำหนดชี้แจง} จะขอบคุณยิ่ง`

const defaultWithdrawalWording = `
  ตามที่{หน่วยตรวจสอบ}ได้แจ้ง{ข้อตรวจพบเดิม} เมื่อวันที่ {วันที่แจ้ง} นั้น บัดนี้{ผลการพิจารณา}{การแก้ไขหรือถอน} ดังนี้
  {เหตุผลและรายละเอียด}
  จึงเรียนมาเพื่อโปรดทราบ ทั้งนี้ ไม่ต้องชี้แจงหรือดำเนินการตามข้อตรวจพบนี้อีก`

/**
 * Builds the template of the letter that tells an agency that a finding was amended or withdrawn. The letter is dated
 * `signedOn`. If that is null, it uses the date of its archived copy or, if there is no copy yet, the date on which the
 * change was issued.
 */
export const buildFindingEditionLetter = (signedOn: Day | null): DocumentTemplate => ({
  name: 'finding-edition',
  view: 'audit/letter',
  async draw(deps, db, id) {
    const read = await loadEditionForDocument(db, id)
    if (read?.edition.state !== 'issued') return null
    const {edition, finding, act, about} = read
    const names = await loadOfficeNames(deps, db, finding.unitId)
    const from = await loadLetterhead(deps, db, finding.unitId)
    const who = edition.way === 'governor' ? 'ผู้ว่าราชการจังหวัดได้อนุมัติให้' : 'ได้พิจารณาทบทวนแล้ว ขอ'
    const isAmendment = edition.kind === 'amendment'
    const {document, wording} = buildBodyFromStandardWording({
      kind: `finding-${edition.kind}-letter`,
      unitId: finding.unitId,
      shipped: isAmendment ? defaultAmendmentWording : defaultWithdrawalWording,
      required: {
        การแก้ไขหรือถอน: act,
        เหตุผลและรายละเอียด: buildFindingEditionPrintBlocks(edition),
        ...(isAmendment && {กำหนดชี้แจง: formatLongDateOrDash(finding.answerDueOn)}),
      },
      optional: {
        หน่วยตรวจสอบ: names.unit,
        ข้อตรวจพบเดิม: about,
        วันที่แจ้ง: formatLongDateOrDash(finding.issuedOn),
        ผลการพิจารณา: who,
        ฉบับที่: String(edition.edition),
      },
    })
    const archived = await loadLastEditionModel<{signedOn?: Day}>(db, 'finding-edition', id)
    const day = signedOn ?? archived?.signedOn ?? edition.endedOn ?? ''
    const title = `แจ้งการ${act} จากการ${formatAuditWorkPhrase(finding.engagementTitle ?? '')}`
    const to = await loadAuditeeAddressee(deps, db, finding)
    const sheet = buildMemorandumModel({title, to, letter: edition.letter, document, day, from})
    const signing = await loadChiefAuditorSigning(deps, db, finding.unitId, day)
    const model = {
      ...sheet,
      ...signing.model,
      signedOn: day,
      responsibleUnit: names.unit,
      back: findingEditionPath(id),
    }
    return {model, wording, signing, named: await loadAuditLetterParties(deps, db, finding)}
  },
  async requireAuthor(deps, db, caller, id) {
    const edition = orNotFound(await findingEditionById(db, id))
    const finding = await requireFindingAuthor(deps, db, caller, edition.findingId, 'work')
    const stage = lacksLetterNumber(edition, finding) ? 'unsigned' : 'frozen'
    return {record: buildFindingEventSubject(finding), href: `${findingEditionPath(id)}/print`, stage}
  },
  unkept: unarchivedDocumentsQuery('finding-edition', 'findingEdition', 'endedOn', {state: 'issued'}),
})

export const findingEditionLetter = buildFindingEditionLetter(null)
