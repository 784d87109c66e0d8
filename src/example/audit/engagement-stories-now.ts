// Engagements of this year's plan that have begun.

import {addDays, type Day, fiscalYearOf} from '#thai'
import {agencies} from './audited-agencies.ts'
import * as f from './engagement-findings.ts'
import type {Story} from './engagement-story.ts'
import {planInForceOn} from './planning.ts'
import {audits, things} from './things.ts'

/** Fieldwork that began before the plan was approved was ordered outside it, and may run on from last year. */
export function presentStories(today: Day): Story[] {
  const year = fiscalYearOf(today)
  return plannedStories(year).map((story) => {
    const {planned, ...rest} = story
    const item = audits.find(({thing}) => thing === planned)
    if (!item || addDays(today, story.begins) >= planInForceOn(year)) return story
    const title = `ตรวจสอบ${things[item.thing]?.name}`
    const order = {reason: 'ผู้ว่าราชการจังหวัดสั่งให้ตรวจสอบเพิ่มเติม', letter: `มห 0017/${3810 + item.thing}`}
    return {...rest, ordered: {...order, title, kind: item.kind, days: item.personDays}}
  })
}

const plannedStories = (year: number): Story[] => [
  {
    year,
    begins: -72,
    of: 'today',
    until: 'final-report',
    agency: agencies.works,
    kit: 'contract',
    planned: 0,
    slots: [
      {who: 'auditor', from: 0, to: 29, days: 20},
      {who: 'chief', from: 0, to: 20, days: 12},
      {who: 'second', from: 0, to: 50, days: 28},
    ],
    conclusion: 'การจัดจ้างเป็นไปตามระเบียบ พบการไม่หักค่าปรับหนึ่งงวด',
    rating: 'พอใช้',
    order: 'ให้เรียกค่าปรับจากผู้รับจ้าง',
    findings: [
      {
        ...f.lateDelivery,
        found: 'งวดงานที่ 2 ส่งมอบล่าช้า 7 วัน แต่เบิกจ่ายโดยไม่ได้หักค่าปรับ',
        effect: 'ทางราชการไม่ได้รับค่าปรับ 92,000 บาท',
        damage: 92_000,
        toReturn: 92_000,
        dueIn: 90,
        revised: {
          reason: 'ตรวจทานใบตรวจรับพัสดุแล้ว งวดที่ส่งมอบล่าช้าคืองวดที่ 3',
          found: 'งวดงานที่ 3 ส่งมอบล่าช้า 7 วัน แต่เบิกจ่ายโดยไม่ได้หักค่าปรับ',
        },
        answer: {
          stance: 'in-part',
          reasons: 'ล่าช้าจริง แต่ 2 วันเกิดจากน้ำท่วมพื้นที่ก่อสร้าง จึงเห็นว่าควรปรับเพียง 5 วัน',
          action: 'แจ้งผู้รับจ้างชำระค่าปรับ',
          file: 'บันทึกของผู้ควบคุมงาน.txt',
          reply: 'ไม่ปรากฏว่าผู้รับจ้างขอขยายเวลาหรือได้รับอนุมัติให้ลดค่าปรับ จึงคงจำนวนค่าปรับ 7 วัน',
        },
      },
      {...f.siteDiary, dueIn: 60, revised: {reason: 'หน่วยรับตรวจนำบันทึกการควบคุมงานฉบับจริงมาแสดงครบถ้วนแล้ว'}},
    ],
  },
  {
    year,
    begins: -10,
    of: 'today',
    until: 'fieldwork',
    agency: agencies.health,
    kit: 'medicine',
    planned: 1,
    slots: [
      {who: 'auditor', from: 0, to: 34, days: 22},
      {who: 'chief', from: 6, to: 17, days: 8},
      {who: 'second', from: 0, to: 37, days: 25},
    ],
    findings: [
      {
        ...f.splitPurchase,
        title: 'จัดซื้อวัสดุวิทยาศาสตร์โดยปรากฏเอกสารเปรียบเทียบราคาที่ผู้ขายไม่ได้ออก',
        severity: 0,
        found: 'ผู้ขายสองรายยืนยันเป็นหนังสือว่าไม่ได้ออกใบเสนอราคาที่แนบในแฟ้มจัดซื้อ',
        cause: 'อยู่ระหว่างตรวจสอบ',
        effect: 'อาจเข้าข่ายการกระทำทุจริต',
        advice: 'ให้สอบข้อเท็จจริงโดยเร็ว',
        dueIn: 60,
      },
    ],
    requests: [
      {what: 'ทะเบียนใบสั่งซื้อยาทั้งปีงบประมาณ', on: -10, dueOn: -3, deliveredOn: -1},
      {what: 'แผนความต้องการใช้ยาและเวชภัณฑ์', on: 0, dueOn: 7, deliveredOn: null},
    ],
  },
  {
    year,
    begins: 5,
    of: 'today',
    until: 'programme-approved',
    agency: agencies.office,
    kit: 'disbursement',
    planned: 2,
    slots: [
      {who: 'auditor', from: 151, to: 190, days: 22, inYear: true},
      {who: 'chief', from: 151, to: 176, days: 15, inYear: true},
    ],
    findings: [],
  },
]
