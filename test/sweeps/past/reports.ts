// Every address that covers a date or a period, and the reason why each other address does not.
import type {Reader} from '#core'
import {renamingMark} from './later-changes.ts'

export const closedYear = 2570
const closedYearEnd = '2027-09-30'

export type PeriodReport = {
  reader: string
  /** The query strings to try. The default asks for the closed year. */
  queries?: (db: Reader, id?: string) => Promise<string[]> | string[]
  /** The values of the route's first parameter. */
  ids?: (db: Reader) => Promise<string[]> | string[]
  /** The part of the report that is about today on purpose. `omit` removes it from a line. */
  today?: {why: string; omit(line: string): string}
}

type Table =
  | 'committee'
  | 'course'
  | 'agreement'
  | 'annualAuditReport'
  | 'complianceStatement'
  | 'duty'
  | 'annualAuditPlan'
  | 'riskPlan'
  | 'developmentDocument'

const idsOf = (table: Table) => async (db: Reader) =>
  (await db.selectFrom(table).select('id').orderBy('id').limit(3).execute()).map(({id}) => id)

const ethicsYears = async (db: Reader) =>
  (await db.selectFrom('duty').select('id').where('kind', '=', 'ethics').execute()).map(({id}) => id)

const overseeingCommittees = async (db: Reader) =>
  (await db.selectFrom('oversightProject').select('committeeId').distinct().execute()).map(
    ({committeeId}) => committeeId,
  )

const rounds = async (db: Reader) =>
  (await db.selectFrom('appraisal').select('roundId').distinct().execute()).map(({roundId}) => `round=${roundId}`)

const roundsByUnitAndAssessor = async (db: Reader) =>
  (await rounds(db)).flatMap((round) => [round, `${round}&by=assessor`])

const orderedSalaryRounds = async (db: Reader) =>
  (await db.selectFrom('salaryRound').select('id').where('orderedOn', 'is not', null).execute()).map(({id}) => id)

/** The whole province, and the treasury, whose staff leave or move and which is then merged. */
const provinceAndTreasury = async (db: Reader) => {
  const {id} = await db.selectFrom('unit').select('id').where('abbreviation', '=', 'คลจ.มห').executeTakeFirstOrThrow()
  return [`year=${closedYear}`, `year=${closedYear}&unit=${id}`]
}

const atYearEnd = () => [`asOf=${closedYearEnd}`]
const inBothYears = () => [`year=${closedYear - 1}`, `year=${closedYear}`]

const all = (report: PeriodReport, ...routes: string[]) => Object.fromEntries(routes.map((route) => [route, report]))

const withoutNewNames = (line: string) => line.replaceAll(renamingMark, '')
const todaysNames = (why: string) => ({why, omit: withoutNewNames})
const todaysLines = (why: string, lines: RegExp) => ({
  why,
  omit: (line: string) => (lines.test(line) ? withoutNewNames(line) : line),
})
const listCells = (line: string) => line.replace(/"[^"]*"/g, '').split(',')

const hr = {reader: 'hr-head'}
const auditor = {reader: 'chief-auditor'}

