// An operation that writes submits the form that people use, so a program gets the same checks and questions, and the
// same action runs. The operation's schema is the promise: the form behind it may change.
import {z} from 'zod'
import {invalid, orNotFound, type Problem, Refusal} from '#lib'
import {type FormModel, findFormRequest, withQuery} from '#web'
import {fillForm} from './fill-form.ts'
import * as input from './input.ts'
import {
  type ApiRequest,
  type NoFields,
  type Operation,
  type OperationHead,
  readApiRequest,
  readOperation,
} from './operation.ts'
import {answersField, buildConfirmation, requireAnswers} from './questions.ts'
import {collectSentFields, readFields, type Shape, type ValuesOf} from './read-request.ts'
import {id, type Question, text} from './shapes.ts'

const commonFields = {
  submission: input.id.nullish().describe('A new ULID. What is sent twice under it takes effect once.'),
  version: input
    .integer(0, Number.MAX_SAFE_INTEGER)
    .nullish()
    .describe('The version of the record that was read; 409 if it has changed since.'),
  baseline: input
    .text(100_000)
    .nullish()
    .describe('The `baseline` of the form, to merge with changes of other fields.'),
  answers: answersField,
}

type FormOperation<Query extends Shape, Body extends Shape, Answer extends z.ZodType> = OperationHead<Query> & {
  /** The fields, which have the names of the form's fields unless `toForm` converts them. */
  body: Body
  answer: Answer
  /** Set if the operation creates a record, which is answered with 201. */
  creates?: true
  /** Set if the form's action compares `version`, although the form declares none. */
  comparesVersion?: true
} & FormHooks<NoInfer<Query>, NoInfer<Body>, NoInfer<Answer>>

type FormHooks<Query extends Shape, Body extends Shape, Answer extends z.ZodType> = {
  /** Returns the address that the form is submitted to, if it is not the operation's own path. */
  form?(request: ApiRequest<Query>, sent: Readonly<Record<string, unknown>>): Promise<string> | string
  /** Converts the valid fields to those of the form. A field that is undefined in the result keeps its value. */
  toForm?(body: Partial<ValuesOf<Body>>, request: ApiRequest<Query>): Promise<object> | object
  /** Returns the operation's name for a field of the form, if the names differ. */
  nameField?(formField: string, body: Partial<ValuesOf<Body>>): string
  /** Finds problems that neither the schema nor the form can know. */
  check?(body: Partial<ValuesOf<Body>>, request: ApiRequest<Query>): Promise<Problem[]> | Problem[]
  /** Whether a field of the body answers this question. */
  isAnswered?(question: Question, body: Partial<ValuesOf<Body>>): boolean
  /** Returns the path of the saved record, given the result of the form's action. The default is the form's next page. */
  locate?(result: never, request: ApiRequest<Query>): string
  /** Reads the saved record. `saved.id` is the last id in its path. */
  present(request: ApiRequest<Query>, saved: Saved & {id: string}): Promise<z.output<Answer>>
}

/** `result` is the result of the form's action. It is missing if the same `submission` was saved before. */
type Saved = {location: string; result?: unknown}

/** Declares a POST that submits a form. An omitted field keeps its stored value, and null clears it. */
export const formOperation = <Body extends Shape, Answer extends z.ZodType, Query extends Shape = NoFields>(
  declared: FormOperation<Query, Body, Answer>,
): Operation => ({
  ...declared,
  method: 'POST',
  body: {...declared.body, ...commonFields},
  status: declared.creates ? 201 : 200,
  async serve(ctx, deps) {
    if (ctx.state.unread) throw ctx.state.unread
    const {request, problems} = await readApiRequest(ctx, deps, declared)
    const {location, result} = await submitForm(declared, request, problems).catch((error): Saved => {
      // A `submission` that was saved before is answered like the first request.
      if (error instanceof Refusal && typeof error.detail.location === 'string')
        return {location: error.detail.location}
      throw error
    })
    const id = location.match(/[0-9A-Z]{26}/g)?.at(-1) ?? ''
    ctx.body = await declared.present(request, {id, location, result})
    ctx.status = declared.creates ? 201 : 200
    ctx.set('Location', location)
  },
})

/**
 * Submits an operation's form, and returns the path of the saved record.
 * @throws Refusal invalid with the problems of both the schema and the form; conflict with unanswered questions
 */
