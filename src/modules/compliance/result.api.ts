// The API operations that read the results of the checks.
import {z} from 'zod'
import {translator} from '#core'
import {type Rule, ruleAuthorities, ruleOutcomes, ruleSeverities} from '#core/rules'
import {loadUnitChoices} from '#modules/personnel'
import {type ApiRequest, input, listOperation, openDeclaredList, output, readOperation} from '#services/api'
import {compliancePaths} from './addresses.ts'
import {loadFollowUpStatusLookup} from './follow-up/follow-up.store.ts'
import {resultList} from './result.list.ts'
import {maxPastResults, requireVisibleResult} from './result.read.ts'
import {noUnitFilterValue} from './result.ts'
import {isWholeResult, type ListedResult} from './result-list.columns.ts'
import {listResultFilterOptions} from './result-list.filters.ts'
import {listResultHistory, type ResultRow} from './result-list.store.ts'
import {followUpProgressFilterValues, parseResultCursor, practiceDepartureFilterValues} from './result-list.ts'
import {
  buildResultItem,
  buildResultViewContext,
  describeRemedy,
  type ResultViewContext,
  toOutcomeView,
} from './result-view.ts'
import {openToTokensCondition} from './statement/secrecy.store.ts'

const {text, date, href, id} = output

const outcomeFields = {
  outcome: z
    .enum(ruleOutcomes)
    .describe('What the check found. `due`: there is still time. `undecided`: a fact is missing.'),
  missed: z.boolean().describe('The outcome is `breached`, but only by a practice or a number of the office’s own.'),
  outcomeName: z.enum([...ruleOutcomes, 'missed']).describe('The outcome as pages name it.'),
  since: date.describe('Since when the checks have found this outcome.'),
}

const resultFields = {
  id,
  href,
  ...outcomeFields,
  severity: z.enum(ruleSeverities).describe('That of the rule.'),
  rule: z
    .object({id: text.describe('Its authority and name.'), title: text.describe('In words.'), href})
    .describe('The rule that was checked.'),
  record: z
    .object({
      subject: text.describe('The kind of record, such as `official`.'),
      id: text.describe('Its id within that kind; not always a ULID.'),
      label: text.describe('Its name.'),
      href: href.nullable().describe('The path of its page; null if it has none.'),
    })
    .describe('What it was checked on.'),
  unit: z
    .object({id, name: text.describe('The name of the unit.')})
    .nullable()
    .describe('The unit under which it counts; null if there is none.'),
  heading: text.describe('For a breach, what went wrong. Otherwise the title of the rule.'),
  sentence: text
    .nullable()
    .describe('The reason. Null, as are `dueOn` and `nextOn`, for a reader who may not see the values judged.'),
  doubt: text.nullable().describe('A caution where the citation is uncertain or the result is `missed`; else null.'),
  assignee: text.nullable().describe('Who has still to see to it; null if nobody.'),
  exceptedUntil: date.nullable().describe('The last day of its exception; null without one.'),
  isPast: z.boolean().describe('A breach by an act that was done late or wrongly, not by one that is still owed.'),
  isLate: z.boolean().describe('A breach by a duty that was done after its deadline.'),
  occurrence: text.describe('Tells apart the results of a duty that one record owes several times. Otherwise empty.'),
  dueOn: date.nullable().describe('The deadline; null without one.'),
  nextOn: date.nullable().describe('When a recurring duty is next due; else null.'),
}

const item = z.object(resultFields).meta({id: 'ResultItem'})

function presentResult(
  reading: ResultViewContext,
  row: ResultRow,
  {assignee = null, exceptedUntil = null}: Pick<ListedResult, 'assignee' | 'exceptedUntil'>,
): z.output<typeof item> {
  const {id, href, outcome, missed, outcomeName, since, severity, rule, record, unit, ...more} = buildResultItem(
    reading,
    row,
  )
  const {heading, sentence, doubt, isPast, isLate, occurrence, dueOn, nextOn} = more
  return {
    ...{id, href, outcome, missed, outcomeName, since, severity, rule, record, unit},
    ...{heading, sentence, doubt, assignee, exceptedUntil, isPast, isLate, occurrence, dueOn, nextOn},
  }
}

