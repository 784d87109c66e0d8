// The PMQA self-assessment: answered in September, submitted in the new fiscal year, and scored weeks afterwards.
import type {StoryRandom} from '../dice.ts'
import {dayInFiscalYear} from '../model/days.ts'
import {
  buildPmqaSubmissionDuty,
  expectedPmqaOutcomes,
  expectedPmqaScore,
  type ModelPmqaAnswer,
  type ModelPmqaAssessment,
} from '../model/pmqa.ts'
import {
  buildCsvUpload,
  firstYear,
  type Link,
  listOptionValues,
  type SimulatedOffice,
  type Story,
  workDayAfter,
} from '../office.ts'

/** The PMQA items that the office imports, as CSV rows. The list is short, because each item costs four requests. */
const list = [
  'ข้อ,รายการ,Basic,Advance,Significance',
  ...['1.1,การนำองค์การ', '1.2,ความโปร่งใส', '2.1,แผนยุทธศาสตร์'].map(
    (item) => `${item},มีแนวทาง,"ใช้ทั่วถึง\nทบทวนทุกปี",เป็นแบบอย่าง`,
  ),
]
const texts = {approach: 'กำหนดแนวทางร่วมกัน', deployment: 'ใช้ทุกหน่วยงาน', outcome: 'ได้ตามเป้าหมาย'}

async function answerItems(office: SimulatedOffice, dice: StoryRandom, path: string): Promise<ModelPmqaAnswer[]> {
  const answers: ModelPmqaAnswer[] = []
  for (const {name, href} of (await office.read('officer', path)).sections.main[0].model.items) {
    await office.post('officer', `${href}/link`, {
      title: 'รายงานผล',
      url: 'https://www.example.org/pmqa',
      onDay: office.typedToday,
    })
    const {fields, version} = (await office.read('officer', `${href}/pmqa/answer`)).form
    const met: ModelPmqaAnswer['met'] = [true, dice.chance(0.7), dice.chance(0.7), dice.chance(0.5)]
    const claims = Object.keys(fields)
      .filter((field) => field.startsWith('point-'))
      .map((field, at) => [field, met[at] ? listOptionValues(fields[field]).find(Boolean) : ''])
    await office.post('officer', `${href}/pmqa/answer`, {
      ...texts,
      ...Object.fromEntries(claims),
      done: 'yes',
      version: String(version),
    })
    answers.push({code: name.split(' ')[0], met})
  }
  return answers
}

async function readOutcomes({db}: SimulatedOffice, path: string) {
  const rows = await db
    .selectFrom('ruleResult')
    .select(['ruleId', 'outcome'])
    .where('subject', '=', 'pmqa-assessment')
    .where('subjectId', '=', path.slice(-26))
    .where('outcome', '<>', 'not-applicable')
    .execute()
  return Object.fromEntries(rows.map(({ruleId, outcome}) => [ruleId.split('/')[1], outcome]))
}

/** Simulates the PMQA self-assessment that is due in the fiscal year `dueYear` and covers the previous fiscal year. */
export const pmqaStory: Story = async function* (office, dice, dueYear) {
  const {model} = office
  const year = dueYear - 1
  const duty = model.owe(buildPmqaSubmissionDuty(year))
  yield dayInFiscalYear(year, '09-10')
  const path = await office.post('hr', '/duties/years/new', {kind: 'pmqa', fiscalYear: String(year), copy: 'yes'})
  if (dueYear === firstYear)
    await office.fill('hr', await office.post('hr', `${path}/workbook`, {}, buildCsvUpload(list)))
  // The PMQA score is calculated only if the checklist is confirmed, and is otherwise entered by hand. Confirm it every
  // second year, so that each run covers both cases.
  const isListConfirmed = year % 2 === 0
  if (isListConfirmed) await office.fill('hr', `${path}/source`, {source: `แบบประเมินปี ${year}`})
  await office.fill('hr', `${path}/pmqa/profile`, {mission: 'บริหารงานจังหวัดแบบบูรณาการ'})
  const assessment: ModelPmqaAssessment = {isListConfirmed, answers: await answerItems(office, dice, path)}
  office.figures.set(`PMQA score of ${year}`, {
    read: async () => (await office.read('hr', path)).sections.main[0].model.overall,
    expected: () => expectedPmqaScore(assessment)?.toFixed(2) ?? null,
  })

  yield dayInFiscalYear(year, '09-20')
  await office.fill('hr', `${path}/pmqa/review`, {proposedOn: office.typedToday})
  const request = (await office.read('hr', path)).otherWays.find(({name}: Link) => name === 'decision').href
  await office.sign('chief', request, 'agree')
  model.matters.set(request, {title: 'PMQA', list: '/decisions', owners: () => ['governor']})
  yield dayInFiscalYear(dueYear, '10-10')
  await office.sign('governor', request)
  await office.file(
    'hr',
    `${path}/pmqa/print`,
    [texts.approach, expectedPmqaScore(assessment)?.toFixed(2) ?? texts.outcome],
    model.people,
  )

  yield dayInFiscalYear(dueYear, dice.pick(['10-10', '10-20', '10-20', '11-10']))
  await office.fill('hr', `${path}/pmqa/submission`, {submittedOn: office.typedToday})
  duty.doneOn = office.today
  office.note('PMQA submission')
  office.figures.set(`PMQA results of ${year}`, {
    read: () => readOutcomes(office, path),
    expected: () => expectedPmqaOutcomes(assessment),
  })
  const throwScore = () => dice.between(30_000, 50_000) / 100
  // A second entry corrects a mistyped score.
  for (let entries = isListConfirmed ? 0 : dice.between(1, 2); entries > 0; entries--) {
    yield workDayAfter(office.today, 2)
    assessment.typedScore = throwScore()
    await office.fill('hr', `${path}/pmqa/score`, {overall: String(assessment.typedScore)})
    office.note('typed PMQA score')
  }
  yield dayInFiscalYear(dueYear, '01-10')
  if (dice.chance(0.7)) {
    assessment.assessorScore = throwScore()
    await office.fill('hr', `${path}/pmqa/assessor`, {
      assessedOn: office.typedToday,
      overall: String(assessment.assessorScore),
    })
  }
  await office.fill('hr', `${path}/closing`)
}
