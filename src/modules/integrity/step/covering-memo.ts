// The memorandum under which an order goes up: facts, law, opinion and request, all taken from the order itself.
import {type DocumentBlock, type DocumentBody, heading, text} from '#services/approvals'
import type {StepDocument} from './step.ts'

const byVirtueOf = (block: DocumentBlock) =>
  block.kind === 'text' ? /^อาศัยอำนาจ(.*?)( ผู้ว่าราชการจังหวัด| จึง|$)/s.exec(block.text)?.[1] : undefined

/** An order tells its facts first, and then by virtue of which law it is given. */
export function coveringMemo(order: Omit<StepDocument, 'form'>): DocumentBody {
  const {title, opening, blocks, closing, forSigner} = order
  const whole = [text(opening), ...blocks, text(closing)]
  const at = whole.findIndex(byVirtueOf)
  const law = whole.map(byVirtueOf).find(Boolean)
  return {
    opening: `ขอเสนอคำสั่ง เรื่อง ${title} เพื่อโปรดพิจารณา ดังนี้`,
    blocks: [
      heading('1. ข้อเท็จจริง'),
      ...whole.slice(0, Math.max(at, 1)),
      heading('2. ข้อกฎหมาย'),
      text(law ? `การออกคำสั่งนี้อาศัยอำนาจ${law}` : 'ตามที่ระบุในคำสั่งที่แนบ'),
      heading('3. ข้อพิจารณา'),
      text(forSigner ?? `จากข้อเท็จจริงและข้อกฎหมายข้างต้น เห็นควรมีคำสั่ง เรื่อง ${title}`),
      heading('4. ข้อเสนอ'),
    ],
    closing: 'จึงเรียนมาเพื่อโปรดพิจารณา หากเห็นชอบโปรดลงนามในคำสั่งที่แนบมาพร้อมนี้',
    attached: [heading('คำสั่งที่เสนอให้ลงนาม'), ...whole],
  }
}
