// The form that corrects a signature, and the form that withdraws one.

import {assertVersionUnchanged, type Deps, type Reader, type Translate, type Tx} from '#core'
import {conflict, forbidden} from '#lib'
import {
  type Ctx,
  correctionReason,
  type FormSubmissionContext,
  field,
  formGroup,
  idParam,
  type PageRouteRegistrar,
  type Routes,
  translatorFor,
} from '#web'
import {comparisonRoutes} from './comparison/comparison.routes.ts'
import {correctSignature, validateCorrection} from './correction.actions.ts'
import {loadSignatureEditor} from './entry.editor.ts'
import {
  buildScanOptions,
  commonPaperRecordFields,
  mistakenlyAttachedScansField,
  signedPaperFieldOptions,
  signerChangesField,
} from './signature.fields.ts'
import {lockSignature} from './signature.store.ts'
import {signaturePath} from './signature.ts'
import {isCorrecting, type SignatureEditor} from './signature-editor.ts'
import {buildCapacityWidgets, optionalSignerField, signerCapacityFields, signerWidget} from './signer/signer.field.ts'

const removable = field.asRemovableField

const fields = {
  signer: optionalSignerField,
  ...signerCapacityFields,
  doneOn: field.date({...signedPaperFieldOptions.date, optional: true}),
  paperNumber: commonPaperRecordFields.paperNumber,
  signerChanges: signerChangesField,
  scans: commonPaperRecordFields.scans,
  wrongScans: mistakenlyAttachedScansField,
  reason: removable(
    field.textarea(2000, {label: 'paperRecord.field.reason', help: 'paperRecord.help.reason', optional: true, rows: 2}),
  ),
}

/** Loads a signature's editor for the request. Inside the form's transaction, `deps.db` is that transaction. */
type EditorLoader = (deps: Deps, ctx: Ctx) => Promise<SignatureEditor>

const loadStoredSignature: EditorLoader = (deps, ctx) => loadSignatureEditor(deps, ctx.state.caller, idParam(ctx))

/** Declares what both forms share. `run` gets the editor as it is once the signature is locked. */
function declareForm(deps: Deps, loadEditor: EditorLoader) {
  const load = async (ctx: Ctx) => {
    const editor = await loadEditor(deps, ctx)
    return {...editor, ...(await editor.describe(translatorFor(ctx), ctx.state.lang))}
  }
  const requireOpen = ({signature}: SignatureEditor) => {
    if (signature?.withdrawnOn) throw conflict('paperRecord.problem.withdrawn')
  }
  return {
    load,
    requireOpen,
    version: ({version}: SignatureEditor) => version,
    follows: async (db: Reader, editor: SignatureEditor, t: Translate) => (await editor.follows?.(db, t)) ?? [],
    async lock(tx: Tx, {signature}: SignatureEditor, {ctx, version}: FormSubmissionContext) {
      if (signature) await lockSignature(tx.db, signature.id)
      const editor = await loadEditor({...deps, db: tx.db}, ctx)
      requireOpen(editor)
      assertVersionUnchanged(editor, version)
      return editor
    },
  }
}

const createForms = (router: Routes, deps: Deps) =>
  formGroup<{name: string; href: string}>(router, deps, {
    messages: 'paperRecord',
    above: ({name, href}) => [{label: name, href}],
  })

/** A value that the request leaves out stays as it is. The user may not have been allowed to see it when the form opened. */
const withKeptValues = <Stated extends object>({values}: SignatureEditor, input: Stated, {state}: Ctx): Stated => ({
  ...input,
  ...Object.fromEntries(
    Object.entries(values).filter(([name]) => !(name in state.body || state.uploads.some(({field}) => field === name))),
  ),
})

/**
 * Serves the form for the facts of one signature at `path`. A service adds an address for a paper that has no signature
 * yet. Once it has one, that address leads to the signature's own.
 */
