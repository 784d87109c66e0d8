// Seeds the example petitions to the Damrongtham Centre, the province's public complaints centre. Their dates are
// spread over the last fiscal year and this one.

import {type Caller, consoleActor, type Deps, transact} from '#core'
import {createMatter} from '#modules/damrongtham/matter/matter.actions.ts'
import {matters} from '#modules/damrongtham/matter/matter.store.ts'
import {closeLockedMatter} from '#modules/damrongtham/notification/closing.actions.ts'
import {type CentreLists, loadCentreOptionLists} from '#modules/damrongtham/option-lists.ts'
import {upsertExternalNumber} from '#modules/damrongtham/outside/outside.actions.ts'
import {parseReportPeriod} from '#modules/damrongtham/report/report.ts'
import {recordPaperReport} from '#modules/damrongtham/report/sent-report.actions.ts'
import {findUnitByName} from '#modules/personnel'
import {findOpenAccountId} from '#services/accounts'
import {confirmMandate, recordMandate} from '#services/mandates'
import {changeSetting} from '#services/settings'
import {addDays, addMonths, addYears, type Day, daysBetween, fiscalYearOf, fiscalYearStart, weekdayOf} from '#thai'
import {buildDemoCaller, createBackdatedDeps, createBackdatedRunner, loadDemoCallerByUsername} from '../acting.ts'
import {seedFrontDeskPetitions} from './desk.ts'
import {seedMobileServiceAndSiteVisits} from './field.ts'
import {advanceDemoMatters, type DemoMatter} from './matter-progress.ts'
import {seedPermitApplications} from './permission.ts'
import {demoPetitions, firstNames, lastNames} from './stories.ts'
import {deskText as text} from './texts/index.ts'

/** The number of generated cases. `seedFrontDeskPetitions` adds four more, dated today. */
const matterCount = 146

const pickCyclically = <T>(list: readonly T[], at: number) => list[at % list.length] as T

const weekday = (day: Day): Day => addDays(day, [-2, 0, 0, 0, 0, 0, -1][weekdayOf(day)] ?? 0)

/**
 * Returns the receipt date of the case at index `at`. Dates are denser towards today, so that many cases are still
 * open.
 */
function receiptDate(at: number, today: Day): Day {
  const span = daysBetween(fiscalYearStart(fiscalYearOf(today) - 1), today) - 3
  return weekday(addDays(today, -Math.round(span * (1 - at / (matterCount - 1)) ** 2)))
}

function matterAt(at: number, today: Day, {places, channels}: CentreLists) {
  const story = pickCyclically(demoPetitions, at)
  const {district, subdistricts} = pickCyclically(places, pickCyclically([0, 2, 1, 0, 4, 3, 0, 5, 2, 6, 0], at))
  const petitionerKind = story.topic === 'ยาเสพติด' ? 'unnamed' : story.topic === 'ผู้มีอิทธิพล' ? 'secret' : 'person'
  const spot = text.village(1 + (at % 9))
  const subdistrict = pickCyclically(subdistricts, pickCyclically([0, 0, 1, 0, 2, 1, 0, at], at))
  const entry = {
    receivedOn: receiptDate(at, today),
    channel: pickCyclically(channels, pickCyclically([0, 2, 0, 1, 2, 0, 4, 6, 7, 2], at)),
    nature: story.nature,
    topic: story.topic,
    urgent: Number(story.nature === 'relief'),
    title: story.title,
    what: story.what,
    district,
    subdistrict,
    spot,
    petitionerKind,
    replyWay:
      petitionerKind === 'unnamed' ? 'none' : pickCyclically(['phone', 'phone', 'letter', 'in-person'] as const, at),
    mayShare: Number(petitionerKind === 'person' && at % 3 > 0),
  } as const
  const identity = {
    name: `${pickCyclically(firstNames, at)} ${pickCyclically(lastNames, at)}`,
    address: text.address(10 + at, spot, subdistrict, district),
    phone: `080-000-${String(at).padStart(4, '0')}`,
    email: null,
  }
  return {story, entry, identity: petitionerKind === 'unnamed' ? null : identity}
}

