import {authorities, type Rule, type Subject, severities} from '#core/rules'
import {requiredScans} from '#services/from-paper'
import {arabicDigits} from '#thai'
import {field} from '#web'
import {choice, optionalChoice, requiredText} from '#web/fields'
import {isSwitch} from '../office-parameter.actions.ts'
import {dateFacts, demandable, isOfDays, type Pattern, restrictions} from './patterns.ts'

const optional = {optional: true} as const

export type Range = {min: number; max: number; isWhole: boolean}

export const isInRange = (value: number, {min, max, isWhole}: Range): boolean =>
  value >= min && value <= max && (!isWhole || Number.isInteger(value))

/**
 * Returns the allowed range for a parameter's new value. Modules divide by these values and count days with them, so
 * the new value must match the old one in type and magnitude.
 */
export function rangeOf(name: string, old: number): Range {
  if (isSwitch(name)) return {min: 0, max: 1, isWhole: true}
  const isWhole = Number.isInteger(old) && !/percent|score|^(maximum|minimum)$/i.test(name)
  return {
    min: old > 0 && !/^(maximum|minimum)$/.test(name) ? (isWhole ? 1 : 0.01) : 0,
    max: Math.max(400, 10 * old),
    isWhole,
  }
}

const figure = (range: Range, widget: Partial<field.Widget> = {}) =>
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
export const reason = field.textarea(2000, {rows: 2, help: true})
const scans = field.custom({...requiredScans.widget, label: 'ruleChange.field.scans'}, requiredScans.schema)
const optionalScans = field.files({...scans.widget, ...optional})
const wording = {
  title: field.text(200),
  titleEn: field.text(200, optional),
  remedy: field.textarea(1000, {rows: 2}),
  remedyEn: field.textarea(1000, {rows: 2, ...optional}),
}

const sources = ['text', 'office'] as const

export const sourceRows = (numbers: Record<string, number>) =>
  field.rows({
    keys: Object.keys(numbers),
    fieldsOf: (name) => ({
      source: field.radios(sources, 'ruleChange.found', {
        label: 'ruleChange.field.found',
        values: {name, value: numbers[name] ?? 0},
        ...optional,
      }),
    }),
  })

export const confirmFields = {
  instrument: field.textarea(500, {rows: 2}),
  clause: field.text(200),
  sources: sourceRows({}),
  fromDay: field.date({help: 'ruleChange.help.citedFrom'}),
  readBy: field.text(200),
  readOn: field.actDay(),
  scans,
  reviewBy: field.date(),
}

export const numbersOf = ({versions}: Pick<Rule, 'versions'>): Record<string, number> =>
  Object.fromEntries(
    Object.entries(versions.at(-1)?.parameters ?? {}).flatMap(([name, value]) =>
      typeof value === 'number' ? [[name, value]] : [],
    ),
  )

export const numberRows = (numbers: Record<string, number>) =>
  field.rows({
    keys: Object.keys(numbers),
    nameOf: (_, key) => `number-${key}`,
    fieldsOf: (key) => ({value: figure(rangeOf(key, numbers[key] ?? 0), {label: `compliance.parameter.${key}`})}),
  })

export const numbersFields = {
  numbers: numberRows({}),
  /** Whether the values come from a legal text or are the office's own choice. The default is a legal text. */
  source: field.parsedBy(field.radios(sources, 'ruleChange.source', {initial: 'text'}), optionalChoice(sources)),
  fromDay,
  to: field.date({help: true, ...optional}),
  reason,
  scans: field.files({...optionalScans.widget, neededWhen: 'ruleChange.neededForText'}),
  ...wording,
}

export const endFields = {fromDay: field.date({label: 'ruleChange.field.endsFrom'}), reason, scans: optionalScans}

export const importFields = {files: field.files({accept: '.json', optional: false, help: true}), reason}

const anyNumber = {min: 0, max: 1_000_000_000, isWhole: false}
const limits = {
  within: {min: 1, max: 3650, isWhole: true},
  every: {min: 1, max: 120, isWhole: true},
  'at-most': anyNumber,
  'at-least': {...anyNumber, min: 0.01},
}

const namesOf = (facts: [string, unknown][]) => facts.map(([name]) => name)

export function addFields(subject: Subject, pattern: Pattern) {
  const label = (name: string) => `ruleChange.pattern.${pattern}.${name}`
  const days = namesOf(dateFacts(subject))
  const only = restrictions(subject).map(({key}) => key)
  const example = (key: string) => ({values: {example: key}})
  return {
    title: wording.title,
    fact: field.custom({kind: 'select', label: label('fact')}, choice(namesOf(demandable(subject, pattern)))),
    limit: figure(limits[pattern], {label: label('limit')}),
    since: field.custom<string | null>(
      pattern === 'within' ? {kind: 'select', label: label('since')} : {kind: 'select', help: true, ...optional},
      pattern === 'within' ? choice(days) : optionalChoice(days),
    ),
    only: field.custom({kind: 'select', blank: 'list.all', ...optional}, optionalChoice(only)),
    fromDay,
    examples: field.rows({
      keys: ['met', 'breached'],
      nameOf: (name, key) => `${key}-${name}`,
      fieldsOf: (key): Record<string, field.Field> =>
        isOfDays(pattern)
          ? {
              day: field.date({label: label('day'), ...example(key)}),
              laterDay: field.date({label: label('laterDay'), ...example(key)}),
            }
          : {
              value: figure(anyNumber, {
                label: 'ruleChange.field.exampleValue',
                values: {...example(key).values, min: 0, max: anyNumber.max},
              }),
            },
    }),
    remedy: wording.remedy,
    authority: field.select(authorities, 'compliance.authority'),
    severity: field.radios(severities, 'ruleChange.severity'),
    instrument: confirmFields.instrument,
    clause: field.text(200, {...optional, neededWhen: 'ruleChange.neededForLaw'}),
    scans: field.files({...optionalScans.widget, neededWhen: 'ruleChange.neededForLaw'}),
    titleEn: wording.titleEn,
    remedyEn: wording.remedyEn,
  }
}
