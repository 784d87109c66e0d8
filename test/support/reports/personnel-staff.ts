// The reports on staff: headcounts, movements, retirements, contracts and probations.
import type {Deps} from '#core'
import {developmentRecordKeepingStartSource} from '#modules/development/records-begin.store.ts'
import {createStartDateFinder} from '#services/settings'
import type {Day} from '#thai'
import {average, band, type ExpectedReports, fiscalQuarter, fiscalYear, tally} from './expected.ts'
import {readOfficeIds} from './offices.ts'

type Db = Deps['db']

const account = 'hr-head'
const left = 'พ้นจากราชการ'

const shift = (day: Day, days: number) => new Date(Date.parse(day) + days * 86_400_000).toISOString().slice(0, 10)
const wholeYears = (from: Day, to: Day) =>
  Number(to.slice(0, 4)) - Number(from.slice(0, 4)) - Number(to.slice(5) < from.slice(5))

/** Reads each official with the agency of today, and with lookups of the status and the posting on any day. */
async function readOfficials(db: Db) {
  const agencyOf = await readOfficeIds(db)
  const statuses = Map.groupBy(
    await db
      .selectFrom('officialStatus')
      .selectAll()
      .where('supersededAt', 'is', null)
      .orderBy('validFrom')
      .orderBy('id')
      .execute(),
    ({officialId}) => officialId,
  )
  const postings = Map.groupBy(
    await db
      .selectFrom('officialPosting')
      .selectAll()
      .where('supersededAt', 'is', null)
      .orderBy('validFrom')
      .orderBy('id')
      .execute(),
    ({officialId}) => officialId,
  )
  return (await db.selectFrom('official').selectAll().execute()).map((row) => {
    const statusOn = (day: Day) => statuses.get(row.id)?.findLast(({validFrom}) => (validFrom ?? '') <= day)
    const postingOn = (day: Day) => postings.get(row.id)?.findLast(({validFrom}) => (validFrom ?? '') <= day)
    return {
      ...row,
      agency: agencyOf(row.unitId),
      statusOn,
      postingOn,
      postingDays: [...new Set(postings.get(row.id)?.flatMap(({validFrom}) => validFrom ?? []))],
      days: [
        ...new Set([row.enteredOn, ...(statuses.get(row.id) ?? []).flatMap(({validFrom}) => validFrom ?? [])]),
      ].sort(),
      servesOn: (day: Day) => row.enteredOn <= day && statusOn(day)?.status !== left,
      agencyOn: (day: Day) => agencyOf(postingOn(day)?.unitId ?? null, day),
      firstAgency: agencyOf(postings.get(row.id)?.[0]?.unitId ?? row.unitId, ''),
    }
  })
}

type Official = Awaited<ReturnType<typeof readOfficials>>[number]

const readStaff = async (db: Db, today: Day) =>
  (await readOfficials(db)).filter(({status, enteredOn}) => status !== left && enteredOn <= today)

const countStaff = (keysOf: (row: Official, today: Day) => (string | number | null)[]) => ({
  account,
  calculate: async (db: Db, today: Day) => tally(await readStaff(db, today), (row) => keysOf(row, today)),
})

function levelOf({personnelType, positionType, positionLevel}: Official): string | null {
  if (positionLevel === null) return personnelType === 'ข้าราชการ' ? null : 'none'
  return ['ต้น', 'สูง'].includes(positionLevel) ? `${positionType}ระดับ${positionLevel}` : positionLevel
}

const sexOf = ({sex, title}: Official) =>
  sex ?? (['นาย', 'Mr'].includes(title) ? 'ชาย' : /^(นาง|Mrs|Miss|Ms)|หญิง$/.test(title) ? 'หญิง' : null)

/** Service elsewhere counts, and the days after leaving the service do not. */
function yearsOfService({enteredOn, days, statusOn}: Official, today: Day): number {
  const passed = days.filter((day) => day >= enteredOn && day <= today)
  const daysOut = passed.reduce((sum, day, at) => {
    const row = statusOn(day)
    const isOut = row?.status === left && row.isElsewhere === null
    return isOut ? sum + (Date.parse(passed[at + 1] ?? today) - Date.parse(day)) / 86_400_000 : sum
  }, 0)
  return wholeYears(shift(enteredOn, daysOut), today)
}

