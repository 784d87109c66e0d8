// Simulates the yearly audit of all districts with one programme, from the notices until all money is repaid. One
// district has no finding, and the others have a common one.

import assert from 'node:assert/strict'
import {idFromPath} from '../../../support/modules/audit/audit-plans.ts'
import {commonFinding} from '../../../support/modules/audit/district-round.ts'
import {replyRow} from '../../../support/modules/audit/follow-up-round.ts'
import {auditMeetingInput} from '../../../support/modules/audit/programmes.ts'
import type {StoryRandom} from '../dice.ts'
import {addDays, addMonths, type Day, dayInFiscalYear, formatDateForInput, formatPrintedDay} from '../model/days.ts'
import {modelDutyBuilders} from '../model/law.ts'
import {type District, districts, type ExpectedLegalDuty, type Person, units} from '../model/records.ts'
import {
  extractComparableText,
  type Fields,
  type Link,
  type SimulatedOffice,
  type Story,
  type StorySteps,
  workDayAfter,
} from '../office.ts'
import {advance, type Finding, repay, staff, wait} from './audit.ts'
import {districtRoundTitle, listUnstartedAudits} from './plan.ts'

/** One district's part in a round. `rowId` names its page and its letters, and `letters` has their numbers. */
type Visit = {district: District; head: Person; rowId: string; letters: string[]; finding?: Finding}
type Round = {path: string; year: number; visits: Visit[]; people: Set<Person>}

const formatBaht = ({baht}: Finding) => baht.toLocaleString('en')
/** A letter is addressed to the district's chief, so it may lack the words for 'office of'. */
const nameOf = ({district}: Visit) => units[district].replace('ที่ทำการปกครอง', '')
const describeCondition = (visit: Visit) => `สมุดเงินสดของ${nameOf(visit)}ไม่ตรงกับใบนำส่ง`
const listFindings = ({visits}: Round) => visits.flatMap(({finding}) => finding ?? [])

/** Lists what a district may read about its own finding, and no other district may. */
const listFindingPhrases = (visit: Visit) =>
  visit.finding ? [describeCondition(visit), formatBaht(visit.finding)] : []

/** Gives each of `fields` the same value in every row of a form. */
async function fillRows(office: SimulatedOffice, path: string, fields: Fields): Promise<Fields> {
  const names = Object.keys((await office.read('chiefAuditor', path)).form.fields)
  return Object.fromEntries(
    Object.entries(fields).flatMap(([field, value]) =>
      names.filter((name) => name.startsWith(`${field}-`)).map((name) => [name, value]),
    ),
  )
}

/** Takes the next letter number for each district. @returns the first, from which Mukda counts on */
function numberLetters(office: SimulatedOffice, {visits}: Round): string {
  for (const {letters} of visits) letters.push(office.nextLetter())
  return visits[0]?.letters.at(-1) ?? ''
}

/** Reads the round as each district's head: the own pages and letters, and those of everybody else. */
async function readAsDistricts(office: SimulatedOffice, round: Round) {
  const readers = await Array.fromAsync(round.visits, async (visit) => {
    const page = `/audits/${visit.rowId}`
    const letters: (Link & {letter: string})[] = (await office.read(visit.head, page)).letters
    const hrefs = [
      page,
      ...letters.map(({href}) => href),
      ...(visit.finding ? [`/audits/findings/${visit.finding.id}`] : []),
    ]
    return {visit, hrefs, numbers: letters.map(({letter}) => letter)}
  })
  const ofAuditors = [
    `${round.path}/report/print`,
    ...listFindings(round).map(({id}) => `/audit/findings/${id}`),
    ...['notice/print', 'report/draft-letter', 'report/letter'].map((paper) => `${round.path}/${paper}?all`),
  ]
  const phrases = round.visits.flatMap((each) => [nameOf(each), ...each.letters, ...listFindingPhrases(each)])
  return Array.fromAsync(readers, async ({visit, hrefs, numbers}) => {
    const client = await office.client(visit.head)
    const opened: string[] = []
    for (const href of [...readers.flatMap((each) => (each.visit === visit ? [] : each.hrefs)), ...ofAuditors])
      if (![403, 404].includes((await client.get(href)).status)) opened.push(href)
    const texts = await Array.fromAsync(['/', '/audits', ...hrefs, ...opened], (href) => office.text(visit.head, href))
    return {
      letters: numbers.toSorted(),
      shown: phrases.filter((phrase) => texts.some((text) => text.includes(extractComparableText(phrase)))),
      // The first district's page has the engagement's ID, under which every other district finds its own page.
      opened: opened.filter((href) => !href.startsWith(`/audits/${idFromPath(round.path)}`)),
    }
  })
}

