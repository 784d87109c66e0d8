// The form of a step: its own questions between the fields that many steps share.

import {z} from 'zod'
import type {Translate} from '#core'
import {invalid, type Problem} from '#lib'
import {acceptedFiles} from '#lib/file-kinds'
import {formatDay} from '#thai'
import {type Fields, field, type State, type Upload, widgetsOf} from '#web'
import {zodProblems} from '#web/fields'
import type {StepSummary} from '../docket/dossier.ts'
import {unnamedProblems} from '../inquiry/unnamed.ts'
import * as ask from './ask.ts'
import {orderNumberProblems} from './order-number.ts'
import type {At, Draft, Refuse, Shared, StepKind} from './step.ts'

const sharedNames = ['onDay', 'letter', 'words', 'files']

function labelOf({area, kind, own = []}: StepKind, name: string, {widget}: field.Field): string {
  const isShared = sharedNames.includes(name) && !(own as readonly string[]).includes(name)
  return widget.label ?? (isShared ? `docket.field.${name}` : `${area}.${kind}.${name}`)
}

const longest = 20_000

async function asksOf(kind: StepKind, at: At): Promise<ask.Asks> {
  const {signed, letter, words: text} = kind
  const isTyped = !kind.takenFrom?.(at)
  return {
    ...(isTyped && !signed && {onDay: ask.day({first: formatDay(at.today, 'th', 'numeric')})}),
    ...(isTyped && letter && {letter: (letter === 'required' ? ask.text : ask.optionalText)(120, {width: 'medium'})}),
    ...(await kind.asks?.(at)),
    ...(text && {words: (text === 'required' ? ask.lines : ask.optionalLines)(longest, {rows: 6})}),
  }
}

/** Questions as fields that are only shown: `readAsks` reads them under the docket's lock, as some ask the database. */
export const fieldsOf = (asks: ask.Asks, labels: string): Fields =>
  Object.fromEntries(
    Object.entries(asks).map(([name, {widget}]) => [
      name,
      field.custom({label: `${labels}.${name}`, ...widget}, z.unknown()),
    ]),
  )

export const firstOf = (asks: ask.Asks) =>
  Object.fromEntries(Object.entries(asks).flatMap(([name, {first}]) => (first === undefined ? [] : [[name, first]])))

/** Its fields, and what they hold at first. */
export async function formOf(kind: StepKind, at: At, t: Translate) {
  const asks = await asksOf(kind, at)
  const files = field.files({accept: acceptedFiles(), optional: kind.files === 'optional'})
  const all: Fields = {...asks, ...(kind.files && !kind.takenFrom?.(at) && {files})}
  const labels = Object.entries(all).map(([name, each]) => [name, {label: labelOf(kind, name, each)}])
  return {fields: widgetsOf(all, kind.area, t, Object.fromEntries(labels)).visible, first: firstOf(asks)}
}

/** Each answer that can be read, and what is wrong with the others. */
export async function readAsks(asks: ask.Asks, body: State['body']) {
  const answers: Record<string, unknown> = {}
  const problems: Problem[] = []
  for (const [name, {schema}] of Object.entries(asks)) {
    const read = await z.object({[name]: schema}).safeParseAsync({[name]: body[name]})
    if (read.success) answers[name] = read.data[name]
    else problems.push(...zodProblems(read.error))
  }
  return {answers, problems}
}

/** Reads a submitted step. @throws Refusal invalid, with all its problems */
export async function readStep(kind: StepKind, at: At, body: State['body'], uploads: readonly Upload[]) {
  const asks = await asksOf(kind, at)
  const {answers, problems} = await readAsks(asks, body)
  const isReadable = problems.every(({field}) => sharedNames.includes(field))
  const refuse: Refuse = (field, key, values) => void problems.push({field, message: values ? {key, values} : {key}})
  const from = kind.takenFrom?.(at)
  const input = {
    onDay: from?.onDay ?? at.today,
    letter: from?.letter ?? null,
    words: null,
    ...answers,
    uploads,
  } as ask.Answers<ask.Asks> & Shared
  const {onDay, letter, words: text} = input
  // what came after office hours counts as received on a day that is still to come
  const earliest = kind.earliest?.(at) ?? (at.docket.receivedOn < at.today ? at.docket.receivedOn : at.today)
  if (onDay > at.today) refuse('onDay', 'docket.problem.notYet')
  if (onDay < earliest && !kind.signed && !from) refuse('onDay', 'docket.problem.tooEarly', {day: earliest})
  if (kind.files === 'required' && uploads.length === 0 && !from) refuse('files', 'docket.problem.noFile')
  if (kind.handed) problems.push(...unnamedProblems(at, {words: text}, true))
  if (kind.isOrder && letter) problems.push(...(await orderNumberProblems(at, letter)))
  if (!isReadable) throw invalid(problems)
  const draft = {kind: kind.kind, onDay, letter, words: text, details: await kind.details(at, input, refuse)} as Draft
  problems.push(...((await kind.problems?.(at, draft)) ?? []))
  if (problems.length > 0) throw invalid(problems)
  const summary: StepSummary = Object.entries(asks).flatMap(([name, each]) => {
    const value = sharedNames.includes(name) ? null : each.say(answers[name])
    return value === null ? [] : [{label: labelOf(kind, name, each), value}]
  })
  const typed = Object.fromEntries(Object.keys(asks).map((name) => [name, body[name]]))
  return {draft, given: input, typed, said: kind.says?.(at, draft, summary) ?? summary}
}