const query = {
  q: input.text(255).optional().describe('Words to look for in the name of the record.'),
  outcome: input.choice(ruleOutcomes).optional().describe('What the check found.'),
  severity: input.choice(ruleSeverities, 'rules.severity').optional().describe('That of the rule.'),
  authority: input.choice(ruleAuthorities, 'compliance.authority').optional().describe('Where the rule comes from.'),
  unit: input.text(26).optional().describe('As `unit.id` of an item, or `none` for the results without a unit.'),
  missed: input
    .choice(practiceDepartureFilterValues, 'compliance.missed')
    .optional()
    .describe('Only, or none of, the results that are `missed`.'),
  progress: input
    .choice(followUpProgressFilterValues, 'compliance.progress')
    .optional()
    .describe(
      '`open`: results that need action. `undated`: those of them without a deadline. `late`: duties done late.',
    ),
  excepted: input.choice(['yes']).optional().describe('Only breaches under an exception that holds today.'),
  rounds: input.choice(['once']).optional().describe('Only one missed round of a repeating duty for each record.'),
  rule: input.text(255).optional().describe('As `rule.id` of an item.'),
  subject: input.text(255).optional().describe('As `record.subject` of an item.'),
  after: input.cursor((after) => parseResultCursor({after})),
}

const listEnglishOptions = ({deps, ability}: ApiRequest) =>
  listResultFilterOptions(buildResultViewContext(deps, ability, 'en'))

async function openResultList(request: ApiRequest<typeof query>) {
  const {deps, ability, lang} = request
  const reading = buildResultViewContext(deps, ability, lang)
  const list = await openDeclaredList(resultList, request)
  return {
    ...list,
    async present(rows: readonly ListedResult[]) {
      const whole = ((await list.source.withDetails?.(rows, [])) ?? []).filter(isWholeResult)
      return {items: whole.map((row) => presentResult(reading, row, row))}
    },
  }
}

const countColumns = ['unit', 'outcome', 'rule', 'severity', 'dueOn', 'since']

export const resultOperations = [
  listOperation({
    path: compliancePaths.results,
    summary: 'Results of the checks, the most urgent first',
    title: 'compliance.result.list.title',
    query,
    choices: {
      outcome: (request) => [
        ...listEnglishOptions(request).outcome,
        {value: 'breached', label: translator('en')('outcome.breached')},
      ],
      excepted: (request) => listEnglishOptions(request).excepted,
      rounds: (request) => listEnglishOptions(request).rounds,
      rule: (request) => listEnglishOptions(request).rule,
      subject: (request) => listEnglishOptions(request).subject,
      unit: async (request) => [
        ...(await loadUnitChoices(request)),
        {value: noUnitFilterValue, label: noUnitFilterValue},
      ],
    },
    cursors: ['after'],
    columns: {
      sort: ['record', ...countColumns],
      count: countColumns,
      dates: ['dueOn', 'since'],
      cells: ['agency', 'authority', 'daysOpen'],
    },
    item,
    open: openResultList,
  }),
  readOperation({
    path: compliancePaths.result(':id'),
    summary: 'A result of the checks, with its earlier outcomes',
    answer: z
      .object({
        ...resultFields,
        remedy: text.nullable().describe('What to do about it; null if it needs no action.'),
        history: z
          .array(z.object({...outcomeFields, endedOn: date.describe('When a check found another outcome.')}))
          .describe(`Up to ${maxPastResults} earlier outcomes, the latest first.`),
      })
      .meta({id: 'Result'}),
    async read({deps, ability, lang, today, param}) {
      const {db} = deps
      const row = await requireVisibleResult(deps, ability, param('id'), openToTokensCondition(db, deps))
      const reading = buildResultViewContext(deps, ability, lang)
      const history = await listResultHistory(db, row, maxPastResults)
      return {
        ...presentResult(reading, row, (await loadFollowUpStatusLookup(db, [row], today))(row)),
        remedy: describeRemedy(reading, reading.catalogue.rules.get(row.ruleId) as Rule, row),
        history: history.map((each) => ({...toOutcomeView(each), since: each.since, endedOn: each.endedOn})),
      }
    },
  }),
]
