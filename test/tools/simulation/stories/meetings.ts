// The screening committee meets twice a year, confirms its last minutes, and gives an agency a task.

import {formatDay} from '#thai'
import {idFromPath} from '../../../support/modules/audit/audit-plans.ts'
import {agendaItemInput} from '../../../support/modules/committee/meetings.ts'
import type {StoryRandom} from '../dice.ts'
import {addMonths, dayInFiscalYear, formatDateForInput} from '../model/days.ts'
import type {Person} from '../model/records.ts'
import {firstYear, type Link, type SimulatedOffice, type StorySteps, workDayAfter} from '../office.ts'

/** The seats that are filled by name. The governor and the Chief of the Provincial Office are members ex officio. */
const namedSeats = [
  ['treasuryHead', 'member'],
  ['hr', 'member'],
  ['secretary', 'secretary'],
] as const

type Committee = {path: string; lastMinutes: {href: string; present: Person[]} | null}

async function establish(office: SimulatedOffice): Promise<Committee> {
  const fromDay = office.typedToday
  const fields = {kind: 'screening', name: 'คณะกรรมการกลั่นกรอง', letter: '1/2569', establishedOn: fromDay}
  const path = await office.post('secretary', '/committees', {...fields, unitId: office.unitIds.province})
  await office.post('secretary', `${path}/members`, {way: 'post', capacity: 'chair', positionId: 'governor', fromDay})
  await office.post('secretary', `${path}/members`, {
    way: 'post',
    capacity: 'member',
    positionId: 'head-of-office',
    fromDay,
  })
  return {path, lastMinutes: null}
}

const seatsOf = ({db}: SimulatedOffice) => db.selectFrom('committeeMember').selectAll().orderBy('id').execute()

/**
 * Appoints the current post holders to their seats, unless a handover has already done so. The seats of people who have
 * left are not ended.
 */
async function fillSeats(office: SimulatedOffice, {path}: Committee) {
  const seats = await seatsOf(office)
  for (const [post, capacity] of namedSeats) {
    const {officialId, stays} = office.model.holder(post)
    if (seats.some((seat) => seat.officialId === officialId && seat.fromDay >= (stays.at(-1)?.from ?? ''))) continue
    await office.post('secretary', `${path}/members`, {
      way: 'official',
      capacity,
      officialId,
      fromDay: office.typedToday,
    })
  }
}

async function resolve(office: SimulatedOffice, item: string, text: string) {
  await office.post('secretary', `${item}/opening`)
  await office.post('secretary', `${item}/resolution`, {way: 'assent', text})
}

async function* meet(office: SimulatedOffice, committee: Committee): StorySteps<string> {
  const {model} = office
  await fillSeats(office, committee)
  const day = workDayAfter(office.today)
  const place = 'ห้องประชุมแก้วมุกดา'
  const meeting = await office.post('secretary', '/meetings', {
    committeeId: idFromPath(committee.path),
    heldOn: formatDateForInput(day),
    startsAt: '09:00',
    place,
  })
  const item = await office.post('secretary', `${meeting}/items`, agendaItemInput({kind: ''}))
  await office.fill('secretary', `${meeting}/notice`, {letter: office.nextLetter(), sentOn: office.typedToday})
  for (const paper of ['print', 'invitation']) await office.file('secretary', `${meeting}/${paper}`, [place])
  model.pagesOfPost.push({post: 'secretary', href: meeting}, {post: 'treasuryHead', href: meeting})
  yield day
  for (const {answer} of (await office.read('secretary', meeting)).members)
    if (answer) await office.post('secretary', `${meeting}/arrivals`, {memberId: answer.href.split('/').at(-2)})
  await office.post('secretary', `${meeting}/opening`)
  const {agenda} = await office.read('secretary', meeting)
  for (const {items} of agenda)
    for (const {href} of items) await resolve(office, href, href === item ? 'ให้สำรวจครุภัณฑ์' : 'รับรอง')
  await office.post('secretary', `${meeting}/ending`)
  if (committee.lastMinutes) {
    const {href, present} = committee.lastMinutes
    await office.file('secretary', `${href}/print`, ['ให้สำรวจครุภัณฑ์', ...present.map(({name}) => name)], present)
  }
  const present = (['governor', 'chief', 'treasuryHead', 'hr', 'secretary'] as const).map((post) => model.holder(post))
  committee.lastMinutes = {href: `${meeting}/minutes`, present}
  office.note('meeting')
  return item
}

/** Enters a past meeting from its paper minutes. Returns the URL of the meeting's only agenda item. */
async function* recordMeeting(office: SimulatedOffice, committee: Committee): StorySteps<string> {
  yield workDayAfter(office.today)
  const meeting = await office.recordPaper('secretary', '/meetings/from-paper', 'governor', {
    committeeId: idFromPath(committee.path),
    number: office.nextNumber(),
    'title-1': 'ครุภัณฑ์ชำรุด',
    'text-1': 'ให้สำรวจครุภัณฑ์',
  })
  office.note('meeting')
  const {agenda} = await office.read('secretary', meeting)
  return agenda.flatMap(({items}: {items: Link[]}) => items)[0].href
}

async function* followUp(office: SimulatedOffice, dice: StoryRandom, item: string): StorySteps {
  const {model} = office
  const agency = model.successorOf(dice.pick(['treasury', 'energy']))
  const {name} = await office.db
    .selectFrom('unit')
    .select('name')
    .where('id', '=', office.unitIds[agency])
    .executeTakeFirstOrThrow()
  const title = 'สำรวจครุภัณฑ์ที่ชำรุด'
  await office.post('secretary', `${item}/tasks`, {
    what: title,
    who: name,
    dueOn: formatDateForInput(addMonths(office.today, 2)),
  })
  const task = (await office.read('secretary', item)).decision.tasks.at(-1).href
  model.matters.set(task, {title, owners: () => [model.headOf(agency)]})
  const meeting = item.replace(/\/items.*/, '')
  model.matters.set(meeting, {title: '', list: '/meetings', owners: () => ['secretary']})
  yield workDayAfter(office.today, 2)
  if (!office.worksOnPaper)
    await office.post('secretary', `${await office.post('secretary', `${meeting}/minutes`)}/sending`)
  model.matters.delete(meeting)
  yield workDayAfter(office.today, dice.pick([3, 15]))
  await office.fill(model.headOf(agency), `${task}/answer`, {
    state: 'done',
    doneOn: office.typedToday,
    outcome: 'สำรวจครบแล้ว',
  })
  office.expectText(`task done on ${office.today}`, 'secretary', item, [formatDay(office.today, 'th', 'short')])
  model.matters.delete(task)
}

/**
 * Simulates the committee's meetings. One story spans all years, because each meeting confirms the previous meeting's
 * minutes.
 */
export async function* meetingsStory(office: SimulatedOffice, dice: StoryRandom): StorySteps {
  const committee = await establish(office)
  await fillSeats(office, committee)
  for (let day = dayInFiscalYear(firstYear, '10-10'); ; day = addMonths(day, 6)) {
    yield day
    yield* followUp(office, dice, yield* (office.worksOnPaper ? recordMeeting : meet)(office, committee))
  }
}
