// Simulates a year of the Integrity and Transparency Assessment (ITA). The governor declares the No Gift Policy. HR
// imports that year's list of required disclosures, whose titles change every year, and publishes the disclosures.
import assert from 'node:assert/strict'
import {sampleScanUpload} from '../../../support/modules/audit/audit-paper.ts'
import {complaintInput} from '../../../support/modules/integrity/complaints.ts'
import {sampleFileBytes} from '../../../support/services/files.ts'
import type {StoryRandom} from '../dice.ts'
import {type Day, dayInFiscalYear, formatDateForInput, formatPrintedDay} from '../model/days.ts'
import {
  buildGiftPolicyDuty,
  buildPublicDisclosureDuty,
  countPublicComplaints,
  countRetirements,
  countStaffTransfers,
} from '../model/openness.ts'
import {
  buildCsvUpload,
  firstYear,
  type Link,
  listOptionValues,
  type SimulatedOffice,
  type Story,
  simulationStartDay,
  workDayAfter,
} from '../office.ts'
import {recordComplaintCaseStep} from './complaint.ts'

/**
 * Alternative titles of each disclosure item, which vary between the yearly ITA manuals. Mukda generates every item
 * except `contact`.
 */
const wordings = {
  contact: ['ข้อมูลการติดต่อ', 'ข้อมูลการติดต่อหน่วยงาน'],
  plan: ['แผนการบริหารและพัฒนาทรัพยากรบุคคล', 'หลักเกณฑ์และแผนบริหารทรัพยากรบุคคล'],
  report: ['รายงานผลการบริหารและพัฒนาทรัพยากรบุคคล', 'รายงานการบริหารทรัพยากรบุคคล'],
  complaints: ['ข้อมูลสถิติเรื่องร้องเรียนการทุจริตและประพฤติมิชอบ', 'สถิติการร้องเรียนการทุจริต'],
  gifts: ['ประกาศเจตนารมณ์นโยบาย No Gift Policy', 'นโยบาย No Gift Policy จากการปฏิบัติหน้าที่'],
}
type Subject = keyof typeof wordings
type Item = Link & {code: string}
type Items = Record<Subject, Item>
type PublicPart = {blocks: {table: {rows: {text: string}[][]} | null}[]}

const policiesPath = '/integrity/gift-policies'
const screenshot = {field: 'files', name: 'หน้าเว็บ.png', bytes: sampleFileBytes.png}

async function declarePolicy(office: SimulatedOffice, year: number) {
  const fields = {fiscalYear: String(year)}
  if (office.worksOnPaper) await office.recordPaper('hr', `${policiesPath}/from-paper`, 'governor', fields)
  else {
    await office.sign('governor', await office.fill('hr', `${policiesPath}/new`, {...fields, route: 'governor'}))
    const [policy] = await office.items('hr', policiesPath)
    await office.file('hr', policy?.href ?? '', [formatPrintedDay(office.today), office.model.holder('governor').name])
  }
  office.note('No Gift Policy')
}

/**
 * Imports a year's list of required disclosures with changed titles and shifted numbering. Some items therefore get a
 * code that belonged to a neighbouring item the year before.
 */
async function importList(office: SimulatedOffice, dice: StoryRandom, yearPath: string, year: number): Promise<Items> {
  const firstNumber = dice.between(11, 14)
  const rows = Object.values(wordings).map(
    (titles, index) => `O${firstNumber + index},${dice.pick(titles)} ประจำปี ${year}`,
  )
  const preview = await office.post('hr', `${yearPath}/workbook`, {}, buildCsvUpload(['ข้อ,ข้อมูล', ...rows]))
  await office.fill('hr', preview, {source: `คู่มือการประเมิน ITA ${year}`})
  const listed = await office.items<Link & {title: string}>('hr', `${yearPath}/disclosures`)
  const items = listed.map((item): Item => ({...item, code: item.title.split(' ')[0] ?? ''}))
  assert.equal(items.length, rows.length)
  return Object.fromEntries(Object.keys(wordings).map((subject, index) => [subject, items[index]])) as Items
}

