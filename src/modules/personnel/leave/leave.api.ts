// The API operations on leave. A program records what was decided on paper; requesting and deciding are left to people.
import {z} from 'zod'
import {canSome, type Reader} from '#core'
import {invalid, notFound} from '#lib'
import {type ApiRequest, apiPageSize, formOperation, input, listOperation, output, readOperation} from '#services/api'
import {holidayCalendar} from '#services/settings'
import {fiscalYearOf, fullName} from '#thai'
import {listUnitAndSubunitIds} from '../official/list/list.ts'
import {loadUnitChoices} from '../unit/unit-choices.ts'
import {unitDirectory} from '../unit/unit-directory.ts'
import {calculateVacationEntitlement, limitedLeaveKinds, listLeaveBalances} from './balance.ts'
import {countLeaveCalendarDays, countLeaveDaysIfKnown} from './days.ts'
import {loadLeaveLaw} from './law.ts'
import {toLeaveSpan, validateLeaveDates} from './leave.fields.ts'
import {
  loadLeaveFieldVisibility,
  recordLeaveView,
  requireOfficialLeaveProfile,
  requireVisibleLeave,
} from './leave.read.ts'
import {
  leaveDayCalculatorPath,
  leaveKinds,
  leavePath,
  leaveSignerCapacities,
  leaveStates,
  leavesPath,
  officialLeavePath,
  reasonsForServiceBreak,
} from './leave.ts'
import {type ListedLeave, listChangedLeaveIds, listLeave, listLeaveByIds, loadLeaveDayCounter} from './list.store.ts'

const {text, date} = output

const kind = input.choice(leaveKinds, 'leave.kind')

const dayCounts = {
  daysCounted: z
    .number()
    .nullable()
    .describe('The days charged to the allowance; null if the year’s holidays are missing.'),
  daysInARow: z.number().describe('The consecutive days, with weekends and holidays.'),
}

const leaveItem = z
  .object({
    id: output.id,
    href: output.href,
    version: output.version,
    officialId: output.id.describe('The official.'),
    unitId: output.id.describe('The unit in which the official serves now.'),
    kind: z.enum(leaveKinds).describe('The type of leave.'),
    state: z.enum(leaveStates).describe('Only `waiting` and `approved` leave counts against the allowance.'),
    from: date.describe('The first day.'),
    to: date.describe('The last day.'),
    startsAtNoon: z.boolean().describe('Only the afternoon of the first day is leave.'),
    endsAtNoon: z.boolean().describe('Only the morning of the last day is leave.'),
    ...dayCounts,
    askedOn: date.describe('When it was requested. For leave recorded from paper, it is `decidedOn`.'),
    decidedOn: date.nullable().describe('When it was approved or rejected; else null.'),
    cancelFrom: date.nullable().describe('From when a cancellation that awaits its decision would apply; else null.'),
    cancelFromNoon: z.boolean().describe('That cancellation begins in the afternoon.'),
  })
  .meta({id: 'LeaveItem'})

/** Loads what the items of this leave need, and returns the function that converts each of them. */
async function loadLeavePresenter(db: Reader, rows: readonly ListedLeave[]) {
  const countDays = await loadLeaveDayCounter(db, rows)
  return (row: ListedLeave): z.output<typeof leaveItem> => {
    const {id, version, officialId, unitId, kind, state, askedOn, decidedOn, cancelFrom} = row
    return {
      ...{id, href: leavePath(id), version, officialId, unitId, kind, state, from: row.fromDay, to: row.toDay},
      startsAtNoon: row.startsAtNoon === 1,
      endsAtNoon: row.endsAtNoon === 1,
      daysCounted: countDays(row),
      daysInARow: countLeaveCalendarDays(row),
      ...{askedOn, decidedOn, cancelFrom, cancelFromNoon: row.cancelFromNoon === 1},
    }
  }
}

