// Plays a follow-up round in each quarter, on a finding that the ministry has raised at the provincial office.

import assert from 'node:assert'
import {buildTextUpload} from '../../../support/modules/audit/answers.ts'
import {sampleScanUpload} from '../../../support/modules/audit/audit-paper.ts'
import {idFromPath} from '../../../support/modules/audit/audit-plans.ts'
import {externalFindingInput} from '../../../support/modules/audit/external-findings.ts'
import {findSignedCopyLink, replyRow, roundsPath} from '../../../support/modules/audit/follow-up-round.ts'
import type {StoryRandom} from '../dice.ts'
import {addDays, dayInFiscalYear, formatDateForInput} from '../model/days.ts'
import {modelDutyBuilders} from '../model/law.ts'
import {type SimulatedOffice, type Story, type StorySteps, workDayAfter} from '../office.ts'

const title = 'ทะเบียนคุมเงินยืมไม่เป็นปัจจุบัน'

/** Records the round's one unsent letter, which is a follow-up of the finding. */
async function sendLetter(office: SimulatedOffice, round: string): Promise<void> {
  const letter = office.nextLetter()
  await office.fill('chiefAuditor', `${round}/sending`, {letter, sentOn: office.typedToday})
  const {rows} = await office.read('chiefAuditor', round)
  await office.file('chiefAuditor', rows[0].letters.at(-1).href, [title, letter])
}

async function* playRound(office: SimulatedOffice, dice: StoryRandom, quarter: string): StorySteps {
  const {model, typedToday: issuedOn} = office
  const agencyId = office.unitIds.office
  const actionDueOn = addDays(office.today, 55)
  const finding = await office.post('chiefAuditor', '/audit/findings/others', {
    ...externalFindingInput(agencyId, {source: 'ministry', sourceLetter: office.nextLetter(), title, issuedOn}),
    ...{receivedOn: '', replyDueOn: '', damage: '', dueOn: formatDateForInput(actionDueOn)},
  })
  const action = model.owe(modelDutyBuilders.action(actionDueOn))
  let followUp = model.owe(modelDutyBuilders.followUp(office.today))
  function noteFollowUp() {
    followUp.doneOn = office.today
    followUp = model.owe(modelDutyBuilders.followUp(office.today))
  }

  yield workDayAfter(office.today)
  const dueOn = () => formatDateForInput(addDays(office.today, 7))
  const round = await office.fill('chiefAuditor', `${roundsPath}/new`, {quarter, dueOn: dueOn(), agencyIds: [agencyId]})
  await sendLetter(office, round)
  noteFollowUp()
  if (dice.chance(0.5)) {
    yield workDayAfter(office.today)
    assert.equal((await office.read('chiefAuditor', round)).step, 'remind')
    await office.fill('chiefAuditor', `${round}/reminders`, {dueOn: dueOn()})
    await sendLetter(office, round)
    noteFollowUp()
    office.note('follow-up reminder')
  }

  yield workDayAfter(office.today)
  const [row] = (await office.read('chiefAuditor', round)).rows
  const reply = replyRow(idFromPath(finding), {stance: 'agree', percent: '100', words: 'ปรับปรุงทะเบียนแล้ว'})
  // The office's chief retires, and has no successor unless the story of transfers is played.
  const letter = {doneOn: office.typedToday, signer: 'นางผู้แทน สำนักงาน'}
  await office.fill('chiefAuditor', row.actions[0].href, {...letter, ...reply}, sampleScanUpload)
  action.doneOn = office.today
  const verification = {outcome: 'verified', onDay: office.typedToday, words: 'ตรวจทะเบียนแล้ว'}
  await office.fill('chiefAuditor', `${finding}/verification`, verification, buildTextUpload('ทะเบียน.txt'))
  followUp.doneOn = office.today
  await office.fill('chiefAuditor', `${finding}/closure`, {onDay: office.typedToday, words: 'แก้ไขครบถ้วน'})

  const {main} = await office.read('chiefAuditor', round)
  const report = main.href.replace(/to=.*/, `to=${office.today}`)
  const form = await findSignedCopyLink(await office.client('chiefAuditor'), report)
  await office.fill('chiefAuditor', form, {paperNumber: office.nextLetter(), doneOn: office.typedToday})
  office.figures.set(`end of the follow-up round ${quarter}`, {
    read: async () => (await office.read('chiefAuditor', round)).step,
    expected: () => 'ended',
  })
  office.note('follow-up round')
}

export const followUpRoundStory: Story = async function* (office, dice, year) {
  for (const [at, day] of ['11-01', '02-01', '05-01', '08-01'].entries()) {
    yield dayInFiscalYear(year, day)
    yield* playRound(office, dice, `${year}-${at + 1}`)
  }
}
