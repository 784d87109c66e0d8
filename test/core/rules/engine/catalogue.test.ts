import {mkdirSync, writeFileSync} from 'node:fs'
import {join} from 'node:path'
import test from 'ava'
import {CatalogueError} from '#core/rules'
import {formatCatalogueProblems} from '#core/rules/catalogue-problem.ts'
import {loadCatalogue} from '#core/rules/engine'
import {readCatalogue} from '#core/rules/engine/catalogue.ts'
import {tempFolder} from '../../../support/system/folder.ts'
import {
  buildTestRuleFiles,
  type Json,
  listCatalogueErrors,
  testRuleSubject,
  validRule,
  validRuleCases,
  validRuleVersion,
} from './matter.ts'

const file = 'interior/answered.json'

const withRule = (changes: Json): string[] => listCatalogueErrors(buildTestRuleFiles({...validRule(), ...changes}))
const withVersion = (changes: Json): string[] => withRule({versions: [{...validRuleVersion(), ...changes}]})
const withBreached = (changes: Json): string[] => {
  const sentences = validRule().sentences as Json
  return withRule({sentences: {...sentences, breached: {...(sentences.breached as Json), ...changes}}})
}
const refused = test.macro((t, found: () => string[], ...expected: string[]) => t.deepEqual(found(), expected))

test('a valid rule loads without errors', (t) => t.deepEqual(listCatalogueErrors(buildTestRuleFiles(validRule())), []))

test('the errors of all rule files are reported together', (t) => {
  const bad = {...validRule(), severity: 'grave', versions: [{...validRuleVersion(), onDay: 'recievedOn'}]}
  t.deepEqual(
    listCatalogueErrors([...buildTestRuleFiles(bad, null), {path: 'interior/broken.json', text: '{'}]).length,
    4,
  )
})

test('rule file errors can be reported in Thai', (t) => {
  const error = t.throws(() => readCatalogue(buildTestRuleFiles(validRule(), null), [testRuleSubject]), {
    instanceOf: CatalogueError,
  })
  t.deepEqual(formatCatalogueProblems(error!.problems, 'th'), [
    'interior/answered.cases.json: ไม่มีไฟล์กรณีตัวอย่างของเกณฑ์นี้ โปรดเขียนอย่างน้อยสี่กรณี',
  ])
})

test('rules are loaded from their folders, and the parameters and standards folders are ignored', (t) => {
  const dir = tempFolder(t)
  for (const folder of ['interior', 'parameters', 'standards']) mkdirSync(join(dir, folder))
  for (const {path, text} of buildTestRuleFiles(validRule())) writeFileSync(join(dir, path), text)
  writeFileSync(join(dir, 'parameters/holidays.json'), '{"years": []}')
  writeFileSync(join(dir, 'standards/global-2024.json'), '{"edition": "global-2024"}')
  t.deepEqual([...loadCatalogue(dir, [testRuleSubject]).rules.keys()], ['interior/answered'])
  writeFileSync(join(dir, 'interior/other.json'), '{"id"')
  const error = t.throws(() => loadCatalogue(dir, [testRuleSubject]), {instanceOf: CatalogueError})
  t.regex(error!.message, /^interior\/other\.json: This file is not valid JSON: /)
})

test('a version’s fingerprint ignores its end date and note, and changes with its parameters, deadline or start date', (t) => {
  const fingerprint = (changes: Json) => {
    const versions = [{...validRuleVersion(), ...changes}]
    const {rules} = readCatalogue(buildTestRuleFiles({...validRule(), versions}), [testRuleSubject])
    return rules.get('interior/answered')!.versions[0]!.fingerprint
  }
  const original = fingerprint({})
  t.regex(original, /^[0-9a-f]{16}$/)
  t.is(fingerprint({to: '2027-12-31', note: {th: 'ยกเลิก', en: 'repealed'}}), original)
  t.not(fingerprint({parameters: {days: 14}}), original)
  t.not(fingerprint({dueOn: [{fact: 'endsOn'}]}), original)
  t.not(fingerprint({from: '2021-01-01'}), original)
})

