// The step mechanism of consumer disputes and permit applications. A step is one form: when it is available, its
// fields, and its action.

import {z} from 'zod'
import type {Deps, Translate, Tx} from '#core'
import {conflict, notFound, type Problem} from '#lib'
import {listDuplicateRegistryNumberQuestions, signedDocumentPart} from '#services/documents'
import type {Day} from '#thai'
import {
  type Ctx,
  correctionReason,
  type Fields,
  type FormSubmissionContext,
  field,
  type Input,
  type LabelledDerivedValue,
  parseFields,
  type RequestState,
} from '#web'
import {buildFieldError, optionalThaiDate, requiredText, thaiDate} from '#web/fields'
import {loadCentreLetterSigning} from '../letters/signing.ts'
import {buildDatePreviewRow} from '../matter/consequences.ts'
import type {PendingActionWithDueDate} from './law.ts'

type Step<Case, F extends Fields = Fields> = {
  /** Whether the step is available: `next` if the case is waiting for it, `also` if it is optional now, or false. */
  offered(it: Case): 'next' | 'also' | false
  fields(it: Case): F
  values?(it: Case): object | null
  /**
   * Suggests initial values for the form. If the user submits a past date suggested here, the record is logged as
   * entered late. A past date prefilled by `values` is not logged in that way.
   */
  suggest?(it: Case, ctx: Ctx): object
  /** The letter that the step issues: the name of its template, and the name of the field for its date. */
  letter?: {template: string; day: string}
  /** Validates rules that involve several fields. */
  check?(input: Partial<Input<F>>, it: Case, deps: Deps): Problem[] | Promise<Problem[]>
  take(tx: Tx, deps: Deps, it: Case, input: Input<F>): Promise<void>
}

/** Returns a function that defines a step for a case type, and infers the step's input type from its fields. */
export const createTypedCaseStepFactory =
  <Case>() =>
  <F extends Fields>(step: Step<Case, F>): Step<Case> =>
    step

export type CaseSteps<Case> = Readonly<Record<string, Step<Case>>>

/**
 * Returns an object's own entry with the given name.
 * @throws Refusal not-found
 */
export function requireOwnProperty<T>(all: Readonly<Record<string, T>>, name: unknown): T {
  const found = typeof name === 'string' && Object.hasOwn(all, name) ? all[name] : undefined
  if (!found) throw notFound()
  return found
}

function requireOffered<Case>(step: Step<Case>, it: Case): void {
  if (!step.offered(it)) throw conflict('counter.notNow')
}

/**
 * Performs a workflow step on a case that the caller has locked. The form input is validated again here, because what
 * is valid depends on the case's current state. The version check alone would not catch a change, since the example province
 * sends no version.
 * @param version the locked record's version, or 0 if there is no record yet
 * @throws Refusal conflict, invalid
 */
export async function runCaseStep<Case>(
  tx: Tx,
  deps: Deps,
  step: Step<Case>,
  it: Case,
  version: number,
  body: RequestState['body'],
) {
  requireOffered(step, it)
  if (body.version !== undefined && Number(body.version) !== version) throw conflict('refusal.changed')
  await step.take(tx, deps, it, parseFields(step.fields(it), body))
}

/** Builds the links to the steps that are available now. Their messages are under `<keyPrefix>.step.<name>`. */
export const availableStepLinks = <Case>(
  steps: CaseSteps<Case>,
  it: Case,
  keyPrefix: string,
  under: string,
  t: Translate,
) =>
  Object.entries(steps).flatMap(([name, step]) => {
    const offered = step.offered(it)
    const label = t(`${keyPrefix}.step.${name}.title`)
    return offered ? [{name: `${keyPrefix}-${name}`, label, href: `${under}/${name}`, next: offered === 'next'}] : []
  })

type Loaded<Case> = {id: string; name: string; step: Step<Case>; it: Case}

type Take = (tx: Tx, deps: Deps, id: string, name: string, body: RequestState['body']) => Promise<void>

const withoutValidation = (fields: Fields): Fields =>
  Object.fromEntries(Object.entries(fields).map(([name, each]) => [name, field.withSchema(each, z.unknown())]))

/**
 * Builds the form options for the step that the URL names. Its messages are under `<keyPrefix>.step.<name>`.
 * @param letterOf returns the unit that writes a case's letters, and the matter that they are about
 */
