// Disputes and requests go on step by step. A step is one form: when it is offered, what it asks, and what it does.
import {z} from 'zod'
import type {Deps, Translate, Tx} from '#core'
import {conflict, notFound, type Problem} from '#lib'
import type {Day} from '#thai'
import {type Fields, field, type Input, parseFields, type State, type Submission} from '#web'
import {optionalThaiDate, problemAt, thaiDate} from '#web/fields'

export type Step<Case, F extends Fields = Fields> = {
  /** `next`: the case waits for it. */
  offered(it: Case): 'next' | 'also' | false
  fields(it: Case): F
  values?(it: Case): object | null
  /** A past day that is only suggested must still be listed as entered late. */
  suggest?(it: Case): object
  /** Rules over several fields. */
  check?(input: Partial<Input<F>>, it: Case, deps: Deps): Problem[] | Promise<Problem[]>
  take(tx: Tx, deps: Deps, it: Case, input: Input<F>): Promise<void>
}

/** Infers the input of a step from its fields. */
export const stepOf =
  <Case>() =>
  <F extends Fields>(step: Step<Case, F>): Step<Case> =>
    step

export type Steps<Case> = Readonly<Record<string, Step<Case>>>

/** @throws Refusal not-found */
export function named<T>(all: Readonly<Record<string, T>>, name: unknown): T {
  const found = typeof name === 'string' && Object.hasOwn(all, name) ? all[name] : undefined
  if (!found) throw notFound()
  return found
}

function requireOffered<Case>(step: Step<Case>, it: Case): void {
  if (!step.offered(it)) throw conflict('counter.notNow')
}

/**
 * The fields are read again under the lock: their limits follow from the case, and a program need not send a version.
 * @param version of the locked record, 0 while there is none @throws Refusal conflict, invalid
 */
export async function takeStep<Case>(
  tx: Tx,
  deps: Deps,
  step: Step<Case>,
  it: Case,
  version: number,
  body: State['body'],
) {
  requireOffered(step, it)
  if (body.version !== undefined && Number(body.version) !== version) throw conflict('refusal.changed')
  await step.take(tx, deps, it, parseFields(step.fields(it), body))
}

/** The steps that can be taken now. Their words are `<words>.step.<name>`. */
export const linksOf = <Case>(steps: Steps<Case>, it: Case, keyPrefix: string, under: string, t: Translate) =>
  Object.entries(steps).flatMap(([name, step]) => {
    const offered = step.offered(it)
    const label = t(`${keyPrefix}.step.${name}.title`)
    return offered ? [{name: `${keyPrefix}-${name}`, label, href: `${under}/${name}`, next: offered === 'next'}] : []
  })

type Loaded<Case> = {id: string; name: string; step: Step<Case>; it: Case}

type Take = (tx: Tx, deps: Deps, id: string, name: string, body: State['body']) => Promise<void>

const unread = (fields: Fields): Fields =>
  Object.fromEntries(Object.entries(fields).map(([name, each]) => [name, field.parsedBy(each, z.unknown())]))

/** The parts of a form that come from the step of its address. Its words are `<words>.step.<name>`. */
export function stepForm<Case>(deps: Deps, keyPrefix: string, take: Take) {
  const fields: Fields = {}
  return {
    fields,
    requireOpen: ({step, it}: Loaded<Case>) => requireOffered(step, it),
    // a step that is not offered is refused as that, whatever was typed
    adapt: ({step, it}: Loaded<Case>) => (step.offered(it) ? step.fields(it) : unread(step.fields(it))),
    values: ({step, it}: Loaded<Case>) => step.values?.(it),
    suggest: ({step, it}: Loaded<Case>) => step.suggest?.(it),
    page({name}: Loaded<Case>, t: Translate) {
      const stepText = (part: string) => t(`${keyPrefix}.step.${name}.${part}`)
      return {title: stepText('title'), lead: stepText('lead'), verb: stepText('submit')}
    },
    check: (input: Partial<Input<Fields>>, {step, it}: Loaded<Case>) =>
      (step.offered(it) && step.check?.(input, it, deps)) || [],
    run(tx: Tx, {id, name, step, it}: Loaded<Case>, _: unknown, {ctx}: Submission) {
      requireOffered(step, it)
      return take(tx, deps, id, name, ctx.state.body)
    },
    flash: (_: unknown, {name}: Loaded<Case>) => `${keyPrefix}.step.${name}.said`,
  }
}

const within = (from: Day | null, to: Day | null) => (day: Day | null, context: z.RefinementCtx) => {
  const early = day && from && day < from && problemAt('', 'counter.notBefore', {day: from})
  const wrong = early || (day && to && day > to && problemAt('', 'counter.notAfter', {day: to}))
  if (wrong) context.addIssue({code: 'custom', message: wrong.message.key, params: wrong.message.values})
}

/** The day of an act, between two others; null leaves that side open. */
export const dayWithin = (from: Day | null, to: Day | null) =>
  field.parsedBy(field.actDay(), thaiDate().superRefine(within(from, to)))

export const plannedDayWithin = (from: Day | null, to: Day | null) =>
  field.parsedBy(field.date(), thaiDate().superRefine(within(from, to)))
export const optionalDayWithin = (from: Day | null, to: Day | null) =>
  field.parsedBy(field.date({optional: true}), optionalThaiDate().superRefine(within(from, to)))

/** The number that the office's registry gave a letter. */
export const letter = field.text(120, {label: 'counter.letter', help: 'counter.letterHelp', optional: true})

export const longText = <const E extends {optional?: true; help?: true}>(extras: E) =>
  field.textarea(4000, {rows: 3, ...extras})