/**
 * Files each district's newest letter. Then checks, now and in later months, that each head reads the district's own
 * letters and finding, and nothing of another district.
 */
async function fileLetters(office: SimulatedOffice, round: Round, paper: string, says: (visit: Visit) => string[]) {
  for (const visit of round.visits) {
    const phrases = [nameOf(visit), ...visit.letters.slice(-1), ...says(visit)]
    await office.file('chiefAuditor', `${round.path}/${paper}?about=${visit.rowId}`, phrases, round.people)
  }
  const read = () => readAsDistricts(office, round)
  const expected = () =>
    round.visits.map((visit) => ({
      letters: visit.letters.toSorted(),
      shown: [nameOf(visit), ...visit.letters, ...listFindingPhrases(visit)],
      opened: [],
    }))
  assert.deepEqual(await read(), expected())
  office.figures.set(`what each district sees of the round of ${round.year}`, {read, expected})
}

async function notify(office: SimulatedOffice, round: Round) {
  const {path, visits} = round
  const {typedToday: day, today} = office
  const visitDay = (visit: Visit) => addDays(today, 3 * visits.indexOf(visit))
  const dates = visits.map((visit) => {
    const typed = formatDateForInput(visitDay(visit))
    return replyRow(office.unitIds[visit.district], {visitFrom: typed, visitTo: typed})
  })
  const plan = {
    ...Object.assign({}, ...dates),
    scope: 'การรับเงินทุกประเภท',
    criteria: 'ระเบียบการนำเงินส่งคลัง',
    risks: 'เงินขาด',
  }
  const letter = numberLetters(office, round)
  const [what, second] = ['ตรวจการนำส่งเงิน', 'ตรวจนับเงินสด']
  if (office.worksOnPaper) {
    await office.fill('chiefAuditor', `${path}/preparation`, {...plan, notify: ''})
    await office.recordPaper('chiefAuditor', `${path}/from-paper`, 'chiefAuditor', {
      ...{leadId: office.model.holder('auditor').officialId, noticeLetter: letter, procedures: `${what}\n${second}`},
      ...{notifiedOn: day, programmeApprovedOn: day, startedOn: day},
    })
    // That form records only the first district's notice, and archives no letter for the district to read.
    visits[0]?.letters.pop()
    await office.fill('chiefAuditor', `${path}/notice`, {letter: visits[1]?.letters[0] ?? ''})
    await office.fill('auditor', `${path}/meetings/new`, auditMeetingInput({heldOn: day}))
    return
  }
  await office.fill('auditor', `${path}/programme/procedures/new`, {what, 'what-2': second, sign: 'yes'})
  await office.fill('chiefAuditor', `${path}/preparation`, {...plan, letter, approve: 'yes'})
  await office.fill('chiefAuditor', `${path}/opening`)
  await fileLetters(office, round, 'notice/print', (visit) => [formatPrintedDay(visitDay(visit))])
}

/** Fills in the grid, in which the first test fails at all districts but one, and sends the draft letters. */
async function examine(office: SimulatedOffice, dice: StoryRandom, round: Round, responseDueOn: Day) {
  const {path, visits} = round
  const [{id: testId}] = (await office.read('auditor', `${path}/programme`)).items
  const faultless = dice.pick(visits)
  const dueOn = addDays(addMonths(office.today, 6), 3)
  // The amounts have the same number of digits and different satang, so that none is a part of another.
  const failed = visits
    .filter((visit) => visit !== faultless)
    .map((visit, at) => ({visit, baht: dice.between(10_000, 90_000) + 0.25 + at / 2}))
  const cells = failed.map(({visit, baht}) =>
    replyRow(`${testId}_${office.unitIds[visit.district]}`, {
      outcome: 'failed',
      note: describeCondition(visit),
      toReturn: String(baht),
    }),
  )
  await office.fill('auditor', `${path}/grid`, {
    ...(await fillRows(office, `${path}/grid`, {source: 'สมุดเงินสด'})),
    ...replyRow(testId, {...commonFinding, dueOn: formatDateForInput(dueOn)}),
    ...Object.assign({othersPassed: 'yes', sign: 'yes'}, ...cells),
  })
  for (const {visit, baht} of failed) {
    const rows = office.db.selectFrom('finding').select('id').where('engagementId', '=', idFromPath(path))
    const {id} = await rows.where('agencyId', '=', office.unitIds[visit.district]).executeTakeFirstOrThrow()
    visit.finding = {id, baht, dueOn}
    office.model.debts.set(`/audit/findings/${id}`, baht)
    office.model.matters.set(`/audit/findings/${id}`, {
      ...{title: commonFinding.title, list: '/audit/findings'},
      owners: () => ['chiefAuditor'],
    })
  }
  await office.fill('chiefAuditor', `${path}/wrap-up`, {
    ...(await fillRows(office, `${path}/wrap-up`, {reviewed: 'yes'})),
    ...{attendees: 'นายอำเภอทุกอำเภอ', minutes: 'สรุปผลการตรวจสอบ'},
    ...{letter: numberLetters(office, round), responseDueOn: formatDateForInput(responseDueOn)},
  })
  await fileLetters(office, round, 'report/draft-letter', listFindingPhrases)
}