export function buildCaseStepFormOptions<Case>(
  deps: Deps,
  keyPrefix: string,
  take: Take,
  letterOf: (it: Case) => {unitId: string; matterId?: string},
) {
  const fields: Fields = {}
  return {
    fields,
    part: signedDocumentPart<Loaded<Case>>(deps, ({step}) => step.letter?.template ?? '', {
      day: ({step, it}, input) => (step.letter && step.offered(it) ? (input[step.letter.day] as Day | null) : null),
      signing: async ({step, it}) =>
        step.letter && loadCentreLetterSigning(deps, deps.db, {...letterOf(it), day: deps.clock.today()}),
    }),
    requireOpen: ({step, it}: Loaded<Case>) => requireOffered(step, it),
    // If this workflow step is not currently available, skip field validation. The user is then told that the step is
    // unavailable, instead of seeing field errors.
    adapt: ({step, it}: Loaded<Case>) => (step.offered(it) ? step.fields(it) : withoutValidation(step.fields(it))),
    values: ({step, it}: Loaded<Case>) => step.values?.(it),
    suggest: ({step, it}: Loaded<Case>, ctx: Ctx) => step.suggest?.(it, ctx),
    page({name}: Loaded<Case>, t: Translate) {
      const stepText = (part: string) => t(`${keyPrefix}.step.${name}.${part}`)
      return {title: stepText('title'), lead: stepText('lead'), verb: stepText('submit')}
    },
    check: (input: Partial<Input<Fields>>, {step, it}: Loaded<Case>) =>
      (step.offered(it) && step.check?.(input, it, deps)) || [],
    questions({step, it}: Loaded<Case>, {letter}: Input<Fields>) {
      const isNew =
        typeof letter === 'string' && step.offered(it) && letter !== Reflect.get(step.values?.(it) ?? {}, 'letter')
      return isNew ? listDuplicateRegistryNumberQuestions(deps.db, letter, deps.clock.today()) : []
    },
    run(tx: Tx, {id, name, step, it}: Loaded<Case>, _: unknown, {ctx}: FormSubmissionContext) {
      requireOffered(step, it)
      return take(tx, deps, id, name, ctx.state.body)
    },
    flash: (_: unknown, {name}: Loaded<Case>) => `${keyPrefix}.step.${name}.said`,
  }
}

const dateRangeRefinement = (from: Day | null, to: Day | null) => (day: Day | null, context: z.RefinementCtx) => {
  const early = day && from && day < from && buildFieldError('', 'counter.notBefore', {day: from})
  const wrong = early || (day && to && day > to && buildFieldError('', 'counter.notAfter', {day: to}))
  if (wrong) context.addIssue({code: 'custom', message: wrong.message.key, params: wrong.message.values})
}

/**
 * Builds a form field for the date on which an action took place. The date must lie between `from` and `to`; a null
 * bound means no limit.
 */
export const boundedActionDateField = (from: Day | null, to: Day | null) =>
  field.withSchema(field.actDay(), thaiDate().superRefine(dateRangeRefinement(from, to)))

export const optionalBoundedActionDateField = (from: Day | null, to: Day | null, extras: {help?: true} = {}) =>
  field.withSchema(
    field.actDay({...extras, optional: true}),
    optionalThaiDate().superRefine(dateRangeRefinement(from, to)),
  )

export const boundedPlannedDateField = (from: Day | null, to: Day | null) =>
  field.withSchema(field.date(), thaiDate().superRefine(dateRangeRefinement(from, to)))
export const optionalBoundedDateField = (from: Day | null, to: Day | null) =>
  field.withSchema(field.date({optional: true}), optionalThaiDate().superRefine(dateRangeRefinement(from, to)))

/** The number of a pair's second letter. Without it, both letters bear the first number. */
export const secondLetterNumberField = field.text(120, {
  label: 'original.field.secondLetter',
  help: 'original.help.secondLetter',
  optional: true,
})

/** The field for the number that the office's registry gave a letter. */
export const counterLetterNumberField = field.text(120, {
  label: 'counter.letter',
  help: 'counter.letterHelp',
  optional: true,
})

export const longTextField = <const E extends {optional?: true; help?: true}>(extras: E) =>
  field.textarea(4000, {rows: 3, ...extras})

/**
 * A completed step of a consumer dispute or permit application. `label` is a message key. `round` numbers a step that
 * can repeat, such as a mediation meeting or a letter.
 */
export type CompletedCaseStep = {name: string; label: string; round?: number}

const keyOf = ({name, round}: CompletedCaseStep) => (round ? `${name}-${round}` : name)
const labelOf = ({label, round}: CompletedCaseStep, t: Translate) => (round ? `${t(label)} (${round})` : t(label))

export const stepWithdrawalFields = {
  step: field.custom({kind: 'radios', label: 'centreCorrection.step'}, requiredText(40)),
  reason: correctionReason,
}
export type CaseStepWithdrawalInput = Input<typeof stepWithdrawalFields>

export const buildCompletedStepOptions = (steps: readonly CompletedCaseStep[], t: Translate) => ({
  step: {options: steps.map((step) => ({value: keyOf(step), label: labelOf(step, t)}))},
})

/**
 * Returns the chosen step and all later steps, which are withdrawn with it.
 * @throws Refusal conflict
 */
export function listCaseStepsToWithdraw<T extends CompletedCaseStep>(steps: readonly T[], key: string): T[] {
  const at = steps.findIndex((step) => keyOf(step) === key)
  if (at < 0) throw conflict('centreCorrection.problem.withdrawn')
  return steps.slice(at)
}

export const describeStepWithdrawalEffects = (
  steps: readonly CompletedCaseStep[],
  dues: readonly PendingActionWithDueDate[],
  t: Translate,
): LabelledDerivedValue[] => [
  ...steps.map((step) => ({label: labelOf(step, t), value: t('centreCorrection.recorded')})),
  ...dues.map(({what, dueOn}) => ({
    ...buildDatePreviewRow(what, dueOn, t),
    label: t('centreCorrection.due', {what: t(what)}),
  })),
]

export const buildCorrectionAndWithdrawalPaths = (under: string) => ({
  correct: `${under}/correction`,
  withdraw: `${under}/mistake`,
})

export const validateNotInFuture = <Name extends string>(
  input: {[Each in Name]?: Day | null | undefined},
  names: readonly Name[],
  today: Day,
): Problem[] =>
  names
    .filter((name) => (input[name] ?? today) > today)
    .map((name) => buildFieldError(name, 'counter.notAfter', {day: today}))
