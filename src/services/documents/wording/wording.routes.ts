import type {Deps} from '#core'
import {conflict} from '#lib'
import {field, formGroup, queryOf, type Routes, translatorFor} from '#web'
import {flag} from '#web/fields'
import {urgencies} from '../body.ts'
import {wordingPath} from '../paths.ts'
import {type EditedDocument, loadForEditing} from './editable.ts'
import {saveWording, wordingProblems} from './wording.actions.ts'
import {editorModel, seenByAuthor, startingText} from './wording.page.ts'
import {maxWordingLength} from './wording.ts'

export function wordingRoutes(router: Routes, deps: Deps): void {
  const form = formGroup<EditedDocument>(router, deps, {
    messages: 'wording',
    load: ({state, params}) => loadForEditing(deps, deps.db, state.caller, String(params.kind), String(params.id)),
    above: (document) => [seenByAuthor({label: document.title, href: document.href}, document)],
  })
  form('edit', {
    path: wordingPath(':kind', ':id'),
    requireOpen({isOpen}) {
      if (!isOpen) throw conflict('wording.problem.frozen')
    },
    fields: {
      wording: field.textarea(maxWordingLength, {rows: 14, help: true}),
      urgency: field.select(urgencies, 'wording.urgency', {optional: true}),
      asDefault: field.checkbox({help: true}),
      preview: field.hidden(flag()),
    },
    adapt: ({takesUrgency}) => (takesUrgency ? {} : {urgency: null}),
    values: (document, ctx) => ({
      wording: startingText(document, queryOf(ctx).from),
      urgency: document.current.urgency,
    }),
    version: ({versions}) => versions.length,
    page: ({current}, t) => ({
      callout: current.isOutdated ? {tone: 'attention', title: t('wording.outdated'), text: null, items: []} : null,
    }),
    view: 'documents/wording',
    async model(document, {page, state}, ctx) {
      await document.secretCase?.recordView()
      const text = String(state.values?.wording ?? startingText(document, queryOf(ctx).from))
      return {...(await page()), ...editorModel(document, text, translatorFor(ctx))}
    },
    check: ({wording, asDefault = false}, document) => (wording ? wordingProblems(document, wording, asDefault) : []),
    previewIf: 'preview',
    run: (tx, {name, subjectId}, input, {version}) => saveWording(tx, deps, name, subjectId, {...input, version}),
  })
}
