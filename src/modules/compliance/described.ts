// The API description of the list of compliance results.
import {z} from 'zod'
import {ruleAuthorities, ruleOutcomes, ruleSeverities} from '#core/rules'
import {
  type ApiListDescription,
  apiDateSchema,
  buildOptionalPathSchema,
  href,
  id,
  nullableText,
  opaqueObjects,
  pickListFields,
  sortAndCountQueryParams,
  text,
} from '#services/api'
import {compliancePaths} from './addresses.ts'
import {followUpProgressFilterValues, practiceDepartureFilterValues} from './result-list.ts'

const outcome = z.enum(ruleOutcomes)
const severity = z.enum(ruleSeverities)
const rule = z.looseObject({id: text.describe('Its authority and name.'), title: text.describe('In words.'), href})
const unit = z.looseObject({id, name: text.describe('The name of the unit.')})
const record = z.looseObject({
  subject: text.describe('The kind of record, such as `official`.'),
  id: text.describe('Its id within that kind; not always a ULID.'),
  label: text.describe('Its name.'),
  href: href.nullable().describe('The path of its page; null if it has none.'),
})

export const lists: Record<string, ApiListDescription> = {
  [compliancePaths.results]: {
    summary: 'Results of the checks, the most urgent first',
    query: {
      ...{q: text.describe('Words to look for.'), outcome, severity, authority: z.enum(ruleAuthorities)},
      unit: text.describe('As `unit.id` of an item, or `none` for the results without a unit.'),
      missed: z.enum(practiceDepartureFilterValues).describe('Only, or none of, the results that are `missed`.'),
      progress: z
        .enum(followUpProgressFilterValues)
        .describe(
          '`open`: results that need action. `undated`: those of them without a deadline. `late`: duties done late.',
        ),
      excepted: z.enum(['yes']).describe('Only breaches under an exception that holds today.'),
      rounds: z.enum(['once']).describe('Only one missed round of a repeating duty for each record.'),
      rule: text.describe('As `rule.id` of an item.'),
      subject: text.describe('As `record.subject` of an item.'),
      ...sortAndCountQueryParams,
    },
    item: {
      id,
      href,
      outcome: outcome.describe('What the check found. `due`: there is still time. `undecided`: a fact is missing.'),
      severity: severity.describe('That of the rule.'),
      missed: z
        .boolean()
        .describe('The outcome is `breached`, but only by a practice or a number of the office’s own.'),
      outcomeName: z.enum([...ruleOutcomes, 'missed']).describe('The outcome as pages name it.'),
      rule: rule.describe('The rule that was checked.'),
      record: record.describe('What it was checked on.'),
      unit: unit.nullable().describe('The unit under which it counts; null if there is none.'),
      sentence: nullableText.describe(
        'The reason. Null, as are `dueOn` and `nextOn`, for a reader who may not see the values judged.',
      ),
      doubt: nullableText.describe('A caution where the citation is uncertain or the result is `missed`; else null.'),
      assignee: nullableText.describe('Who has still to see to it; null if nobody.'),
      exceptedUntil: apiDateSchema.nullable().describe('The last day of its exception; null without one.'),
      isPast: z.boolean().describe('A breach by an act that was done late or wrongly, not by one that is still owed.'),
      heading: text.describe('For a breach, what went wrong. Otherwise the title of the rule.'),
      isLate: z.boolean().describe('A breach by a duty that was done after its deadline.'),
      occurrence: z
        .string()
        .describe('Tells apart the results of a duty that one record owes several times. Otherwise empty.'),
      since: apiDateSchema.describe('Since when the checks have found this outcome.'),
      dueOn: apiDateSchema.nullable().describe('The deadline; null without one.'),
      nextOn: apiDateSchema.nullable().describe('When a recurring duty is next due; else null.'),
    },
    page: {
      ...pickListFields(
        'total',
        'pager',
        'sentence',
        'search',
        'filters',
        'chips',
        'clear',
        'export',
        'arrangement',
        'counts',
      ),
      records: opaqueObjects.describe('The items again, with further breaches of the same record under `others`.'),
      exceptions: buildOptionalPathSchema('the list of exceptions'),
      makeFinding: buildOptionalPathSchema('the form that makes a finding of these breaches'),
    },
  },
}