async function publishLink(office: SimulatedOffice, {href, code}: Item, publishedOn: Day = office.today) {
  const path = `${href}/disclosure/link`
  const met = listOptionValues((await office.read('hr', path)).form.fields.met)
  await office.fill(
    'hr',
    path,
    {url: `https://www.example.org/${code}`, publishedOn: formatDateForInput(publishedOn), met},
    screenshot,
  )
}

/**
 * Publishes the disclosures whose content Mukda generates. Publication in Mukda cannot be backdated. An office that
 * enters its data late therefore first records the date on which it published each disclosure on its own website.
 */
async function publishGenerated(office: SimulatedOffice, yearPath: string, items: Item[]) {
  if (office.worksOnPaper)
    for (const item of items) {
      await publishLink(office, item)
      await office.fill('hr', `${item.href}/disclosure/pages`)
    }
  else await office.fill('hr', `${yearPath}/publication`, {items: items.map(({code}) => code), checked: 'yes'})
}

async function publishWithMistypedDate(office: SimulatedOffice, item: Item, year: number) {
  await publishLink(office, item, dayInFiscalYear(year, '01-10'))
  const {otherWays} = await office.read('hr', item.href)
  const {href} = otherWays.find(({name}: Link) => name === 'openness-date')
  await office.fill('hr', href, {publishedOn: office.typedToday, reason: 'พิมพ์วันที่ผิด'})
}

function registerFigures(office: SimulatedOffice, {plan, report, complaints}: Items, year: number) {
  const {model} = office
  async function readRows({code}: Item, ...labels: string[]) {
    const parts: PublicPart[] = (await office.program.nobody.getJson(`/open/${year}/${code}`)).json().parts
    const rows = parts[0]?.blocks.flatMap(({table}) => table?.rows ?? []).map((row) => row.map(({text}) => text))
    return labels.flatMap((label) => rows?.find(([first]) => first?.startsWith(label))?.slice(1) ?? [])
  }
  office.figures.set(`retirements in the published plan of ${year}`, {
    read: async () => Number((await readRows(plan, `พ.ศ. ${year}`)).at(-1)),
    expected: () => countRetirements(year),
  })
  office.figures.set(`published retirements and moves of ${year - 1}`, {
    read: async () =>
      (await readRows(report, 'ให้พ้นจากราชการเพราะเกษียณอายุ', 'ย้ายหรือโอนออก', 'ย้ายหรือโอนเข้าจังหวัด')).map(Number),
    expected: () => [
      countRetirements(year - 1),
      countStaffTransfers(model.orders, 'move-out', year - 1),
      countStaffTransfers(model.orders, 'move-in', year - 1),
    ],
  })
  office.figures.set(`published complaints of ${year - 1}`, {
    read: () => readRows(complaints, 'รวม'),
    expected: () => countPublicComplaints(model.complaints, year - 1) ?? [],
  })
}

async function publishFigures(office: SimulatedOffice, yearPath: string, items: Items, year: number) {
  const hasStatistics = countPublicComplaints(office.model.complaints, year - 1) !== null
  const generated = [items.plan, items.report, ...(hasStatistics ? [items.complaints] : [])]
  const {ready} = await office.read('hr', `${yearPath}/publication`)
  assert.deepEqual(
    ready.map(({code}: Item) => code),
    [...generated, items.gifts].map(({code}) => code),
  )
  await publishGenerated(office, yearPath, generated)
  if (!hasStatistics) await publishLink(office, items.complaints)
  office.note(hasStatistics ? 'complaint statistics published' : 'complaint statistics withheld')
  registerFigures(office, items, year)
  await office.file('hr', `/open/${year}/${items.report.code}`, [`ปีงบประมาณ พ.ศ. ${year - 1}`])
}