const educationWords = {
  doctor: /ปริญญาเอก|ดุษฎีบัณฑิต|\.ด\./,
  master: /ปริญญาโท|มหาบัณฑิต|\.ม\./,
  bachelor: /^ปริญญาตรี|บัณฑิต|\.บ\./,
  diploma: /ปวส|ปวท|วิชาชีพชั้นสูง|อนุปริญญา|ต่ำกว่าปริญญา/,
  vocational: /ปวช|วิชาชีพ$/,
  secondary: /มัธยม|^ม\.\s?\d/,
  primary: /ประถม|^ป\.\s?\d/,
}

async function readMovements(db: Db, today: Day) {
  const lines = await db
    .selectFrom('personnelOrderLine')
    .innerJoin('personnelOrder', 'personnelOrder.id', 'orderId')
    .select(['officialId', 'action', 'effectiveOn'])
    .where('state', 'in', ['applied', 'in-force'])
    .where('action', 'in', ['retire', 'resign', 'end-contract', 'probation-failed', 'put-out', 'remove-pending'])
    .execute()
  return (await readOfficials(db)).flatMap(({id, days, servesOn, statusOn, retiresOn, agencyOn, firstAgency}) =>
    days
      .filter((day) => day <= today && servesOn(day) !== servesOn(shift(day, -1)))
      .map((day) => {
        const direction = servesOn(day) ? 'joined' : 'left'
        const servedOn = servesOn(day) ? day : shift(day, -1)
        const ordered = lines.findLast((line) => line.officialId === id && line.effectiveOn === day)?.action
        const reason =
          statusOn(day)?.isElsewhere === 1 ? 'move-out' : (ordered ?? (retiresOn && retiresOn <= day ? 'retire' : null))
        return {id: `${id} ${day} ${direction}`, direction, servedOn, reason, agency: agencyOn(servedOn) ?? firstAgency}
      }),
  )
}

const readThisYear = async (db: Db, today: Day) =>
  (await readMovements(db, today)).filter(({servedOn}) => fiscalYear(servedOn) === fiscalYear(today))

/** The percentage of each agency's staff on a day who had attended training in that fiscal year. */
async function calculateTrainedShare(db: Db, day: Day, staff: Official[], agencyOf: (row: Official) => string | null) {
  const entries = await db.selectFrom('officialEntry').selectAll().where('kind', '=', 'training').execute()
  const trained = new Set(
    entries
      .filter(({supersededAt, removed, validFrom}) => !supersededAt && !removed && validFrom && validFrom <= day)
      .filter(({validFrom, validTo}) => fiscalYear(validTo ?? validFrom ?? '') >= fiscalYear(day))
      .map(({officialId}) => officialId),
  )
  return average(
    staff,
    (row) => [agencyOf(row)],
    ({id}) => (trained.has(id) ? 100 : 0),
  )
}

const levelLadders = [
  ['ปฏิบัติงาน', 'ชำนาญงาน', 'อาวุโส', 'ทักษะพิเศษ', 'อำนวยการสูง', 'บริหารต้น', 'บริหารสูง'],
  ['ปฏิบัติการ', 'ชำนาญการ', 'ชำนาญการพิเศษ', 'เชี่ยวชาญ', 'ทรงคุณวุฒิ', 'บริหารต้น', 'บริหารสูง'],
  ['ปฏิบัติงาน', 'ชำนาญงาน', 'อาวุโส', 'อำนวยการต้น', 'อำนวยการสูง', 'บริหารต้น', 'บริหารสูง'],
  ['ปฏิบัติการ', 'ชำนาญการ', 'ชำนาญการพิเศษ', 'อำนวยการต้น'],
  ['ปฏิบัติการ', 'ชำนาญการ', 'ชำนาญการพิเศษ', 'เชี่ยวชาญ', 'อำนวยการสูง'],
]

function isPromotedOn({postingOn}: Official, day: Day): boolean {
  const [before = '', after = ''] = [postingOn(shift(day, -1)), postingOn(day)].map((post) =>
    (post?.positionLevel ?? '').replace(/^(ต้น|สูง)$/, `${post?.positionType}$1`),
  )
  return levelLadders.some((ladder) => ladder.includes(before) && ladder.indexOf(before) < ladder.indexOf(after))
}

const promotions = (yearsAgo: number): ExpectedReports[string] => ({
  account,
  calculate: async (db, today) =>
    (await readOfficials(db)).flatMap((row) =>
      row.postingDays
        .filter((day) => day > row.enteredOn && day <= today && fiscalYear(day) === fiscalYear(today) - yearsAgo)
        .filter((day) => isPromotedOn(row, day))
        .map((day) => `${row.id} ${day}`),
    ),
})

