// The duties of a year for programs.
import {z} from 'zod'
import {input, listOperation, output} from '#services/api'
import {fiscalYearOf} from '#thai'
import {formatDutyYearName} from './duty.store.ts'
import {dutiesPath, dutyKinds, dutyPath} from './duty.ts'
import {countDutyItemsByStatus} from './item/summary.ts'
import {loadDutiesOfYear} from './overview.read.ts'

const {text, date} = output

const dutyFields = {
  id: output.id,
  href: output.href,
  label: text.describe('Its name, with the year.'),
  kind: z.enum(dutyKinds).describe('Which duty it is. `openness` is the ITA.'),
  fiscalYear: output.year.describe('The fiscal year.'),
}

const item = z
  .object({
    ...dutyFields,
    state: z.enum(['open', 'closed', 'destroyed']).describe('Whether its year is closed, or its content destroyed.'),
    dueOn: date.nullable().describe('The earliest deadline of its open items; null if none is open.'),
    counts: z
      .object({
        all: z.int().describe('The items of its checklist.'),
        done: z.int().describe('The items that are done.'),
        waived: z.int().describe('The items that the office has decided not to do.'),
        late: z.int().describe('The open items whose deadline has passed.'),
      })
      .nullable()
      .describe('Its progress; null if it is destroyed.'),
  })
  .meta({id: 'Duty'})

export const listDuties = listOperation({
  path: dutiesPath,
  summary: 'The duties that were opened for a fiscal year',
  title: 'duty.many',
  query: {year: input.year.optional().describe('The fiscal year; by default the current one.')},
  item,
  more: {earlier: z.array(z.object(dutyFields)).describe('The duties of earlier years that are not closed.')},
  async open({deps, ability, today, t, query}) {
    const {opened, earlier} = await loadDutiesOfYear(deps.db, ability, query.year ?? fiscalYearOf(today))
    const identify = (duty: (typeof earlier)[number]) => {
      const {id, kind, fiscalYear} = duty
      return {id, href: dutyPath(id), label: formatDutyYearName(duty, t), kind, fiscalYear}
    }
    function presentDuty(duty: (typeof opened)[number]): z.output<typeof item> {
      if (!duty.items) return {...identify(duty), state: 'destroyed', dueOn: null, counts: null}
      const {all, done, waived, late} = countDutyItemsByStatus(duty.items, today)
      const [dueOn = null] = duty.items.flatMap((each) => (each.state === 'open' ? each.dueOn : [])).sort()
      return {...identify(duty), state: duty.closedOn ? 'closed' : 'open', dueOn, counts: {all, done, waived, late}}
    }
    return {
      source: {columns: [], readAll: () => opened},
      present: (rows: readonly (typeof opened)[number][]) => ({
        items: rows.map(presentDuty),
        earlier: earlier.map(identify),
      }),
    }
  },
})
