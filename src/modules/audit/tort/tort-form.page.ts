import type {Translate} from '#core'
import {acceptedFiles} from '#lib/file-kinds'
import {formatBaht, formatDay} from '#thai'
import {type FieldDefinition, type FormState, formPage, type Option} from '#web'
import type {StepKind, TortStepTable} from './tables.ts'
import {type TortRead, tortCrumb} from './tort.page.ts'
import {counting, moneyOf, nextStage, tortPath} from './tort.ts'
import {longest, outcomes, type Part, partsOf} from './tort-step.ts'

type Form = {
  title: string
  lead: string
  verb: string
  end: string
  fields: FieldDefinition[]
  values?: FormState['values']
}

function formOf({finding, row}: TortRead, {end, fields, values, ...labels}: Form, formState: FormState, t: Translate) {
  const back = tortPath(finding.id)
  const above = [tortCrumb(t), {label: finding.title, href: back}]
  const place = {...labels, above, action: `${back}/${end}`, back, version: row?.version ?? 0}
  return formPage(place, fields, formState, t, values)
}

function stepFields(kind: StepKind, t: Translate): FieldDefinition[] {
  const judged = partsOf[kind].outcome
  const pays = kind === 'order' || kind === 'payment'
  const all: Record<Part, Omit<FieldDefinition, 'name'>> = {
    letter: {kind: 'text', label: `tort.form.letter.${kind}`, max: longest.letter, width: 'medium'},
    occurredOn: {kind: 'date', label: 'tort.field.occurredOn', help: 'tort.form.occurredOnHelp'},
    outcome: {
      kind: 'radios',
      label: 'tort.field.outcome',
      options: outcomes.map((value) => ({value, label: t(`tort.outcome.${value}`)})),
    },
    amount: {
      kind: 'money',
      label: `tort.form.amount.${kind === 'reported' || kind === 'payment' ? kind : 'owed'}`,
      ...(judged && {help: 'tort.form.whenLiable'}),
    },
    persons: {
      kind: 'textarea',
      label: kind === 'payment' ? 'tort.form.payer' : 'tort.field.persons',
      help: judged ? 'tort.form.personsWhenLiable' : 'tort.form.personsHelp',
      max: longest.persons,
      rows: 3,
    },
    nextDueOn: {
      kind: 'date',
      label: pays ? `tort.form.payBy.${kind}` : 'tort.field.nextDueOn',
      help: kind === 'payment' ? 'tort.form.instalmentHelp' : 'tort.form.nextDueOnHelp',
    },
    words: {
      kind: 'textarea',
      label: partsOf[kind].words ? 'tort.form.grounds' : 'tort.field.words',
      max: longest.words,
      rows: 3,
    },
  }
  return [
    {name: 'onDay', kind: 'date', label: 'tort.field.onDay', help: 'tort.form.onDayHelp'},
    ...Object.entries(partsOf[kind]).map(([name, required]) => ({name, ...all[name as Part], optional: !required})),
    {name: 'files', kind: 'file', label: 'tort.form.files', optional: true, multiple: true, accept: acceptedFiles()},
  ]
}

const reason: FieldDefinition = {name: 'reason', kind: 'textarea', label: 'tort.form.grounds', max: 2000, rows: 3}

/** A new step. The report and the order begin with the amount and the persons known so far. */
export function newStepPage(read: TortRead, kind: StepKind, formState: FormState, t: Translate) {
  const taken = counting(read.steps)
  const {amount, outstanding} = moneyOf(read.finding, taken)
  const judged = taken.findLast(({outcome}) => outcome !== null)
  const known = {
    ...(kind === 'reported' && {amount: formatBaht(amount)}),
    ...(kind === 'order' && judged?.amount && {amount: formatBaht(judged.amount), persons: judged.persons ?? ''}),
  }
  const early = kind === 'closed' && nextStage(read.finding, taken) !== 'closing'
  const lead = early ? 'early' : kind === 'payment' ? 'payment' : 'step'
  const form = {
    title: t(`tort.record.${early ? 'early' : kind}`),
    lead: t(`tort.form.lead.${lead}`, {title: read.finding.title, outstanding}),
    verb: t('tort.form.submit'),
    end: `steps/new/${kind}`,
    fields: stepFields(kind, t),
    values: formState.values === null ? known : {},
  }
  return formOf(read, form, formState, t)
}

export function stepCorrectionPage(read: TortRead, step: TortStepTable, formState: FormState, t: Translate) {
  const day = (of: string | null) => of && formatDay(of, 'th', 'numeric')
  const {letter, outcome, persons, words: text} = step
  const amount = step.amount === null ? null : formatBaht(step.amount)
  const days = {onDay: day(step.onDay), occurredOn: day(step.occurredOn), nextDueOn: day(step.nextDueOn)}
  const stored = Object.entries({letter, outcome, persons, words: text, amount, ...days})
  const form = {
    title: t('tort.correction.title'),
    lead: t('tort.correction.lead', {what: t(`tort.kind.${step.kind}`)}),
    verb: t('tort.form.submit'),
    end: `steps/${step.id}`,
    fields: [...stepFields(step.kind, t), {...reason, label: 'followUp.otherForm.reason'}],
    values: Object.fromEntries(stored.map(([name, value]) => [name, value ?? ''])),
  }
  return formOf(read, form, formState, t)
}

export function stepWithdrawalPage(read: TortRead, formState: FormState, t: Translate) {
  const last = counting(read.steps).at(-1)
  const title = t('tort.withdrawal.title')
  const lead = last
    ? t('tort.withdrawal.lead', {what: t(`tort.kind.${last.kind}`), day: last.onDay})
    : t('tort.problem.noStep')
  return formOf(read, {title, lead, verb: title, end: 'withdrawal', fields: [reason]}, formState, t)
}

export function handoverPage(read: TortRead, auditors: Option[], formState: FormState, t: Translate) {
  const fields: FieldDefinition[] = [
    {name: 'auditorId', kind: 'radios', label: 'tort.field.auditorId', options: auditors},
    reason,
  ]
  const title = t('tort.handover.title')
  const lead = t('tort.handover.lead')
  const values = {auditorId: read.row?.auditorId ?? ''}
  return formOf(read, {title, lead, verb: t('tort.form.submit'), end: 'handover', fields, values}, formState, t)
}
