import {translator} from '#core'
import type {DocumentTemplate} from '#services/documents'
import {formatDay} from '#thai'
import {documentOf, documentView} from '../paper.ts'
import {requestById} from './request.store.ts'
import {copyUntil, requestPath} from './request.ts'

/** The letter with the answer. */
export const answerTemplate: DocumentTemplate = {
  name: 'data-request-answer',
  view: documentView,
  async draw(deps, db, id) {
    const row = await requestById(db, id)
    if (!row?.answeredOn || row.destroyedOn) return null
    const kindName = translator('th')(`dataRequest.kind.${row.kind}`)
    const until = copyUntil(row)
    const where = row.channel === 'page' ? 'ที่หน้าคำขอของท่านในระบบ' : 'ที่กลุ่มงานบริหารทรัพยากรบุคคล สำนักงานจังหวัด'
    const outcome = row.state === 'granted' ? 'ได้ดำเนินการตามคำขอของท่าน' : 'ไม่อาจดำเนินการตามคำขอได้ ด้วยเหตุผลดังนี้'
    const texts = [
      `ตามที่ท่านได้${kindName} ซึ่งจังหวัดได้รับคำขอเมื่อวันที่ ${formatDay(row.receivedOn, 'th', 'long')} นั้น`,
      `จังหวัดพิจารณาแล้ว ${outcome}`,
      row.answer,
      until && `ท่านรับสำเนาข้อมูลได้${where} ภายในวันที่ ${formatDay(until, 'th', 'long')}`,
      'จึงเรียนมาเพื่อทราบ',
    ]
    return documentOf(deps, db, row.unitId, {
      title: `แจ้งผลการพิจารณาคำ${kindName}`,
      on: row.answeredOn,
      to: row.applicant,
      letter: row.letter,
      back: requestPath(id),
      blocks: texts.flatMap((text) => (text ? {text} : [])),
    })
  },
  unkept: async () => [],
}
