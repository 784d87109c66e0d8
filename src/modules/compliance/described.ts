// The list of results, as programs are told of it.
import {z} from 'zod'
import {authorities, outcomes, severities} from '#core/rules'
import {type DescribedList, day, href, id, maybeText, text} from '#services/api'
import {paths} from './addresses.ts'
import {missedAnswers} from './result-list.ts'

const outcome = z.enum(outcomes)
const severity = z.enum(severities)

export const lists: Record<string, DescribedList> = {
  [paths.results]: {
    summary: 'Results of the checks, the most urgent first',
    query: {
      ...{q: text.describe('Words to look for.'), outcome, severity, authority: z.enum(authorities), unit: id},
      missed: z.enum(missedAnswers).describe('Only, or none of, the results that are `missed`.'),
      excepted: z.enum(['yes']).describe('Only breaches under an exception that holds today.'),
      rule: text.describe('As `rule.id` of an item.'),
      subject: text.describe('As `record.subject` of an item.'),
    },
    item: {
      ...{id, href, outcome, severity},
      missed: z
        .boolean()
        .describe('The outcome is `breached`, but only by a practice or a number of the office’s own.'),
      outcomeName: z.enum([...outcomes, 'missed']).describe('The outcome as pages name it.'),
      rule: z.looseObject({id: text, title: text, href}),
      record: z.looseObject({subject: text, id: text, label: text, href: href.nullable()}),
      unit: z.looseObject({id, name: text}).nullable(),
      sentence: maybeText.describe(
        'Null, as are `dueOn` and `nextOn`, for a reader who may not see the values judged.',
      ),
      doubt: maybeText.describe('Said where the citation of the rule is uncertain.'),
      assignee: maybeText.describe('Who has still to see to it.'),
      exceptedUntil: day.nullable(),
      isPast: z.boolean().describe('A breach by an act that was done late or wrongly, not by one that is still owed.'),
      ...{since: day, dueOn: day.nullable(), nextOn: day.nullable()},
    },
  },
}
