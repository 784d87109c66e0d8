import {CatalogueError, type Subject} from '#core/rules'
import type {Catalogue} from '#core/rules/engine'
import {type RuleFileSource, readCatalogue} from '#core/rules/engine/catalogue.ts'
import {buildHolidayCalendar} from '#thai'

const label = {th: 'ข้อมูล', en: 'fact'}

/** A rule subject for tests, with at least one fact of each common type. */
export const testRuleSubject: Subject = {
  name: 'matter',
  label: {th: 'เรื่อง', en: 'matter'},
  facts: {
    receivedOn: {type: 'date', label: {th: 'วันรับเรื่อง', en: 'day received'}},
    answeredOn: {type: 'date', label: {th: 'วันตอบ', en: 'day answered'}},
    endsOn: {type: 'date', plan: true, label},
    meetings: {type: 'int', label},
    weight: {type: 'number', label},
    otherWeight: {type: 'number', label},
    urgent: {type: 'flag', label},
    kind: {type: 'text', values: ['praise', 'complaint'], absent: 'complaint', label},
    routedTo: {type: 'text', values: ['governor', 'other'], none: true, label},
    name: {type: 'text', label},
    secret: {type: 'text', confidential: true, label},
    duties: {type: 'list', values: ['finance', 'accounting', 'audit'], label},
  },
}

/** A holiday calendar that covers only 2027 and contains only Songkran. */
export const songkranCalendar = buildHolidayCalendar(
  ['2027-04-13', '2027-04-14', '2027-04-15'].map((day) => ({day, name: 'สงกรานต์'})),
  [2027],
)

export type Json = Record<string, unknown>

/** A valid version of a rule: a matter must be answered within 15 days of receipt. */
export const validRuleVersion = (): Json => ({
  from: '2020-01-01',
  to: null,
  parameters: {days: 15},
  settings: ['days'],
  applies: {all: [{fact: 'receivedOn', operator: 'known', value: true}]},
  requires: {
    all: [
      {
        fact: 'answeredOn',
        operator: 'onOrBefore',
        value: {fact: 'later', params: {than: 'receivedOn', days: 'days'}},
      },
    ],
  },
  dueOn: {than: 'receivedOn', days: 'days'},
})

const words = (en: string) => ({th: `ไทย ${en}`, en})

export const validRule = (): Json => ({
  id: 'interior/answered',
  subject: 'matter',
  title: words('Answered in time'),
  severity: 'high',
  citation: {instrument: 'ระเบียบทดสอบ', clause: null, certainty: 'confirmed', fact: 'XX-01', reviewBy: '2027-09-30'},
  versions: [validRuleVersion()],
  remedy: words('Answer.'),
  sentences: {
    met: words('Answered on {{answeredOn}}.'),
    due: words('Received on {{receivedOn}}; answer by {{dueOn}}.'),
    breached: words('Not answered within {{days}} days, by {{expected.answeredOn}}; answered: {{answeredOn}}.'),
    'not-applicable': words('Not received.'),
  },
})

export const validRuleCases = (): Json[] =>
  ['one', 'two', 'three', 'four'].map((name) => ({
    name,
    asOf: '2027-01-15',
    facts: {receivedOn: null},
    expect: 'not-applicable',
  }))

/** Builds the rule file and the test case file of one rule. Pass null as `cases` to omit the test case file. */
export function buildTestRuleFiles(
  rule: Json | string,
  cases: unknown = validRuleCases(),
  place = 'interior/answered',
): RuleFileSource[] {
  const text = typeof rule === 'string' ? rule : JSON.stringify(rule)
  const own = {path: `${place}.json`, text}
  return cases === null ? [own] : [own, {path: `${place}.cases.json`, text: JSON.stringify(cases)}]
}

/** Builds a catalogue with one rule. Each element of `versions` overrides parts of `validRuleVersion`. */
export const buildVersionedCatalogue = (versions: Json[], ruleChanges: Json = {}): Catalogue =>
  readCatalogue(
    buildTestRuleFiles({
      ...validRule(),
      ...ruleChanges,
      versions: versions.map((version) => ({...validRuleVersion(), ...version})),
    }),
    [testRuleSubject],
  )

/**
 * Builds a rule catalogue with one valid test rule that has one version. `changes` overrides properties of that
 * version, and `ruleChanges` overrides properties of the rule.
 */
export const buildTestCatalogue = (changes: Json, ruleChanges: Json = {}): Catalogue =>
  buildVersionedCatalogue([changes], ruleChanges)

/**
 * Placeholder-free messages for each outcome of a test rule. They refer to no facts, so they pass validation whatever
 * the rule's conditions are.
 */
export const minimalOutcomeMessages = {
  sentences: {met: words('-'), due: words('-'), breached: words('-'), 'not-applicable': words('-')},
}

/**
 * Loads rule files and returns their validation errors, one per line. Returns an empty array if the files are valid.
 */
export function listCatalogueErrors(texts: RuleFileSource[], subjects: Subject[] = [testRuleSubject]): string[] {
  try {
    readCatalogue(texts, subjects)
    return []
  } catch (error) {
    if (error instanceof CatalogueError) return error.message.split('\n')
    throw error
  }
}