export const disclosureStory: Story = async function* (office, dice, year) {
  const {model} = office
  if (year === firstYear) {
    // The office is founded in the last month of 2569, and declares no policy for that year.
    model.owe(buildGiftPolicyDuty(year - 1))
    for (const records of ['complaints', 'gifts', 'personnel'])
      await office.fill('admin', `/settings/records.${records}`, {
        value: formatDateForInput(simulationStartDay),
        reason: 'เริ่มใช้ระบบ',
      })
  }
  yield dayInFiscalYear(year, dice.pick(['10-20', '11-20', '12-20']))
  const giftDuty = model.owe(buildGiftPolicyDuty(year))
  const declaration = [formatPrintedDay(office.today), model.holder('governor').name]
  await declarePolicy(office, year)

  yield dayInFiscalYear(year, '01-10')
  const yearPath = await office.fill('hr', '/duties/years/new', {kind: 'openness', fiscalYear: String(year)})
  const items = await importList(office, dice, yearPath, year)
  const listDuty = model.owe(buildPublicDisclosureDuty(dayInFiscalYear(year, dice.pick(['04-30', '05-31']))))
  await office.fill('hr', `${yearPath}/calendar`, {'publish-until': formatDateForInput(listDuty.dueOn)})
  model.matters.set(yearPath, {title: '', list: `/duties?year=${year}`, owners: () => ['hr']})

  yield dayInFiscalYear(year, dice.pick(['03-10', '04-10']))
  await publishFigures(office, yearPath, items, year)
  await (dice.chance(0.5) ? publishWithMistypedDate(office, items.contact, year) : publishLink(office, items.contact))

  // Pick a date for publishing the last disclosure item, which contains the gift policy and last year's gift report.
  // One choice falls after the year's end, to simulate an office that forgot.
  yield dice.pick([
    dayInFiscalYear(year, '04-20'),
    dayInFiscalYear(year, '05-20'),
    dayInFiscalYear(year, '09-20'),
    dayInFiscalYear(year + 1, '10-20'),
  ])
  await publishGenerated(office, yearPath, [items.gifts])
  giftDuty.doneOn = office.today
  listDuty.doneOn = office.today
  const phrases = [...declaration, `${formatPrintedDay(dayInFiscalYear(year - 1, '09-30'))} ไม่มีรายงานการรับของขวัญ`]
  office.expectText(`published gift policy of ${year}`, 'hr', `/open/${year}/${items.gifts.code}`, phrases)

  yield workDayAfter(office.today)
  await office.fill('hr', `${yearPath}/closing`)
  model.matters.delete(yearPath)
  office.note('year of disclosure')
}

const dismissal = {end: 'closed', words: 'ไม่ระบุผู้ถูกกล่าวหาและพยานหลักฐาน'}

/**
 * Enters a complaint's dismissal as already signed on paper. No second user has to verify the entry, because the case
 * does not involve anyone with an oversight role.
 */
async function dismissOnPaper(office: SimulatedOffice, docket: string) {
  const {model, typedToday} = office
  const paper = {...dismissal, onDay: typedToday, proposedOn: typedToday, signer: `นาย${model.holder('governor').name}`}
  await office.post(
    'hr',
    `${docket}/steps/new/screened?paper=1`,
    {...paper, letter: office.nextLetter(), taken: '0'},
    sampleScanUpload,
  )
}

/**
 * Simulates anonymous complaints that accuse no named official and are dismissed at once. Their number varies, because
 * next year's public statistics must hide counts that are small enough to identify a person.
 */
export const anonymousComplaintsStory: Story = async function* (office, dice, year) {
  for (const date of ['12-20', '02-20', '03-10', '05-20', '06-10'].slice(dice.between(0, 3))) {
    yield dayInFiscalYear(year, date)
    const category = dice.chance(0.8)
      ? dice.pick(['corruption', 'duty'])
      : dice.pick(['conduct', 'absence', 'harassment', 'other'])
    const title = `บัตรสนเท่ห์ฉบับที่ ${office.nextNumber()}`
    const entry = {...complaintInput, title, category, channel: 'letter', receivedOn: office.typedToday}
    const docket = await office.post('hr', '/integrity/complaints/new', entry)
    await (office.worksOnPaper
      ? dismissOnPaper(office, docket)
      : recordComplaintCaseStep(office, docket, 'screened', dismissal))
    office.model.complaints.push({category, receivedOn: office.today, finishedOn: office.today})
    office.note('anonymous complaint')
  }
}
