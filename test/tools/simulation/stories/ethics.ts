// A year of ethics: a signed plan, activities that are held, cancelled or forgotten, and the report after 30 September.
import type {StoryRandom} from '../dice.ts'
import {dayInFiscalYear, formatDateForInput, formatPrintedDay} from '../model/days.ts'
import {buildEthicsReportDuty, expectedEthicsReport, type ModelEthicsActivity} from '../model/ethics.ts'
import {firstYear, type SimulatedOffice, type Story, type StorySteps, workDayAfter} from '../office.ts'

/**
 * A year of the ethics programme. `page` is the year's page, and `forms` is the base path of its forms and documents.
 */
type Year = {year: number; page: string; forms: string; activities: ModelEthicsActivity[]}
type Block = {kind: string; text?: string; rows?: {text: string}[][]}

const programme = [
  {date: '12-10', kind: 'clean-thailand', title: 'วันต่อต้านคอร์รัปชัน'},
  {date: '03-10', kind: 'training', title: 'อบรมข้าราชการใหม่'},
  {date: '09-20', kind: 'activity', title: 'ยกย่องข้าราชการต้นแบบ'},
]

async function* approve(office: SimulatedOffice, document: string, says: string[]): StorySteps {
  const request = await office.propose('hr', document, {proposedOn: office.typedToday})
  yield workDayAfter(office.today)
  await office.sign('governor', request)
  await office.file('hr', document, [...says, office.model.holder('governor').name, formatPrintedDay(office.today)])
}

async function* followPlan(
  office: SimulatedOffice,
  dice: StoryRandom,
  {year, page, forms, activities}: Year,
): StorySteps {
  for (const {date, ...fields} of programme)
    await office.post('officer', `${forms}/planned`, {
      ...fields,
      plannedOn: formatDateForInput(dayInFiscalYear(year, date)),
    })
  if (dice.chance(0.5)) {
    await office.sign('governor', await office.propose('hr', `${forms}/plan`, {proposedOn: office.typedToday}))
    await office.post('hr', `${forms}/plan/amendment`, {reason: 'เพิ่มกิจกรรม'})
    const title = 'เสวนาผลประโยชน์ทับซ้อน'
    await office.post('officer', `${forms}/planned`, {
      kind: 'activity',
      title,
      plannedOn: formatDateForInput(dayInFiscalYear(year, '09-30')),
    })
    activities.push({title, isPlanned: true})
    office.note('amended ethics plan')
  }
  yield* approve(
    office,
    `${forms}/plan`,
    [...programme, ...activities].map(({title}) => title),
  )
  const {plan} = (await office.read('officer', page)).sections.main[0].model
  for (const [at, {date, title}] of programme.entries()) {
    yield dayInFiscalYear(year, date)
    const [carriedOut, notHeld] = plan[at].links
    const activity: ModelEthicsActivity = {title, isPlanned: true}
    activities.push(activity)
    if (dice.chance(0.6)) {
      activity.staff = dice.between(20, 400)
      await office.fill('officer', carriedOut.href, {heldOn: office.typedToday, staff: String(activity.staff)})
    } else if (dice.chance(0.5)) await office.fill('officer', notHeld.href, {notHeldReason: 'ไม่ได้รับงบประมาณ'})
  }
}

async function readReport(office: SimulatedOffice, forms: string) {
  const blocks: Block[] = (await office.read('hr', `${forms}/report`)).document.blocks
  function findBlock(heading: string, kind: string) {
    const start = blocks.findIndex((block) => block.kind === 'heading' && block.text === heading)
    const next = start < 0 ? undefined : blocks.slice(start + 1).find((block) => [kind, 'heading'].includes(block.kind))
    return next?.kind === kind ? next : undefined
  }
  const [planned = 0, done = 0] = findBlock('ผลการดำเนินงานเทียบกับแผน', 'text')?.text?.match(/\d+/g)?.map(Number) ?? []
  const rows = findBlock('กิจกรรมและการฝึกอบรม', 'table')?.rows?.map((row) => row.map(({text}) => text)) ?? []
  return {attendance: Object.fromEntries(rows.map(([, title, , staff]) => [title, Number(staff)])), planned, done}
}

/**
 * Simulates the ethics year whose report is due in `dueYear`. The year in which the simulation starts is nearly over,
 * so it gets no plan.
 */
export const ethicsStory: Story = async function* (office, dice, dueYear) {
  const year = dueYear - 1
  const duty = office.model.owe(buildEthicsReportDuty(year))
  yield dayInFiscalYear(year, '11-10')
  const page = await office.post('hr', '/duties/years/new', {kind: 'ethics', fiscalYear: String(year), copy: 'yes'})
  const forms = page.replace('/years', '/ethics/years')
  const order = {namedBy: `คำสั่งจังหวัด ที่ 12/${year}`, namedOn: office.typedToday}
  await office.fill('hr', `${forms}/responsible`, {responsible: 'กลุ่มงานบริหารทรัพยากรบุคคล', ...order})
  const activities: ModelEthicsActivity[] = []
  if (year >= firstYear) yield* followPlan(office, dice, {year, page, forms, activities})

  yield dayInFiscalYear(dueYear, dice.pick(['10-01', '10-10', '10-10', '10-20']))
  // An activity outside the plan is entered only when the report is written.
  const unplanned = {title: 'บรรยายพิเศษ', isPlanned: false, staff: dice.between(10, 90)}
  const {title, staff} = unplanned
  await office.post('officer', `${forms}/activity`, {
    kind: 'training',
    title,
    heldOn: formatDateForInput(dayInFiscalYear(year, '09-28')),
    staff: String(staff),
    citizens: '0',
  })
  activities.push(unplanned)
  yield* approve(
    office,
    `${forms}/report`,
    activities.map((each) => each.title),
  )
  await office.fill('hr', `${forms}/sending`, {sentOn: office.typedToday, letter: office.nextLetter()})
  duty.doneOn = office.today
  office.figures.set(`ethics report of ${year}`, {
    read: () => readReport(office, forms),
    expected: () => expectedEthicsReport(activities),
  })
  office.note('ethics report')
}