/** The years in each level before a promotion: the most, and the fewer that a degree allows. */
const yearsInLevel: Record<string, [number, Partial<Record<keyof typeof educationWords, number>>]> = {
  ปฏิบัติการ: [6, {master: 4, doctor: 2}],
  ชำนาญการ: [4, {}],
  ปฏิบัติงาน: [6, {diploma: 4, bachelor: 4, master: 4, doctor: 4}],
  ชำนาญงาน: [6, {}],
}

async function readEligible(db: Db, today: Day, day: Day) {
  const entries = await db.selectFrom('officialEntry').selectAll().where('kind', '=', 'education').execute()
  const degrees = entries.filter(({supersededAt, validFrom}) => !supersededAt && (validFrom ?? '') <= day)
  return (await readStaff(db, today)).filter((row) => {
    const [most, fewer] = yearsInLevel[row.positionLevel ?? ''] ?? []
    if (!most || !fewer || row.personnelType !== 'ข้าราชการ' || (row.retiresOn ?? '9') <= day) return false
    const postings = ['', ...row.postingDays].flatMap((from) => (from <= today && row.postingOn(from)) || [])
    const inLevel = postings.slice(postings.findLastIndex((post) => post.positionLevel !== row.positionLevel) + 1)
    const since = inLevel.map((post) => post.validFrom ?? post.positionSince).find(Boolean)
    const has = (level: keyof typeof educationWords) =>
      educationWords[level].test(row.education ?? '') ||
      degrees.some(({officialId, details}) => officialId === row.id && details.includes(`"${level}"`))
    const years = Object.entries(fewer).flatMap(([level, count]) => (has(level as 'master') ? count : []))
    return since && wholeYears(since, day) >= Math.min(most, ...years)
  })
}

const eligibleAtEndOfYear = (yearsAhead: number): ExpectedReports[string] => ({
  account,
  calculate: async (db, today) =>
    (await readEligible(db, today, `${fiscalYear(today) - 543 + yearsAhead}-09-30`)).map(({id}) => id),
})

