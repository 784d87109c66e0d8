// Somebody without an account who follows what he sent.
import {type Caller, nobody, type Translate} from '#core'
import {newId} from '#lib'
import {acceptedFiles} from '#lib/file-kinds'
import {refusedNotice} from '#services/accounts'
import type {CleanedUpload} from '#services/files'
import {type FieldDefinition, type FormState, field, formModel, parseFields, type State} from '#web'
import {mostAtOnce} from './strangers-files.ts'
import type {Visit} from './visit.ts'

/** `reference`: the number under which he knows what he sent. */
export type Sender = {id: string; reference: string}

export type Following<S extends Sender> = {sender: S; visit: Visit; megabytes: number}

/** Which of the forms on the progress page was submitted. */
export type Sent = {form: string | null; formState: FormState}

/** The trail records a sender only as 'the complainant'. */
export const asSender = (caller: Caller): Caller => ({...caller, actor: {...nobody, name: 'ผู้ร้อง'}})

export const strangersForm = (fields: FieldDefinition[], formState: FormState, t: Translate) =>
  formModel({fields, submission: null}, formState.values ?? {}, formState.problems, t)

/** One of the forms on the progress page. */
export function addingForm(name: string, fields: FieldDefinition[], {form, formState}: Sent, t: Translate) {
  const own = form === name ? formState : null
  return formModel({fields, submission: newId()}, own?.values ?? {}, own?.problems ?? [], t)
}

export const filesField = (megabytes: number): FieldDefinition => ({
  name: 'files',
  kind: 'file',
  label: 'door.files',
  help: 'door.filesHelp',
  values: {together: mostAtOnce(megabytes)},
  multiple: true,
  accept: acceptedFiles(),
})

export const showsWriterField: FieldDefinition = {
  name: 'showsWriter',
  kind: 'checkbox',
  label: 'publicReport.field.showsWriter',
  optional: true,
}

/** The files of a sender who must stay unknown, with the flash message. If he says they show him, none is clean. */
export function secretFiles(body: State['body'], sent: readonly CleanedUpload[]) {
  const {showsWriter} = parseFields({showsWriter: field.checkbox()}, body)
  const files = sent.map((file) => ({...file, isClean: file.isClean && !showsWriter}))
  const values = {count: files.length, sealed: files.filter(({isClean}) => !isClean).length}
  return {files, flash: {key: values.sealed > 0 ? 'publicReport.said.sealed' : 'door.said.files', values}}
}

export const codePage = (area: string, path: string, formState: FormState, t: Translate) => ({
  title: t(`${area}.follow`),
  crumbs: [],
  path,
  form: strangersForm(
    [{name: 'code', kind: 'text', label: 'door.code.one', max: 60, autocomplete: 'off'}],
    formState,
    t,
  ),
  refused: refusedNotice(formState, t),
  unsent: typeof formState.values?.words === 'string' ? formState.values.words : null,
  lost: [t(`${area}.lost.signed`), t(`${area}.lost.anonymous`)],
  another: t(`${area}.another`),
})
