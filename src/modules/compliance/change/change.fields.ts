import {type Rule, ruleAuthorities, ruleSeverities, type Subject} from '#core/rules'
import {requiredScansField} from '#services/signatures'
import {arabicDigits} from '#thai'
import {field} from '#web'
import {optionalChoice, requiredChoice, requiredText} from '#web/fields'
import {findApproverWidget, findCodedParameterRange} from '../office-parameter.actions.ts'
import {isApproverParameter} from '../text.ts'
import {
  isDateBasedRuleTemplate,
  listDateFacts,
  listFactsForRuleTemplate,
  listRuleScopeOptions,
  type RuleTemplateKind,
} from './patterns.ts'

const optional = {optional: true} as const

export type ParameterRange = {min: number; max: number; isWhole: boolean}

export const isInRange = (value: number, {min, max, isWhole}: ParameterRange): boolean =>
  value >= min && value <= max && (!isWhole || Number.isInteger(value))

/**
 * Returns the allowed range for a parameter's new value. Modules divide by these values and count days with them, so
 * the new value must match the old one in type and magnitude.
 */
export function allowedParameterRange(name: string, old: number): ParameterRange {
  const coded = findCodedParameterRange(name)
  if (coded) return {...coded, isWhole: true}
  const isWhole = Number.isInteger(old) && !/percent|score|^(maximum|minimum)$/i.test(name)
  return {
    min: old > 0 && !/^(maximum|minimum)$/.test(name) ? (isWhole ? 1 : 0.01) : 0,
    max: Math.max(400, 10 * old),
    isWhole,
  }
}

const numberField = (range: ParameterRange, widget: Partial<field.Widget> = {}) =>
  field.custom(
    {
      kind: 'number',
      width: 'short',
      help: `ruleChange.help.${range.isWhole ? 'whole' : 'decimal'}`,
      values: {min: range.min, max: range.max},
      ...widget,
    },
    requiredText(20)
      .transform((text) => arabicDigits(text).replace(/,(?=\d{3})/g, ''))
      .refine((text) => /^\d+(\.\d\d?)?$/.test(text) && isInRange(Number(text), range), 'ruleChange.problem.figure')
      .transform(Number),
  )

const fromDay = field.date({help: true})
export const changeReasonField = field.textarea(2000, {rows: 2, help: true})
const scans = field.custom({...requiredScansField.widget, label: 'ruleChange.field.scans'}, requiredScansField.schema)
const optionalScans = field.files({...scans.widget, ...optional})
const wording = {
  title: field.text(200),
  titleEn: field.text(200, optional),
  remedy: field.textarea(1000, {rows: 2}),
  remedyEn: field.textarea(1000, {rows: 2, ...optional}),
}

const sources = ['text', 'office'] as const

export const buildParameterSourceFields = (numbers: Record<string, number>) =>
  field.rows({
    keys: Object.keys(numbers),
    fieldsOf: (name) => ({
      source: field.radios(sources, 'ruleChange.found', {
        label: 'ruleChange.field.found',
        values: {name, value: numbers[name] ?? 0},
        ...(isApproverParameter(name) && {help: `compliance.approver.${numbers[name]}`}),
        ...optional,
      }),
    }),
  })

export const confirmRuleFields = {
  instrument: field.textarea(500, {rows: 2}),
  clause: field.text(200),
  sources: buildParameterSourceFields({}),
  fromDay: field.date({help: 'ruleChange.help.citedFrom'}),
  readBy: field.text(200),
  readOn: field.actDay(),
  scans,
  reviewBy: field.date(),
}

export const latestNumericParameters = ({versions}: Pick<Rule, 'versions'>): Record<string, number> =>
  Object.fromEntries(
    Object.entries(versions.at(-1)?.parameters ?? {}).flatMap(([name, value]) =>
      typeof value === 'number' ? [[name, value]] : [],
    ),
  )

export const buildParameterValueFields = (numbers: Record<string, number>) =>
  field.rows({
    keys: Object.keys(numbers),
    nameOf: (_, key) => `number-${key}`,
    fieldsOf(key) {
      const label = `compliance.parameter.${key}`
      const typed = numberField(allowedParameterRange(key, numbers[key] ?? 0), {label})
      const choice = findApproverWidget(key)
      return {value: choice ? field.custom({...choice, label}, typed.schema) : typed}
    },
  })

export const changeParametersFields = {
  numbers: buildParameterValueFields({}),
  /** Whether the values come from a legal text or are the office's own choice. The default is a legal text. */
  source: field.withSchema(field.radios(sources, 'ruleChange.source', {initial: 'text'}), optionalChoice(sources)),
  fromDay,
  to: field.date({help: true, ...optional}),
  reason: changeReasonField,
  scans: field.files({...optionalScans.widget, neededWhen: 'ruleChange.neededForText'}),
  ...wording,
}

export const ruleTerminationFields = {
  fromDay: field.date({label: 'ruleChange.field.endsFrom'}),
  reason: changeReasonField,
  scans: optionalScans,
}

export const importRuleFields = {
  files: field.files({accept: '.json', optional: false, help: true}),
  reason: changeReasonField,
}

const anyNumber = {min: 0, max: 1_000_000_000, isWhole: false}
const limits = {
  within: {min: 1, max: 3650, isWhole: true},
  every: {min: 1, max: 120, isWhole: true},
  'at-most': anyNumber,
  'at-least': {...anyNumber, min: 0.01},
}

const namesOf = (facts: [string, unknown][]) => facts.map(([name]) => name)

export function buildNewRuleFields(subject: Subject, pattern: RuleTemplateKind) {
  const label = (name: string) => `ruleChange.pattern.${pattern}.${name}`
  const days = namesOf(listDateFacts(subject))
  const only = listRuleScopeOptions(subject).map(({key}) => key)
  const example = (key: string) => ({values: {example: key}})
  return {
    title: wording.title,
    fact: field.custom(
      {kind: 'select', label: label('fact')},
      requiredChoice(namesOf(listFactsForRuleTemplate(subject, pattern))),
    ),
    limit: numberField(limits[pattern], {label: label('limit')}),
    since: field.custom<string | null>(
      pattern === 'within' ? {kind: 'select', label: label('since')} : {kind: 'select', help: true, ...optional},
      pattern === 'within' ? requiredChoice(days) : optionalChoice(days),
    ),
    only: field.custom({kind: 'select', blank: 'list.all', ...optional}, optionalChoice(only)),
    fromDay,
    examples: field.rows({
      keys: ['met', 'breached'],
      nameOf: (name, key) => `${key}-${name}`,
      fieldsOf: (key): Record<string, field.Field> =>
        isDateBasedRuleTemplate(pattern)
          ? {
              day: field.date({label: label('day'), ...example(key)}),
              laterDay: field.date({label: label('laterDay'), ...example(key)}),
            }
          : {
              value: numberField(anyNumber, {
                label: 'ruleChange.field.exampleValue',
                values: {...example(key).values, min: 0, max: anyNumber.max},
              }),
            },
    }),
    remedy: wording.remedy,
    authority: field.select(ruleAuthorities, 'compliance.authority'),
    severity: field.radios(ruleSeverities, 'ruleChange.severity'),
    instrument: confirmRuleFields.instrument,
    clause: field.text(200, {...optional, neededWhen: 'ruleChange.neededForLaw'}),
    scans: field.files({...optionalScans.widget, neededWhen: 'ruleChange.neededForLaw'}),
    titleEn: wording.titleEn,
    remedyEn: wording.remedyEn,
  }
}
