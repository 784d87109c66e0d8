import type {Deps} from '#core'
import {conflict, notFound, Refusal} from '#lib'
import {type Ctx, field, formGroup, parseFields, parseQueryParams, type Routes, translatorFor} from '#web'
import {checkboxFlag} from '#web/fields'
import {urgencies} from '../body.ts'
import {editDocumentWordingPath} from '../paths.ts'
import type {DocumentPeriod} from '../period.ts'
import {type EditedDocument, loadDocumentForEditing} from './editable.ts'
import {saveWording, validateEditedWording} from './wording.actions.ts'
import {
  buildWordingEditorModel,
  initialEditorText,
  redactPassagesWithheldFromAuthor,
  wordingEditorPath,
} from './wording.page.ts'
import {maxWordingLength} from './wording.ts'

const periodFields = {from: field.date(), to: field.date()}

/** Reads the period that a report's print page passes to the editor. @throws Refusal not-found if the days are invalid */
function requestedPeriod(ctx: Ctx): DocumentPeriod | undefined {
  const {periodFrom: from, periodTo: to} = parseQueryParams(ctx)
  if (!from && !to) return undefined
  try {
    const period = parseFields(periodFields, {from, to})
    if (period.from <= period.to) return period
  } catch (error) {
    if (!(error instanceof Refusal)) throw error
  }
  throw notFound()
}

export function wordingRoutes(router: Routes, deps: Deps): void {
  const form = formGroup<EditedDocument>(router, deps, {
    messages: 'wording',
    load: (ctx) =>
      loadDocumentForEditing(
        deps,
        deps.db,
        ctx.state.caller,
        String(ctx.params.kind),
        String(ctx.params.id),
        requestedPeriod(ctx),
      ),
    above: (document) => [redactPassagesWithheldFromAuthor({label: document.title, href: document.href}, document)],
  })
  form('edit', {
    path: editDocumentWordingPath(':kind', ':id'),
    requireOpen({isOpen}) {
      if (!isOpen) throw conflict('wording.problem.frozen')
    },
    fields: {
      wording: field.textarea(maxWordingLength, {rows: 14, help: true}),
      urgency: field.select(urgencies, 'wording.urgency', {optional: true}),
      asDefault: field.checkbox({help: true}),
      preview: field.hidden(checkboxFlag()),
    },
    adapt: ({takesUrgency}) => (takesUrgency ? {} : {urgency: null}),
    values: (document, ctx) => ({
      wording: initialEditorText(document, parseQueryParams(ctx).from),
      urgency: document.current.urgency,
    }),
    version: ({versions}) => versions.length,
    page: (document, t) => ({
      action: wordingEditorPath(document),
      callout: document.current.isOutdated
        ? {tone: 'attention', title: t('wording.outdated'), text: null, items: []}
        : null,
    }),
    view: 'documents/wording',
    async model(document, {page, state}, ctx) {
      await document.secretCase?.recordView()
      const text = String(state.values?.wording ?? initialEditorText(document, parseQueryParams(ctx).from))
      return {...(await page()), ...buildWordingEditorModel(document, text, translatorFor(ctx))}
    },
    check: ({wording, asDefault = false}, document) =>
      wording ? validateEditedWording(document, wording, asDefault) : [],
    previewIf: 'preview',
    run: (tx, {name, subjectId, period}, input, {version}) =>
      saveWording(tx, deps, name, subjectId, {...input, version, period}),
  })
}
