import {type Block, bindBook, copyOf} from '#lib/pdf'
import type {Upload} from '#web'

const pages: Block[][] = [
  [
    {style: 'heading', text: 'ร่างกรอบการประเมินผลการปฏิบัติราชการ รอบที่ 1'},
    {style: 'label', text: '1. องค์ประกอบการประเมิน'},
    {style: 'text', text: 'ประเมินจากผลสัมฤทธิ์ของงานและพฤติกรรมการปฏิบัติราชการ ตามน้ำหนักที่จังหวัดประกาศ'},
    {style: 'label', text: '2. การกำหนดตัวชี้วัด'},
    {style: 'text', text: 'ผู้ประเมินและผู้รับการประเมินตกลงตัวชี้วัดและค่าเป้าหมายร่วมกันเมื่อเริ่มรอบการประเมิน'},
  ],
  [
    {style: 'heading', text: 'ขั้นตอนหลังสิ้นรอบการประเมิน'},
    {style: 'text', text: '1. ส่วนราชการส่งผลการประเมินให้สำนักงานจังหวัด'},
    {style: 'text', text: '2. คณะกรรมการกลั่นกรองให้ความเห็นต่อผู้ว่าราชการจังหวัด'},
    {style: 'text', text: '3. ผู้ประเมินแจ้งผลให้ผู้รับการประเมินทราบเป็นรายบุคคล'},
  ],
]

/** An enclosure of the coming meeting, so that its pack has something to show. */
export async function frameworkPaper(): Promise<Upload> {
  const sections = pages.map((blocks, at) => ({id: String(at), content: {blocks}}))
  const book = {title: 'ร่างกรอบการประเมิน', pageWord: '', sections, attachments: []}
  const pieces = await copyOf(await bindBook(book, []), {})
  return {field: 'files', name: 'ร่างกรอบการประเมิน.pdf', bytes: Buffer.concat(pieces)}
}
