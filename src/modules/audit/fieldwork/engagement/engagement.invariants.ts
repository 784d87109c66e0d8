import {type DatedStep, defineInvariant, listStepsOutOfOrder, readInBatches, type Violation} from '#core'
import type {Day} from '#thai'
import type {Referral} from '../../follow-up/referral/referral.ts'
import {dateColumnByState} from './correction.ts'
import {listEngagementIdsOfRequests, loadEngagementDates, loadEngagementsOfSameItem} from './dated-rows.store.ts'
import type {DistributionTable, EngagementTable} from './tables.ts'

type StepColumn = (typeof dateColumnByState)[keyof typeof dateColumnByState]
const stepColumns = Object.values(dateColumnByState)

type ReferralDates = {id?: string} & Partial<Pick<Referral, 'kind' | 'arisesOn' | 'settledOn'>>

type EngagementDates = Pick<EngagementTable, StepColumn | 'responseDueOn'> & {
  letters?: (Pick<DistributionTable, 'paper' | 'sentOn'> & {id?: string; letterId?: string | null})[]
  requests?: {id?: string; askedOn: Day; deliveredOn?: Day | null}[]
  meetings?: {id: string; heldOn: Day}[]
  referrals?: ReferralDates[]
  /** The orders on which the governor wrote a due date, each with the date of the signature. */
  writtenOrders?: {id: string; writtenDay: Day | null; signedOn: Day | null}[]
  /** For a form's own check: the fields in which it changes dates. Errors then appear at those fields. */
  typedIn?: Partial<Record<StepColumn, string>>
}

/** The fields, besides the column's name, that correct a step's date: those of a signature and of an approval request. */
const correctingFields: Partial<Record<StepColumn, string>> = {
  startedOn: 'doneOn',
  reportSubmittedOn: 'proposedOn',
  reportDecidedOn: 'doneOn',
}

/** The step from which each type of document can be sent. */
const stepByPaper: Record<string, StepColumn> = {
  notice: 'notifiedOn',
  'draft-report': 'draftIssuedOn',
  report: 'reportDecidedOn',
  'follow-up-report': 'reportDecidedOn',
}

/** A further agency's notice or draft findings can be sent before those of the first agency. */
const stepByFurtherPaper: typeof stepByPaper = {'draft-report': 'fieldworkEndedOn', report: 'reportDecidedOn'}

const checkNotAhead = (day: Day | null | undefined, today: Day, field: string[], key = ''): Violation[] =>
  day && day > today ? [{field, key, message: {key: 'audit.problem.notYet'}}] : []

/** An expert can be requested for a future date. Any other matter is noted before it is referred. */
function checkReferral({id: key = '', kind, arisesOn, settledOn}: ReferralDates, today: Day): Violation[] {
  const notedOn = kind && kind !== 'expert' ? arisesOn : null
  const isEarly = settledOn && notedOn && settledOn <= today && settledOn < notedOn
  return [
    ...checkNotAhead(notedOn, today, ['arisesOn'], key),
    ...checkNotAhead(settledOn, today, ['settledOn'], key),
    ...(isEarly ? [{field: 'settledOn', key, message: {key: 'auditReferral.beforeNoted'}}] : []),
  ]
}

