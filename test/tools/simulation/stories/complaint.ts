// Simulates a complaint against an official that arrives in summer, and is still open when its case managers may be
// transferred.

import {sampleScanUpload} from '../../../support/modules/audit/audit-paper.ts'
import {acceptedScreeningInput} from '../../../support/modules/audit/triage.ts'
import {complaintInput, namedComplainantInput} from '../../../support/modules/integrity/complaints.ts'
import {dayInFiscalYear} from '../model/days.ts'
import {modelDutyBuilders} from '../model/law.ts'
import type {Complaint} from '../model/records.ts'
import {type Fields, type SimulatedOffice, type Story, workDayAfter} from '../office.ts'

/** Records a procedural step in a complaint's case file, and has the step signed if it requires a signature. */
export async function recordComplaintCaseStep(office: SimulatedOffice, docket: string, kind: string, fields: Fields) {
  const path = `${docket}/steps/new/${kind}`
  const paperForm = office.worksOnPaper && (await office.read('hr', path)).otherForm
  if (paperForm) {
    const paper = {
      onDay: office.typedToday,
      letter: office.nextLetter(),
      signer: `นาย${office.model.holder('governor').name}`,
    }
    await office.fill('hr', paperForm.href, {...paper, ...fields}, sampleScanUpload)
    return
  }
  await office.fill('hr', path, {onDay: office.typedToday, ...fields})
  const step = await office.db
    .selectFrom('docketStep')
    .select(['id', 'decisionId'])
    .where('state', '=', 'proposed')
    .executeTakeFirst()
  if (!step) return
  await office.sign('chief', `/decisions/${step.decisionId}`, 'agree')
  await office.sign('governor', `/decisions/${step.decisionId}`)
  await office.file('hr', `${docket}/steps/${step.id}/paper`, [office.model.holder('governor').name])
}

export const complaintStory: Story = async function* (office, dice, year) {
  const {model} = office
  yield dayInFiscalYear(year, dice.pick(['07-20', '08-20', '09-20']))
  const title = `${complaintInput.title}ในปี ${year}`
  const accused = model.holder(dice.pick(['accountant', 'engineer'])).name
  const entry = {
    ...complaintInput,
    ...namedComplainantInput,
    title,
    what: title,
    accused,
    channel: 'letter',
    receivedOn: office.typedToday,
  }
  const docket = await office.post('hr', '/integrity/complaints/new', entry)
  const record: Complaint = {category: complaintInput.category, receivedOn: office.today}
  model.complaints.push(record)
  const duty = model.owe(modelDutyBuilders.complaint(office.today))
  model.matters.set(docket, {title, list: '/integrity/complaints', owners: () => ['hr']})
  model.pagesOfPost.push({post: 'hr', href: docket})
  yield workDayAfter(office.today, dice.chance(0.3) ? 2 : 1)
  await recordComplaintCaseStep(office, docket, 'told', {what: 'progress', words: 'รับเรื่องไว้แล้ว'})
  duty.doneOn = office.today
  yield workDayAfter(office.today)
  await recordComplaintCaseStep(office, docket, 'post-stated', {administration: 'provincial', source: 'ทะเบียนประวัติ'})
  await recordComplaintCaseStep(office, docket, 'screened', acceptedScreeningInput)
  // From here on, expect the governor to be able to open the docket. The governor can read a case only after it has
  // been submitted for decision.
  model.pagesOfPost.push({post: 'governor', href: docket})
  const factFinding = model.owe(modelDutyBuilders.factFinding(office.today))
  yield workDayAfter(office.today, dice.pick([4, 8]))
  await recordComplaintCaseStep(office, docket, 'grounds-decided', {grounds: 'none', words: 'ไม่พบพยานหลักฐาน'})
  await recordComplaintCaseStep(office, docket, 'told', {what: 'result', words: 'ยุติเรื่องแล้ว'})
  record.finishedOn = office.today
  factFinding.doneOn = office.today
  model.matters.delete(docket)
  const report = model.owe(modelDutyBuilders.reportUp(office.today))
  yield workDayAfter(office.today, dice.pick([1, 2, 4]))
  await recordComplaintCaseStep(office, docket, 'reported-up', {to: 'ministry-subcommittee'})
  report.doneOn = office.today
  office.note('closed case')
}