const listLeaveOperation = listOperation({
  path: leavesPath,
  summary: 'Leave in every state, the latest recorded first',
  title: 'leave.many',
  query: {
    official: input.id.optional().describe('Only the leave of this official.'),
    unit: input.id.optional().describe('Only those who now serve in this unit, or in one that belongs to it.'),
    kind: kind.optional().describe('The type of leave.'),
    state: input.choice(leaveStates, 'leave.state').optional().describe('As `state` of an item.'),
    from: input.date.optional().describe('Only leave that ends on or after this day.'),
    to: input.date.optional().describe('Only leave that begins on or before this day.'),
    after: input.id.optional().describe('Where the page begins. Do not make it: follow `next`.'),
  },
  choices: {unit: loadUnitChoices},
  cursors: ['after'],
  item: leaveItem,
  changes: {
    permissions: ['OfficialLeave'],
    listIds: ({deps, ability}, since) => listChangedLeaveIds(deps.db, ability, since),
  },
  async open({deps: {db}, ability, query: {unit, after, ...only}}) {
    if (!canSome(ability, 'read', 'OfficialLeave')) throw notFound()
    const filter = {...only, unitIds: unit ? listUnitAndSubunitIds(await unitDirectory(db), unit) : undefined}
    return {
      source: {columns: [], readAll: () => listLeave(db, ability, filter)},
      async readPage() {
        const rows = await listLeave(db, ability, filter, after, apiPageSize + 1)
        const last = rows.length > apiPageSize && rows[apiPageSize - 1]
        return {
          rows: rows.slice(0, apiPageSize),
          total: after || last ? null : rows.length,
          next: last ? {after: last.id} : null,
        }
      },
      readRows: (ids: string[]) => listLeaveByIds(db, ability, filter, ids),
      present: async (rows: readonly ListedLeave[]) => ({items: rows.map(await loadLeavePresenter(db, rows))}),
    }
  },
})

/** The fields that can reveal an illness. */
const restrictedFields = z.object({
  reason: text.nullable().describe('The reason; null if none is recorded.'),
  hasCertificate: z.boolean().nullable().describe('A medical certificate was provided; null if that is not recorded.'),
  contact: text.nullable().describe('Where the official can be reached; null if that is not recorded.'),
  remark: text.nullable().describe('The latest comment on a decision or a cancellation; null without one.'),
})

const leave = z
  .object({
    ...leaveItem.shape,
    name: text.describe('The official’s title, first name and surname.'),
    birthOn: date.nullable().describe('For paternity leave: the child’s date of birth; else null.'),
    ceremonyOn: date.nullable().describe('The date of an ordination or of the departure for the hajj; else null.'),
    spousePostedOn: date.nullable().describe('The start of the spouse’s posting abroad; else null.'),
    returnedFrom: text.nullable().describe('Why a reinstated official had left the service; else null.'),
    standIn: text.nullable().describe('Who covers the duties; null if that is not recorded.'),
    unpaidFrom: date.nullable().describe('The first unpaid day, if it does not depend on a yearly total; else null.'),
    isFullyPaid: z.boolean().nullable().describe('The recorded decision on pay; null without one.'),
    approver: z.enum(leaveSignerCapacities).exclude(['none']).describe('The level that has to approve it.'),
    decidedByName: text.nullable().describe('Who approved or rejected it; else null.'),
    signedAs: z.enum(leaveSignerCapacities).nullable().describe('The level at which that was signed; null if unknown.'),
    ...restrictedFields.partial().shape,
  })
  .meta({id: 'Leave', description: 'One leave. A field that the reader may not see is left out.'})

const toYesNo = (stored: number | null | undefined) => (typeof stored === 'number' ? stored === 1 : null)

async function readLeave({ctx, deps, ability}: ApiRequest, id: string): Promise<z.output<typeof leave>> {
  const {db} = deps
  const {caller} = ctx.state
  const row = await requireVisibleLeave(deps, ability, id)
  await recordLeaveView(deps, caller, row)
  const sees = await loadLeaveFieldVisibility(db, caller, row, await unitDirectory(db))
  const {birthOn, ceremonyOn, spousePostedOn, returnedFrom, standIn, unpaidFrom, approver, decidedByName, signedAs} =
    row
  return {
    ...(await loadLeavePresenter(db, [row]))(row),
    ...{name: fullName(row), birthOn, ceremonyOn, spousePostedOn, returnedFrom, standIn, unpaidFrom},
    ...{isFullyPaid: toYesNo(row.isFullyPaid), approver, decidedByName, signedAs},
    ...(sees.reason && {reason: row.reason}),
    ...(sees.hasCertificate && {hasCertificate: toYesNo(row.hasCertificate)}),
    ...(sees.contact && {contact: row.contact}),
    ...(sees.remark && {remark: row.remark}),
  }
}

const readBalance = readOperation({
  path: officialLeavePath(':id'),
  summary: 'An official’s balance of leave in a fiscal year',
  query: {year: input.year.optional().describe('The fiscal year. The default is the current one.')},
  answer: z
    .object({
      officialId: output.id.describe('The official.'),
      name: text.describe('Title, first name and surname.'),
      year: output.year.describe('The fiscal year.'),
      carried: z.number().nullable().describe('The days of vacation carried over; null if the records do not tell.'),
      balances: z
        .array(
          z.object({
            kind: z.enum(limitedLeaveKinds).describe('The type of leave.'),
            days: z.number().describe('The working days allowed, or for sick and personal leave, paid.'),
            used: z.number().describe('The working days taken or requested.'),
            left: z.number().describe('The working days that remain.'),
            isWhole: z.boolean().describe('False if `carried` is unknown, so that `days` and `left` are the least.'),
            isRecorded: z.boolean().describe('False if leave may have been taken that Mukda does not know of.'),
          }),
        )
        .describe('One for each type of leave that has a yearly limit.'),
    })
    .meta({id: 'LeaveBalance'}),
  async read({ctx, deps, param, query, today}) {
    const person = await requireOfficialLeaveProfile(ctx, deps, param('id'))
    const year = query.year ?? fiscalYearOf(today)
    const law = await loadLeaveLaw(deps, deps.db)
    return {
      ...{officialId: person.id, name: person.name, year},
      carried: calculateVacationEntitlement(person, year, law).carried,
      balances: listLeaveBalances(person, year, law).map(({kind, days, used, left, isWhole, isRecorded}) => ({
        ...{kind, days, used, left, isWhole, isRecorded},
      })),
    }
  },
})