export function addSignatureForm(router: Routes, deps: Deps, path: string, loadEditor: EditorLoader): void {
  const {lock, ...shared} = declareForm(deps, loadEditor)
  createForms(router, deps)('correction', {
    ...shared,
    path,
    elsewhere: ({signature, target}) =>
      signature?.act === target.act && loadEditor !== loadStoredSignature
        ? `${signaturePath(signature.id)}/correction`
        : null,
    fields,
    adapt(editor) {
      const {values, fields: own, listScans} = editor
      // Without a scan to add, every correction replaces something.
      const reason = isCorrecting(editor) ? !listScans && {reason: correctionReason} : {reason: null}
      const absent = Object.keys(fields).filter((name) => !(name in values) && !/scans$|^reason$/i.test(name))
      return {
        ...Object.fromEntries(absent.map((name) => [name, null])),
        ...reason,
        ...own,
      }
    },
    async widgets({power, listScans, hasSingleScan, buildSignerWidget}, t, {state}) {
      const context = {...deps, actor: state.caller.actor}
      const signer =
        (await buildSignerWidget?.()) ?? (power ? await signerWidget(context, power, state.body.doneOn) : {})
      const single = {label: 'paperRecord.field.scan', help: 'paperRecord.help.scan', multiple: false}
      return {
        ...buildCapacityWidgets(signer),
        signer: {...signer, ...(signer.options && {optional: false}), initial: undefined},
        scans: listScans ? (hasSingleScan ? single : {}) : null,
        wrongScans: buildScanOptions(listScans?.(t) ?? []),
      }
    },
    values: ({values}) => values,
    suggest: (editor, ctx) => editor.suggest?.(ctx),
    async page(editor, t) {
      const {signature, about, callout, withdrawal} = editor
      const items = [{text: t('paperRecord.panel.withdraw'), href: `${signaturePath(signature?.id ?? '')}/withdrawal`}]
      const isOffered = withdrawal && !(await withdrawal.findProblem?.())
      const toWithdraw = isOffered ? {tone: 'info', title: t('paperRecord.withdrawal.offer'), text: null, items} : null
      const key = isCorrecting(editor) ? 'paperRecord.form.correction' : 'paperRecord.form.record'
      return {
        title: t(
          isCorrecting(editor) && !editor.listScans ? 'paperRecord.form.correction.titleNoScan' : `${key}.title`,
        ),
        lead: t(`${key}.lead`, {about}),
        ...(editor.action && {action: editor.action}),
        callout: (await callout?.(t)) ?? toWithdraw,
      }
    },
    async check(partial, editor, ctx) {
      const input = withKeptValues(editor, partial, ctx)
      return [...((await editor.check?.(input)) ?? []), ...validateCorrection(editor, input, deps.clock.today())]
    },
    questions: (editor, input, ctx) => editor.questions?.(withKeptValues(editor, input, ctx)) ?? [],
    async run(tx, loaded, input, submission) {
      const editor = await lock(tx, loaded, submission)
      const scans = editor.listScans ? input.scans.slice(0, editor.hasSingleScan ? 1 : undefined) : []
      await correctSignature(tx, deps, editor, {...withKeptValues(editor, input, submission.ctx), scans})
    },
    flash: (_, editor) => (isCorrecting(editor) ? 'paperRecord.form.correction.said' : 'paperRecord.form.record.said'),
  })
}

export const signatureRoutes: PageRouteRegistrar = (router, deps) => {
  comparisonRoutes(router, deps)
  addSignatureForm(router, deps, `${signaturePath(':id')}/correction`, loadStoredSignature)

  const {lock, ...shared} = declareForm(deps, async (reading, ctx) => {
    const editor = await loadStoredSignature(reading, ctx)
    if (!editor.withdrawal) throw forbidden('paperRecord.problem.notWithdrawable')
    return editor
  })
  createForms(router, deps)('withdrawal', {
    ...shared,
    path: `${signaturePath(':id')}/withdrawal`,
    async requireOpen(editor) {
      shared.requireOpen(editor)
      const problem = await editor.withdrawal?.findProblem?.()
      if (problem) throw conflict(problem)
    },
    fields: {reason: correctionReason},
    page: ({withdrawal, about}, t) => ({grave: true, lead: t(withdrawal?.lead ?? '', {about})}),
    run: async (tx, loaded, {reason}, submission) => (await lock(tx, loaded, submission)).withdrawal?.run(tx, reason),
    redirect: (_, {withdrawal, href}) => withdrawal?.next ?? href,
  })
}
