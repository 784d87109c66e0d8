// The fields of a measure and of an ITA result.
import type {Problem} from '#lib'
import {arabicDigits, type Day, fiscalYearEnd, fiscalYearStart} from '#thai'
import {field, type Input} from '#web'
import {optionalBaht, problemAt, requiredText} from '#web/fields'
import {plans} from './measure.ts'

export const measureFields = {
  plan: field.radios(plans, 'measure.plan'),
  title: field.text(240),
  goal: field.textarea(2000, {rows: 3}),
  owner: field.text(240, {help: true}),
  dueOn: field.plannedDay(),
  budget: field.custom(
    {kind: 'money', optional: true},
    optionalBaht({zero: true}).transform((satang) => satang ?? 0),
  ),
  result: field.textarea(2000, {rows: 3, optional: true, help: true}),
  spent: field.money({zero: true}, {optional: true}),
  doneOn: field.actDay({optional: true}),
}

export function checkMeasure(
  {dueOn, doneOn, result}: Partial<Input<typeof measureFields>>,
  year: number,
  today: Day,
): Problem[] {
  const from = fiscalYearStart(year)
  const until = fiscalYearEnd(year)
  const wrong = {
    dueOn: dueOn && (dueOn < from || dueOn > until),
    doneOn: doneOn && (doneOn < from || doneOn > today),
    result: doneOn && !result,
  }
  return Object.entries(wrong).flatMap(([name, is]) =>
    is ? [problemAt(name, `measure.problem.${name}`, {from, until})] : [],
  )
}

const score = field.custom(
  {kind: 'number'},
  requiredText(20)
    .transform(arabicDigits)
    .refine((typed) => /^\d{1,3}(\.\d{1,2})?$/.test(typed) && Number(typed) <= 100, 'measure.problem.points')
    .transform((typed) => Math.round(Number(typed) * 100)),
)

export const resultFields = {
  iit: score,
  eit: score,
  oit: score,
  total: score,
  analysis: field.textarea(8000, {optional: true, help: true}),
}
