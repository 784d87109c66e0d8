// The API operations that record the recurring duties on a finding: a follow-up, and a reply to the body that raised it.
import {z} from 'zod'
import {orNotFound} from '#lib'
import {type ApiRequest, formOperation, input, output} from '#services/api'
import {findInspectableFinding} from './finding.store.ts'
import {findingPath} from './finding.ts'

const roundCountsFrom = input.date
  .nullish()
  .describe('The start date of the round that it satisfies, if several are open. By default the oldest overdue round.')

const recordsStep = {
  answer: z.object({id: output.id, href: output.href, version: output.version}).describe('The finding.'),
  creates: true,
  async present({deps, ability, param}: ApiRequest) {
    const {id, version} = orNotFound(await findInspectableFinding(deps.db, ability, param('id')))
    return {id, href: findingPath(id), version}
  },
} as const

export const recurringStepOperations = [
  formOperation({
    ...recordsStep,
    path: `${findingPath(':id')}/follow-ups`,
    summary: 'Record that the audit unit has followed up a finding',
    body: {
      onDay: input.date.describe('The day of the follow-up.'),
      roundCountsFrom,
      words: input.text(8000).describe('What was found.'),
      returned: input.money.nullish().describe('The total repaid so far, in baht, if money is owed.'),
    },
    toForm: ({returned, ...body}) => ({...body, repaidTotal: returned}),
    nameField: (field) => (field === 'repaidTotal' ? 'returned' : field),
  }),
  formOperation({
    ...recordsStep,
    path: `${findingPath(':id')}/source-reply`,
    summary: 'Record a reply to the outside body that raised a finding',
    body: {
      letter: input.text(120).describe('The number of the reply.'),
      sentOn: input.date.describe('The day on which it was sent.'),
      roundCountsFrom,
      also: input.list(input.id).nullish().describe('The other findings of the same letter that it covers.'),
      words: input.text(4000).nullish().describe('What it says.'),
      nextDueOn: input.date.nullish().describe('When a further reply is due.'),
      files: input.files.optional().describe('The scan of the reply.'),
    },
  }),
]
