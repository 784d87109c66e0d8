// Scenarios for matters of the Damrongtham centre, from receipt to closing.
import assert from 'node:assert/strict'
import type {StoryRandom} from '../dice.ts'
import {type CentreMatterStatus, type MatterStatusHistory, petitionDutyBuilders} from '../model/centre.ts'
import {addDays, formatDateForInput, formatPrintedDay} from '../model/days.ts'
import type {Complaint} from '../model/records.ts'
import {type Fields, type SimulatedOffice, type StorySteps, workDayAfter} from '../office.ts'
import {recordComplaintCaseStep} from './complaint.ts'

export type CentreStoryContext = {office: SimulatedOffice; dice: StoryRandom; register: MatterStatusHistory[]}

const mattersPath = '/damrongtham/matters'

async function findNewestId({db}: SimulatedOffice, table: 'decision' | 'docket' | 'linkEntry'): Promise<string> {
  return (await db.selectFrom(table).select('id').orderBy('id', 'desc').executeTakeFirstOrThrow()).id
}

/** Registers and triages a matter, and returns the actions that all scenarios share. */
async function receiveMatter(
  {office, register}: CentreStoryContext,
  title: string,
  topic: string,
  nature = 'complaint',
) {
  const {model, typedToday} = office
  const petitioner = {name: 'นางบัวลา ผาสุข', phone: '081-000-0012', petitionerKind: 'person'}
  const entry = {...petitioner, what: title, channel: 'จดหมาย', nature, named: ['nobody'], receivedOn: typedToday}
  // This form answers with the receipt, not with a redirect.
  const receipt = await (await office.client('centreHead')).postJson(`${mattersPath}/new`, entry)
  assert(receipt.status === 200, `registering a matter answers ${receipt.status}: ${receipt.text}`)
  const id: string = receipt.json().id
  const href = `${mattersPath}/${id}`
  const events: MatterStatusHistory = []
  const notification = model.owe(petitionDutyBuilders.notify(office.today))
  const fill = (form: string, fields: Fields) => office.fill('centreHead', `${href}/${form}`, fields)

  function enterStatus(status: CentreMatterStatus, day = office.today) {
    events.push({day, status})
    if (status !== 'working' && status !== 'reported') model.matters.delete(href)
    else model.matters.set(href, {title, list: `${mattersPath}?state=open`, owners: () => ['centreHead']})
  }
  async function notify(what: 'progress' | 'result') {
    const words = `${what === 'result' ? 'แจ้งผล' : 'แจ้งความคืบหน้า'}เมื่อ ${formatPrintedDay(office.today)}`
    await fill('telling', {what, words, way: 'phone', onDay: office.typedToday})
    notification.doneOn ??= office.today
  }
  async function close(day = office.today) {
    await fill('closing', {outcome: 'solved', words: 'แก้ไขแล้ว', closedOn: formatDateForInput(day)})
    enterStatus('closed', day)
    office.note('closed matter')
  }
  const triage = () => fill('sorting', {end: 'ours', topic, sortedOn: office.typedToday})

  register.push(events)
  enterStatus('working')
  await triage()
  return {id, href, fill, enterStatus, triage, notify, close}
}

/**
 * Simulates a referral to an agency, which answers in time or after a reminder. The answer's date may be mistyped and
 * corrected.
 */
export async function* simulateAgencyReferral(centre: CentreStoryContext): StorySteps {
  const {office, dice} = centre
  const {model} = office
  const matter = await receiveMatter(centre, 'ไฟฟ้าดับทั้งหมู่บ้าน', 'ถนน น้ำ และไฟฟ้า')
  const referral = model.owe(petitionDutyBuilders.refer(office.today))
  const agencyId = office.unitIds[model.successorOf(dice.pick(['treasury', 'energy']))]
  const link = await matter.fill('links/new', {agencyId, proposedOn: office.typedToday})
  const request = `/decisions/${await findNewestId(office, 'decision')}`
  const enter = (form: string, words: string, day = office.today) =>
    office.fill('centreHead', `${link}/${form}`, {words, onDay: formatDateForInput(day)})
  if (dice.chance(0.3)) yield workDayAfter(office.today)
  await office.sign('chief', request)
  referral.doneOn = office.today
  const answer = model.owe(petitionDutyBuilders.answer(office.today))
  yield workDayAfter(office.today)
  await matter.notify('progress')
  yield workDayAfter(office.today)
  if (dice.chance(0.5)) {
    await enter('reminded', 'โทรศัพท์ติดตามผล')
    office.note('reminded agency')
    yield workDayAfter(office.today, dice.between(1, 2))
  }
  const answeredOn = addDays(office.today, -dice.between(1, 4))
  const isMistyped = dice.chance(0.4)
  await enter('answer', 'ซ่อมหม้อแปลงแล้ว', isMistyped ? office.today : answeredOn)
  if (isMistyped) {
    const form = `${link}/entries/${await findNewestId(office, 'linkEntry')}/correction`
    await office.fill('centreHead', form, {onDay: formatDateForInput(answeredOn), reason: 'พิมพ์วันที่ผิด'})
  }
  answer.doneOn = answeredOn
  matter.enterStatus('reported', answeredOn)
  yield workDayAfter(office.today, dice.between(1, 3))
  await enter('accepted', 'ตรวจแล้ว')
  await matter.notify('result')
  await matter.close()
}

