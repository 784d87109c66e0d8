// Engagements outside the plan: at the treasury, where the demo accounts include staff, a consulting job, and a
// complaint.
import type {DemoFinding, Story} from './engagement-story.ts'

// The findings of engagements outside the plan.

type EngagementFindingsOrderedPayload = Omit<DemoFinding, 'answer' | 'steps' | 'dueIn'>

const lateRemittance: EngagementFindingsOrderedPayload = {
  paper: 1,
  title: 'นำเงินรายได้แผ่นดินส่งคลังเกินกำหนด',
  severity: 1,
  criteria: 'ระเบียบการเบิกเงินจากคลังฯ พ.ศ. 2562 ว่าด้วยการนำเงินส่งคลัง',
  found: 'รายการรับเงิน 7 รายการ จาก 25 รายการที่สุ่ม นำส่งเกินกำหนด 3 ถึง 11 วัน',
  cause: 'ผู้รับผิดชอบมีคนเดียว ไม่มีผู้ปฏิบัติงานแทน',
  effect: 'เสี่ยงต่อเงินสูญหาย และรายงานการเงินไม่เป็นปัจจุบัน',
  advice: 'ให้แต่งตั้งผู้ปฏิบัติงานแทน และตรวจยอดค้างนำส่งทุกวันทำการ',
  owner: 'หัวหน้ากลุ่มงานระบบบริหารการคลัง',
}

const unsignedReports: EngagementFindingsOrderedPayload = {
  paper: 0,
  title: 'กรรมการเก็บรักษาเงินลงนามรายงานไม่ครบ',
  severity: 2,
  criteria: 'ระเบียบการเบิกเงินจากคลังฯ พ.ศ. 2562 ว่าด้วยกรรมการเก็บรักษาเงิน',
  found: 'รายงานเงินคงเหลือประจำวัน 4 วัน จาก 15 วันที่สุ่ม ขาดลายมือชื่อกรรมการหนึ่งคน',
  cause: 'กรรมการไปราชการและไม่มีคำสั่งแต่งตั้งผู้แทน',
  effect: 'การควบคุมระหว่างกันไม่ครบถ้วน',
  advice: 'ให้ออกคำสั่งแต่งตั้งกรรมการสำรอง',
  owner: 'หัวหน้าฝ่ายบริหารทั่วไป',
}

const keyHolders: EngagementFindingsOrderedPayload = {
  paper: 0,
  title: 'ไม่ได้ส่งมอบกุญแจตู้นิรภัยเมื่อเปลี่ยนกรรมการ',
  severity: 2,
  criteria: 'ระเบียบการเบิกเงินจากคลังฯ พ.ศ. 2562 ว่าด้วยการส่งมอบกุญแจ',
  found: 'เปลี่ยนกรรมการเก็บรักษาเงินสองครั้ง ไม่มีบันทึกการส่งมอบกุญแจ',
  cause: 'ไม่มีแบบบันทึกและผู้ติดตาม',
  effect: 'ไม่ทราบผู้รับผิดชอบหากเกิดความเสียหาย',
  advice: 'ให้จัดทำบันทึกส่งมอบทุกครั้งและเก็บไว้กับคำสั่ง',
  owner: 'หัวหน้าฝ่ายบริหารทั่วไป',
}

const narrowTerms: EngagementFindingsOrderedPayload = {
  paper: 0,
  title: 'กำหนดผลงานของผู้เสนอราคาสูงกว่าความจำเป็น',
  severity: 1,
  criteria: 'พระราชบัญญัติการจัดซื้อจัดจ้างและการบริหารพัสดุภาครัฐ พ.ศ. 2560 มาตรา 8 และมาตรา 9',
  found: 'ขอบเขตของงานกำหนดผลงานจัดงานริมน้ำไม่น้อยกว่า 2 ล้านบาท มีผู้ยื่นข้อเสนอรายเดียวสามปีติดต่อกัน',
  cause: 'ใช้ขอบเขตของงานเดิมโดยไม่ทบทวน',
  effect: 'ไม่เกิดการแข่งขัน',
  advice: 'ให้ทบทวนคุณสมบัติให้เท่าที่จำเป็น และรับฟังความเห็นจากผู้ประกอบการ',
  owner: 'ผู้อำนวยการกลุ่มส่งเสริมศาสนา ศิลปะและวัฒนธรรม',
}

const treasury = 'สำนักงานคลังจังหวัดมุกดาหาร'
const ordered = 'ผู้ว่าราชการจังหวัดสั่งให้ตรวจ'

