// Templates from which an office can create its own compliance rule in a form, such as 'within N days' or 'at most N'.
// Each template generates a rule file with test cases.
import {
  type Bilingual,
  type Fact,
  formatFactValue,
  listAllowedFactValues,
  type RuleFile,
  type RuleTestCase,
  type Subject,
} from '#core/rules'
import {addDays, addMonths, type Day} from '#thai'

export const ruleTemplateKinds = ['within', 'at-most', 'at-least', 'every'] as const
export type RuleTemplateKind = (typeof ruleTemplateKinds)[number]

export const parameterNameByRuleTemplate = {
  within: 'days',
  'at-most': 'maximum',
  'at-least': 'minimum',
  every: 'months',
} as const

export const isDateBasedRuleTemplate = (pattern: RuleTemplateKind): boolean =>
  pattern === 'within' || pattern === 'every'

const factsWhere = ({facts}: Subject, fits: (fact: Fact) => boolean) =>
  Object.entries(facts).filter(([, fact]) => !fact.confidential && !fact.ofOccurrence && fits(fact))

export const listDateFacts = (subject: Subject) => factsWhere(subject, ({type}) => type === 'date')

/**
 * Lists the facts that a rule of this pattern can test. Planned dates are excluded, because they do not show that
 * anything was done.
 */
export const listFactsForRuleTemplate = (subject: Subject, pattern: RuleTemplateKind) =>
  factsWhere(subject, (fact) =>
    isDateBasedRuleTemplate(pattern)
      ? fact.type === 'date' && !fact.plan
      : fact.type === 'int' || fact.type === 'number',
  )

export const subjectSupportsRuleTemplate = (subject: Subject, pattern: RuleTemplateKind): boolean =>
  listFactsForRuleTemplate(subject, pattern).length > 0 && (pattern !== 'within' || listDateFacts(subject).length > 1)

/** The values to which a rule can be limited, such as one kind of staff. */
export const listRuleScopeOptions = (subject: Subject) =>
  factsWhere(subject, ({type}) => type === 'flag' || type === 'text').flatMap(([name, fact]) =>
    (fact.type === 'flag' ? [true, false] : (listAllowedFactValues(fact) ?? [])).map((value) => ({
      key: `${name}=${value}`,
      name,
      fact,
      value,
    })),
  )

/**
 * An example that the user enters for a new rule, and that becomes one of its test cases. For a deadline rule, the time
 * limit starts on `day` and the action is taken on `laterDay`. For a repeating duty (the pattern `every`), the duty was
 * last performed on `day` and is checked on `laterDay`.
 */
type Example = {key: string; value?: number; day?: Day; laterDay?: Day}

export type RuleTemplateInput = {
  fact: string
  /**
   * The name of the record's date field from which the rule's time limit runs. For a rule that limits a number instead,
   * this date decides whether the rule was already in force for the record.
   */
  since: string | null
  limit: number
  only: string | null
  fromDay: Day
  examples: Example[]
}

const isKnownCondition = (fact: string) => ({fact, operator: 'known', value: true})

function conditions(pattern: RuleTemplateKind, {fact, since}: RuleTemplateInput) {
  const name = parameterNameByRuleTemplate[pattern]
  const time = {than: pattern === 'within' ? since : fact, [name]: name}
  const inTime = (day: string) => ({fact: day, operator: 'onOrBefore', value: {fact: 'later', params: time}})
  if (pattern === 'within') return {requires: {all: [inTime(fact)]}, dueOn: time}
  if (pattern === 'every') return {requires: {all: [isKnownCondition(fact), inTime('asOf')]}, nextOn: time}
  const operator = pattern === 'at-most' ? 'lessThanInclusive' : 'greaterThanInclusive'
  return {requires: {all: [{fact, operator, value: {parameter: name}}]}}
}