async function submitForm<Query extends Shape, Body extends Shape>(
  declared: Omit<FormOperation<Query, Body, z.ZodType>, 'present'>,
  request: ApiRequest<Query>,
  queryProblems: Problem[],
): Promise<Saved> {
  const {ctx, deps, t} = request
  const sent = collectSentFields(ctx)
  const url = (await declared.form?.(request, sent)) ?? ctx.path
  const filling = await fillForm(deps, ctx, url, sent)
  const read = readFields({...declared.body, ...commonFields}, filling.resolved)
  const {answers, submission, version, baseline, ...fields} = read.values as ValuesOf<typeof commonFields>
  const body = fields as Partial<ValuesOf<Body>>
  const nameOf = (field: string) => (field && declared.nameField?.(field, body)) || field
  const rename = (problem: Problem) => ({...problem, field: nameOf(problem.field)})
  const filled = await filling.complete((await declared.toForm?.(body, request)) ?? body, {
    submission,
    version,
    baseline,
  })
  const problems = [
    ...queryProblems,
    ...filling.explain(read.problems),
    ...((await declared.check?.(body, request)) ?? []),
    ...filled.problems.map(rename),
  ]
  if (typeof version === 'number' && !filled.hasVersion && !declared.comparesVersion)
    problems.push({field: 'version', message: {key: 'api.versionUnchecked'}})
  const doubts: Question[] = []

  function confirm(texts: string[]): void {
    if (problems.length > 0) throw invalid([])
    const questions = [...doubts, ...texts.map((each) => buildConfirmation(each))]
    requireAnswers(
      questions.filter((each) => !declared.isAnswered?.(each, body)),
      answers ?? {},
    )
  }

  async function submit(values: typeof filled.values): Promise<Saved> {
    const sending = await findFormRequest(deps, ctx, url, {body: {...values}})
    let result: unknown
    function locate(ofAction: unknown) {
      result = ofAction
      return declared.locate?.(ofAction as never, request)
    }
    try {
      const submitted = await sending.form.submit(sending.ctx, {confirm, answers: answers ?? {}, locate})
      return {location: String(submitted?.location), result}
    } catch (error) {
      if (!(error instanceof Refusal) || error.kind !== 'invalid') throw error
      // The form asks about a doubtful value with a checkbox. The box is ticked here, and `confirm` asks the program.
      const doubtful = error.problems.filter(({confirmedBy}) => confirmedBy && values[confirmedBy] !== 'yes')
      // Without its refused fields, the request as a whole may seem wrong, for example as if it changed nothing.
      const own = error.problems.filter(({field}) => field !== '' || read.problems.length === 0)
      if (doubtful.length === 0) throw invalid([...problems, ...filling.explain(own).map(rename)])
      for (const {field, message} of doubtful)
        doubts.push(buildConfirmation(t(message.key, message.values), nameOf(field) || null))
      return submit({...values, ...Object.fromEntries(doubtful.map(({confirmedBy}) => [confirmedBy, 'yes']))})
    }
  }
  return submit(filled.values)
}

const formField = z
  .object({
    name: text.describe('The name under which its value is sent.'),
    kind: text.describe('Its kind, such as `text`, `date`, `money`, `select` or `checkbox`.'),
    label: text.describe('Its label.'),
    help: text.nullable().describe('Its help text; null without one.'),
    optional: z.boolean().describe('It may be empty.'),
    value: text.describe('What it holds now, as the page shows it.'),
    checked: z.boolean().describe('For a checkbox: whether it is ticked now.'),
    max: z.int().nullable().describe('The most characters; null without a limit.'),
    options: z
      .array(
        z.object({
          value: text.describe('What to send.'),
          label: text.describe('What the page shows.'),
          selected: z.boolean().describe('It is chosen now.'),
        }),
      )
      .describe('Its choices.'),
  })
  .meta({id: 'FormField'})

const formAnswer = z
  .object({
    title: text.describe('The heading of the form.'),
    form: z
      .object({
        list: z.array(formField).describe('The fields as this reader gets them for this record.'),
        fields: z.record(text, formField).describe('The same fields, by name.'),
        submission: id.nullable().describe('A new ULID, to send as `submission`.'),
        version: z.int().nullable().describe('The version of the record; null for a new record.'),
        baseline: text.nullable().describe('Send it with `version` to merge with changes of other fields.'),
        multipart: z.boolean().describe('It takes files.'),
      })
      .describe('The form.'),
  })
  .meta({id: 'Form'})

/**
 * Declares a GET that gives the values and choices of the form that `write` submits. It shows only the fields that
 * `write` takes. Its query is passed on to the form.
 */
export const formReadOperation = <Query extends Shape = NoFields>({
  write,
  ...head
}: OperationHead<Query> & {write: Operation}): Operation =>
  readOperation({
    ...head,
    answer: formAnswer,
    async read({ctx, deps, param, query}) {
      const path = write.path.replace(/:(\w+)/g, (_, name: string) => param(name))
      const request = await findFormRequest(deps, ctx, withQuery(path, query as Record<string, string>))
      const page = orNotFound(await request.form.buildPage?.(request.ctx))
      const {title, form} = page as typeof page & {form: FormModel}
      const {list: all, submission, version, baseline} = form
      const list = all
        .filter(({name}) => Object.hasOwn(write.body ?? {}, name))
        .map(({name, kind, label, help, optional, value, checked, max, options}) => ({
          ...{name, kind, label, help, optional, value, checked, max},
          options: options.map(({value, label, selected}) => ({value, label, selected})),
        }))
      const fields = Object.fromEntries(list.map((field) => [field.name, field]))
      return {
        title,
        form: {list, fields, submission, version, baseline, multipart: list.some(({kind}) => kind === 'file')},
      }
    },
  })