test(
  'rule validation reports an error for a rule file whose path does not match its ID',
  refused,
  () => listCatalogueErrors(buildTestRuleFiles(validRule(), validRuleCases(), 'interior/answers')),
  'interior/answers.json: id: The file’s location does not match its id, interior/answered. Move it to interior/answered.json, or correct the id.',
)
test(
  'rule validation reports an error for a rule ID with an unknown authority',
  refused,
  () =>
    listCatalogueErrors(
      buildTestRuleFiles({...validRule(), id: 'palace/answered'}, validRuleCases(), 'palace/answered'),
    ),
  'palace/answered.json: id: Unknown authority: palace. Use one of: comptroller-general, interior, civil-service, administrative-procedure, prime-minister, public-sector-development, data-protection, internal-auditors, anti-corruption, state-audit, consumer-protection.',
)
test(
  'rule validation reports an error for a rule ID with capital letters',
  refused,
  () =>
    listCatalogueErrors(
      buildTestRuleFiles({...validRule(), id: 'interior/Answered'}, validRuleCases(), 'interior/Answered'),
    ),
  'interior/Answered.json: id: The name interior/Answered must contain only lower-case letters and digits, with hyphens between words, for example civil-service/retirement-date.',
)
test(
  'rule validation reports an error for a rule about an undeclared subject',
  refused,
  () => withRule({subject: 'mater'}),
  `${file}: subject: Unknown subject: mater. Did you mean matter?`,
)
test(
  'rule validation reports an error for a rule without a citation',
  refused,
  () => withRule({citation: undefined}),
  `${file}: citation: A value is required.`,
)
test(
  'rule validation reports an error for a citation without the ID of its legal fact',
  refused,
  () => withRule({citation: {...(validRule().citation as Json), fact: undefined}}),
  `${file}: citation.fact: A value is required.`,
)
test(
  'rule validation reports an error for a citation with an unknown certainty level',
  refused,
  () => withRule({citation: {...(validRule().citation as Json), certainty: 'sure'}}),
  `${file}: citation.certainty: The value must be one of the following: confirmed, confirmed-office, confirmed-sister, recalled, doubtful, practice.`,
)
test(
  'rule validation reports an error for a version whose start date does not exist',
  refused,
  () => withVersion({from: '2020-02-30'}),
  `${file}: versions[0].from: This date does not exist. Use the format YYYY-MM-DD with a Gregorian year, for example 2026-10-01.`,
)
test(
  'rule validation reports an error for a rule file with an unknown property',
  refused,
  () => withVersion({effective: '2020-01-01'}),
  `${file}: versions[0].effective: This name is not valid in a rule file. Check the spelling or remove it.`,
)
test(
  'rule validation reports an error for a version without a `requires` condition',
  refused,
  () => withVersion({requires: undefined}).filter((line) => !line.includes('sentences')),
  `${file}: versions[0].requires: A value is required.`,
)
test(
  'rule validation reports an error for a rule without test cases',
  refused,
  () => listCatalogueErrors(buildTestRuleFiles(validRule(), null)),
  'interior/answered.cases.json: This rule has no test cases. Add at least four.',
)
test(
  'rule validation reports an error for a rule with fewer than four test cases',
  refused,
  () => listCatalogueErrors(buildTestRuleFiles(validRule(), validRuleCases().slice(1))),
  'interior/answered.cases.json: There are fewer than four test cases. Add cases on both sides of every date and number threshold.',
)
test(
  'rule validation reports an error for two test cases with the same name',
  refused,
  () => listCatalogueErrors(buildTestRuleFiles(validRule(), [...validRuleCases(), validRuleCases()[0]])),
  'interior/answered.cases.json: [4].name: More than one test case is named one. Give each one a unique name.',
)
test(
  'rule validation reports an error for a test case that expects an unknown outcome',
  refused,
  () =>
    listCatalogueErrors(
      buildTestRuleFiles(validRule(), [...validRuleCases(), {name: 'x', asOf: '2027-01-15', facts: {}, expect: 'ok'}]),
    ),
  'interior/answered.cases.json: [4].expect: The value must be one of the following: met, due, breached, undecided, not-applicable.',
)
test(
  'rule validation reports an error for a test case file without a rule file',
  refused,
  () => listCatalogueErrors([{path: 'interior/gone.cases.json', text: '[]'}]),
  'interior/gone.cases.json: These test cases have no matching rule. Add the rule file or remove this file.',
)
test(
  'rule validation reports an error for rule versions whose periods overlap',
  refused,
  () => withRule({versions: [validRuleVersion(), {...validRuleVersion(), from: '2026-10-01'}]}),
  `${file}: versions[1].from: This version starts on 2026-10-01, but versions[0] is in force until null. Set versions[0].to to 2026-09-30 or earlier.`,
)
test('rule versions with a gap between their periods are accepted', (t) => {
  const closed = {...validRuleVersion(), to: '2025-09-30'}
  t.deepEqual(withRule({versions: [closed, {...validRuleVersion(), from: '2026-10-01'}]}), [])
})
test(
  'rule validation reports an error for a version that ends before it begins',
  refused,
  () => withVersion({to: '2019-12-31'}),
  `${file}: versions[0].to: The end date 2019-12-31 is before the start date 2020-01-01. Correct one of the dates.`,
)
test(
  'rule validation reports an error for a parameter that no condition uses',
  refused,
  () => withVersion({parameters: {days: 15, months: 2}}),
  `${file}: versions[0].parameters.months: The parameter months is unused. Use it in a condition or remove it.`,
)
test(
  'rule validation reports an error for a setting that is not one of the rule’s parameters',
  refused,
  () => withVersion({settings: ['days', 'weeks']}),
  `${file}: versions[0].settings[1]: weeks is not one of the numbers defined in "parameters". Correct the name.`,
)
test(
  'rule validation reports an error for a parameter from an unconfirmed (recalled) source that the office cannot override',
  refused,
  () =>
    withRule({
      citation: {...(validRule().citation as Json), certainty: 'recalled'},
      versions: [{...validRuleVersion(), settings: []}],
    }),
  `${file}: versions[0].settings: The source of the number days is marked recalled, so the office must be able to change the value. Add its name to settings.`,
)
test(
  'rule validation reports an error for an `onDay` fact that is not a date',
  refused,
  () => withVersion({onDay: 'urgent'}),
  `${file}: versions[0].onDay: Expected type date, but found flag.`,
)
test(
  'rule validation reports an error for an unreachable deadline step after an unconditional step',
  refused,
  () => withVersion({dueOn: [{fact: 'endsOn'}, {than: 'receivedOn', days: 'days'}]}),
  `${file}: versions[0].dueOn[0]: This step has no "when", so the steps after it are never reached. Add a "when", or move the step to the end.`,
)
test(
  'rule validation reports an error for a deadline that is not a date',
  refused,
  () => withVersion({dueOn: {fact: 'meetings'}}),
  `${file}: versions[0].dueOn: Expected type date, but found int.`,
)
test(
  'rule validation reports an error for a rule with a deadline but no sentence for the due outcome',
  refused,
  () => withRule({sentences: {...(validRule().sentences as Json), due: undefined}}),
  `${file}: sentences.due: This rule has a deadline (dueOn), so it needs a sentence for the "due" outcome.`,
)
test(
  'rule validation reports an error for a result sentence with an unknown placeholder',
  refused,
  () => withRule({sentences: {...(validRule().sentences as Json), met: {th: '{{answeredBy}}', en: 'Answered.'}}}),
  `${file}: sentences.met.th: The sentence uses answeredBy, which is not available for this type of result. Use a fact from the conditions, a parameter, or dueOn.`,
)
test(
  'rule validation reports an error for an alternative sentence with an unknown placeholder, or selected by a comparison that the rule does not make',
  refused,
  () =>
    withBreached({
      instead: [
        {
          when: [{fact: 'answeredOn', operator: 'onOrBefore', holds: false}],
          th: '{{late.answeredOn}}',
          en: '{{late.endsOn}}',
        },
        {when: [{fact: 'answeredOn', operator: 'known', holds: false}], th: '-', en: '-'},
      ],
    }),
  `${file}: sentences.breached.instead[0].en: The sentence uses late.endsOn, which is not available for this type of result. Use a fact from the conditions, a parameter, or dueOn.`,
  `${file}: sentences.breached.instead[1].when[0]: Some versions have no condition that compares answeredOn using known, so this comparison cannot be used to select a sentence. Correct the names, or remove this entry.`,
)
test(
  'rule validation reports an error for an alternative sentence with an empty `when` list',
  refused,
  () => withBreached({instead: [{when: [], th: '-', en: '-'}]}),
  `${file}: sentences.breached.instead[0].when: This list is empty. Please add at least one item.`,
)
test(
  'rule validation reports an error for a days-late placeholder in the met sentence, for the check date, or for a fact without a deadline',
  refused,
  () => {
    const today = {fact: 'asOf', operator: 'onOrBefore', value: {fact: 'endsOn'}}
    const early = {fact: 'receivedOn', operator: 'before', value: {fact: 'endsOn'}}
    const byToday = {fact: 'endsOn', operator: 'onOrBefore', value: {fact: 'dayBefore', params: {day: 'asOf'}}}
    return withRule({
      versions: [{...validRuleVersion(), requires: {all: [today, early, byToday]}}],
      sentences: {
        ...(validRule().sentences as Json),
        met: {th: '-', en: '{{late.receivedOn}}'},
        breached: {th: '{{late.asOf}} {{late.endsOn}}', en: '{{late.receivedOn}}'},
      },
    }).map((line) => line.replace(/, which.*/, ''))
  },
  `${file}: sentences.met.en: The sentence uses late.receivedOn`,
  `${file}: sentences.breached.th: The sentence uses late.asOf`,
  `${file}: sentences.breached.th: The sentence uses late.endsOn`,
  `${file}: sentences.breached.en: The sentence uses late.receivedOn`,
)
test(
  'rule validation reports an error for a result sentence that shows a confidential fact',
  refused,
  () =>
    withRule({
      versions: [{...validRuleVersion(), applies: {all: [{fact: 'secret', operator: 'equal', value: 'x'}]}}],
      sentences: {...(validRule().sentences as Json), 'not-applicable': {th: '{{secret}}', en: '-'}},
    }).filter((line) => line.includes('not-applicable')),
  `${file}: sentences.not-applicable.th: The sentence reveals the confidential fact secret. Remove this fact from the sentence.`,
)
test(
  'rule validation reports an error for a fact with a reserved name',
  refused,
  () => listCatalogueErrors([], [{...testRuleSubject, facts: {asOf: {type: 'date', label: testRuleSubject.label}}}]),
  'subject matter: asOf: The name asOf is already in use. Give this fact another name.',
)
