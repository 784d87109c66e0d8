// Serves a declared form: load and authorise, show, validate, run in a transaction, redirect.

import {z} from 'zod'
import {type Ability, type Deps, type Reader, type Translate, type Tx, transact} from '#core'
import {invalid, type Message, newId, type Problem, Refusal} from '#lib'
import type {Ctx} from '../http/context.ts'
import type {Routes} from '../http/router.ts'
import {type Page, redirectAfterChange, show, translatorFor, wantsJson} from '../rendering/page.ts'
import {listBackdatedFields, withPastDateHooks} from './act-days.ts'
import {createFormBaseline, readOriginalFormValueHashes} from './baseline.ts'
import {
  acceptsConfirmationQuestions,
  buildConfirmationHashField,
  buildConfirmationQuestionsNotice,
  describeConsequenceChanges,
  listDistantDateQuestions,
  listTableRowQuestions,
  requireConfirmed,
} from './confirmation-questions.ts'
import {
  buildFormWidgets,
  type Fields,
  findRaisedLengthLimits,
  flattenFormFields,
  formatFormValues,
  type Input,
  listEnteredTexts,
  parseFormInput,
  type ResolvedFields,
  type WidgetOverrides,
} from './field-set.ts'
import {type FormValues, formModel} from './form.ts'
import type {FormDeclaration, FormGroupOptions} from './form-declaration.ts'
import {type FormPageOptions, formPage} from './form-page.ts'
import {includeFormPart, includeFormProposals} from './form-part.ts'
import {
  type FormResult,
  type FormSender,
  type FormState,
  formRoute,
  getCallerWithSubmissionId,
  initialFormState,
} from './form-route.ts'
import {
  type FormFieldsWithStoredValues,
  getInitialFormValues,
  listFormFieldNames,
  mergeConcurrentFormEdits,
} from './merge.ts'

const versionSchema = z.coerce.number().int()
const versionMissing = {field: 'version', message: {key: 'form.versionMissing'}}

/**
 * Replaces standard errors on hidden fields with a general message, because 'Fill in this field' does not help a user
 * who cannot see the field.
 */
const rewordHiddenFieldErrors = (
  problems: Problem[],
  fields: ResolvedFields,
  changes: WidgetOverrides<Fields> = {},
): Problem[] =>
  problems.map(({field, message}) => {
    const kind = changes[field]?.kind ?? fields[field]?.widget?.kind
    const isUnseen = kind === 'hidden' ? !fields[field]?.rows : changes[field] === null
    return {field, message: isUnseen && message.key.startsWith('form.') ? {key: 'form.pageIncomplete'} : message}
  })

/**
 * Chooses the record version to embed in a form. A form shown again with field errors or questions keeps the submitted
 * version: the user has not been told of any concurrent change, so the next submission must still detect the conflict.
 */
function versionToShow({values, problems, refused, detail}: FormState, current: number | undefined) {
  const isConflictUntold = (refused === null && problems.length > 0) || Array.isArray(detail.questions)
  const sent = String(values?.version)
  return current !== undefined && isConflictUntold && /^\d{1,15}$/.test(sent) ? Number(sent) : current
}

const fillPathParams = (path: string, {params}: Ctx) =>
  path.replace(/:(\w+)/g, (_, name: string) => encodeURIComponent(params[name] ?? ''))

/**
 * Creates a group of forms that share options.
 * @returns a function that registers the routes of a form, given its name and declaration
 */
