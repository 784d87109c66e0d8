import type {Deps} from '#core'
import type {Problem} from '#lib'
import {field, formGroup, type Routes} from '#web'
import {signedOriginalPath} from '../paths.ts'
import {type ArchivedEdition, loadEditionForAuthor, recordSignedOriginal} from './original.actions.ts'
import {signedOriginalFields} from './original.fields.ts'
import {listDuplicateRegistryNumberQuestions, listPrintedDateMismatchWarnings, readPrintedDate} from './original.ts'

const problemIf = (condition: unknown, field: string, key: string): Problem[] =>
  condition ? [{field, message: {key}}] : []

export function signedOriginalRoutes(router: Routes, deps: Deps): void {
  const form = formGroup<ArchivedEdition>(router, deps, {
    messages: 'original',
    load: ({state, params: {kind = '', id = '', edition}}) =>
      loadEditionForAuthor(deps, deps.db, state.caller, {kind, subjectId: id, edition: Number(edition)}),
    above: ({href}, t) => [{label: t('original.document'), href}],
  })
  form('record', {
    path: signedOriginalPath(':kind', ':id', ':edition'),
    fields: {
      letter: field.text(120, {optional: true, help: true}),
      signedOn: field.date({optional: true, usualWithin: 330}),
      ...signedOriginalFields,
      removeScan: field.checkbox(),
      reason: field.asRemovableField(field.text(500)),
    },
    adapt: ({takesNumber, original}) => ({
      ...(!takesNumber && {letter: null, signedOn: null}),
      ...(!original && {reason: null}),
    }),
    widgets: ({original, scanRefusal}) => ({
      ...(!original?.fileId && {removeScan: null}),
      ...(scanRefusal && original?.signerChanges ? {signerChanges: null} : {}),
    }),
    values: ({original, row, scanRefusal}) => ({
      ...original,
      ...(scanRefusal ? {signerChanges: null} : {}),
      signedOn: original?.signedOn ?? readPrintedDate(row),
    }),
    version: ({original}) => original?.version ?? 0,
    check: ({letter, signedOn, scan, signerChanges}, {original, checkText}) => [
      ...(checkText?.(signerChanges ?? '') ?? []).map((message) => ({field: 'signerChanges', message})),
      ...problemIf(letter && signedOn === null, 'signedOn', 'form.required'),
      ...problemIf(signedOn && signedOn > deps.clock.today(), 'signedOn', 'original.problem.future'),
      ...problemIf(!original && letter === null && !scan && !signerChanges, 'scan', 'original.problem.empty'),
    ],
    questions: async (edition, {letter, signedOn}) => [
      ...(await listDuplicateRegistryNumberQuestions(deps.db, letter, signedOn, edition)),
      ...listPrintedDateMismatchWarnings(edition.row, signedOn),
    ],
    run(tx, {kind, subjectId, edition, original, scanRefusal}, input, {version, ctx}) {
      // `signerChanges` describes what the signer changed by hand. If the form did not submit that field, keep the
      // stored text. The field is missing if the user could not read the text when opening the form, even if they can
      // now.
      const isLeftOut = scanRefusal === null && ctx.state.body.signerChanges === undefined
      const signerChanges = input.signerChanges ?? (scanRefusal || isLeftOut ? original?.signerChanges : null)
      return recordSignedOriginal(tx, deps, {kind, subjectId, edition}, {...input, signerChanges, version})
    },
  })
}