/** Submits the report, has it signed, and sends the result letters. */
async function* report(office: SimulatedOffice, dice: StoryRandom, round: Round, duty: ExpectedLegalDuty): StorySteps {
  const {path, visits, people} = round
  const conclusions = await fillRows(office, `${path}/reporting`, {conclusion: 'ควรปรับปรุงการนำส่งเงิน'})
  const request = await office.fill('chiefAuditor', `${path}/reporting`, {...conclusions, route: 'governor'})
  office.model.matters.set(request, {title: '', list: '/decisions', owners: () => ['governor']})
  duty.doneOn = office.today
  yield* wait(office, round, dice.between(1, 2))
  await office.sign('governor', request, 'order')
  const total = listFindings(round).reduce((sum, {baht}) => sum + baht, 0)
  const says = visits.flatMap((visit) => [nameOf(visit), ...listFindingPhrases(visit)])
  await office.file('chiefAuditor', `${path}/report/print`, [...says, total.toLocaleString('en')], people)
  await office.fill('chiefAuditor', `${path}/closing`, {letter: numberLetters(office, round)})
  await fileLetters(office, round, 'report/letter', listFindingPhrases)
}

export const districtRoundStory: Story = async function* (office, dice, year) {
  const {model} = office
  yield dayInFiscalYear(year, dice.pick(['12-10', '01-10', '03-01', '05-01']))
  const planned = (await listUnstartedAudits(office)).find(({title}) => title.includes(districtRoundTitle))
  assert(planned || !office.playsAllStories, 'the plan has no district round')
  if (!planned) return
  const rows = await office.db
    .selectFrom('engagementAgency')
    .selectAll()
    .where('engagementId', '=', planned.id)
    .execute()
  const visits = districts.map((district): Visit => {
    const row = rows.find(({agencyId}) => agencyId === office.unitIds[district])
    assert(row, `the round leaves out ${district}`)
    return {district, head: model.districtHeads[district], rowId: row.id, letters: []}
  })
  const path = `/audit/engagements/${planned.id}`
  const round: Round = {path, year, visits, people: new Set()}
  model.auditsBegun.add(planned.id)
  model.pagesOfPost.push({post: 'auditor', href: path}, {post: 'chiefAuditor', href: path})
  await staff(office, round)
  await notify(office, round)

  yield* wait(office, round, dice.between(1, 3))
  await examine(office, dice, round, modelDutyBuilders.response(office.today).dueOn)
  model.plans.finish([planned.lineageId], office.today)
  const reportDuty = model.owe(modelDutyBuilders.report(office.today))
  const debtors = visits.flatMap(({district, head, finding}) => {
    if (!finding) return []
    const response = model.owe(modelDutyBuilders.response(office.today))
    const action = model.owe(modelDutyBuilders.action(finding.dueOn))
    return {district, head, finding, response, action, followUp: model.owe(modelDutyBuilders.followUp(office.today))}
  })
  for (const {district, head, finding, response} of debtors) {
    yield* wait(office, round, dice.pick([1, 1, 3]))
    const form = `${path}/response-letter?agency=${office.unitIds[district]}`
    await office.recordPaper('auditor', form, head, replyRow(finding.id, {stance: 'agree'}))
    response.doneOn = office.today
  }
  yield* wait(office, round, dice.between(1, 2))
  yield* report(office, dice, round, reportDuty)

  yield workDayAfter(office.today)
  for (const debtor of debtors) {
    await repay(office, debtor.head, debtor.finding, dice.between(500, 3000))
    debtor.followUp.doneOn = office.today
    debtor.followUp = model.owe(modelDutyBuilders.followUp(office.today))
  }
  for (const {head, finding, action, followUp} of debtors) {
    yield workDayAfter(office.today, dice.pick([1, 2, 9]))
    await repay(office, head, finding, finding.baht)
    followUp.doneOn = office.today
    action.doneOn = office.today
    const href = `/audit/findings/${finding.id}`
    await office.fill('chiefAuditor', `${href}/closure`, {onDay: office.typedToday, words: 'แก้ไขครบถ้วน'})
    model.matters.delete(href)
  }
  await advance(office, round)
  model.matters.delete(path)
  office.note('district round')
}
