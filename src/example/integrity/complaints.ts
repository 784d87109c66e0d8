// Dockets of the example in which nobody is charged.
import {agreed, entered, grieved, receiptSent, type Story, signed, step, takenUp} from './deeds.ts'

/** It lies with the head of the office. */
const againstTheHeadOfHr: Story = [
  [
    2,
    entered(
      'ศิริพร ศรีลาไพร',
      {
        title: 'เอื้อประโยชน์ในการสอบคัดเลือกพนักงานราชการ',
        category: 'duty',
        what: 'ผู้สมัครรายหนึ่งซึ่งคุ้นเคยกับหัวหน้ากลุ่มงานได้รับอนุญาตให้ยื่นเอกสารหลังปิดรับสมัคร และสอบได้ลำดับที่ 1',
        evidence: 'ภาพถ่ายสมุดลงรับใบสมัคร',
        name: 'นางสาวปวีณา ใจมั่น',
        wantsSecrecy: 'yes',
      },
      'head-of-office',
    ),
  ],
]

const atTheGovernor: Story = [
  [
    4,
    entered('ภาณุพงศ์ ผิวคำภักดี', {
      channel: 'telephone',
      title: 'เรียกค่าตอบแทนในการแจกพันธุ์ปลา',
      category: 'corruption',
      what: 'เก็บเงินเกษตรกรรายละ 200 บาท ก่อนแจกพันธุ์ปลาของโครงการซึ่งต้องแจกโดยไม่คิดมูลค่า',
      witnesses: 'สมาชิกกลุ่มผู้เลี้ยงปลา 6 ราย',
      name: 'นายบุญถิน ริมห้วย',
    }),
  ],
  [
    1,
    step('screened', {
      end: 'ours',
      marks: ['signed', 'identified', 'enough'],
      words: 'ผู้ร้องได้มาลงลายมือชื่อในบันทึกคำร้องแล้ว โดยระบุตัวผู้ถูกกล่าวหา วัน และจำนวนเงินชัดเจน และมีพยานที่สอบถามได้',
    }),
    agreed,
  ],
]

const overdue: Story = [
  [
    66,
    entered('นพดล สุขสาสาร', {
      title: 'ไม่ไปควบคุมงานก่อสร้างเขื่อนป้องกันตลิ่ง',
      category: 'duty',
      what: 'ลงชื่อในรายงานควบคุมงานทุกวัน แต่ไม่เคยไปสถานที่ก่อสร้างตลอดเดือนที่เทคอนกรีต',
      name: 'นายสมควร ท่าทราย',
    }),
    receiptSent,
  ],
  [63, takenUp('คำร้องระบุโครงการและช่วงเวลา ตรวจสอบกับรายงานควบคุมงานได้')],
  [59, signed('fact-finding-ordered', {chair: 'ผกามาศ แสนมาชาติ', words: 'ผู้ควบคุมงานไปปฏิบัติหน้าที่ตามที่รายงานหรือไม่'})],
]

const ofAnotherCommander: Story = [
  [
    45,
    entered('ศุภชัย เมืองโคชัย', {
      channel: 'damrongtham',
      letter: 'ศดธ 412/2569',
      handedBy: 'นางสาวกาญจนา รับเรื่อง',
      title: 'ประวิงการออกใบอนุญาตประกอบกิจการโรงงาน',
      category: 'duty',
      what: 'ยื่นคำขอพร้อมเอกสารครบถ้วนมาแล้วเจ็ดเดือน ยังไม่ได้รับแจ้งผล ขณะที่รายที่ยื่นภายหลังได้รับอนุญาตแล้ว',
      name: 'นายเจริญ โรงสีทอง',
    }),
  ],
  [
    43,
    signed('screened', {
      end: 'other-commander',
      marks: ['signed', 'identified', 'enough'],
      words: 'ผู้ถูกร้องเรียนดำรงตำแหน่งประเภทอำนวยการ ไม่อยู่ในอำนาจของผู้ว่าราชการจังหวัด',
    }),
  ],
  [
    38,
    signed('sent-on', {to: 'ปลัดกระทรวงอุตสาหกรรม', matter: 'พิจารณาคำขอใบอนุญาตโรงงานล่าช้าเกินสมควร'}),
    step('told', {what: 'result', words: 'จังหวัดได้ส่งเรื่องให้ผู้บังคับบัญชาผู้มีอำนาจพิจารณาแล้ว'}),
  ],
]

const withoutGrounds: Story = [
  [
    36,
    entered('นงลักษณ์ ภูเกษโคตร', {
      channel: 'in-person',
      title: 'นำวัคซีนของทางราชการไปขาย',
      category: 'corruption',
      what: 'เก็บเงินค่าฉีดวัคซีนโรคปากและเท้าเปื่อยตัวละ 50 บาท ทั้งที่เป็นวัคซีนของทางราชการ',
      name: 'นายคำมี เลี้ยงโค',
    }),
    receiptSent,
  ],
  [32, takenUp('คำร้องระบุวันและหมู่บ้าน ตรวจสอบกับบัญชีวัคซีนได้')],
  [
    9,
    signed('grounds-decided', {
      grounds: 'none',
      words: 'บัญชีวัคซีนครบถ้วน ผู้ที่เก็บเงินเป็นผู้ให้บริการเอกชน และในวันดังกล่าวผู้ถูกกล่าวหาไปราชการต่างจังหวัด',
    }),
  ],
]

const grievance: Story = [
  [
    8,
    grieved(12, {
      aggrieved: 'ภัทรวดี กล้าคง',
      cause: 'below',
      superior: 'ประมงจังหวัดมุกดาหาร',
      title: 'ไม่ได้รับมอบหมายงานตามตำแหน่ง',
      what: 'ถูกสั่งให้พ้นจากงานส่งเสริมการเพาะเลี้ยงโดยไม่แจ้งเหตุผล และไม่ได้รับมอบหมายงานอื่น ขอให้มอบหมายงานตามมาตรฐานกำหนดตำแหน่ง',
    }),
  ],
]

export const complaints = [againstTheHeadOfHr, atTheGovernor, overdue, ofAnotherCommander, withoutGrounds, grievance]