export const expectedStaffReports: ExpectedReports = {
  'eligibility.reports.today': {
    account,
    calculate: async (db, today) => (await readEligible(db, today, today)).map(({id}) => id),
  },
  'eligibility.reports.thisYear': eligibleAtEndOfYear(0),
  'eligibility.reports.nextYear': eligibleAtEndOfYear(1),
  'eligibility.reports.byAgency': {
    account,
    calculate: async (db, today) => tally(await readEligible(db, today, today), (row) => [row.agency, levelOf(row)]),
  },
  'movement.promotions.thisYear': promotions(0),
  'movement.promotions.lastYear': promotions(1),
  'movement.secondments.report': {
    account,
    calculate: async (db, today) =>
      (await readOfficials(db))
        .filter(({enteredOn, statusOn}) => enteredOn <= today && statusOn(today)?.status === 'ช่วยราชการ')
        .map(({id}) => id),
  },
  'roster.reports.headcount': countStaff((row) => [row.agency, row.personnelType]),
  'roster.reports.headcountAtYearEnd': {
    account,
    async calculate(db, today) {
      const day = `${fiscalYear(today) - 544}-09-30`
      const staff = (await readOfficials(db)).filter(({servesOn}) => servesOn(day))
      return tally(staff, (row) => [row.agencyOn(day), row.postingOn(day)?.formerPersonnelType ?? row.personnelType])
    },
  },
  'roster.reports.byLevel': countStaff((row) => [levelOf(row)]),
  'roster.reports.byAge': countStaff((row, today) => [
    band(wholeYears(row.birthDate, today), [25, 30, 35, 40, 45, 50, 55, 60]),
    sexOf(row),
  ]),
  'roster.reports.byService': countStaff((row, today) => [
    band(yearsOfService(row, today), [5, 10, 15, 20, 25, 30, 35]),
    row.personnelType,
  ]),
  'roster.reports.byEducation': {
    account,
    async calculate(db, today) {
      const degrees = await db
        .selectFrom('officialEntry')
        .selectAll()
        .where('kind', '=', 'education')
        .where('supersededAt', 'is', null)
        .execute()
      return tally(await readStaff(db, today), ({id, education, personnelType}) => {
        const own = degrees.filter(({officialId, validFrom}) => officialId === id && (validFrom ?? '') <= today)
        const levels = own.map(({details}) => JSON.parse(details).educationLevel)
        const highest = Object.entries(educationWords).find(
          ([level, words]) => levels.includes(level) || words.test(education ?? ''),
        )
        return [highest?.[0] ?? (education && 'other'), personnelType]
      })
    },
  },
  'roster.reports.salaries': {
    account,
    calculate: async (db, today) =>
      tally(
        await readStaff(db, today),
        ({agency}) => [agency],
        ({salary}) => salary,
      ),
  },
  'roster.reports.longestInLevel': {
    account,
    calculate: async (db, today) =>
      (await readStaff(db, today)).filter((row) => levelOf(row) !== 'none').map(({id}) => id),
  },
  'roster.reports.averageAge': {
    account,
    calculate: async (db, today) =>
      average(
        await readStaff(db, today),
        ({agency}) => [agency],
        ({birthDate}) => wholeYears(birthDate, today),
      ),
  },
  'roster.reports.longInPosition': {
    account,
    calculate: async (db, today) =>
      (await readStaff(db, today))
        .filter(({positionSince}) => wholeYears(positionSince ?? today, today) >= 4)
        .map(({id}) => id),
  },
  'roster.reports.byYearsInPosition': countStaff(({agency, positionSince}, today) => [
    agency,
    positionSince && band(wholeYears(positionSince, today), [1, 2, 4, 6, 10]),
  ]),
  'roster.reports.trainedThisYear': {
    account,
    calculate: async (db, today) => calculateTrainedShare(db, today, await readStaff(db, today), ({agency}) => agency),
  },
  'roster.reports.trainedLastYear': {
    account,
    async calculate(db, today) {
      const day = `${fiscalYear(today) - 544}-09-30`
      const staff = (await readOfficials(db)).filter(({servesOn}) => servesOn(day))
      const beginsOn = await createStartDateFinder(developmentRecordKeepingStartSource)(db, today)
      if (!beginsOn || beginsOn > day)
        return tally(
          staff,
          ({agencyOn}) => [agencyOn(day)],
          () => null,
        )
      return calculateTrainedShare(db, day, staff, ({agencyOn}) => agencyOn(day))
    },
  },
  'movement.reports.byYear': {
    account,
    calculate: async (db, today) =>
      tally(
        (await readMovements(db, today)).filter(({servedOn}) => fiscalYear(servedOn) > fiscalYear(today) - 3),
        ({servedOn, direction}) => [fiscalYear(servedOn), direction],
      ),
  },
  'movement.reports.thisYear': {
    account,
    calculate: async (db, today) => (await readThisYear(db, today)).map(({id}) => id),
  },
  'movement.reports.byAgency': {
    account,
    calculate: async (db, today) => tally(await readThisYear(db, today), ({agency, direction}) => [agency, direction]),
  },
  'movement.reports.leavers': {
    account,
    async calculate(db, today) {
      const leavers = (await readMovements(db, today)).filter(
        ({direction, servedOn}) => direction === 'left' && fiscalYear(servedOn) > fiscalYear(today) - 3,
      )
      return tally(leavers, ({servedOn, reason}) => [fiscalQuarter(servedOn), reason])
    },
  },
  'personnel.retirement.report': {
    account,
    async calculate(db, today) {
      const retirees = (await readOfficials(db)).flatMap(({status, agency, retiresOn}) =>
        status !== left && retiresOn ? {agency, year: fiscalYear(shift(retiresOn, -1))} : [],
      )
      const soon = retirees.filter(({year}) => year >= fiscalYear(today) && year < fiscalYear(today) + 5)
      return tally(soon, ({agency, year}) => [agency, year])
    },
  },
  'personnel.contract.report': {
    account,
    async calculate(db, today) {
      const [year = 0, month = 0] = today.split('-').map(Number)
      const cutoff = new Date(Date.UTC(year, month + 5, 1)).toISOString().slice(0, 8) + today.slice(8)
      const contracts = await db
        .selectFrom('officialEntry')
        .selectAll()
        .where('kind', '=', 'contract')
        .where('supersededAt', 'is', null)
        .execute()
      return (await readOfficials(db)).flatMap(({id, status, personnelType}) => {
        const ends = contracts.flatMap(({officialId, validTo}) => (officialId === id && validTo) || [])
        const isDue = ends.length > 0 && ends.every((day) => day <= cutoff)
        return isDue && status !== left && personnelType === 'พนักงานราชการ' ? id : []
      })
    },
  },
  'personnel.probation.report': {
    account,
    calculate: async (db) =>
      (await readOfficials(db))
        .filter((row) => row.onProbationSince && row.status !== left && row.personnelType === 'ข้าราชการ')
        .map(({id}) => id),
  },
}
