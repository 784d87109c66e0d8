// The agencies assess their internal control, and the province merges, reviews, signs and sends its report.
import assert from 'node:assert/strict'
import {controlComponentsInput, controlRowInput} from '../../../support/modules/control/control.ts'
import type {StoryRandom} from '../dice.ts'
import {readYearlyReportTables} from '../live-tables.ts'
import {countWeaknesses, internalControlDutyBuilders, type Weakness} from '../model/control.ts'
import {dayInFiscalYear, formatDateForInput, formatPrintedDay} from '../model/days.ts'
import type {Agency} from '../model/records.ts'
import {type Link, type SimulatedOffice, type Story, type StorySteps, workDayAfter} from '../office.ts'

type Assessment = {agency: Agency; href: string; year: number}
type Entry = Link & {facts: {value: string}[]; ways: Link[]}

/** Returns the entries in one section of an internal control page. */
export async function readControlEntries(office: SimulatedOffice, path: string, sectionId: string): Promise<Entry[]> {
  const {sections} = await office.read('secretary', path)
  return sections.find(({id}: {id: string}) => id === sectionId).entries
}

const improvementFields = (risk: string, year: number) => ({
  remaining: `ยังพบ${risk}`,
  improvement: `สอบทาน${risk}`,
  dueOn: formatDateForInput(dayInFiscalYear(year + 1, '06-30')),
})

/**
 * Copies the rows of an agency's previous internal control assessment into the new assessment. Reports progress on each
 * unresolved weakness, and removes weaknesses that were resolved in earlier years.
 */
async function followUp(
  office: SimulatedOffice,
  dice: StoryRandom,
  {agency, href, year}: Assessment,
  weaknesses: Weakness[],
) {
  const head = office.model.headOf(agency)
  const open = weaknesses.filter((each) => office.model.successorOf(each.agency) === agency && !each.resolvedIn)
  if (open.length === 0) return
  await office.post(head, `${href}/copy`)
  const rows = new Map(
    (await readControlEntries(office, href, 'rows')).map(({facts, ways}) => [facts[0]?.value, ways[0]?.href]),
  )
  for (const weakness of open) {
    const form = rows.get(weakness.risk)
    assert(form, `the ${weakness.agency} agency's weakness of ${weakness.foundIn} is not carried into ${year}`)
    rows.delete(weakness.risk)
    if (dice.chance(0.6)) weakness.resolvedIn = year
    const result = weakness.resolvedIn
      ? {progress: 'done', evaluation: 'เพียงพอ'}
      : {progress: 'under-way', evaluation: 'ยังไม่เพียงพอ', ...improvementFields(weakness.risk, year)}
    await office.fill(head, form, {...result, progressWords: 'ติดตามผลแล้ว'})
    office.note(weakness.agency === agency ? 'weakness carried over' : 'weakness of a merged agency')
  }
  for (const form of rows.values()) await office.fill(head, `${form}/removal`)
}

async function assess(office: SimulatedOffice, dice: StoryRandom, assessment: Assessment, weaknesses: Weakness[]) {
  const {agency, href, year} = assessment
  const head = office.model.headOf(agency)
  await followUp(office, dice, assessment, weaknesses)
  await office.fill(head, `${href}/components`, controlComponentsInput)
  const risk = `การส่งใช้เงินยืมโครงการที่ ${weaknesses.length + 1} ล่าช้า`
  await office.post(head, `${href}/rows/new`, {...controlRowInput, risk, ...improvementFields(risk, year)})
  weaknesses.push({risk, agency, foundIn: year})
}

async function submit(office: SimulatedOffice, dice: StoryRandom, {agency, href}: Assessment) {
  const head = office.model.headOf(agency)
  if (dice.chance(0.3) || office.worksOnPaper) await office.recordPaper('secretary', `${href}/from-paper`, head)
  else await office.fill(head, `${href}/submission`)
  office.model.matters.delete(href)
}

