// A rule of law: the format of its file, and its form once the catalogue has read it.
import {z} from 'zod'
import {type Day, isDay} from '#thai'
import type {ConditionalRuleDate, RuleCondition} from './condition.ts'
import type {Bilingual, RuleFunctionDefinition, Subject} from './subject.ts'

export const ruleAuthorities = [
  'comptroller-general',
  'interior',
  'civil-service',
  'administrative-procedure',
  'prime-minister',
  'public-sector-development',
  'data-protection',
  'internal-auditors',
  'anti-corruption',
  'state-audit',
  'consumer-protection',
] as const
/** How certain it is what the law says. `practice`: offices work this way, but no law is known to demand it. */
export const ruleCertainties = [
  'confirmed',
  'confirmed-office',
  'confirmed-sister',
  'recalled',
  'doubtful',
  'practice',
] as const
export const ruleSeverities = ['high', 'medium', 'low'] as const
export const ruleOutcomes = ['met', 'due', 'breached', 'undecided', 'not-applicable'] as const

export type LegalBasisCertainty = (typeof ruleCertainties)[number]
/** Whether a rule's legal basis is unconfirmed, which must be shown wherever the rule is applied. */
export const isLegalBasisUnconfirmed = (certainty: LegalBasisCertainty): boolean => !certainty.startsWith('confirmed')
export type Severity = (typeof ruleSeverities)[number]
export type Outcome = (typeof ruleOutcomes)[number]
export type RuleParameters = Readonly<Record<string, number | string | readonly string[]>>

const text = z.string().trim().min(1, 'rules.load.empty')
const labels = z.strictObject({th: text, en: text})
/**
 * A test that selects an alternative message for a rule's result: one of the rule's comparisons, and whether it must be
 * true or false. Alternative messages are listed under `instead`, and the first whose tests all pass replaces the
 * default message.
 */
const comparison = z.strictObject({fact: text, operator: text, holds: z.boolean()})
const specialSentence = labels.extend({when: z.array(comparison).min(1, 'rules.load.emptyList')})
const sentence = labels.extend({instead: z.array(specialSentence).min(1, 'rules.load.emptyList').optional()})
/**
 * In a rule file, `missed: true` on a breach message means that no law is broken in that case. Only a deadline or value
 * set by the office itself was missed.
 */
const missed = {missed: z.literal(true).optional()}
const breachSentence = labels.extend({
  ...missed,
  instead: z.array(specialSentence.extend(missed)).min(1, 'rules.load.emptyList').optional(),
})
const day = z.string().refine(isDay, 'rules.load.day')

/**
 * The schema of one version in a rule file. Conditions and deadlines are validated separately, against the subject's
 * facts.
 */
const versionSchema = z.strictObject({
  from: day,
  to: day.nullable(),
  onDay: text.optional(),
  parameters: z
    .record(z.string(), z.union([z.number(), text, z.array(text).min(1, 'rules.load.emptyList')]))
    .default({}),
  settings: z.array(text).default([]),
  alsoUsed: z.array(text).optional(),
  applies: z.unknown().optional(),
  requires: z.unknown().refine((value) => value !== undefined, 'rules.load.missing'),
  tooLateWhen: z.unknown().optional(),
  dueOn: z.unknown().optional(),
  nextOn: z.unknown().optional(),
  note: labels.optional(),
})

export const ruleSchema = z.strictObject({
  id: text,
  subject: text,
  title: labels,
  /**
   * The heading shown when the rule is breached, which says what went wrong. Rules that an office writes itself may
   * omit it.
   */
  breachTitle: labels.optional(),
  /**
   * Describes how Mukda's forms or calculations enforce this rule. The compliance statement lists such rules
   * separately.
   */
  enforced: labels.optional(),
  /** Set if the duty cannot be fulfilled after its deadline, so a breach does not count as outstanding work. */
  lapses: z.literal(true).optional(),
  /** The rule in one sentence. An office's rules from earlier releases have none. */
  summary: labels.optional(),
  severity: z.enum(ruleSeverities),
  citation: z.strictObject({
    instrument: text,
    clause: text.nullable(),
    certainty: z.enum(ruleCertainties),
    fact: z.union([text, z.array(text).min(1, 'rules.load.emptyList')]),
    reviewBy: day,
    /**
     * For each parameter that was checked against the legal text, the values found there. Any other value counts as
     * office-defined.
     */
    numbers: z.record(z.string(), z.array(z.number())).optional(),
  }),
  versions: z.array(versionSchema).min(1, 'rules.load.emptyList'),
  remedy: labels,
  sentences: z.strictObject({
    met: sentence,
    due: sentence.optional(),
    breached: breachSentence,
    'not-applicable': sentence,
  }),
})

export const ruleTestCasesSchema = z
  .array(
    z.strictObject({
      name: text,
      asOf: day,
      facts: z.record(z.string(), z.unknown()),
      expect: z.enum(ruleOutcomes),
      missed: z.boolean().optional(),
      dueOn: day.nullable().optional(),
      nextOn: day.nullable().optional(),
    }),
  )
  .min(4, 'rules.load.fewCases')

export type RuleFile = z.infer<typeof ruleSchema>
export type RuleBreachSentence = z.infer<typeof breachSentence>
export type ExpectedComparison = z.infer<typeof comparison>
export type RuleTestCase = z.infer<typeof ruleTestCasesSchema>[number]

/**
 * A validated version of a legal rule, in force between `from` and `to`. `to` is null if it is still in force.
 * `fingerprint` changes whenever the version's meaning does.
 */
export type RuleVersion = {
  from: Day
  to: Day | null
  onDay: string | null
  parameters: RuleParameters
  settings: readonly string[]
  applies: RuleCondition | null
  requires: RuleCondition
  tooLateWhen: RuleCondition | null
  dueOn: readonly ConditionalRuleDate[]
  nextOn: readonly ConditionalRuleDate[]
  note: Bilingual | null
  terms: Readonly<Record<string, RuleFunctionDefinition>>
  fingerprint: string
  /**
   * Some rule parameters used to take their value from an office setting. This maps each one to the date from which an
   * approved rule change sets its value instead.
   */
  fixedFrom?: Readonly<Record<string, Day>>
}

export type Rule = Omit<RuleFile, 'subject' | 'versions'> & {
  subject: Subject
  versions: readonly RuleVersion[]
  cases: readonly RuleTestCase[]
  /** The content of the file that the rule was parsed from. */
  file: RuleFile
}

/** Lists all conditions of a rule version, including the `when` conditions of its dates. */
export const listVersionConditions = (version: RuleVersion): RuleCondition[] =>
  [
    version.applies,
    version.requires,
    version.tooLateWhen,
    ...listRuleDateCalculations(version).map((step) => step.when),
  ].filter((condition): condition is RuleCondition => condition != null)

export const listRuleDateCalculations = (version: RuleVersion): readonly ConditionalRuleDate[] => [
  ...version.dueOn,
  ...version.nextOn,
]
