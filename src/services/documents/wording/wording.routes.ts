import {z} from 'zod'
import type {Deps} from '#core'
import {conflict} from '#lib'
import {buildSignerWidget, optionalSignerField} from '#services/signatures'
import {field, formGroup, parseQueryParams, type Routes, translatorFor} from '#web'
import {checkboxFlag} from '#web/fields'
import {urgencies} from '../body.ts'
import {editDocumentWordingPath} from '../paths.ts'
import {readRequestedPeriod} from '../period.ts'
import {type EditedDocument, loadDocumentForEditing} from './editable.ts'
import {findEditorTitle} from './editor-title.ts'
import {buildLetterFields, readLetterChanges, readLetterFormValues, validateLetterChanges} from './letter-form.ts'
import {findUnknownAmountsAndDates} from './typed-facts.ts'
import {saveWording, validateEditedWording} from './wording.actions.ts'
import {
  buildWordingEditorModel,
  initialEditorText,
  redactPassagesWithheldFromAuthor,
  wordingEditorPath,
} from './wording.page.ts'
import {maxWordingLength, normaliseWording} from './wording.ts'

const blankLetter = {subject: '', to: '', references: '', enclosed: '', copies: ''}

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
        readRequestedPeriod(ctx),
      ),
    above: (document) => [redactPassagesWithheldFromAuthor({label: document.title, href: document.href}, document)],
  })
  form('edit', {
    path: editDocumentWordingPath(':kind', ':id'),
    requireOpen({isOpen}) {
      if (!isOpen) throw conflict('wording.problem.frozen')
    },
    fields: {
      signer: optionalSignerField,
      letters: buildLetterFields({letters: [blankLetter]}),
      wording: field.asRemovableField(
        field.withSchema(
          field.textarea(maxWordingLength, {rows: 14, help: true}),
          z.preprocess(
            (text) => (typeof text === 'string' ? normaliseWording(text) : text),
            field.prose(maxWordingLength).schema,
          ),
        ),
      ),
      urgency: field.select(urgencies, 'wording.urgency', {optional: true}),
      asDefault: field.asRemovableField(field.checkbox({help: true})),
      preview: field.hidden(checkboxFlag()),
    },
    adapt: (document) => ({
      letters: buildLetterFields(document),
      ...(!document.takesUrgency && {urgency: null}),
      ...(!document.hasWording && {wording: null, urgency: null, asDefault: null}),
    }),
    widgets: ({signing}) => ({
      signer: signing
        ? {
            ...buildSignerWidget(
              signing.signers.map((each) => ({...each, choice: each.id})),
              false,
            ),
            optional: false,
          }
        : null,
    }),
    values: (document, ctx) => ({
      wording: initialEditorText(document, parseQueryParams(ctx).from),
      urgency: document.current.urgency,
      signer: document.signer?.id,
      ...readLetterFormValues(document),
    }),
    version: ({versions}) => versions.length,
    page: (document, t) => ({
      title: findEditorTitle(t, {...document, wording: document.hasWording}) ?? '',
      ...(!document.hasWording && {lead: t('wording.withoutText.lead'), verb: t('wording.withoutText.submit')}),
      action: wordingEditorPath(document),
      callout: document.current.isOutdated
        ? {tone: 'attention', title: t('wording.outdated'), text: null, items: []}
        : null,
    }),
    view: 'documents/wording',
    async model(document, {page, state}, ctx) {
      await document.secretCase?.recordView()
      const text = String(state.values?.wording ?? initialEditorText(document, parseQueryParams(ctx).from))
      return {...(await page()), ...buildWordingEditorModel(document, text, state.values ?? {}, translatorFor(ctx))}
    },
    check: ({wording, asDefault, letters = []}, document, ctx) => [
      ...(wording ? validateEditedWording(document, wording, asDefault ?? false) : []),
      ...validateLetterChanges(document, readLetterChanges(document, letters, ctx.state.body)),
    ],
    questions({current, wording, may}, input) {
      const values = findUnknownAmountsAndDates(input.wording ?? '', current.text, wording, may)
        .slice(0, 5)
        .join(', ')
      return values ? [{key: 'wording.question.unknownFacts', values: {values}}] : []
    },
    previewIf: 'preview',
    flash: (_, {hasWording}) => (hasWording ? 'wording.form.edit.said' : 'wording.withoutText.said'),
    run(tx, document, input, {version, ctx}) {
      const {name, subjectId, period} = document
      const letters = readLetterChanges(document, input.letters, ctx.state.body)
      return saveWording(tx, deps, name, subjectId, {...input, letters, version, period})
    },
  })
}
