// The API operations that read one finding and record the progress on it.

import {z} from 'zod'
import {orNotFound} from '#lib'
import {type ApiRequest, formOperation, input, output, readOperation} from '#services/api'
import {rowField} from '#web'
import {omitSharedComment} from '../../fieldwork/report/order.ts'
import {assertTakesProgressLetter} from '../../from-paper/letter.actions.ts'
import {agencyFindingPath, isAgencyStep, readStepTextAsAgency} from '../auditee/notice.ts'
import {findCurrentResponses} from '../auditee/response.ts'
import {findingVersionNumber} from './answer/answer.ts'
import {findingData, presentFindingData} from './finding.shapes.ts'
import {findingById} from './finding.store.ts'
import {findingPath} from './finding.ts'
import {findPermittedFinding, listEffectiveFollowUps, listFindingResponses} from './follow-up/follow-up.store.ts'
import {isGovernorOrderEntry, isStepShownToAuditors} from './follow-up/follow-up.ts'
import type {FindingResponseTable, FollowUpTable} from './tables.ts'

const {text, date} = output

const response = z.object({
  stance: z.enum(['agree', 'in-part', 'disagree']).describe('Whether the agency agrees with the finding.'),
  reasons: text.nullable().describe('Its reasons; null if it gave none.'),
  action: text.nullable().describe('The action that it promised; null without one.'),
  actionDueOn: date.nullable().describe('The date that it proposed for the action; null without one.'),
  confirmedOn: date.nullable().describe('When its head confirmed or signed the response.'),
  reply: text.nullable().describe('The auditors’ reply; null without one.'),
})

const step = z.object({
  id: output.id,
  kind: text.describe('What happened, such as `progress`, `followed-up`, `extension-granted`, `verified` or `closed`.'),
  onDay: date.describe('The day on which it happened.'),
  recordedByName: text.nullable().describe('Who recorded it; null for the governor’s order, and if it is restricted.'),
  words: text.nullable().describe('Its text; null if it has none, or an agency may not read it.'),
  percentDone: z.int().nullable().describe('The progress that it reports, in per cent; else null.'),
  newDueOn: date.nullable().describe('The deadline that it asks for or sets; else null.'),
})

const part = (meaning: string) => text.nullable().describe(`${meaning}; null if it is not written.`)

const finding = findingData
  .extend({
    version: output.version,
    edition: z.int().describe('1 as first issued, and one more with each amendment.'),
    severity: text.nullable().describe('How grave it is, in the office’s own words; null for an agency.'),
    criteria: part('What should be the case'),
    conditionFound: part('What is the case'),
    ownCondition: part('What is the case at this agency, if the audit covers several'),
    cause: part('The cause'),
    effect: part('The effect'),
    recommendation: part('What the agency should do'),
    owner: part('Who is responsible for correcting it'),
    respondedOn: date.nullable().describe('When the agency first responded; else null.'),
    response: response.nullable().describe('The agency’s latest confirmed response; null without one.'),
    doneAwaitsHeadOn: date
      .nullable()
      .describe('For an agency: when it reported a completion that its head has yet to confirm; else null.'),
    steps: z.array(step).describe('Its follow-up in the order of recording, without withdrawn steps.'),
  })
  .meta({id: 'Finding'})

function presentResponse({stance, reasons, action, actionDueOn, confirmedOn, reply}: FindingResponseTable) {
  return {stance, reasons, action, actionDueOn, confirmedOn, reply}
}

const presentStep = (row: FollowUpTable, isAgency: boolean): z.output<typeof step> => ({
  ...{id: row.id, kind: row.kind, onDay: row.onDay},
  recordedByName: (isAgency ? isAgencyStep(row) : !isGovernorOrderEntry(row)) ? row.recordedByName : null,
  words: (isAgency ? readStepTextAsAgency(row) : row.words) || null,
  percentDone: row.percent,
  newDueOn: row.newDueOn,
})

/** Reads a finding as the audit unit sees it, or else as the agency to which it was issued sees it. */
async function readFinding({deps: {db}, ability, param}: ApiRequest): Promise<z.output<typeof finding>> {
  const id = param('id')
  const inspected = await findPermittedFinding(db, ability, 'inspect', id)
  const row = inspected ?? orNotFound(await findPermittedFinding(db, ability, 'answer', id))
  const allSteps = await listEffectiveFollowUps(db, id)
  const steps = inspected ? allSteps.filter(isStepShownToAuditors) : await omitSharedComment(db, row, allSteps)
  const {confirmed} = findCurrentResponses(await listFindingResponses(db, id))
  const {version, criteria, conditionFound, ownCondition, cause, effect, recommendation, owner, respondedOn} = row
  const href = inspected ? findingPath(id) : agencyFindingPath(id)
  return {
    ...presentFindingData(row, {href, agency: row.agencyName, category: inspected?.category ?? null}),
    ...{version, edition: findingVersionNumber(row), severity: inspected?.severity ?? null},
    ...{criteria, conditionFound, ownCondition, cause, effect, recommendation, owner, respondedOn},
    response: confirmed && presentResponse(confirmed),
    doneAwaitsHeadOn: inspected ? null : row.doneAwaitsHeadOn,
    steps: steps.map((each) => presentStep(each, !inspected)),
  }
}

const progressFields = {
  percent: input.integer(0, 100).describe('How much of the corrective action is done, in per cent.'),
  words: input.text(8000).describe('What has been done.'),
}

const recordsProgress = {
  answer: finding,
  creates: true,
  locate: (_: unknown, {param}: ApiRequest) => findingPath(param('id')),
  present: readFinding,
} as const

export const findingOperations = [
  readOperation({
    path: findingPath(':id'),
    summary: 'A finding with its follow-up',
    answer: finding,
    read: readFinding,
  }),
  formOperation({
    ...recordsProgress,
    path: `${agencyFindingPath(':id')}/progress`,
    summary: 'Report an agency’s progress on a finding, as that agency',
    body: {...progressFields, files: input.files.optional().describe('The evidence.')},
  }),
  formOperation({
    ...recordsProgress,
    path: `${findingPath(':id')}/progress-letter`,
    summary: 'Record an agency’s letter about its progress on a finding, as the audit unit',
    body: {
      ...progressFields,
      doneOn: input.date.describe('The date of the letter.'),
      paperNumber: input.text(120).nullish().describe('The number of the letter.'),
      signer: input.text(200).describe('The name of the person who signed the letter.'),
      scans: input.files.describe('The scan of the letter.'),
    },
    // The form has a row for each finding of the agency. This operation fills only the row of its own finding.
    async toForm({percent, words, ...letter}, {deps, param}) {
      const id = param('id')
      assertTakesProgressLetter(orNotFound(await findingById(deps.db, id)), letter.doneOn ?? '', percent ?? 100)
      return {...letter, [rowField('percent', id)]: percent, [rowField('words', id)]: words}
    },
    nameField: (field) => field.replace(/-\w+$/, ''),
  }),
]
