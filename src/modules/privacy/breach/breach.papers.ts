import {translator} from '#core'
import type {DocumentTemplate} from '#services/documents'
import type {Block} from '#services/live-pages'
import {formatInstant} from '#thai'
import {documentOf, documentView} from '../paper.ts'
import {breachById} from './breach.store.ts'
import {type BreachTable, breachPath} from './breach.ts'

const follows = 'อยู่ระหว่างตรวจสอบ และจะแจ้งเพิ่มเติมโดยเร็ว'

const opening = ({title, knownAt}: BreachTable): Block => ({
  text: `ด้วยจังหวัดได้ทราบเหตุการละเมิดข้อมูลส่วนบุคคล เรื่อง ${title} เมื่อวันที่ ${formatInstant(knownAt, 'th')} จึงขอแจ้งรายละเอียด ดังนี้`,
})

const supplementing = ({title}: BreachTable, notifiedAt: string): Block => ({
  text: `ตามที่จังหวัดได้แจ้งเหตุการละเมิดข้อมูลส่วนบุคคล เรื่อง ${title} เมื่อวันที่ ${formatInstant(notifiedAt, 'th')} นั้น บัดนี้ขอแจ้งข้อมูลเพิ่มเติม โดยมีรายละเอียดทั้งหมดดังนี้`,
})

const numbered = (parts: Record<string, string | null>): Block[] =>
  Object.entries(parts).map(([name, text], at) => ({
    heading: `${at + 1}. ${translator('th')(`dataBreach.field.${name}`)}`,
    text: text ?? follows,
  }))

function natureOf({kinds, nature, persons}: BreachTable): string {
  const named = (JSON.parse(kinds) as string[]).map((kind) => translator('th')(`dataBreach.kinds.${kind}`))
  const many = persons === null ? follows : `ประมาณ ${persons.toLocaleString('en')} คน`
  return `${nature ?? follows}\nประเภทของการละเมิด: ${named.join(' ')}\nเจ้าของข้อมูลที่เกี่ยวข้อง: ${many}`
}

/** @param sentBefore when the first notice went, if this one supplements it */
export const noticeAfter = (sentBefore: string | null): DocumentTemplate => ({
  name: 'breach-notice',
  view: documentView,
  async draw(deps, db, id) {
    const row = await breachById(db, id)
    if (!row) return null
    const {contact, effects, measures, lateReason} = row
    return documentOf(deps, db, row.unitId, {
      title: `แจ้งเหตุการละเมิดข้อมูลส่วนบุคคล${sentBefore ? ' (เพิ่มเติม)' : ''}`,
      on: row.lastSentOn ?? deps.clock.today(),
      to: 'เลขาธิการคณะกรรมการคุ้มครองข้อมูลส่วนบุคคล',
      letter: row.letter,
      back: breachPath(id),
      blocks: [
        sentBefore ? supplementing(row, sentBefore) : opening(row),
        ...numbered({nature: natureOf(row), contact, effects, measures, ...(lateReason && {lateReason})}),
        {text: 'จึงเรียนมาเพื่อโปรดทราบ'},
      ],
    })
  },
  unkept: async () => [],
})

export const noticeTemplate = noticeAfter(null)

export const tellingTemplate: DocumentTemplate = {
  name: 'breach-telling',
  view: documentView,
  async draw(deps, db, id) {
    const row = await breachById(db, id)
    if (!row?.toldOn) return null
    const {nature, effects, measures, remedy, contact} = row
    return documentOf(deps, db, row.unitId, {
      title: 'แจ้งเหตุการละเมิดข้อมูลส่วนบุคคลและแนวทางการเยียวยา',
      on: row.toldOn,
      to: 'เจ้าของข้อมูลส่วนบุคคล',
      back: breachPath(id),
      blocks: [opening(row), ...numbered({nature, effects, measures, remedy, contact}), {text: 'จึงเรียนมาเพื่อทราบ'}],
    })
  },
  unkept: async () => [],
}
