import test from 'ava'
import {buildTestRuleFiles, type Json, listCatalogueErrors, validRule, validRuleVersion} from './matter.ts'

const file = 'interior/answered.json'

const withVersion = (changes: Json): string[] =>
  listCatalogueErrors(buildTestRuleFiles({...validRule(), versions: [{...validRuleVersion(), ...changes}]}))
const requiring = (...conditions: Json[]): string[] =>
  withVersion({requires: {all: conditions}, parameters: {}, settings: [], dueOn: undefined}).filter(
    (line) => !line.includes('sentences'),
  )

const refused = test.macro((t, found: () => string[], ...expected: string[]) => t.deepEqual(found(), expected))

const at = `${file}: versions[0].requires`
test(
  'rule validation reports an error for a condition on an undeclared fact',
  refused,
  () => requiring({fact: 'anweredOn', operator: 'known', value: true}),
  `${at}.all[0].fact: Unknown fact: anweredOn. Did you mean answeredOn?`,
)
test(
  'rule validation reports an error for a condition with an unknown operator',
  refused,
  () => requiring({fact: 'answeredOn', operator: 'onOrbefore', value: {fact: 'endsOn'}}),
  `${at}.all[0].operator: Unknown operator: onOrbefore. Did you mean onOrBefore?`,
)
test(
  'rule validation reports an error for a built-in operator of the underlying rules library',
  refused,
  () => requiring({fact: 'kind', operator: 'in', value: ['praise']}),
  `${at}.all[0].operator: Unknown operator: in. Use one of: known, equal, notEqual, onOrBefore, onOrAfter, before, after, lessThan, lessThanInclusive, greaterThan, greaterThanInclusive, oneOf, noneOf, includesAll, includesNone, validNationalId.`,
)
test(
  'rule validation reports an error for an operator decorator of the underlying rules library',
  refused,
  () => requiring({fact: 'urgent', operator: 'not:equal', value: true}),
  `${at}.all[0].operator: Unknown operator: not:equal. Did you mean notEqual?`,
)
test(
  'rule validation reports an error for an empty `all` group',
  refused,
  () => requiring(),
  `${at}.all: This all is empty, so it would always be true. Add a condition, or remove it.`,
)
test(
  'rule validation reports an error for an empty `any` group',
  refused,
  () => requiring({any: []}),
  `${at}.all[0].any: This any is empty, so it would always be true. Add a condition, or remove it.`,
)
test(
  'a condition that uses `not` is rejected',
  refused,
  () => requiring({not: {fact: 'urgent', operator: 'equal', value: true}}),
  `${at}.all[0].not: "not" is not allowed, because it would treat missing information as true. Use the opposite comparison.`,
)
test(
  'a condition that uses `path` is rejected',
  refused,
  () => requiring({fact: 'urgent', path: '$.x', operator: 'equal', value: true}),
  `${at}.all[0].path: "path" is not allowed. Declare the value you need as a separate fact in the slice that provides it.`,
)
test(
  'rule validation reports an error for a condition with a `priority`, which would leave other conditions unevaluated',
  refused,
  () => requiring({fact: 'urgent', operator: 'equal', value: true, priority: 5}),
  `${at}.all[0].priority: This name is not allowed here. Allowed names: fact, params, operator, value.`,
)
test(
  'rule validation reports an error for a group that has both `all` and `any`',
  refused,
  () => requiring({all: [{fact: 'urgent', operator: 'equal', value: true}], any: []}),
  `${at}.all[0].any: This name is not allowed here. Allowed names: all.`,
)
test(
  'rule validation reports an error for a top-level condition that is not wrapped in `all` or `any`',
  refused,
  () =>
    withVersion({applies: {fact: 'urgent', operator: 'equal', value: true}}).filter(
      (line) => !line.includes('sentences'),
    ),
  `${file}: versions[0].applies: The outermost condition must be "all" or "any". Wrap this condition in {"all": [ ... ]}.`,
)
test(
  'rule validation reports an error for a boolean fact compared with a string',
  refused,
  () => requiring({fact: 'urgent', operator: 'equal', value: 'true'}),
  `${at}.all[0].value: This must be a value of type flag.`,
)
test(
  'rule validation reports an error for a comparison with a date that does not exist',
  refused,
  () => requiring({fact: 'answeredOn', operator: 'before', value: '2027-02-29'}),
  `${at}.all[0].value: This date does not exist. Use the format YYYY-MM-DD with a Gregorian year, for example 2026-10-01.`,
)
test(
  'rule validation reports an error for a literal number instead of a named parameter',
  refused,
  () => requiring({fact: 'meetings', operator: 'greaterThanInclusive', value: 2}),
  `${at}.all[0].value: Numbers set by law must be named. Add the number to parameters and write {"parameter": "<name>"} here. Only 0 can be written directly.`,
)
test('a literal 0 is accepted without a named parameter', (t) =>
  t.deepEqual(requiring({fact: 'meetings', operator: 'equal', value: 0}), []))