function wording(pattern: RuleTemplateKind, subject: Subject, {fact, since, only}: RuleTemplateInput) {
  const label = subject.facts[fact]?.label
  const from = subject.facts[since ?? '']?.label
  const demand = {
    within: {th: `ภายใน {{days}} วันนับแต่${from?.th}`, en: `within {{days}} days of the ${from?.en}`},
    'at-most': {th: 'ไม่เกิน {{maximum}}', en: 'at most {{maximum}}'},
    'at-least': {th: 'ไม่น้อยกว่า {{minimum}}', en: 'at least {{minimum}}'},
    every: {th: 'อย่างน้อยทุก {{months}} เดือน', en: 'at least every {{months}} months'},
  }[pattern]
  const due = pattern === 'within' ? {th: ' คือ {{dueOn}}', en: ', by {{dueOn}}'} : {th: '', en: ''}
  const verb = {
    th: {within: 'อยู่', every: 'มี', 'at-most': '', 'at-least': ''}[pattern],
    en: pattern === 'every' ? 'recur' : 'be',
  }
  const limited = listRuleScopeOptions(subject).find(({key}) => key === only)
  const scope = (lang: keyof Bilingual) =>
    subject.label[lang] +
    (limited ? ` (${limited.fact.label[lang]}: ${formatFactValue(limited.value, lang, limited.fact)})` : '')
  return {
    summary: {
      th: `สำหรับ${scope('th')} ${label?.th}ต้อง${verb.th}${demand.th}`,
      en: `For each ${scope('en')}, the ${label?.en} must ${verb.en} ${demand.en}.`,
    },
    text: {
      th: `${label?.th}ที่บันทึกไว้: {{${fact}}} เกณฑ์กำหนด${demand.th}${due.th}`,
      en: `Recorded ${label?.en}: {{${fact}}}. Required: ${demand.en}${due.en}.`,
    },
  }
}

/**
 * Builds two examples at a rule's limit: the last value or date that passes, and the first that fails. For 'at most
 * 30', these are 30 and 31.
 */
function boundaryExamples(pattern: RuleTemplateKind, {limit, fromDay}: RuleTemplateInput): Example[] {
  return ['met', 'breached'].map((key, past) => {
    if (!isDateBasedRuleTemplate(pattern)) return {key, value: limit + (pattern === 'at-most' ? past : -past)}
    const last = (pattern === 'within' ? addDays : addMonths)(fromDay, limit)
    return {key, day: fromDay, laterDay: addDays(last, past)}
  })
}

const caseNames = ['ตัวอย่างของสำนักงานที่ต้องผ่าน', 'ตัวอย่างของสำนักงานที่ต้องไม่ผ่าน', 'พอดีกับที่กำหนด', 'พ้นจากที่กำหนดไปหนึ่งหน่วย']

/**
 * Builds a compliance rule from a template (`pattern`) and the office's choices. Returns its versions, texts and test
 * cases. The office's own examples come first among the test cases, in their original order.
 */
export function buildRuleFromTemplate(
  pattern: RuleTemplateKind,
  subject: Subject,
  choices: RuleTemplateInput,
): Pick<RuleFile, 'summary' | 'versions' | 'sentences'> & {cases: RuleTestCase[]} {
  const {fact, since, limit, fromDay, examples} = choices
  const only = listRuleScopeOptions(subject).find(({key}) => key === choices.only)
  const applies = [
    ...(only ? [{fact: only.name, operator: 'equal', value: only.value}] : []),
    ...(since ? [isKnownCondition(since)] : []),
  ]
  const {summary, text} = wording(pattern, subject, choices)
  return {
    summary,
    versions: [
      {
        from: fromDay,
        to: null,
        ...(since && {onDay: since}),
        parameters: {[parameterNameByRuleTemplate[pattern]]: limit},
        settings: [],
        ...(applies.length > 0 && {applies: {all: applies}}),
        ...conditions(pattern, choices),
      },
    ],
    sentences: {
      met: text,
      ...(pattern === 'within' && {due: text}),
      breached: text,
      'not-applicable': {th: 'ไม่อยู่ในขอบเขตของเกณฑ์นี้', en: 'This rule does not concern it.'},
    },
    cases: [...examples, ...boundaryExamples(pattern, choices)].map(({key, value, day, laterDay}, at) => ({
      name: caseNames[at] ?? '',
      asOf: laterDay ?? fromDay,
      facts: {
        ...(only && {[only.name]: only.value}),
        ...(since && {[since]: day ?? fromDay}),
        [fact]: value ?? (pattern === 'within' ? laterDay : day),
      },
      expect: key === 'met' ? 'met' : 'breached',
    })),
  }
}
