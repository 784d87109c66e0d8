// The API operations that list and read engagements.

import {z} from 'zod'
import {orNotFound} from '#lib'
import {type ApiRequest, input, listOperation, openDeclaredList, output, readOperation} from '#services/api'
import {auditKinds} from '../../audit-kind.ts'
import {listAuditedAgencies} from '../agency/engagement-agency.store.ts'
import {engagementList} from './engagement.list.ts'
import {findEngagementIncludingDestroyed, listEngagementObjectives} from './engagement.store.ts'
import {engagementPath, engagementStates, engagementsPath} from './engagement.ts'
import type {EngagementListRow} from './engagement-list.columns.ts'
import type {ListedEngagement} from './engagement-list.store.ts'

const {text, date} = output

const head = z.object({
  id: output.id,
  href: output.href,
  title: text.describe('What is audited.'),
  fiscalYear: output.year.describe('The fiscal year in which it was opened, in the Buddhist Era.'),
  number: z.int().describe('Its number in that year.'),
  kind: text.describe(`Its type: one of ${auditKinds.join(', ')}.`),
  state: z.enum(engagementStates).describe('Its stage.'),
  agencyId: output.id.describe('The audited agency.'),
  agency: text.describe('The name of the audited agency.'),
})

function presentHead(row: Omit<ListedEngagement, 'step' | 'steppedOn'>, agency: string): z.output<typeof head> {
  const {id, title, fiscalYear, number, kind, state, agencyId} = row
  return {id, href: engagementPath(id), title, fiscalYear, number, kind, state, agencyId, agency}
}

const listEngagementsOperation = listOperation({
  path: engagementsPath,
  summary: 'The engagements of a fiscal year, with those carried over into its plan',
  title: 'engagement.many',
  query: {
    year: z
      .union([input.year, z.literal('all')], 'api.expected.number')
      .optional()
      .describe('A fiscal year of the Buddhist Era, or `all`. The default is the current year.'),
    state: input.choice(engagementStates, 'engagement.state').optional().describe('The stage.'),
    auditor: input.id.optional().describe('An official who is on the team.'),
  },
  columns: {
    sort: ['title', 'number', 'agency', 'state', 'steppedOn'],
    count: ['agency', 'state'],
    cells: [
      ...['origin', 'lead', 'plannedDays', 'actualDays', 'scheduledFrom', 'scheduledTo', 'reportDueOn', 'closedOn'],
      ...['lateStep', 'daysLate', 'daysOfFieldwork', 'daysToDraft', 'daysToReport', 'daysToDecision'],
    ],
  },
  item: head
    .extend({steppedOn: date.nullable().describe('The day of its latest step; null while it is only planned.')})
    .meta({id: 'EngagementItem'}),
  async open(request) {
    const {source} = await openDeclaredList(engagementList, request)
    const agencyName = source.columns.find(({name}) => name === 'agency')?.valueLabel ?? String
    return {
      source,
      present: (rows: readonly EngagementListRow[]) => ({
        items: rows.map((row) => ({...presentHead(row, agencyName(row.agencyId)), steppedOn: row.steppedOn})),
      }),
    }
  },
})

const dayOf = (event: string) => date.nullable().describe(`When ${event}; else null.`)
const part = (meaning: string) => text.nullable().describe(`${meaning}; null if it is not written.`)

const engagement = head
  .extend({
    personDays: z.number().describe('The planned person-days.'),
    scope: part('The scope'),
    criteria: part('The criteria'),
    conclusion: part('The overall conclusion'),
    agencies: z
      .array(
        z.object({
          agencyId: output.id,
          agency: z.string().describe('Its name.'),
          notifiedOn: date.nullable().describe('The date of its notice.'),
        }),
      )
      .describe('All audited agencies. `agency` is the first of them.'),
    objectives: z
      .array(z.object({objective: text.describe('What is to be established.'), conclusion: part('Its conclusion')}))
      .describe('Its objectives, in order.'),
    notifiedOn: dayOf('the agency was notified'),
    programmeApprovedOn: dayOf('the work programme was approved'),
    startedOn: dayOf('fieldwork began'),
    fieldworkEndedOn: dayOf('fieldwork ended'),
    draftIssuedOn: dayOf('the draft report went to the agency'),
    reportSubmittedOn: dayOf('the report was submitted'),
    reportDecidedOn: dayOf('the governor decided on the report'),
    closedOn: dayOf('it was closed'),
    cancelledOn: dayOf('it was cancelled'),
    destroyedOn: dayOf('its texts and files were destroyed'),
  })
  .meta({id: 'Engagement'})

async function readEngagement({deps: {db}, ability, param}: ApiRequest): Promise<z.output<typeof engagement>> {
  const row = orNotFound(await findEngagementIncludingDestroyed(db, ability, param('id')))
  const {personDays, scope, criteria, conclusion, notifiedOn, programmeApprovedOn, startedOn, fieldworkEndedOn} = row
  const {draftIssuedOn, reportSubmittedOn, reportDecidedOn, closedOn, cancelledOn, destroyedOn} = row
  const objectives = await listEngagementObjectives(db, row.id)
  return {
    ...presentHead(row, row.agencyName),
    ...{personDays, scope, criteria, conclusion},
    agencies: (await listAuditedAgencies(db, row.id)).map((it) => ({
      agencyId: it.agencyId,
      agency: it.agencyName,
      notifiedOn: it.notifiedOn,
    })),
    objectives: objectives.map(({objective, conclusion}) => ({objective, conclusion})),
    ...{notifiedOn, programmeApprovedOn, startedOn, fieldworkEndedOn, draftIssuedOn},
    ...{reportSubmittedOn, reportDecidedOn, closedOn, cancelledOn, destroyedOn},
  }
}

export const engagementOperations = [
  listEngagementsOperation,
  readOperation({path: engagementPath(':id'), summary: 'An engagement', answer: engagement, read: readEngagement}),
]