test(
  'rule validation reports an error for a value that is not among the fact’s allowed values',
  refused,
  () => requiring({fact: 'kind', operator: 'oneOf', value: ['praise', 'blame']}),
  `${at}.all[0].value: blame is not allowed. Allowed values: praise, complaint.`,
)
test(
  'a comparison with null is rejected',
  refused,
  () => requiring({fact: 'routedTo', operator: 'equal', value: null}),
  `${at}.all[0].value: Values cannot be compared with null. Use the operator "known" with true or false.`,
)
test(
  'rule validation reports an error for a numeric operator on dates',
  refused,
  () => requiring({fact: 'answeredOn', operator: 'greaterThan', value: {fact: 'receivedOn'}}),
  `${at}.all[0].operator: greaterThan cannot be used with type date. Supported types: int, number.`,
)
test(
  'rule validation reports an error for a date compared with a number',
  refused,
  () => requiring({fact: 'answeredOn', operator: 'after', value: {fact: 'meetings'}}),
  `${at}.all[0].value: Expected type date, but found int.`,
)
test(
  'rule validation reports an error for `notEqual` on a nullable fact without a `known` check',
  refused,
  () => requiring({fact: 'routedTo', operator: 'notEqual', value: 'governor'}),
  `${at}.all[0].operator: Using notEqual on routedTo is ambiguous because the fact may have no value. Add {"fact": "routedTo", "operator": "known", "value": true} to the same "all" group.`,
)
test(
  'rule validation reports an error for `notEqual` on a nullable fact whose `known` check is only an alternative in an `any` group',
  refused,
  () =>
    requiring({
      any: [
        {fact: 'routedTo', operator: 'known', value: true},
        {fact: 'routedTo', operator: 'notEqual', value: 'governor'},
      ],
    }),
  `${at}.all[0].any[1].operator: Using notEqual on routedTo is ambiguous because the fact may have no value. Add {"fact": "routedTo", "operator": "known", "value": true} to the same "all" group.`,
)
test('`notEqual` on a nullable fact is accepted when the enclosing `all` group has a `known` check', (t) =>
  t.deepEqual(
    requiring(
      {fact: 'routedTo', operator: 'known', value: true},
      {any: [{fact: 'routedTo', operator: 'notEqual', value: 'governor'}]},
    ),
    [],
  ))
test(
  'rule validation reports an error for a `known` check on a fact that is never null',
  refused,
  () => requiring({fact: 'kind', operator: 'known', value: true}),
  `${at}.all[0].operator: kind is never null, so "known" has no effect here. If it is not recorded, the result is undecided anyway. Remove this condition.`,
)
test(
  'rule validation reports an error for a reference to an undeclared parameter',
  refused,
  () => requiring({fact: 'meetings', operator: 'equal', value: {parameter: 'minimum'}}),
  `${at}.all[0].value.parameter: There is no minimum in parameters. Available names: -.`,
)
const later = (params: Json) => ({fact: 'answeredOn', operator: 'before', value: {fact: 'later', params}})
test(
  'rule validation reports an error for a literal number as an argument of `later`',
  refused,
  () => requiring(later({than: 'receivedOn', days: 15})),
  `${at}.all[0].value.params.days: Use a parameter name instead of a number. Define the number in parameters and enter its name here.`,
)
test(
  'rule validation reports an error for a `later` expression without a duration',
  refused,
  () => requiring(later({than: 'receivedOn'})),
  `${at}.all[0].value.params: later requires exactly one of: days, workingDays, months, years.`,
)
test(
  'rule validation reports an error for a `later` expression that starts from a fact that is not a date',
  refused,
  () =>
    withVersion({requires: {all: [later({than: 'urgent', days: 'days'})]}}).filter(
      (line) => !line.includes('sentences'),
    ),
  `${at}.all[0].value.params.than: Expected type date, but found flag.`,
)
test(
  'rule validation reports an error for a `later` expression with an unknown argument',
  refused,
  () => requiring(later({than: 'receivedOn', weeks: 'weeks'})),
  `${at}.all[0].value.params.weeks: later does not accept weeks. Accepted parameters: than, days, workingDays, months, years.`,
  `${at}.all[0].value.params: later requires exactly one of: days, workingDays, months, years.`,
)
test(
  'rule validation reports an error for `params` on a recorded fact, which takes no arguments',
  refused,
  () => requiring({fact: 'answeredOn', operator: 'before', value: {fact: 'endsOn', params: {days: 'days'}}}),
  `${at}.all[0].value.params: endsOn is a recorded fact and does not take params. Remove them.`,
)
