// The example province: its record of processing, two requests, and a breach of last year and one of these days.

import {type Deps, type Tx, transact} from '#core'
import {clockOn} from '#lib'
import {saveProcessingActivity} from '#modules/privacy/activity/activity.actions.ts'
import type {OwnCode} from '#modules/privacy/activity/activity.tables.ts'
import {recordBreach, sendNotice, tellPersons} from '#modules/privacy/breach/breach.actions.ts'
import {answerRequest, askAboutOwnData, recordRequest} from '#modules/privacy/request/request.actions.ts'
import {addDays} from '#thai'
import {callerNamed} from '../acting.ts'
import {exampleYears} from '../duties/years.ts'

const purposes: Partial<Record<OwnCode, [purpose: string, recipients: string]>> = {
  personnel: ['จัดทำทะเบียนประวัติ แต่งตั้ง และจ่ายค่าตอบแทน', 'ส่วนราชการต้นสังกัด สำนักงาน ก.พ. และกรมบัญชีกลาง'],
  accounts: ['ยืนยันตัวผู้ใช้ และตรวจสอบย้อนหลังได้ว่าใครทำอะไร', 'ไม่เปิดเผย เว้นแต่พนักงานเจ้าหน้าที่เรียกตามกฎหมาย'],
  performance: ['ประเมินผลการปฏิบัติราชการและเลื่อนเงินเดือน', 'ผู้บังคับบัญชาและคณะกรรมการกลั่นกรอง'],
  discipline: ['พิจารณาเรื่องร้องเรียนและดำเนินการทางวินัย', 'คณะกรรมการสอบสวน อ.ก.พ. และ ป.ป.ช.'],
  centre: ['รับและติดตามเรื่องร้องทุกข์ของประชาชน', 'หน่วยงานที่รับเรื่องไปดำเนินการ เท่าที่ผู้ร้องยินยอม'],
}

const contact = 'เจ้าหน้าที่คุ้มครองข้อมูลส่วนบุคคล สำนักงานจังหวัดมุกดาหาร ศาลากลางจังหวัด โทร. 0 4200 0000'
const usual = {
  name: null,
  whom: null,
  held: null,
  purpose: '',
  basis: 'public-task',
  law: null,
  recipients: '',
  keeping: 'ตามตารางกำหนดอายุการเก็บเอกสารของสำนักงาน',
  safeguards: null,
  ended: null,
} as const

async function completeRecord(tx: Tx): Promise<void> {
  for (const [code, [purpose, recipients]] of Object.entries(purposes))
    await saveProcessingActivity(tx, code, {...usual, purpose, recipients}, 0)
  await saveProcessingActivity(
    tx,
    null,
    {
      ...usual,
      name: 'กล้องวงจรปิดของศาลากลางจังหวัด',
      whom: 'เจ้าหน้าที่และผู้มาติดต่อ',
      held: 'ภาพเคลื่อนไหว วันและเวลา',
      purpose: 'รักษาความปลอดภัยของอาคาร',
      recipients: 'พนักงานสอบสวน เมื่อมีหนังสือขอ',
      keeping: '30 วัน แล้วบันทึกทับ',
    },
    0,
  )
}

export async function demo(deps: Deps): Promise<void> {
  const dayOf = (ago: number) => addDays(deps.clock.today(), -ago)
  async function as<T>(account: string, ago: number, act: (tx: Tx) => Promise<T>): Promise<T> {
    const caller = await callerNamed(deps, account)
    return transact({...deps, clock: clockOn(dayOf(ago))}, caller, act)
  }
  await as('privacy-officer', 200, async (tx) => {
    await completeRecord(tx)
    const id = await recordBreach(tx, deps, {
      title: 'แฟลชไดรฟ์ที่มีรายชื่อผู้เข้าอบรมสูญหาย',
      knownOn: dayOf(202),
      knownTime: '14:30',
      kinds: ['confidentiality', 'availability'],
      risk: 'high',
      riskReason: null,
      nature: 'แฟลชไดรฟ์ที่ไม่ได้เข้ารหัสสูญหายระหว่างเดินทาง มีชื่อ เลขประจำตัวประชาชน และเลขบัญชีธนาคาร',
      persons: 42,
      contact,
      effects: 'อาจมีผู้นำข้อมูลไปแอบอ้างหรือหลอกลวง',
      measures: 'แจ้งความไว้เป็นหลักฐาน และห้ามเก็บข้อมูลส่วนบุคคลในสื่อที่ไม่เข้ารหัส',
      lateReason: null,
    })
    const notice = {notifiedOn: dayOf(201), notifiedTime: '10:00', letter: 'มห 0017.5/2140', lateReason: null}
    await sendNotice(tx, deps, id, notice, 1)
    const notification = {toldOn: dayOf(200), toldHow: 'หนังสือถึงแต่ละคน', remedy: 'ช่วยประสานธนาคารเพื่อเฝ้าระวังบัญชี'}
    await tellPersons(tx, deps, id, notification, 2)
  })
  await exampleYears(deps, 'privacy', 'privacy-officer')
  const requestId = await as('official', 9, (tx) => askAboutOwnData(tx, deps, 'see', null))
  await as('privacy-officer', 0, async (tx) => {
    await answerRequest(tx, deps, requestId, {
      state: 'granted',
      answer: null,
      answeredOn: dayOf(2),
      letter: null,
      files: [],
    })
    await recordRequest(tx, deps, {
      kind: 'see',
      from: 'public',
      applicant: 'นางบัวลา ริมโขง',
      contact: '12 หมู่ 3 ตำบลบางทรายใหญ่ อำเภอเมืองมุกดาหาร',
      identifiedBy: 'แสดงบัตรประจำตัวประชาชนต่อเจ้าหน้าที่',
      words: 'ขอสำเนาข้อมูลของตนที่ศูนย์ดำรงธรรมเก็บไว้',
      postNumber: null,
      receivedOn: dayOf(18),
      files: [],
    })
    await recordBreach(tx, deps, {
      title: 'ส่งบัญชีเงินเดือนทางอีเมลผิดผู้รับ',
      knownOn: dayOf(1),
      knownTime: '16:10',
      kinds: ['confidentiality'],
      risk: 'some',
      riskReason: null,
      nature: 'ส่งแฟ้มที่มีชื่อ ตำแหน่ง และเงินเดือน ไปยังหน่วยงานอื่นหนึ่งแห่ง',
      persons: 18,
      contact,
      effects: null,
      measures: null,
      lateReason: null,
    })
  })
}
