import {type DatedStep, defineInvariant, listStepsOutOfOrder, readInBatches, type Violation} from '#core'
import type {Day} from '#thai'
import {dateColumnByState} from './correction.ts'
import {listEngagementIdsOfRequests, loadEngagementDates} from './dated-rows.store.ts'
import type {DistributionTable, EngagementTable} from './tables.ts'

type StepColumn = (typeof dateColumnByState)[keyof typeof dateColumnByState]
const stepColumns = Object.values(dateColumnByState)

type EngagementDates = Pick<EngagementTable, StepColumn | 'responseDueOn'> & {
  letters?: (Pick<DistributionTable, 'paper' | 'sentOn'> & {id?: string; letterId?: string | null})[]
  requests?: {id?: string; askedOn: Day; deliveredOn?: Day | null}[]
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

function check(dates: EngagementDates, today: Day): Violation[] {
  const {letters = [], requests = [], typedIn, draftIssuedOn, responseDueOn} = dates
  const step = (name: StepColumn): DatedStep => ({
    day: dates[name],
    label: `engagement.fact.${name}`,
    fields: typedIn ? [typedIn[name] ?? []].flat() : [name, correctingFields[name] ?? []].flat(),
  })
  const isAhead = (name: StepColumn) => (dates[name] ?? today) > today
  return [
    ...stepColumns
      .filter(isAhead)
      .map((name) => ({field: step(name).fields, key: name, message: {key: 'audit.problem.notYet'}})),
    // A programme may really have been approved late, which is left to the compliance rules.
    ...listStepsOutOfOrder(...stepColumns.filter((name) => name !== 'programmeApprovedOn' && !isAhead(name)).map(step)),
    ...listStepsOutOfOrder(step('programmeApprovedOn'), step('fieldworkEndedOn')).map((it) => ({
      ...it,
      asks: true as const,
    })),
    ...(draftIssuedOn && responseDueOn && responseDueOn < draftIssuedOn
      ? [{field: 'responseDueOn', message: {key: 'engagement.problem.dueBeforeIssue'}}]
      : []),
    ...letters.flatMap(({id = '', paper, sentOn, letterId}) => {
      // Another agency's draft findings can be sent before those of the audited agency.
      const name = paper === 'draft-report' && letterId ? 'fieldworkEndedOn' : stepByPaper[paper]
      const sent = {id, day: sentOn, label: 'distribution.sentOn', fields: ['sentOn', 'onDay']}
      return name ? listStepsOutOfOrder(step(name), sent) : []
    }),
    ...requests.flatMap(({id = '', askedOn, deliveredOn}) =>
      listStepsOutOfOrder(
        step('notifiedOn'),
        {id, day: askedOn, label: 'auditee.request.askedOn', fields: ['askedOn']},
        {day: deliveredOn, label: 'auditee.request.came', fields: ['deliveredOn']},
      ),
    ),
  ]
}

/** An engagement's steps, letters and requests for documents are in the order of their dates. */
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

/** Lists the errors of changed step dates, each at the field that `typedIn` gives for its column. */
export const listStepDateProblems = (
  today: Day,
  row: EngagementTable,
  changes: Partial<EngagementTable>,
  typedIn: NonNullable<EngagementDates['typedIn']>,
) => engagementDateOrder.listProblems(today, {...row, ...changes, typedIn}, {...row, typedIn})
