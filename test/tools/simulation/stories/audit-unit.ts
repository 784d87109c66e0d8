// The yearly duties of the audit unit and of each auditor. Some are done late, and some after their year has ended.
import type {StoryRandom} from '../dice.ts'
import {buildDutyDueAtYearEnd, buildDutyDueOnAnniversary, trackYearlyDuty} from '../model/audit-unit.ts'
import {type Day, dayInFiscalYear} from '../model/days.ts'
import type {Person} from '../model/records.ts'
import {firstYear, type SimulatedOffice, type Story} from '../office.ts'

const trainingGoalHours = 40

/** Picks a day in the summer of a year, or sometimes in the October after it. */
export const pickYearlyDutyDate = (dice: StoryRandom, year: number): Day =>
  dice.chance(0.25) ? dayInFiscalYear(year + 1, '10-20') : dayInFiscalYear(year, dice.pick(['06-10', '07-10', '08-10']))

export const charterAndIndependenceStory: Story = async function* (office, dice) {
  const recordConfirmation = trackYearlyDuty(office.model, 'internal-auditors/independence-confirmed-yearly')
  async function confirmIndependence(year: number) {
    await office.fill('chiefAuditor', `/audit/units/${office.unitIds.audit}/confirmation`, {
      confirmedOn: office.typedToday,
      fiscalYear: String(year),
    })
    recordConfirmation(year, office.today)
  }
  const charter = await office.post('chiefAuditor', '/audit/charter', {text: 'ข้อ 1 วัตถุประสงค์'})
  await office.sign('governor', await office.propose('chiefAuditor', charter))
  await office.fill('chiefAuditor', `${charter}/publication`, {
    publishedOn: office.typedToday,
    publishedLetter: office.nextLetter(),
  })
  await confirmIndependence(firstYear - 1)
  for (let year = firstYear; ; year++) {
    const review = office.model.owe(buildDutyDueAtYearEnd('comptroller-general/charter-reviewed-yearly', year))
    yield pickYearlyDutyDate(dice, year)
    await office.fill('chiefAuditor', `${charter}/review`, {
      reviewedOn: office.typedToday,
      fiscalYear: String(year),
      result: 'fit',
    })
    review.doneOn = office.today
    await confirmIndependence(year)
    office.note('charter review')
  }
}

const acknowledgeEthics = (office: SimulatedOffice, auditor: Person, year: number) =>
  office.fill(auditor, `/audit/auditors/${auditor.officialId}/acknowledgement`, {
    acknowledgedOn: office.typedToday,
    fiscalYear: String(year),
  })

const recordTraining = (office: SimulatedOffice, {officialId}: Person, year: number, hours: number) =>
  office.post('chiefAuditor', `/audit/auditors/${officialId}/trainings`, {
    topic: 'การตรวจสอบพัสดุ',
    heldOn: office.typedToday,
    hours: String(hours),
    fiscalYear: String(year),
  })

export const auditorDutiesStory = (post: 'chiefAuditor' | 'auditor'): Story =>
  async function* (office, dice) {
    const {model} = office
    const founder = model.holder(post)
    await acknowledgeEthics(office, founder, firstYear - 1)
    await recordTraining(office, founder, firstYear - 1, trainingGoalHours)
    let previous = {auditor: founder, year: firstYear - 1, day: office.today}
    for (let year = firstYear; ; year++) {
      // Wait until February's transfers are over. The auditor in office on 1 March is still in the audit unit at the
      // deadlines for the ethics acknowledgement and for training.
      yield dayInFiscalYear(year, '03-01')
      const auditor = model.holder(post)
      const previousActs = previous.auditor === auditor && previous.year === year - 1 ? [previous.day] : []
      const ethics = model.owe(
        buildDutyDueOnAnniversary('comptroller-general/code-of-ethics-acknowledged', year, previousActs),
      )
      const training = model.owe(buildDutyDueAtYearEnd('internal-auditors/auditor-training-hours', year))
      const [springHours, laterHours] = [dice.pick([24, 30]), dice.pick([15.75, 16])]
      await recordTraining(office, auditor, year, springHours)
      yield pickYearlyDutyDate(dice, year)
      if (model.holder(post) !== auditor) {
        office.note('auditor left with open duties')
        continue
      }
      await acknowledgeEthics(office, auditor, year)
      ethics.doneOn = office.today
      previous = {auditor, year, day: office.today}
      await recordTraining(office, auditor, year, laterHours)
      if (springHours + laterHours >= trainingGoalHours) training.doneOn = office.today
    }
  }