/**
 * Simulates merging one petition into another, and sometimes separating them again. The closing of the main petition is
 * entered a month late.
 */
export async function* simulatePetitionMerger(centre: CentreStoryContext): StorySteps {
  const {office, dice} = centre
  const leading = await receiveMatter(centre, 'ฟาร์มหมูส่งกลิ่น', 'เหตุเดือดร้อนรำคาญ')
  const other = await receiveMatter(centre, 'น้ำเสียไหลลงนา', 'เหตุเดือดร้อนรำคาญ')
  for (const matter of [leading, other]) await matter.notify('progress')
  yield workDayAfter(office.today, dice.between(1, 3))
  await leading.fill('joining', {ids: other.id, joinedOn: office.typedToday})
  other.enterStatus('joined')
  office.note('joined matter')
  yield workDayAfter(office.today, 3)
  if (dice.chance(0.5)) {
    await other.fill('parting', {reason: 'เป็นคนละแห่ง', partedOn: office.typedToday})
    other.enterStatus('working')
    yield workDayAfter(office.today, 2)
    await other.close()
  }
  const closedOn = office.today
  yield workDayAfter(office.today, 5)
  await leading.close(closedOn)
  if (dice.chance(0.5)) return
  yield workDayAfter(office.today, 3)
  await leading.fill('reopening', {words: 'กลิ่นกลับมาอีก', reopenedOn: office.typedToday})
  leading.enterStatus('working')
  office.note('reopened matter')
  yield workDayAfter(office.today, dice.between(1, 4))
  await leading.close()
}

/**
 * Simulates handing a petition to HR as a complaint against an official. HR finds that the petition concerns a public
 * service, and returns it to the Damrongtham centre.
 */
export async function* simulatePetitionHandoverToHr(centre: CentreStoryContext): StorySteps {
  const {office, dice} = centre
  const complaint: Complaint = {category: 'duty', receivedOn: office.today}
  const matter = await receiveMatter(centre, 'เงินสงเคราะห์ล่าช้า', 'สวัสดิการ')
  await matter.notify('progress')
  yield workDayAfter(office.today, dice.between(1, 3))
  await matter.fill('handover', {category: 'duty', against: 'เจ้าหน้าที่ผู้รับคำขอ', handedOn: office.typedToday})
  matter.enterStatus('with HR')
  office.model.complaints.push(complaint)
  office.note('matter handed to HR')
  const docket = `/integrity/dockets/${await findNewestId(office, 'docket')}`
  yield workDayAfter(office.today, 3)
  await recordComplaintCaseStep(office, docket, 'screened', {end: 'service', words: 'เป็นเรื่องบริการ'})
  await recordComplaintCaseStep(office, docket, 'sent-on', {to: 'ศูนย์ดำรงธรรม', words: 'โปรดช่วยเร่งรัด'})
  complaint.finishedOn = office.today
  matter.enterStatus('working')
  await matter.triage()
  yield workDayAfter(office.today, dice.between(1, 4))
  await matter.close()
}

/** Simulates a consumer dispute that ends in an agreement or in a decision of the sub-committee. */
export async function* mediateDispute(centre: CentreStoryContext): StorySteps {
  const {office, dice} = centre
  const {model} = office
  const matter = await receiveMatter(centre, 'ตู้เย็นใหม่ไม่เย็น', 'คุ้มครองผู้บริโภค', 'consumer')
  const sheet = {firmName: 'ร้านโขง', goods: 'ตู้เย็น', damage: 'ไม่เย็น', wish: 'ขอเงินคืน', evidenceComplete: 'yes'}
  const notices = ['limitation', 'own-lawsuit', 'bankruptcy', 'follow-up']
  const noticesDuty = petitionDutyBuilders.consumerNotices(office.today)
  if (dice.chance(0.3)) yield workDayAfter(office.today)
  await matter.fill('consumer/sheet', {...sheet, notices, noticesToldOn: office.typedToday})
  model.owe({...noticesDuty, doneOn: office.today})
  await matter.notify('progress')
  const meetingOn = workDayAfter(office.today, 2)
  const meeting = {plannedOn: formatDateForInput(meetingOn), beginsAt: '9.30', venue: 'ห้องไกล่เกลี่ย'}
  await matter.fill('consumer/invitation', {...meeting, invitedOn: office.typedToday})
  yield meetingOn
  const result = dice.pick(['agreed', 'failed'])
  await matter.fill('consumer/record', {heldOn: office.typedToday, present: 'คู่กรณีทั้งสองฝ่าย', result})
  const duty = model.owe(
    (result === 'agreed' ? petitionDutyBuilders.mediation : petitionDutyBuilders.referDispute)(meetingOn),
  )
  yield workDayAfter(office.today, dice.pick([2, 4, 10]))
  duty.doneOn = office.today
  if (result === 'agreed') await matter.fill('consumer/agreement', {settledOn: office.typedToday, terms: 'คืนเงิน'})
  else {
    await matter.fill('consumer/referral', {referredOn: office.typedToday, opinion: 'ควรให้คืนเงิน'})
    yield workDayAfter(office.today, 3)
    await matter.fill('consumer/outcome', {decidedOn: office.typedToday, decision: 'ให้คืนเงิน'})
  }
  matter.enterStatus('reported')
  office.note('consumer dispute')
  yield workDayAfter(office.today, 3)
  await matter.close()
}