function check(dates: EngagementDates, today: Day): Violation[] {
  const {
    letters = [],
    requests = [],
    meetings = [],
    referrals = [],
    writtenOrders = [],
    typedIn,
    draftIssuedOn,
    responseDueOn,
  } = dates
  const step = (name: StepColumn): DatedStep => ({
    day: dates[name],
    label: `engagement.fact.${name}`,
    fields: typedIn ? [typedIn[name] ?? []].flat() : [name, correctingFields[name] ?? []].flat(),
  })
  const isAhead = (name: StepColumn) => (dates[name] ?? today) > today
  return [
    ...stepColumns.flatMap((name) => checkNotAhead(dates[name], today, [...step(name).fields], name)),
    // A programme may really have been approved before the notice, or late, which is left to the compliance rules.
    ...listStepsOutOfOrder(...stepColumns.filter((name) => name !== 'programmeApprovedOn' && !isAhead(name)).map(step)),
    ...[
      ...listStepsOutOfOrder(step('notifiedOn'), step('programmeApprovedOn')),
      ...listStepsOutOfOrder(step('programmeApprovedOn'), step(dates.startedOn ? 'startedOn' : 'fieldworkEndedOn')),
    ].map((it) => ({
      ...it,
      message: {...it.message, key: 'engagement.question.unusualOrder'},
      asks: true as const,
    })),
    ...(draftIssuedOn && responseDueOn && responseDueOn < draftIssuedOn
      ? [{field: 'responseDueOn', message: {key: 'engagement.problem.dueBeforeIssue'}}]
      : []),
    ...letters.flatMap(({id = '', paper, sentOn, letterId}) => {
      const name = (letterId ? stepByFurtherPaper : stepByPaper)[paper]
      const sent = {id, day: sentOn, label: 'distribution.sentOn', fields: ['sentOn', 'onDay']}
      return [...checkNotAhead(sentOn, today, sent.fields, id), ...(name ? listStepsOutOfOrder(step(name), sent) : [])]
    }),
    ...meetings.flatMap(({id, heldOn}) => checkNotAhead(heldOn, today, ['heldOn'], id)),
    ...referrals.flatMap((referral) => checkReferral(referral, today)),
    ...writtenOrders.flatMap(({id: key, writtenDay, signedOn: day}) =>
      writtenDay && day && writtenDay < day
        ? {field: 'writtenDay', key, message: {key: 'report.problem.beforeSigned', values: {day}}}
        : [],
    ),
    ...requests.flatMap(({id = '', askedOn, deliveredOn}) =>
      listStepsOutOfOrder(
        step('notifiedOn'),
        {id, day: askedOn, label: 'auditee.request.askedOn', fields: ['askedOn']},
        {day: deliveredOn, label: 'auditee.request.came', fields: ['deliveredOn']},
      ),
    ),
  ]
}

/** An engagement's steps, letters, requests for documents, meetings and referrals are in the order of their dates. */
export const engagementDateOrder = defineInvariant({
  name: 'audit.engagement',
  record: 'Engagement',
  table: 'engagement',
  correctedBy: 'lead',
  touchedBy: {
    hears: ['DocumentRequest'],
    async ids(db, events) {
      const requestIds = new Set(events.map(({subjectId}) => subjectId))
      const rows = await readInBatches(requestIds, (ids) => listEngagementIdsOfRequests(db, ids))
      return rows.map(({engagementId}) => engagementId)
    },
  },
  load: loadEngagementDates,
  check,
})

/** A plan item has one engagement that is not cancelled, in all years together. */
export const oneEngagementPerItem = defineInvariant({
  name: 'audit.plan-item-engagement',
  record: 'Engagement',
  table: 'engagement',
  correctedBy: 'lead',
  load: loadEngagementsOfSameItem,
  check: ({otherIds}: {otherIds: string[]}) =>
    otherIds.map((key): Violation => ({key, message: {key: 'engagement.problem.openedAlready'}, isDuplicate: true})),
})

/** Lists the errors in the date of a letter that is not stored yet, at the field `onDay`. */
export const listLetterDateProblems = (
  today: Day,
  row: EngagementTable,
  letter: NonNullable<EngagementDates['letters']>[number],
) =>
  engagementDateOrder
    .listProblems(today, {...row, letters: [letter]}, row)
    .map((problem) => ({...problem, field: 'onDay'}))

/** Lists the errors of changed step dates, each at the field that `typedIn` gives for its column. */
export const listStepDateProblems = (
  today: Day,
  row: EngagementTable,
  changes: Partial<EngagementTable>,
  typedIn: NonNullable<EngagementDates['typedIn']>,
) => engagementDateOrder.listProblems(today, {...row, ...changes, typedIn}, {...row, typedIn})