export const formGroup =
  <Base>(router: Routes, deps: Deps, group: FormGroupOptions<Base>) =>
  <R extends Base = Base, F extends Fields = Record<never, never>, Result = unknown>(
    name: string,
    declared: FormDeclaration<R, F, Result>,
  ): void => {
    const form = includeFormProposals(includeFormPart(declared))
    const key = form.wording ?? group.keyOf?.(name) ?? `${group.messages}.form.${name}`
    const messages = form.messages ?? group.messages
    const postTo = form.postTo ?? String(form.path)
    const load = async (ctx: Ctx) => (await (form.load ?? group.load)?.(ctx)) as R
    const fieldsFor = async (record: R, ctx: Ctx) =>
      ({...form.fields, ...(await form.adapt?.(record, ctx))}) as ResolvedFields
    const backOf = (record: R, t: Translate) => group.back?.(record) ?? group.above?.(record, t).at(-1)?.href ?? '/'

    async function placeOf(record: R, ctx: Ctx, t: Translate): Promise<FormPageOptions> {
      const own = await form.page?.(record, t, ctx)
      return {
        title: own?.title ?? t(`${key}.title`),
        lead: own?.lead ?? t(`${key}.lead`, await form.lead?.(record, t, ctx)),
        verb: own?.verb ?? t(`${key}.submit`),
        above: own?.above ?? group.above?.(record, t) ?? [],
        action: fillPathParams(postTo, ctx),
        back: backOf(record, t),
        ...own,
      }
    }

    /**
     * Loads the form's current version, fields and stored values. The version is read first, so that it is never newer
     * than the values.
     */
    async function currentForm(record: R, ctx: Ctx, state: FormState) {
      const version = await form.version?.(record)
      const t = translatorFor(ctx)
      const changes = await form.widgets?.(record, t, ctx, state)
      const fields = await fieldsFor(record, ctx)
      const {visible, hidden} = buildFormWidgets(fields, messages, t, changes)
      const stored = formatFormValues([...visible, ...hidden], {...(await form.values?.(record, ctx))}, ctx.state.lang)
      return {version, changes, fields, visible, hidden, stored}
    }

    const baselineFor = (ctx: Ctx, version: number, current: FormFieldsWithStoredValues) =>
      createFormBaseline(deps.keys, ctx, version, listFormFieldNames(current), getInitialFormValues(current))

    /**
     * Returns the form's hidden `baseline` value: hashes of the initial field values, used to merge concurrent edits.
     * If the form is shown again with an outdated record version, the submitted baseline is reused so that the two
     * still match.
     */
    function baselineToShow(
      ctx: Ctx,
      version: number | undefined,
      current: FormFieldsWithStoredValues & {version: unknown},
    ) {
      if (version === undefined || !form.values) return null
      if (version === current.version) return baselineFor(ctx, version, current)
      return readOriginalFormValueHashes(deps.keys, ctx) && String(ctx.state.body.baseline)
    }

    /**
     * When a submitted form is shown again, another user may have saved the record in the meantime. In that case, this
     * merges their changes into the values that the form displays.
     */
    function withOthersChanges(
      ctx: Ctx,
      state: FormState,
      version: number | undefined,
      current: FormFieldsWithStoredValues,
    ) {
      const {values} = state
      const isOutdated = values !== null && version !== undefined && Number(values.version) !== version
      const baseline = isOutdated ? readOriginalFormValueHashes(deps.keys, ctx) : null
      const merge = baseline && values && mergeConcurrentFormEdits(baseline, current, values)
      return merge ? {...state, values: merge.values, merge} : state
    }

    /**
     * Merges concurrent edits. If another user saved the record after this form was opened, the request is rewritten to
     * apply this user's changes to the latest version. If the edits cannot be merged, the request is left unchanged and
     * later fails the version check.
     */
    async function mergeIntoRequest(record: R, ctx: Ctx): Promise<void> {
      const {body} = ctx.state
      // Do not merge a request to remove the record with another user's concurrent edit. The user chose to remove it
      // without having seen that edit.
      const isRemoval = Boolean(body[String(form.uncheckedIf ?? 'remove')])
      const baseline = form.merges && !isRemoval ? readOriginalFormValueHashes(deps.keys, ctx) : null
      if (!baseline) return
      try {
        if (Number(body.version) === (await form.version?.(record))) return
        await form.requireOpen?.(record, ctx)
        const current = await currentForm(record, ctx, {...initialFormState, values: body})
        const merge = mergeConcurrentFormEdits(baseline, current, body)
        if (!merge?.isClean || current.version === undefined) return
        const renewed = {version: String(current.version), baseline: baselineFor(ctx, current.version, current)}
        ctx.state.body = Object.assign(merge.values, renewed)
      } catch (error) {
        if (!(error instanceof Refusal)) throw error
      }
    }

    /** Finds the raised length limits of the form. Its initial texts are loaded only if one of `texts` is too long. */
    async function loadRaisedLimits(record: R, ctx: Ctx, fields: ResolvedFields, texts: FormValues) {
      if (findRaisedLengthLimits(fields, texts).size === 0) return new Map<string, number>()
      const initial = getInitialFormValues(await currentForm(record, ctx, initialFormState))
      return findRaisedLengthLimits(fields, {...initial, ...(await form.suggest?.(record, ctx))})
    }

    async function showForm(ctx: Ctx, state: FormState): Promise<void> {
      const record = await load(ctx)
      const elsewhere = state.values === null && (await form.elsewhere?.(record, ctx))
      if (elsewhere) {
        if (typeof elsewhere !== 'string') return redirectAfterChange(ctx, elsewhere.location, elsewhere.flash)
        ctx.status = 303
        return ctx.redirect(elsewhere)
      }
      const model = await buildPage(record, ctx, state)
      const view = typeof form.view === 'function' ? await form.view(record) : form.view
      show(ctx, deps, view ?? 'form', model, state.status)
    }

    async function buildPage(record: R, ctx: Ctx, state: FormState): Promise<Page> {
      if (state.values === null) await form.requireOpen?.(record, ctx)
      const t = translatorFor(ctx)
      const current = await currentForm(record, ctx, state)
      const {changes, fields, visible, hidden, stored} = current
      const version = versionToShow(state, current.version)
      const baseline = baselineToShow(ctx, version, current)
      state = {
        ...withOthersChanges(ctx, state, version, current),
        problems: rewordHiddenFieldErrors(state.problems, fields, changes),
      }
      const suggested = state.values === null ? await form.suggest?.(record, ctx) : null
      const values = {...stored, ...formatFormValues([...visible, ...hidden], {...suggested}, ctx.state.lang)}
      const shownValues = state.values ?? values
      const limits = await loadRaisedLimits(record, ctx, fields, shownValues)
      for (const each of visible) if (limits.has(each.name)) each.max = Number(limits.get(each.name))
      const versioned = version === undefined ? {} : {version}
      const askBack = buildConfirmationHashField(state)
      const page = async () => {
        const carried = hidden.flatMap(({name}) => [shownValues[name] ?? []].flat().map((value) => ({name, value})))
        const place = {hidden: carried.filter(({value}) => value), ...versioned, ...(await placeOf(record, ctx, t))}
        const whole = formPage(place, visible, state, t, values)
        return {...whole, form: {...whole.form, ...askBack, baseline}}
      }
      const questions = buildConfirmationQuestionsNotice(state, t)
      const bare = () => ({
        ...formModel({fields: visible, submission: newId(), ...versioned}, shownValues, state.problems, t),
        ...askBack,
        baseline,
        ...(questions && {summary: {title: questions.text, items: questions.items}}),
      })
      return form.model ? form.model(record, {form: bare(), state, page}, ctx) : page()
    }

    function flashOf(result: Result, record: R) {
      const ofGroup = form.wording ? undefined : group.flashOf?.(name)
      const {flash = ofGroup ?? `${key}.said`} = form
      const message = typeof flash === 'function' ? flash(result, record) : flash
      return typeof message === 'string' ? {key: message} : message
    }

    /**
     * Loads the record's stored form values. Returns null on a refusal, so that the action can report the reason
     * itself.
     */
    async function storedValues(record: R, ctx: Ctx) {
      try {
        return await form.values?.(record, ctx)
      } catch (error) {
        if (error instanceof Refusal) return null
        throw error
      }
    }

    async function submit(ctx: Ctx, sender?: FormSender): Promise<FormResult | null> {
      const record = await load(ctx)
      await mergeIntoRequest(record, ctx)
      const fields = await fieldsFor(record, ctx)
      const limits = await loadRaisedLimits(record, ctx, fields, ctx.state.body)
      const read = parseFormInput<Input<F>>(fields, ctx.state, limits)
      const isUnchecked = form.uncheckedIf && read.partial[form.uncheckedIf]
      const problems = isUnchecked ? [] : read.problemsWith((await form.check?.(read.partial, record, ctx)) ?? [])
      const {data: version = 0, success} = versionSchema.safeParse(ctx.state.body.version)
      if (form.requireVersion && !success) problems.push(versionMissing)
      const input = () => {
        if (problems.length > 0)
          throw invalid(form.path || wantsJson(ctx) ? problems : rewordHiddenFieldErrors(problems, fields))
        return read.partial as Input<F>
      }
      if (form.previewIf && read.partial[form.previewIf] && problems.length === 0) {
        // The preview redisplays the form with the record's current version number, so a later save would not detect an
        // edit made in the meantime. Warn the user about such an edit now.
        const isStale = version !== ((await form.version?.(record)) ?? 0)
        await showForm(ctx, {
          ...initialFormState,
          values: ctx.state.body,
          refused: isStale ? {key: 'refusal.changed'} : null,
        })
        return null
      }
      const submission = {version, param: (name: string) => String(ctx.params[name]), ctx, answers: sender?.answers}
      const t = translatorFor(ctx)
      const isAsked = (sender || form.alwaysAsks || acceptsConfirmationQuestions(ctx)) && problems.length === 0
      const confirm = sender?.confirm ?? ((questions: string[]) => requireConfirmed(ctx, questions))
      const today = deps.clock.today()
      const past = listBackdatedFields(fields, read.partial, today)
      const stored = isAsked || past.length > 0 ? await storedValues(record, ctx) : null
      const newlyPast = past.flatMap(([name, day]) => (stored && Reflect.get(stored, name) === day ? [] : day))
      const far = isAsked ? listDistantDateQuestions({fields, input: read.partial, stored, messages, today}, t) : []
      const uncertain = isAsked ? listTableRowQuestions({fields, body: ctx.state.body, stored, messages}, t) : []
      const own = (isAsked && (await form.questions?.(record, input(), ctx))) || []
      const questions = [...far, ...uncertain, ...own.map(({key, values}) => t(key, values))]
      const follows = async (db: Reader) => (isAsked && (await form.follows?.(db, record, t))) || []
      let result!: Result
      const locate = () => sender?.locate(result) ?? form.redirect?.(result, record, ctx) ?? backOf(record, t)
      if ('handle' in form) {
        const valid = input()
        confirm(questions)
        result = await form.handle(record, valid, submission)
      }
      let asked: string[] = []
      // Validation errors are thrown by `input()` inside the transaction, after the check for duplicate submissions. A
      // form submitted twice therefore redirects to its first result, even if the input is no longer valid.
      const save = async (tx: Tx) => {
        if ('handle' in form) return locate()
        const before = await follows(tx.db)
        const raised = new Set<string>()
        const asking: Tx = isAsked ? {...tx, ask: ({key, values}) => raised.add(t(key, values))} : tx
        result = await withPastDateHooks(asking, deps, newlyPast, (tx) => form.run(tx, record, input(), submission))
        // The change has been applied but not committed, so derived values such as deadlines can be compared before and
        // after.
        asked = [...questions, ...raised, ...describeConsequenceChanges(before, await follows(tx.db), t)]
        return locate()
      }
      const formFields = new Set(flattenFormFields(fields).map(([name]) => name))
      // If the user has not yet confirmed the questions, this call throws and the transaction is rolled back.
      const beforeCommit = (ofInvariants: readonly Message[]) =>
        confirm([...asked, ...(isAsked ? ofInvariants.map(({key, values}) => t(key, values)) : [])])
      const location =
        'handle' in form
          ? locate()
          : await transact(deps, getCallerWithSubmissionId(ctx), save, {formFields, beforeCommit})
      if (form.respond && !sender) {
        await form.respond(result, record, ctx)
        return null
      }
      const flash = flashOf(result, record)
      return {location, ...(flash && {flash}), ...(form.created && {created: true})}
    }

    const typed = (body: Ctx['state']['body']) => listEnteredTexts(form.fields ?? {}, body)
    const version = async (ctx: Ctx) => form.version?.(await load(ctx))
    formRoute(router, {
      action: postTo,
      fields: form.fields ?? {},
      open: async (ctx) => currentForm(await load(ctx), ctx, {...initialFormState, values: ctx.state.body}),
      version,
      typed,
      submit,
      ...(form.path && {
        path: form.path,
        show: showForm,
        buildPage: async (ctx) => buildPage(await load(ctx), ctx, initialFormState),
      }),
    })
  }

type Entity<Row, Action> = {require(db: Reader, ability: Ability, id: string, action: Action): Promise<Row>}

/** Builds a form's `load` that fetches the record named by `:id` and requires permission for `action`. */
export const createRecordByIdLoader =
  <Row, Action>({db}: Deps, entity: Entity<Row, Action>, action: NoInfer<Action>) =>
  (ctx: Ctx): Promise<Row> =>
    entity.require(db, ctx.state.caller.ability, String(ctx.params.id), action)