/** @param year the fiscal year of today */
export const orderedStories = (year: number): Story[] => [
  {
    year: year - 1,
    begins: 190,
    of: 'year',
    until: 'follow-up',
    agency: treasury,
    kit: 'cash',
    ordered: {
      title: 'ตรวจสอบการเก็บรักษาเงินและการนำเงินส่งคลัง',
      kind: 'financial',
      reason: `${ordered}เนื่องจากมีการเปลี่ยนกรรมการเก็บรักษาเงิน`,
      letter: 'มห 0017/1187',
      days: 20,
    },
    conclusion: 'เงินมีอยู่จริงครบถ้วน การนำส่งและการลงนามต้องปรับปรุง',
    rating: 'พอใช้',
    order: 'ให้แต่งตั้งผู้ปฏิบัติงานแทนและกรรมการสำรอง',
    findings: [
      {
        ...lateRemittance,
        dueIn: 110,
        answer: {stance: 'agree', action: 'แต่งตั้งผู้ปฏิบัติงานแทนและตรวจยอดทุกวัน'},
        steps: [{on: 90, does: 'progress', words: 'ออกคำสั่งแต่งตั้งผู้ปฏิบัติงานแทนแล้ว', percent: 60}],
      },
      {
        ...unsignedReports,
        dueIn: 280,
        answer: {stance: 'agree', action: 'ออกคำสั่งแต่งตั้งกรรมการสำรอง'},
        steps: [
          {on: 80, does: 'progress', words: 'ร่างคำสั่งแล้ว', percent: 40},
          {on: 150, does: 'seen', words: 'ตรวจรายงานเดือนล่าสุด ยังขาดลายมือชื่อหนึ่งวัน'},
        ],
      },
      {
        ...keyHolders,
        dueIn: 70,
        answer: {stance: 'agree', action: 'จัดทำแบบบันทึกส่งมอบกุญแจ'},
        steps: [
          {on: 75, does: 'progress', words: 'จัดทำแบบและบันทึกการส่งมอบครบแล้ว', percent: 100},
          {on: 90, does: 'verified', words: 'ตรวจบันทึกการส่งมอบสองครั้งล่าสุด ครบถ้วน'},
          {on: 92, does: 'close', words: 'แก้ไขครบถ้วน'},
        ],
      },
    ],
  },
  {
    year: year - 1,
    begins: 120,
    of: 'year',
    until: 'closed',
    agency: 'สำนักงานพัฒนาชุมชนจังหวัดมุกดาหาร',
    kit: 'fund',
    ordered: {
      title: 'ให้คำปรึกษาการควบคุมลูกหนี้กองทุนพัฒนาบทบาทสตรี',
      kind: 'consulting',
      reason: 'พัฒนาการจังหวัดขอรับคำปรึกษา และผู้ว่าราชการจังหวัดเห็นชอบ',
      letter: 'มห 0019/214',
      days: 10,
    },
    closesOn: 100,
    conclusion:
      'แนะนำให้จัดทำทะเบียนลูกหนี้แยกตามอายุหนี้ แจ้งเตือนก่อนครบกำหนด 15 วัน แบ่งแยกผู้อนุมัติกับผู้ติดตามหนี้ และรายงานคณะอนุกรรมการทุกไตรมาส',
    findings: [],
  },
  {
    year,
    begins: -50,
    of: 'today',
    until: 'response',
    agency: treasury,
    slots: [
      {who: 'chief', from: 0, to: 22, days: 12},
      {who: 'auditor', from: 12, to: 22, days: 6},
    ],
    kit: 'cash',
    ordered: {
      title: 'ตรวจสอบการรับเงินผ่านระบบอิเล็กทรอนิกส์',
      kind: 'compliance',
      reason: `${ordered}ตามข้อสังเกตของกรมบัญชีกลาง`,
      letter: 'มห 0017/4021',
      days: 18,
    },
    requests: [
      {what: 'คำสั่งแต่งตั้งผู้มีสิทธิใช้งานระบบรับชำระเงิน', on: -10, dueOn: 0, deliveredOn: -1},
      {what: 'รายงานการรับชำระเงินผ่าน QR Code และ EDC รายเดือน', on: 6, dueOn: 12, deliveredOn: 15},
      {what: 'หลักฐานการกระทบยอดเงินฝากธนาคารเดือนล่าสุด', on: 42, dueOn: 55, deliveredOn: null},
    ],
    findings: [
      {
        ...lateRemittance,
        title: 'ไม่ได้กระทบยอดการรับชำระเงินผ่าน QR Code ทุกวัน',
        criteria: 'หลักเกณฑ์ของกระทรวงการคลังว่าด้วยการรับเงินของส่วนราชการผ่านระบบอิเล็กทรอนิกส์',
        found: 'ไม่มีหลักฐานการกระทบยอด 9 วัน จาก 40 วันที่ตรวจ',
        effect: 'อาจไม่พบรายการขาดหรือเกินภายในวัน',
        advice: 'ให้กระทบยอดทุกสิ้นวันและให้หัวหน้าสอบทาน',
        dueIn: 60,
      },
      {
        ...unsignedReports,
        title: 'สิทธิผู้ใช้งานระบบรับชำระเงินไม่เป็นปัจจุบัน',
        criteria: 'หลักเกณฑ์ของกระทรวงการคลังว่าด้วยการรับเงินของส่วนราชการผ่านระบบอิเล็กทรอนิกส์',
        found: 'ผู้ใช้งานสองรายย้ายไปแล้วแต่ยังมีสิทธิ',
        cause: 'ไม่มีการทบทวนสิทธิ',
        effect: 'เสี่ยงต่อการใช้สิทธิโดยมิชอบ',
        advice: 'ให้ยกเลิกสิทธิและทบทวนทุกไตรมาส',
        dueIn: 45,
        answer: {stance: 'agree', action: 'ยกเลิกสิทธิทั้งสองรายและทบทวนทุกไตรมาส', waits: true},
      },
      {
        ...keyHolders,
        title: 'ใบเสร็จรับเงินอิเล็กทรอนิกส์ที่ยกเลิกไม่มีเหตุผลประกอบ',
        criteria: 'หลักเกณฑ์ของกระทรวงการคลังว่าด้วยการรับเงินของส่วนราชการผ่านระบบอิเล็กทรอนิกส์',
        severity: 3,
        found: 'ใบเสร็จรับเงินที่ยกเลิก 11 ฉบับไม่ได้บันทึกเหตุผล',
        cause: 'ระบบไม่บังคับให้ระบุเหตุผล',
        effect: 'ตรวจสอบย้อนหลังไม่ได้',
        advice: 'ให้บันทึกเหตุผลและให้หัวหน้าอนุมัติการยกเลิก',
        dueIn: 45,
        answer: {stance: 'agree', action: 'กำหนดให้หัวหน้ากลุ่มงานอนุมัติการยกเลิกทุกฉบับ'},
      },
    ],
  },
  {
    year,
    begins: -33,
    of: 'today',
    until: 'draft-report',
    agency: 'สำนักงานวัฒนธรรมจังหวัดมุกดาหาร',
    slots: [
      {who: 'chief', from: 8, to: 24, days: 7},
      {who: 'auditor', from: 8, to: 20, days: 8},
    ],
    kit: 'event',
    ordered: {
      title: 'ตรวจสอบการจ้างเหมาจัดงานประเพณีไหลเรือไฟ',
      kind: 'special',
      reason: `${ordered}ตามเรื่องร้องเรียนของศูนย์ดำรงธรรมจังหวัด`,
      letter: 'มห 0017/4188',
      days: 15,
    },
    findings: [{...narrowTerms, dueIn: 75}],
  },
  {
    year,
    begins: 8,
    of: 'today',
    until: 'notified',
    agency: 'ที่ทำการปกครองอำเภอดอนตาล',
    slots: [{who: 'second', from: 29, to: 39, days: 7}],
    kit: 'assets',
    ordered: {
      title: 'ตรวจสอบการตรวจนับพัสดุประจำปี อำเภอดอนตาล',
      kind: 'compliance',
      reason: `${ordered}เนื่องจากไม่รายงานพัสดุประจำปีติดต่อกันสองปี`,
      letter: 'มห 0017/4302',
      days: 8,
    },
    findings: [],
  },
  {
    year,
    begins: 22,
    of: 'today',
    until: 'planned',
    agency: 'สำนักงานเกษตรและสหกรณ์จังหวัดมุกดาหาร',
    slots: [{who: 'second', from: 30, to: 39, days: 7}],
    kit: 'vehicles',
    ordered: {
      title: 'ตรวจสอบการใช้รถราชการและน้ำมันเชื้อเพลิง',
      kind: 'management',
      reason: `${ordered}เนื่องจากค่าน้ำมันเชื้อเพลิงสูงขึ้นมาก`,
      letter: 'มห 0017/4377',
      days: 8,
    },
    findings: [],
  },
]