export const periodReports: Record<string, PeriodReport> = {
  ...all(
    {...hr, queries: atYearEnd},
    '/personnel/officials/workbook/export.xlsx',
    '/personnel/officials/workbook/export.csv',
  ),
  '/personnel/officials': {
    ...hr,
    queries: () => [
      ...atYearEnd(),
      `asOf=${closedYearEnd}&countBy=agency`,
      `asOf=${closedYearEnd}&columns=agency,unit,level,status`,
    ],
  },
  '/personnel/officials/export.xlsx': {
    ...hr,
    queries: () =>
      ['columns=agency,unit,level,status,age,service,salary', 'countBy=age:band,sex'].map(
        (query) => `asOf=${closedYearEnd}&${query}`,
      ),
  },
  '/personnel/units': {...hr, queries: () => [`on=${closedYearEnd}`]},
  ...all(hr, '/personnel/orders', '/personnel/orders/export.xlsx'),
  '/personnel/leave/officials': {
    ...hr,
    queries: async (db) => [...(await provinceAndTreasury(db)), `year=${closedYear}&countBy=agency`],
  },
  '/personnel/leave/officials/export.xlsx': {...hr, queries: provinceAndTreasury},
  ...all(
    {...hr, ids: () => ['2026-04-01', '2026-10-01'], queries: provinceAndTreasury},
    '/personnel/leave/totals/:half',
    '/personnel/leave/totals/:half/export.xlsx',
  ),

  '/personnel/salary-rounds': hr,
  '/personnel/salary-rounds/:id/letters/print': {
    ...hr,
    ids: orderedSalaryRounds,
    // The letters of a whole round come in parts, in the order of today's names.
    queries: async (db, roundId = '') =>
      (await db.selectFrom('salaryPool').select('id').where('roundId', '=', roundId).execute()).map(
        ({id}) => `pool=${id}`,
      ),
  },
  '/personnel/salary-rounds/:id/publication/print': {...hr, ids: orderedSalaryRounds},
  ...all(
    {
      ...hr,
      ids: orderedSalaryRounds,
      today: {
        why: 'The paying office needs today’s names, and a remark on who has left since.',
        omit: (line) =>
          listCells(line)
            .filter((cell) => /^[\d.]+$/.test(cell))
            .join(),
      },
    },
    '/personnel/salary-rounds/:id/dpis.xlsx',
    '/personnel/salary-rounds/:id/payer.xlsx',
  ),

  ...all(
    {...hr, queries: inBothYears},
    '/agreements',
    '/agreements/export.xlsx',
    '/agreements/indicators',
    '/agreements/indicators/export.xlsx',
    '/agreements/dashboard',
    '/agreements/dashboard/print',
    '/agreements/dashboard/export.xlsx',
    '/agreements/coverage',
    '/agreements/coverage/export.xlsx',
    '/appraisal',
  ),
  '/agreements/:id/years': {...hr, ids: idsOf('agreement')},
  ...all(
    {...hr, queries: rounds},
    '/appraisal/progress',
    '/appraisal/scores',
    '/appraisal/scores/export.xlsx',
    '/appraisal/honours',
  ),
  ...all({...hr, queries: roundsByUnitAndAssessor}, '/appraisal/calibration', '/appraisal/calibration/export.xlsx'),

  ...all(
    {...hr, queries: inBothYears},
    '/duties/development',
    '/duties/development/plans',
    '/duties/decorations',
    '/duties/decorations/export.xlsx',
  ),
  ...all(hr, '/duties/development/plan/print', '/duties/development/report/print'),
  '/duties/development/courses/:id': {...hr, ids: idsOf('course')},
  '/duties/development/documents/:id/print': {...hr, ids: idsOf('developmentDocument')},

  ...all(hr, '/duties', '/duties/ethics', '/duties/measures'),
  ...all(hr, '/duties/measures/results', '/duties/measures/results/export.xlsx'),
  ...all({...hr, ids: ethicsYears}, '/duties/ethics/years/:id/plan', '/duties/ethics/years/:id/report'),
  '/duties/years/:id/print': {
    ...hr,
    ids: idsOf('duty'),
    today: todaysNames('It is dated today, and names who is responsible now.'),
  },
  '/duties/control': {reader: 'control-secretary'},
  ...all(
    {reader: 'control-secretary', queries: () => [`is.fiscalYear=${closedYear}`]},
    '/duties/control/assessments',
    '/duties/control/assessments/export.xlsx',
    '/duties/control/risks',
    '/duties/control/risks/export.xlsx',
  ),
  '/duties/control/plans/:id/results/print': {reader: 'control-secretary', ids: idsOf('riskPlan')},

  ...all(
    auditor,
    '/audit/schedule/export.xlsx',
    '/audit/schedule/comparison',
    '/audit/risk/print',
    '/audit/annual-reports',
    '/audit/quality/monitoring',
    '/audit/quality/assessments/comparison',
  ),
  ...all({...auditor, ids: idsOf('annualAuditReport')}, '/audit/annual-reports/:id', '/audit/annual-reports/:id/print'),
  ...all({...auditor, ids: idsOf('annualAuditPlan')}, '/audit/plans/:id/print', '/audit/plans/:id/comparison'),
  '/audit/schedule': {...auditor, today: todaysLines('It also lists work that is still to be opened.', /ยังไม่เปิดงาน$/)},
  '/audit/schedule/print': {...auditor, today: todaysLines('Today’s chief signs it.', /^\(|^หัวหน้า/)},
  '/audit/quality/monitoring/:quarter': {...auditor, ids: () => ['2569-2', '2570-1']},
  '/audit/quality/standards': {...auditor, queries: () => [`on=${closedYearEnd}`]},
  ...all(
    auditor,
    '/audit/engagements',
    '/audit/engagements/export.xlsx',
    '/audit/plan-progress',
    '/audit/plan-progress/export.xlsx',
    '/audit/auditor-days',
    '/audit/auditor-days/export.xlsx',
    '/audit/universe',
    '/audit/universe/export.xlsx',
    '/audit/risk',
  ),
  '/audit/findings/report': {
    ...auditor,
    queries: () => ['from=1/10/2569&to=30/9/2570'],
    today: todaysLines(
      'Today’s audit unit sends it, and today’s chief signs it.',
      /^\(|^หัวหน้า|^(ส่วนราชการ )?หน่วยงานตรวจสอบภายใน/,
    ),
  },

  ...all({reader: 'secretary'}, '/meetings', '/meetings/export.xlsx', '/resolutions', '/resolutions/export.xlsx'),
  ...all({reader: 'secretary'}, '/meetings/attendance', '/meetings/attendance/export.xlsx'),
  ...all(
    {reader: 'secretary', ids: overseeingCommittees},
    '/committees/:id/oversight/report',
    '/committees/:id/oversight/export.xlsx',
  ),
  ...all(
    {reader: 'secretary', ids: idsOf('committee')},
    '/committees/:id/statistics',
    '/committees/:id/statistics/print',
    '/committees/:id/statistics/export.xlsx',
  ),

  ...all(
    {reader: 'centre-head'},
    '/damrongtham/reports',
    '/damrongtham/reports/agencies',
    '/damrongtham/reports/export.xlsx',
    '/damrongtham/reports/print',
    '/damrongtham/reports/letter',
    '/damrongtham/reports/memo',
    '/damrongtham/mobile',
    '/damrongtham/mobile/export.xlsx',
    '/damrongtham/mobile/print',
  ),
  ...all(
    hr,
    '/integrity/gifts',
    '/integrity/gifts/export.xlsx',
    '/integrity/statistics',
    '/integrity/statistics/print',
    '/integrity/statistics/export.xlsx',
    '/integrity/statistics/ministry.xlsx',
  ),

  '/compliance/look-back': {
    ...auditor,
    queries: () => [`day=${closedYearEnd}`],
    today: todaysNames('Each result is named like the record to which it leads.'),
  },
  '/compliance/years/:year': {
    reader: 'governor',
    ids: () => [String(closedYear - 1), String(closedYear)],
    today: {
      why: 'It also says how many of the year’s breaches are still open, and how many can no longer be mended.',
      omit: (line) => line.replace(/ ได้แก่ .*| บกพร่องอื่น \d+ รายการ/g, '').replace(/(\d+ \d+ \d+) \d+/, '$1'),
    },
  },
  '/compliance/years/:year/statement.xlsx': {
    ...auditor,
    ids: () => [String(closedYear)],
    today: {
      why: 'After the year’s outcomes, the unsigned draft says which breaches are still open, and whom to ask.',
      omit: (line) => withoutNewNames(listCells(line).slice(0, 11).join()),
    },
  },
  '/compliance/years/:year/removed': {...auditor, ids: () => [String(closedYear)]},
  ...all(
    {...auditor, ids: idsOf('complianceStatement')},
    '/compliance/statements/:id/print',
    '/compliance/statements/:id/export.xlsx',
  ),
  '/compliance/statements/:id/annex/print': {reader: 'governor', ids: idsOf('complianceStatement')},
  '/recorded-later/print': {
    ...auditor,
    queries: () => ['month=2027-01'],
    today: todaysNames('It is addressed to those who must check it now.'),
  },
}

/** What the clerk of one agency reads about the closed year. */
export const agencyReports = [
  `/personnel/leave/officials?year=${closedYear}`,
  `/personnel/leave/officials?year=${closedYear}&countBy=agency`,
  `/personnel/leave/officials/export.xlsx?year=${closedYear}`,
  '/personnel/leave/totals/2026-10-01',
  `/personnel/officials?asOf=${closedYearEnd}&countBy=kind`,
  `/personnel/officials/export.xlsx?asOf=${closedYearEnd}&countBy=kind`,
]

/** Lists of today's people, with their readers. Each page says that it is about today. */
export const listsOfToday: Record<string, string> = {
  '/personnel/directory': 'hr-head',
  '/personnel/directory/chart': 'hr-head',
  '/personnel/directory/heads': 'hr-head',
  '/personnel/officials/secondments': 'hr-head',
  '/personnel/officials/eligible': 'hr-head',
  '/personnel/positions': 'hr-head',
  '/personnel/establishment': 'hr-head',
  '/personnel/establishment/print': 'hr-head',
  '/audit/auditors': 'chief-auditor',
}

/** Builds a pattern for whole routes from a list with spaces between them. */
const anyOf = (routes: string) => new RegExp(`^(${routes.trim().split(/\s+/).join('|')})$`)

/** Why the other addresses are left out. The first pattern that matches counts. */
export const reasonsForLeavingOut: Record<string, RegExp> = {
  'A form that begins a record, filters a list or starts an export, or a file that explains an import.':
    /\/(new|new\/\w+|selection|edit|filters|export|import|imports|from-paper)$|\/(example|template|refused)\.(xlsx|csv)$/,
  'Another form or calculator.': anyOf(`
    /agreements/renewal /appraisal/waiting/signed /audit/findings/from-results /audit/plans/(carry-over|draft)
    /audit/quality/external-assessments/received-report /audit/risk/(basis|carry|conclusion|correction|grid)
    /audit/sampling/(bound|size) /audit/universe/duties /damrongtham/outside/columns /damrongtham/reports/sending
    /duties/measures/result /duties/privacy/(requests/objection|requests/own|restore) /personnel/leave/(count|grid)
    /personnel/leave/totals/:half/statement /personnel/positions/from-officials
    /(audit/findings|compliance/results|resolutions/tasks)/selection/(assignment|reminder)
    /personnel/salary-rounds/:id/letters/parts`),
  'The running of the program, which counts no people or offices.': anyOf(`
    /(accounts?|api|help|settings|health|jobs|files|seals|sign-on|search|tables|line|start|documents|traffic|reports)(/.*)?`),
  'It leads to an address that is read here.': anyOf('/personnel/officials/own'),
  'The export of a list of today’s people.': anyOf(
    '/personnel/(positions|establishment|directory/heads|officials/secondments|officials/eligible)/export.xlsx',
  ),
  'It spans all years, and so names the agencies as they are called today.': anyOf(
    '/personnel/officials/(movements|promotions)(/export.xlsx)?',
  ),
  'It looks ahead from today.': anyOf(`
    /personnel/officials/(retirements|contracts|probations)(/export.xlsx|/notice)?
    /compliance/forecast /duties/calendar /audit/schedule/proposal /new-year`),
  'The unsigned draft says whom to ask about open breaches. Its figures are read in the workbook.': anyOf(
    '/compliance/years/:year/statement/print',
  ),
  'Open work or the state of today, with the people and offices who must act now.': anyOf(`
    / /overview /monday(/print)? /alerts /assignments(/export.xlsx)? /appraisal/(assessors|waiting|waiting/export.xlsx)
    /appraisals/to-(assess|review) /audit /audits /audit/findings(/export.xlsx|/urgent)? /audit/torts(/export.xlsx)?
    /audit/coverage(/export.xlsx)? /reminders
    /audit/requests(/export.xlsx)? /committees/seats(/export.xlsx)?
    /audit/quality(/improvements)? /compliance((/exceptions|/results)(/export.xlsx)?)? /committees
    /damrongtham(/links|/links/export.xlsx|/permissions)? /decisions(/folder|/folder/print|/paper|/proposed)? /duties/late
    /duties/(items|items/export.xlsx|late/export.xlsx) /audit/quality/improvements/export.xlsx
    /duties/privacy /indicators(/export.xlsx)? /integrity/(clocks|own) /meetings/offers /mandates(/export.xlsx)? /personnel/leave
    /personnel/(correction-requests|officials/duplicates|officials/probations/unstarted|salary-rounds/amendments)
    /personnel/liaison(/keying|/keying/differences|/keying/orders/:id/export.xlsx)?
    /resolutions/tasks(/export.xlsx)?`),
  'An index of records of all years, each under the name by which it is found today.': anyOf(`
    /audit/(charter|findings/rounds|long-term-plans|matrix-library|plans|procedures) /audit/quality/(assessments|assessors)
    /audit/findings/recoveries(/export.xlsx)? /audit/training(/export.xlsx)?
    /compliance/(rules|rules/to-read|rule-changes(/export.xlsx|/rules.zip)?) /decisions/signed
    /damrongtham/((matters|outside)(/export.xlsx)?|permissions/manuals) /duties/ethics/breaches(/export.xlsx)?
    /duties/privacy/(activities|activities/print|breaches|disposals|holds|requests|retention)
    /integrity/((cases|complaints)(/export.xlsx)?|gift-policies|interests|penalties) /personnel/(certificates|salary-rounds/tables)
    /(personnel/(leave/records|salary-rounds/results)|duties/(development/(training|courses)|decorations/awarded))(/export.xlsx)?
    /personnel/liaison/(comparisons|letters(/export.xlsx)?) /recorded-later(/comparisons|/mine)?(/export.xlsx)?
    /audit/procedures/export.xlsx /duties/years/:id/disclosures/export.xlsx
    /registers /role-orders(/export.xlsx)? /trail`),
  'The rows of an auditee’s own ledger, which name nobody from the register.': /^\/audit\/engagements\/:id\/.*\.xlsx$/,
  'The document of one record. A draft follows today’s names, and `issued-papers.db.test.ts` proves that an issued one is frozen.':
    /\/:(?!year|half|quarter)\w+(?!.*statistics).*(\/print|[/-]report)$/,
  'The page or form of one record.': /\/:(?!year|half|quarter)\w+(?!.*(\.xlsx|\.csv|statistics))/,
}