/** Seeds old cases whose retention period has expired. */
async function seedExpiredMatters(deps: Deps, head: Caller, unitId: string, lists: CentreLists): Promise<void> {
  const receivedOn = weekday(addYears(deps.clock.today(), -11))
  await transact(createBackdatedDeps(deps, receivedOn), head, async (tx) => {
    for (const at of [0, 1, 2, 3]) {
      const {entry, identity} = matterAt(at, receivedOn, lists)
      const {matter} = await createMatter(tx, deps, {unitId, ...entry, receivedOn}, {identity})
      await closeLockedMatter(
        tx,
        deps,
        matter,
        {outcome: 'advised', words: text.advised, elsewhere: null},
        identity && 'in-person',
      )
    }
  })
}

/**
 * Authorises the Chief of the Provincial Office to sign last fiscal year's letters that refer petitions to agencies.
 * This year's letters need no delegation, because the Provincial Office sends them in its own name.
 */
async function delegateLetters(deps: Deps, unitId: string): Promise<void> {
  const year = fiscalYearOf(deps.clock.today())
  const fromDay = fiscalYearStart(year - 1)
  const accountId = (await findOpenAccountId(deps.db, 'head-of-office')) ?? ''
  const act = createBackdatedRunner(deps, fromDay)
  const id = await act('front-office', (tx, then) =>
    recordMandate(tx, then, {
      kind: 'delegated',
      office: 'governor',
      unitId,
      accountId,
      position: 'หัวหน้าสำนักงานจังหวัดมุกดาหาร',
      matters: ['service-link'],
      limit: null,
      agencies: [],
      orderNumber: `คำสั่งจังหวัดมุกดาหาร ที่ มห 2210/${year - 2}`,
      orderedOn: fromDay,
      fromDay,
      toDay: addDays(fiscalYearStart(year), -1),
    }),
  )
  await act('governor', (tx) => confirmMandate(tx, id, {version: 1}))
}

export async function demo(deps: Deps): Promise<void> {
  const today = deps.clock.today()
  const unitId = (await findUnitByName(deps.db, 'จ.มห'))?.id ?? ''
  const officer = await loadDemoCallerByUsername(deps, 'centre-officer')
  const head = await loadDemoCallerByUsername(deps, 'centre-head')
  const lists = await loadCentreOptionLists(deps.db, today)
  const planned = Array.from({length: matterCount}, (_, at) => matterAt(at, today, lists))
  await seedExpiredMatters(deps, head, unitId, lists)
  const examples: DemoMatter[] = []
  for (const [day, some] of Map.groupBy(planned, ({entry}) => entry.receivedOn))
    await transact(createBackdatedDeps(deps, day), officer, async (tx) => {
      for (const {story, entry, identity} of some) {
        const {matter} = await createMatter(tx, deps, {unitId, ...entry}, {identity})
        examples.push({matter, story, at: examples.length})
      }
    })
  await delegateLetters(deps, unitId)
  await advanceDemoMatters(deps, head, examples)
  await transact(deps, head, (tx) => seedPermitApplications(tx, deps))
  await seedMobileServiceAndSiteVisits(deps, officer, unitId)
  await seedFrontDeskPetitions(deps, head, unitId)
  await transact(deps, officer, async (tx) => {
    const ended = await matters.all(tx.db, tx.ability).where('closedOn', '<', addDays(today, -14)).execute()
    for (const {id, number, fiscalYear, version} of ended) {
      const keyed = {reference: `MDH${fiscalYear}-${1000 + number * 3}`, keyedOn: today, keyedVersion: version}
      await upsertExternalNumber(tx, {unitId, systemName: '1567'}, id, keyed)
    }
  })
  for (const back of [3, 2, 1]) {
    const month = addMonths(today, -back).slice(0, 7)
    const [sentOn = today] = [addMonths(`${month}-08`, 1), today].sort()
    const sent = {sentOn, letterNumber: `มห 0017.1/${119 - back}`, closingBalance: null, remove: false, version: 0}
    await transact(deps, officer, (tx) => recordPaperReport(tx, unitId, parseReportPeriod({month}, today), sent))
  }
  const open = {from: null, to: null, version: 0, value: 'on', reason: text.openingReason} as const
  await transact(deps, await buildDemoCaller(deps, consoleActor('demo')), (tx) =>
    changeSetting(tx, 'centre.open', open),
  )
}
