// The letter that answers a request about personal data.
import {type Deps, type Reader, translator} from '#core'
import {invalidField, notFound} from '#lib'
import {textBlock} from '#services/approvals'
import {archiveIssuedDocument, type DocumentTemplate} from '#services/documents'
import {type Day, formatDay} from '#thai'
import {buildPrivacyLetter, privacyDocumentView} from '../paper.ts'
import {dataRequestById, dataRequests} from './request.store.ts'
import {dataRequestPath, getDataCopyDownloadDeadline, requestSubject} from './request.ts'

const templateName = 'data-request-answer'

const answerText = (outcome: string) => `
  ตามที่ท่านได้{คำขอ} ซึ่งจังหวัดได้รับคำขอเมื่อวันที่ {วันที่รับคำขอ} นั้น
  จังหวัดพิจารณาแล้ว ${outcome}
  {คำตอบ}
  {การรับสำเนา}
  จึงเรียนมาเพื่อทราบ`

async function buildAnswerLetter(deps: Deps, db: Reader, id: string, signedOn?: Day) {
  const row = await dataRequestById(db, id)
  if (!row?.answeredOn || row.destroyedOn) return null
  const kindName = translator('th')(`dataRequest.kind.${row.kind}`)
  const until = getDataCopyDownloadDeadline(row)
  const where = row.channel === 'page' ? 'ที่หน้าคำขอของท่านในระบบ' : 'ที่กลุ่มงานบริหารทรัพยากรบุคคล สำนักงานจังหวัด'
  const letter = {
    name: templateName,
    subjectId: id,
    title: `แจ้งผลการพิจารณาคำ${kindName}`,
    on: signedOn ?? row.answeredOn,
    to: row.applicant,
    letter: row.letter,
    back: dataRequestPath(id),
  }
  return buildPrivacyLetter(deps, db, letter, {
    kind: `data-request-${row.state}`,
    unitId: row.unitId,
    shipped: answerText(row.state === 'granted' ? 'ได้ดำเนินการตามคำขอของท่าน' : 'ไม่อาจดำเนินการตามคำขอได้ ด้วยเหตุผลดังนี้'),
    required: {
      คำตอบ: row.answer ? [textBlock(row.answer)] : [],
      การรับสำเนา: until ? `ท่านรับสำเนาข้อมูลได้${where} ภายในวันที่ ${formatDay(until, 'th', 'long')}` : '',
    },
    optional: {คำขอ: kindName, วันที่รับคำขอ: formatDay(row.receivedOn, 'th', 'long'), ผู้ขอ: row.applicant},
  })
}

export const dataRequestAnswerLetterTemplate: DocumentTemplate = {
  name: templateName,
  view: privacyDocumentView,
  draw: buildAnswerLetter,
  async requireAuthor(_, db, {ability}, id) {
    const {unitId, answeredOn, destroyedOn} = await dataRequests.require(db, ability, id, 'answer')
    if (!answeredOn || destroyedOn) throw notFound()
    return {
      record: {subject: requestSubject, subjectId: id, unitId},
      href: `${dataRequestPath(id)}/letter`,
      stage: 'unsigned',
    }
  },
  // `answeredOn` is not changed, because the signed letter states a deadline that counts from that date.
  async recordNumber(tx, deps, id, {letter, signedOn}) {
    const row = await dataRequests.lockForUpdate(tx, id, 'answer', null)
    if (signedOn < row.receivedOn) throw invalidField('signedOn', 'privacy.notBefore', {day: row.receivedOn})
    await dataRequests.change(tx, row, {letter})
    const dated = {...dataRequestAnswerLetterTemplate, draw: () => buildAnswerLetter(deps, tx.db, id, signedOn)}
    await archiveIssuedDocument(tx, deps, dated, id, {on: signedOn, reason: 'ลงเลขที่และวันที่หลังลงนาม', isSamePaper: true})
  },
  unkept: async () => [],
}
