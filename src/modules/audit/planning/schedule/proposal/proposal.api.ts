// The API operation that reads a proposed schedule. Only a person can accept it.
import {z} from 'zod'
import {invalid} from '#lib'
import {input, output, readOperation} from '#services/api'
import {createHasAuditorsCheck} from '../../../set-up.ts'
import type {SlotPlacement} from '../slot.ts'
import {createProposalTexts} from './proposal.page.ts'
import {loadScheduleProposal} from './proposal.read.ts'
import {scheduleProposalPath, sumPersonDays} from './proposal.ts'

const {text, date} = output

const slot = z
  .object({
    officialId: output.id.describe('The auditor.'),
    name: text.describe('The name of the auditor.'),
    fromDay: date.describe('The first day.'),
    toDay: date.describe('The last day.'),
    personDays: z.number().describe('The person-days in that period.'),
  })
  .meta({id: 'ScheduleSlot'})

const work = z.object({
  what: text.describe('`engagement.<id>`, or `item.<id>` for an item of the plan that has no engagement yet.'),
  title: text.describe('What is audited.'),
  reasons: z.array(text).describe('The explanations, in words.'),
})

const item = work.extend({
  personDays: z.number().describe('The person-days that are added.'),
  additions: z.array(slot).describe('The periods that are added.'),
  cuts: z
    .array(
      z.object({
        id: output.id.describe('The scheduled period.'),
        remains: z.array(slot).describe('What remains of it; empty if it is removed.'),
      }),
    )
    .describe('The scheduled periods that are shortened or removed.'),
  needs: z.array(text).describe('The `what` of the items whose cuts make room for this item.'),
})

export const readScheduleProposal = readOperation({
  path: scheduleProposalPath,
  summary: 'The schedule that Mukda proposes for a fiscal year',
  query: {
    year: input.year.optional().describe('The fiscal year. The default is the current year.'),
    from: input.date.optional().describe('Lets the proposal change what is already scheduled from this day on.'),
  },
  answer: z
    .object({
      year: output.year.describe('The fiscal year.'),
      items: z.array(item).describe('The proposed changes, by audit.'),
      unfit: z
        .array(work.extend({missing: z.number().describe('The person-days that found no place.')}))
        .describe('The audits that do not fit.'),
    })
    .meta({id: 'ScheduleProposal'}),
  async read({ctx, deps, t}) {
    const {read, proposal, problems} = await loadScheduleProposal(ctx, deps)
    if (problems.length > 0) throw invalid(problems)
    await createHasAuditorsCheck(deps)(null, ctx)
    const {names, explain} = createProposalTexts(read, proposal.items, t)
    const presentSlot = ({officialId, fromDay, toDay, personDays}: SlotPlacement) => ({
      officialId,
      name: names.get(officialId) ?? '',
      ...{fromDay, toDay, personDays},
    })
    return {
      year: read.year,
      items: proposal.items.map(({work: {what, title}, reasons, additions, cuts, needs}) => ({
        ...{what, title, reasons: explain(reasons), personDays: sumPersonDays(additions), needs},
        additions: additions.map(presentSlot),
        cuts: cuts.map(({slot: {id}, remains}) => ({id, remains: remains.map(presentSlot)})),
      })),
      unfit: proposal.unfit.map(({work: {what, title}, reasons, missing}) => ({
        what,
        title,
        reasons: explain(reasons),
        missing,
      })),
    }
  },
})
