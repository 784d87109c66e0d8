// Disputes and requests go on step by step. A step is one form: when it is offered, what it asks, and what it does.
import type {z} from 'zod'
import type {Deps, Translate, Tx} from '#core'
import {conflict, notFound} from '#lib'
import {type Day, formatDay} from '#thai'
import {type Crumb, type Ctx, type FieldDefinition, type FormState, type FormValues, formPage} from '#web'
import {optionalThaiDate, problemAt, thaiDate} from '#web/fields'

export type Body = Ctx['state']['body']

export type Step<Case> = {
  /** `next`: the case waits for it. */
  offered(it: Case): 'next' | 'also' | false
  fields(it: Case, t: Translate): FieldDefinition[]
  values(it: Case): FormValues
  /** @throws Refusal invalid */
  take(tx: Tx, deps: Deps, it: Case, body: Body): Promise<void>
}

export type Steps<Case> = Readonly<Record<string, Step<Case>>>

/** @throws Refusal not-found */
export function named<T>(all: Readonly<Record<string, T>>, name: unknown): T {
  const found = typeof name === 'string' && Object.hasOwn(all, name) ? all[name] : undefined
  if (!found) throw notFound()
  return found
}

/** @param version of the locked record, 0 while there is none @throws Refusal conflict, invalid */
export async function takeStep<Case>(tx: Tx, deps: Deps, step: Step<Case>, it: Case, version: number, body: Body) {
  if (!step.offered(it)) throw conflict('counter.notNow')
  if (body.version !== undefined && Number(body.version) !== version) throw conflict('refusal.changed')
  await step.take(tx, deps, it, body)
}

/** The steps that can be taken now. Their words are `<words>.step.<name>`. */
export const linksOf = <Case>(steps: Steps<Case>, it: Case, keyPrefix: string, under: string, t: Translate) =>
  Object.entries(steps).flatMap(([name, step]) => {
    const offered = step.offered(it)
    const label = t(`${keyPrefix}.step.${name}.title`)
    return offered ? [{name: `${keyPrefix}-${name}`, label, href: `${under}/${name}`, next: offered === 'next'}] : []
  })

type Place = {words: string; name: string; above: Crumb[]; action: string; back: string; version: number}

/** A step that is not offered any more is shown only to give back what was typed. @throws Refusal conflict */
export function stepPage<Case>(
  step: Step<Case>,
  it: Case,
  {words: keyPrefix, name, ...place}: Place,
  formState: FormState,
  t: Translate,
) {
  if (formState.values === null && !step.offered(it)) throw conflict('counter.notNow')
  const say = (part: string) => t(`${keyPrefix}.step.${name}.${part}`)
  const payload = {title: say('title'), lead: say('lead'), verb: say('submit')}
  return formPage({...place, ...payload}, step.fields(it, t), formState, t, step.values(it))
}

export const typedDay = (day: Day | null | undefined): string => (day ? formatDay(day, 'th', 'numeric') : '')

const within = (from: Day | null, to: Day | null) => (day: Day | null, context: z.RefinementCtx) => {
  const early = day && from && day < from && problemAt('', 'counter.notBefore', {day: from})
  const wrong = early || (day && to && day > to && problemAt('', 'counter.notAfter', {day: to}))
  if (wrong) context.addIssue({code: 'custom', message: wrong.message.key, params: wrong.message.values})
}

/** A day between two others; null leaves that side open. */
export const dayWithin = (from: Day | null, to: Day | null) => thaiDate().superRefine(within(from, to))
export const optionalDayWithin = (from: Day | null, to: Day | null) => optionalThaiDate().superRefine(within(from, to))

/** The number that the office's registry gave a letter. */
export const letterField: FieldDefinition = {
  name: 'letter',
  kind: 'text',
  label: 'counter.letter',
  help: 'counter.letterHelp',
  optional: true,
  max: 120,
}
