// The privacy officer keeps the record of processing, answers requests, reports a breach and places a legal hold.
import type {StoryRandom} from '../dice.ts'
import {readYearlyReportTables} from '../live-tables.ts'
import {addDays, type Day, dayInFiscalYear, formatDateForInput, formatPrintedDay} from '../model/days.ts'
import {
  buildDataBreachNoticeDuty,
  buildDataRequestAnswerDuty,
  countBreaches,
  countDataRequestsByKind,
  type DataRequest,
  type ModelDataBreach,
  requestKinds,
} from '../model/privacy.ts'
import {type SimulatedOffice, type Story, type StorySteps, workDayAfter} from '../office.ts'

const privacyPath = '/duties/privacy'
const holdsPath = `${privacyPath}/holds`

/** Formats a date without the era, as in the heading of an external letter. */
const letterDate = (day: Day) => formatPrintedDay(day).replace('พ.ศ. ', '')

async function recordActivity(office: SimulatedOffice, year: number) {
  const activity = {
    name: `การลงทะเบียนผู้ร่วมงานประจำปี ${year}`,
    whom: 'ผู้ร่วมงาน',
    held: 'ชื่อและหมายเลขโทรศัพท์',
    purpose: `ติดต่อผู้ร่วมงานประจำปี ${year}`,
    recipients: 'ไม่เปิดเผย',
    keeping: 'หนึ่งปี',
  }
  await office.post('secretary', `${privacyPath}/activities/new`, {...activity, basis: 'public-task'})
  office.expectText(`processing of ${year}`, 'secretary', `${privacyPath}/activities/print`, Object.values(activity))
}

async function* answerRequest(office: SimulatedOffice, dice: StoryRandom, requests: DataRequest[]): StorySteps {
  const {model} = office
  const receivedOn = addDays(office.today, -dice.between(0, 3))
  const request: DataRequest = {kind: dice.pick(requestKinds), receivedOn, state: 'waiting'}
  const from = dice.pick(['official', 'public'])
  const applicant = from === 'official' ? model.holder('accountant').name : 'มาลี ริมโขง'
  const href = await office.post('secretary', `${privacyPath}/requests/new`, {
    kind: request.kind,
    from,
    applicant,
    contact: 'อำเภอเมืองมุกดาหาร',
    identifiedBy: 'บัตรประจำตัวประชาชน',
    words: 'ขอใช้สิทธิเกี่ยวกับข้อมูลการติดต่อ',
    receivedOn: formatDateForInput(receivedOn),
  })
  requests.push(request)
  const duty = model.owe(buildDataRequestAnswerDuty(request))
  model.matters.set(href, {title: applicant, list: `${privacyPath}/requests`, owners: () => ['secretary']})

  yield workDayAfter(office.today, dice.pick([2, 2, 3, 5]))
  if (dice.chance(0.3)) {
    request.receivedOn = addDays(receivedOn, -dice.between(1, 12))
    await office.fill('secretary', `${href}/receipt`, {
      receivedOn: formatDateForInput(request.receivedOn),
      reason: 'พิมพ์วันที่ผิด',
    })
    duty.dueOn = buildDataRequestAnswerDuty(request).dueOn
    office.note('corrected data request')
  }
  request.state = dice.pick(['granted', 'refused'])
  const answer = request.state === 'granted' ? 'ดำเนินการให้แล้ว' : 'กระทบสิทธิของบุคคลอื่น'
  const letter = office.nextLetter()
  await office.fill('secretary', `${href}/answer`, {
    state: request.state,
    answer,
    letter,
    answeredOn: office.typedToday,
  })
  request.answeredOn = office.today
  duty.doneOn = office.today
  model.matters.delete(href)
  await office.file('secretary', `${href}/letter`, [applicant, answer, letter, model.holder('governor').name])
  const dates = [formatPrintedDay(request.receivedOn), letterDate(office.today)]
  office.expectText(`answer to the data request of ${receivedOn}`, 'secretary', `${href}/letter`, dates)
  office.note('data request')
}

