// Leave in the example province: the totals of last summer for everybody, and some requests around today.
import type {Deps} from '#core'
import {findOfficialByNationalId} from '#modules/personnel'
import {decideLeave, recordLeave, requestLeave} from '#modules/personnel/leave/leave.actions.ts'
import type {LeaveInput} from '#modules/personnel/leave/leave.fields.ts'
import {findFiscalHalfYear, getFiscalYearDateRange, type LeaveKind} from '#modules/personnel/leave/leave.ts'
import {saveLeaveTotal} from '#modules/personnel/leave/totals.actions.ts'
import {holidayCalendar} from '#services/settings'
import {addWorkingDays, type Day, fiscalYearOf} from '#thai'
import {createBackdatedRunner} from '../acting.ts'
import {demoPeople} from '../people.ts'
import {sortByThaiName} from '../workbook.ts'
import {filesText as text} from './texts/index.ts'

/**
 * Returns the leave totals of the official at index `at`, in half days. Most take little leave; one exceeds the limit
 * for a salary increase by a day, and one has a day of unexcused absence.
 */
const totalAt = (at: number) => ({
  leaveDays: at === 40 ? 48 : [0, 2, 5, 0, 8, 3, 12][at % 7]!,
  leaveTimes: at === 40 ? 6 : [0, 1, 2, 0, 3, 2, 4][at % 7]!,
  lateTimes: [0, 0, 1, 0, 3][at % 5]!,
  unexcusedDays: at === 80 ? 2 : 0,
  vacationLeft: [8, 0, 20, 28, 5][at % 5]!,
})

async function seedLeaveTotals(deps: Deps): Promise<void> {
  const today = deps.clock.today()
  const {from: halfYearFrom, to} = findFiscalHalfYear(getFiscalYearDateRange(fiscalYearOf(today) - 1).to)
  const officials = await deps.db
    .selectFrom('official')
    .select(['id', 'firstName', 'surname'])
    .where('enteredOn', '<=', to)
    .orderBy('sortKey')
    .orderBy('birthDate')
    .execute()
  const people = sortByThaiName(officials)
  const act = createBackdatedRunner(deps, today)
  const put = (account: string, keeps: (id: string, self: string) => boolean) =>
    act(account, async (tx, _, self) => {
      for (const [at, {id}] of people.entries())
        if (keeps(id, self)) await saveLeaveTotal(tx, {officialId: id, halfYearFrom}, totalAt(at), null)
      return self
    })
  // No one may record their own totals, so the head of HR records the officer's.
  const officer = await put('hr-officer', (id, self) => id !== self)
  await put('hr-head', (id) => id === officer)
}

const request = (kind: LeaveKind, from: Day, to: Day, reason: string | null = null): LeaveInput => ({
  ...{kind, from, to, reason, startsAtNoon: false, endsAtNoon: false},
  ...{
    birthOn: null,
    ceremonyOn: null,
    spousePostedOn: null,
    returnedFrom: null,
    hasCertificate: null,
    contact: '042-000-000',
    standIn: null,
  },
})

export async function seedLeaveRecords(deps: Deps): Promise<void> {
  await seedLeaveTotals(deps)
  const today = deps.clock.today()
  const calendar = await holidayCalendar(deps.db)
  const day = (count: number) => addWorkingDays(today, count, calendar) ?? ''
  // working days can be counted only in years with a table of holidays
  if (!day(-12) || !day(8)) return
  const ask = (account: string, on: Day, input: LeaveInput) =>
    createBackdatedRunner(deps, on)(account, (tx, then, self) => requestLeave(tx, {...then, lang: 'th'}, self, input))
  const sick = await ask('official', day(-11), request('sick', day(-12), day(-12), text.leave.sick))
  const decidedByName = demoPeople.find(({account}) => account === 'deputy-governor')?.called ?? ''
  const signed = {decidedOn: day(-11), decidedByName, signedAs: 'governor' as const}
  await createBackdatedRunner(deps, day(-10))('hr-officer', (tx, then) =>
    decideLeave(tx, then, sick, {...signed, outcome: 'approve', remark: null, version: 1}),
  )
  await ask('official', today, request('vacation', day(8), day(8)))
  await ask('agency-clerk', today, request('personal', day(3), day(4), text.leave.mother))
  const {nationalId = ''} = demoPeople.find(({account}) => account === 'front-office') ?? {}
  const away = await findOfficialByNationalId(deps.db, deps.keys, nationalId)
  const paper = {...request('personal', day(-1), day(1), text.leave.landOffice), ...signed, decidedOn: day(-3)}
  await createBackdatedRunner(deps, today)('hr-officer', (tx) =>
    recordLeave(tx, {...deps, lang: 'th'}, away?.id ?? '', paper),
  )
}