async function* collect(office: SimulatedOffice, dice: StoryRandom, year: number, weaknesses: Weakness[]) {
  const {model, unitIds} = office
  const agencies: Agency[] = model.isMerged ? ['treasury'] : ['treasury', 'energy']
  const report = await office.post('secretary', '/duties/control/reports/new', {
    fiscalYear: String(year),
    dueOn: formatDateForInput(dayInFiscalYear(year + 1, '11-15')),
    agencies: agencies.map((agency) => unitIds[agency]),
  })
  model.matters.set(report, {title: String(year), list: '/duties/control', owners: () => ['secretary']})
  const entries = await readControlEntries(office, report, 'agencies')
  const called = agencies.map((agency) => {
    const href = entries.find(({name}) => name.includes(agency === 'energy' ? 'พลังงาน' : 'คลัง'))?.href ?? ''
    model.matters.set(href, {title: String(year), list: '/duties/control', owners: () => [model.headOf(agency)]})
    return {agency, href, year}
  })
  yield dayInFiscalYear(year + 1, '11-10')
  const sent = called.filter(({agency}) => agency === 'treasury' || dice.chance(0.8))
  for (const assessment of sent) {
    await assess(office, dice, assessment, weaknesses)
    await submit(office, dice, assessment)
  }
  const returned = sent.filter(() => dice.chance(0.3))
  for (const {href} of returned) await office.fill('secretary', `${href}/return`, {returnedWords: 'โปรดทบทวนข้อสรุป'})
  yield workDayAfter(office.today)
  for (const assessment of returned) {
    await office.fill(model.headOf(assessment.agency), `${assessment.href}/components`, {conclusion: 'ควรปรับปรุง'})
    await submit(office, dice, assessment)
    office.note('returned control forms')
  }
  for (const {href} of called) model.matters.delete(href)
  for (const {agency, href} of sent)
    await office.file('secretary', `${href}/print`, [model.holder(model.headOf(agency)).name])
  return {report, called, sent}
}

async function* reportOnYear(
  office: SimulatedOffice,
  dice: StoryRandom,
  year: number,
  weaknesses: Weakness[],
): StorySteps {
  const {model} = office
  const duty = model.owe(internalControlDutyBuilders.report(year))
  yield dayInFiscalYear(year + 1, '10-20')
  const {report, called, sent} = yield* collect(office, dice, year, weaknesses)
  const reported = weaknesses.filter((each) => sent.some(({agency}) => agency === model.successorOf(each.agency)))
  await office.fill('secretary', `${report}/merge`, {verdict: 'adequate'})
  await office.fill('auditor', `${report}/review`, {opinion: 'with-observations', observations: 'ควรติดตามทุกเดือน'})
  const reviewedOn = office.today
  await office.fill('chiefAuditor', `${report}/review/signature`, {signedOn: office.typedToday})
  await office.file('secretary', `${report}/print/6`, [model.holder('chiefAuditor').name])
  const request = await office.propose('secretary', report)

  yield dayInFiscalYear(year + 1, dice.pick(['12-10', '12-10', '12-20', '01-10']))
  const signedOn = office.today
  await office.sign('governor', request, 'sign')
  const open = reported.filter(({resolvedIn}) => !resolvedIn).map(({risk}) => risk)
  const missing = sent.length < called.length ? ['ยังไม่ได้ส่งผลการประเมิน ได้แก่ สำนักงานพลังงาน'] : []
  for (const [form, phrases] of Object.entries({
    1: [...open, ...missing],
    4: [controlComponentsInput.monitoring],
    5: open,
  }))
    await office.file('secretary', `${report}/print/${form}`, [model.holder('governor').name, ...phrases])

  yield workDayAfter(office.today, dice.between(0, 1))
  await office.fill('secretary', `${report}/sending`, {letter: office.nextLetter(), sentOn: office.typedToday})
  duty.doneOn = office.today
  model.matters.delete(report)
  const counts = [called.length, sent.length, ...Object.values(countWeaknesses(reported, year))]
  const expected = [...counts.map(String), ...[reviewedOn, signedOn, office.today].map(formatPrintedDay)]
  office.figures.set(`control report of ${year}`, {
    read: async () => (await readYearlyReportTables(office, 'control-report', year)).flat().map(([, value]) => value),
    expected: () => expected,
  })
  office.note('control report')
}

/**
 * Simulates the yearly internal control reports. The first covers the fiscal year in whose last month the office began
 * to use Mukda.
 */
export const internalControlStory: Story = async function* (office, dice, firstYear) {
  const weaknesses: Weakness[] = []
  for (let year = firstYear - 1; ; year++) yield* reportOnYear(office, dice, year, weaknesses)
}
