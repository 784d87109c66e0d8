// The risk plan begins with last year's risks, is approved and sometimes revised, and is reported on at the year's end.
import type {StoryRandom} from '../dice.ts'
import {readYearlyReportTables} from '../live-tables.ts'
import {internalControlDutyBuilders} from '../model/control.ts'
import {dayInFiscalYear, formatDateForInput} from '../model/days.ts'
import {isDutyBreached} from '../model/law.ts'
import {type SimulatedOffice, type Story, type StorySteps, workDayAfter} from '../office.ts'
import {readControlEntries} from './control.ts'

type Risk = {name: string; likelihood: number; impact: number}
type Plan = {href: string; year: number; risks: Risk[]}

const maxCopiedRisks = 2

async function addRisk(office: SimulatedOffice, dice: StoryRandom, {href, year, risks}: Plan, name: string) {
  const risk = {name, likelihood: dice.between(2, 5), impact: dice.between(1, 5)}
  await office.post('secretary', `${href}/risks/new`, {
    kind: 'corruption',
    process: 'การจัดซื้อจัดจ้าง',
    risk: name,
    likelihood: String(risk.likelihood),
    impact: String(risk.impact),
    response: 'reduce',
    measure: 'สุ่มตรวจทุกไตรมาส',
    owner: 'หัวหน้าเจ้าหน้าที่พัสดุ',
    dueOn: formatDateForInput(dayInFiscalYear(year, '08-31')),
  })
  risks.push(risk)
}

const findRiskForm = async (office: SimulatedOffice, {href}: Plan, risk: Risk): Promise<string> =>
  (await readControlEntries(office, href, 'risks')).find(({name}) => name === risk.name)?.ways[0]?.href ?? ''

/**
 * Saves the signed plan's text for later checks, and registers the risk scores that the report `livePage` must show
 * from now on.
 */
async function filePlan(office: SimulatedOffice, {href, year, risks}: Plan, printPath: string, livePage: string) {
  await office.file(
    'secretary',
    `${href}/${printPath}`,
    risks.map(({name}) => name),
  )
  const scores = risks.map(({name, likelihood, impact}) => `${name}: ${likelihood} × ${impact}`).sort()
  const names = risks.map(({name}) => name)
  office.figures.set(`${livePage} of ${year}`, {
    async read() {
      const rows = (await readYearlyReportTables(office, livePage, year)).flat().map((cells) => cells.join(' '))
      return rows.map((row) => `${names.find((name) => row.includes(name))}: ${row.match(/\d × \d/g)?.at(-1)}`).sort()
    },
    expected: () => scores,
  })
}

async function* reportResults(office: SimulatedOffice, dice: StoryRandom, plan: Plan): StorySteps {
  yield dayInFiscalYear(plan.year, '09-10')
  for (const risk of plan.risks) {
    risk.likelihood = dice.between(1, risk.likelihood)
    await office.fill('secretary', await findRiskForm(office, plan, risk), {
      progress: dice.pick(['done', 'under-way']),
      progressWords: 'สุ่มตรวจแล้ว',
      likelihoodAfter: String(risk.likelihood),
      impactAfter: String(risk.impact),
    })
  }
  const request = await office.fill('secretary', `${plan.href}/results`, {route: 'governor'})
  office.model.matters.set(request, {title: '', list: '/decisions', owners: () => ['governor']})
  yield workDayAfter(office.today, dice.chance(0.3) ? 3 : 1)
  await office.sign('governor', request, 'note')
  await filePlan(office, plan, 'results/print', 'corruption-risk-report')
}

async function* manageRisks(office: SimulatedOffice, dice: StoryRandom, year: number, risks: Risk[]): StorySteps {
  const {model} = office
  const approval = model.owe(internalControlDutyBuilders.plan(year))
  yield dayInFiscalYear(year, '10-20')
  const href = await office.fill('secretary', '/duties/control/plans/new', {fiscalYear: String(year)})
  const plan = {href, year, risks}
  model.matters.set(href, {title: String(year), list: '/duties/control', owners: () => ['secretary']})
  for (const risk of risks.splice(0, risks.length - maxCopiedRisks))
    await office.fill('secretary', `${await findRiskForm(office, plan, risk)}/removal`)
  await addRisk(office, dice, plan, `การเอื้อประโยชน์แก่ผู้เสนอราคาในปี ${year}`)
  const request = await office.propose('secretary', href)

  yield dayInFiscalYear(year, dice.pick(['11-10', '11-20', '12-20', '01-10']))
  await office.sign('governor', request)
  // One compliance result per year covers both the approval of the risk plan and the report on its results. Once the
  // plan is approved, the result's deadline becomes the report's deadline. If the approval was late, the result stays a
  // breach.
  model.release(approval)
  const {dueOn} = internalControlDutyBuilders.results(year)
  const duty = model.owe(
    isDutyBreached(approval, office.today)
      ? {...approval, dueOn, doneOn: office.today, hasMissedOtherLimit: true}
      : internalControlDutyBuilders.results(year),
  )
  if (dice.chance(0.4)) {
    yield dayInFiscalYear(year, '03-10')
    await office.fill('secretary', `${href}/revision`, {reason: 'พบความเสี่ยงใหม่'})
    await addRisk(office, dice, plan, `การตรวจรับพัสดุไม่ครบถ้วนในปี ${year}`)
    await office.sign('governor', await office.propose('secretary', href))
    office.note('revised risk plan')
  }
  await filePlan(office, plan, 'print', 'risk-plan')
  yield* reportResults(office, dice, plan)
  duty.doneOn = office.today
  model.matters.delete(href)
  office.note('risk report')
}

export const riskPlanStory: Story = async function* (office, dice, firstYear) {
  const risks: Risk[] = []
  for (let year = firstYear; ; year++) yield* manageRisks(office, dice, year, risks)
}
