// Minor cases of the example, without a committee.
import {byHand, chargedWith, entered, receiptSent, type Story, signed, step, takenUp} from './deeds.ts'

const cut: Story = [
  [
    88,
    entered('ฉัตรชัย นิลเกษสาร', {
      title: 'นำรถยนต์ของทางราชการไปใช้ส่วนตัว',
      category: 'conduct',
      what: 'พบรถกระบะของสำนักงานจอดที่ตลาดนัดในวันหยุดสองครั้ง และใช้บรรทุกของใช้ส่วนตัว',
      evidence: 'ภาพถ่ายรถและป้ายทะเบียน',
      name: 'นางบัวลอย ตลาดเช้า',
    }),
    receiptSent,
  ],
  [86, takenUp('คำร้องมีภาพถ่าย และระบุวันเวลาที่ตรวจสอบกับสมุดใช้รถได้')],
  [
    67,
    signed('grounds-decided', {grounds: 'minor', words: 'สมุดใช้รถไม่มีการขออนุญาตในวันดังกล่าว และเลขไมล์เพิ่มขึ้น 84 กิโลเมตร'}),
  ],
  [
    64,
    step('charged', {
      act: 'นำรถยนต์ส่วนกลางออกไปใช้ในกิจส่วนตัวสองครั้งโดยไม่ได้รับอนุญาต',
      whenWhere: 'วันหยุดราชการสองวัน ในเขตอำเภอเมืองมุกดาหาร',
      section: 'มาตรา 82 (2)',
      words: 'ภาพถ่าย สมุดใช้รถ และเลขไมล์ของรถ',
      answerDays: '15',
    }),
    step('charge-served', byHand),
  ],
  [53, step('heard', {answer: 'admits', words: 'ใช้รถขนของย้ายบ้านจริง และได้ชดใช้ค่าน้ำมันแล้ว'})],
  [
    39,
    signed('penalty-ordered', {
      penalty: 'ตัดเงินเดือน',
      section: '82 (2)',
      cutPercent: '2',
      cutMonths: '2',
      words: 'นำรถยนต์ส่วนกลางไปใช้ในกิจส่วนตัวสองครั้งโดยไม่ได้รับอนุญาต เป็นการไม่ปฏิบัติตามระเบียบของทางราชการ',
    }),
    step('penalty-served', byHand),
    step('payer-told', {to: 'คลังจังหวัดมุกดาหาร'}),
  ],
  [30, signed('reported-up', {to: 'ministry-subcommittee'})],
]

/** Against the holder of the account `official`, whose days for an answer are running. */
const charged: Story = [
  [
    25,
    entered('อัญชลี สิงห์ราชสาย', {
      title: 'ใช้วาจาไม่สุภาพกับผู้มาติดต่อราชการ',
      category: 'conduct',
      what: 'ตวาดและไม่รับคำร้องของผู้สูงอายุที่กรอกแบบฟอร์มไม่ครบ ต่อหน้าผู้มาติดต่อรายอื่น',
      name: 'นายประสิทธิ์ บ้านโคก',
    }),
    receiptSent,
  ],
  [23, takenUp('คำร้องระบุวันเวลาและช่องบริการชัดเจน')],
  [7, signed('grounds-decided', {grounds: 'minor', words: 'ภาพจากกล้องวงจรปิดและบัตรคิวสอดคล้องกับคำร้อง'})],
  [
    3,
    chargedWith(28, {
      act: 'ใช้วาจาไม่สุภาพและไม่ให้ความสะดวกแก่ประชาชนผู้มาติดต่อราชการ',
      whenWhere: 'เวลาประมาณ 09.30 น. ที่ช่องบริการชั้น 1 ศาลากลางจังหวัด',
      section: 'มาตรา 82 (8)',
      words: 'ภาพจากกล้องวงจรปิด และถ้อยคำของผู้อยู่ในเหตุการณ์',
      answerDays: '15',
    }),
    step('charge-served', byHand),
  ],
]

export const minorCases = [cut, charged]