/** Records a data breach that was discovered at 07:00 some days ago, and whose notifications were sent early today. */
async function reportBreach(office: SimulatedOffice, dice: StoryRandom): Promise<ModelDataBreach> {
  const days = dice.pick([1, 3, 3, 8, 16])
  const hour = dice.between(7, 8)
  const breach: ModelDataBreach = {
    knownOn: addDays(office.today, -days),
    risk: dice.pick(['none', 'some', 'high', 'high']),
    hoursToNotice: days * 24 + hour - 7,
    hasLateReason: dice.chance(0.5),
  }
  const measures = 'เรียกคืนเอกสารแล้ว'
  const isIncomplete = dice.chance(0.5)
  const href = await office.post('secretary', `${privacyPath}/breaches/new`, {
    title: `ส่งบัญชีรายชื่อผิดหน่วยงานเมื่อ ${formatDateForInput(breach.knownOn)}`,
    knownOn: formatDateForInput(breach.knownOn),
    knownTime: '07:00',
    kinds: 'confidentiality',
    risk: breach.risk,
    riskReason: 'ประเมินจากประเภทของข้อมูล',
    nature: 'ส่งเอกสารผิดผู้รับ',
    persons: String(dice.between(2, 900)),
    contact: 'สำนักงานจังหวัด',
    effects: 'อาจถูกแอบอ้าง',
    measures: isIncomplete ? '' : measures,
  })
  office.note('data breach')
  if (breach.risk === 'none') return breach
  await office.fill('secretary', `${href}/notice`, {
    notifiedOn: office.typedToday,
    notifiedTime: `0${hour}:00`,
    letter: office.nextLetter(),
    ...(breach.hasLateReason ? {lateReason: 'รอผลการตรวจสอบข้อเท็จจริง'} : {withoutReason: 'yes'}),
  })
  if (isIncomplete) {
    await office.fill('secretary', `${href}/facts`, {measures})
    await office.fill('secretary', `${href}/supplement`, {lastSentOn: office.typedToday, letter: office.nextLetter()})
    office.note('supplement to a breach notice')
  }
  if (breach.risk === 'high')
    await office.fill('secretary', `${href}/telling`, {toldOn: office.typedToday, toldHow: 'หนังสือ', remedy: measures})
  for (const paper of breach.risk === 'high' ? ['notice', 'telling'] : ['notice']) {
    await office.file('secretary', `${href}/papers/${paper}`, [measures, office.model.holder('governor').name])
    office.expectText(`breach ${paper} of ${office.today}`, 'secretary', `${href}/papers/${paper}`, [
      letterDate(office.today),
    ])
  }
  office.model.owe(buildDataBreachNoticeDuty(breach))
  return breach
}

export const privacyStory: Story = async function* (office, dice, year) {
  const requests: DataRequest[] = []
  const breaches: ModelDataBreach[] = []
  yield dayInFiscalYear(year, '11-20')
  await recordActivity(office, year)
  const report = {
    async read() {
      const [byKind = [], ofBreaches = []] = await readYearlyReportTables(office, 'privacy-report', year)
      return [...byKind.map((cells) => cells.slice(1)), ...ofBreaches].map((cells) => cells.map(Number))
    },
    expected: () => [...countDataRequestsByKind(requests, office.today), Object.values(countBreaches(breaches))],
    isRunning: true,
  }
  office.figures.set(`privacy report of ${year}`, report)
  yield* answerRequest(office, dice, requests)
  for (const date of ['03-20', '07-20']) {
    yield dayInFiscalYear(year, date)
    breaches.push(await reportBreach(office, dice))
  }
  // The privacy officer may be replaced on 30 September. Keep a legal hold and one personal data request open beyond
  // that date, so that they span the change.
  const reason = `รอผลการสอบข้อเท็จจริงของปี ${year}`
  const hold = await office.post('secretary', `${holdsPath}/new/kind`, {kind: 'traffic-log', reason})
  office.model.matters.set(hold, {title: reason, list: holdsPath, owners: () => ['secretary']})
  yield dayInFiscalYear(year, '09-20')
  yield* answerRequest(office, dice, requests)
  office.figures.set(`privacy report of ${year}`, {...report, isRunning: false})
  const releaseReason = 'สอบข้อเท็จจริงเสร็จแล้ว'
  await office.fill('secretary', `${hold}/release`, {releaseReason})
  office.model.matters.delete(hold)
  office.expectText(`legal hold of ${year}`, 'secretary', hold, [reason, releaseReason])
  office.note('legal hold')
}