const halfDays = {
  startsAtNoon: input.boolean.optional().describe('Only the afternoon of the first day is leave.'),
  endsAtNoon: input.boolean.optional().describe('Only the morning of the last day is leave.'),
}

const countDays = readOperation({
  path: leaveDayCalculatorPath,
  summary: 'Count the days of a period of leave',
  query: {
    kind: kind.describe('The type of leave, which decides whether working days or calendar days count.'),
    from: input.date.describe('The first day.'),
    to: input.date.optional().describe('The last day. The default is the first.'),
    ...halfDays,
  },
  answer: z.object(dayCounts),
  async read({deps, query: {kind, from, to = null, startsAtNoon = false, endsAtNoon = false}}) {
    const period = {kind, from, to, startsAtNoon, endsAtNoon}
    const problems = validateLeaveDates(period)
    if (problems.length > 0) throw invalid(problems)
    const span = toLeaveSpan(period)
    return {
      daysCounted: countLeaveDaysIfKnown(span, await holidayCalendar(deps.db)),
      daysInARow: countLeaveCalendarDays(span),
    }
  },
})

const optionalFields = {
  to: input.date.nullish().describe('The last day. Null means that it is the first.'),
  ...halfDays,
  birthOn: input.date.nullish().describe('Needed for paternity leave: the child’s date of birth.'),
  ceremonyOn: input.date.nullish().describe('For ordination or the hajj: its date, or that of the departure.'),
  spousePostedOn: input.date.nullish().describe('For leave to accompany a spouse: the start of the posting.'),
  returnedFrom: input
    .choice(reasonsForServiceBreak, 'leave.returnedFrom')
    .nullish()
    .describe('For the vacation of a reinstated official: the reason for having left.'),
  hasCertificate: input.boolean.nullish().describe('For sick leave: a medical certificate was provided.'),
  reason: input.text(500).nullish().describe('The reason for the leave.'),
  contact: input.text(200).nullish().describe('Where the official can be reached.'),
  standIn: input.text(200).nullish().describe('For a vacation: who covers the duties.'),
  isFullyPaid: input.boolean.nullish().describe('For sick or personal leave, or leave to accompany a spouse.'),
  signedAs: input
    .choice(leaveSignerCapacities, 'leave.signedAs')
    .optional()
    .describe('The level at which it was signed. For new leave, the recorded positions and orders decide by default.'),
}

const why = input.text(2000).describe('Why the record was wrong, for the audit trail.')

const saved = {answer: leave, present: (request: ApiRequest, {id}: {id: string}) => readLeave(request, id)}

export const leaveOperations = [
  listLeaveOperation,
  countDays,
  readBalance,
  formOperation({
    ...saved,
    path: `${officialLeavePath(':id')}/paper`,
    summary: 'Record leave that was approved on paper or in another system',
    body: {
      kind,
      from: input.date.describe('The first day.'),
      decidedOn: input.date.describe('When it was approved.'),
      decidedByName: input.text(200).describe('Who approved it, who cannot be the owner of the token.'),
      ...optionalFields,
    },
    creates: true,
  }),
  readOperation({
    path: leavePath(':id'),
    summary: 'One leave',
    answer: leave,
    read: (request) => readLeave(request, request.param('id')),
  }),
  formOperation({
    ...saved,
    path: `${leavePath(':id')}/correction`,
    summary: 'Correct pending or approved leave',
    body: {why, kind: kind.optional(), from: input.date.optional().describe('The first day.'), ...optionalFields},
  }),
  formOperation({
    path: `${leavePath(':id')}/mistake`,
    summary: 'Withdraw leave that was recorded in error, which deletes it',
    body: {why},
    answer: z.object({
      id: output.id.describe('The leave that was deleted.'),
      officialId: output.id.describe('Its official.'),
    }),
    toForm: (body) => ({...body, wrong: 'leave'}),
    present: async ({param}, {id: officialId}) => ({id: param('id'), officialId}),
  }),
]
