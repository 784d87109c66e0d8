// Types and forms for a member of the public who tracks a submission without an account.
import {z} from 'zod'
import {anonymousActor, type Caller, type Translate} from '#core'
import {newId} from '#lib'
import {buildAcceptAttribute} from '#lib/file-kinds'
import {buildRefusalNotice} from '#services/accounts'
import type {CleanedUpload} from '#services/files'
import {buildFormWidgets, type Fields, type FormState, field, formModel, parseFields, type RequestState} from '#web'
import {calculateTotalUploadLimitMb} from './public-uploads.ts'
import {convertThaiKeyboardToLatin} from './receipt-code.ts'
import type {PortalSession} from './visit.ts'

/** The sender of a portal submission. `reference` is the submission's number as shown to the sender. */
export type PortalSender = {id: string; reference: string}

export type SubmissionTrackingContext<S extends PortalSender> = {sender: S; visit: PortalSession; megabytes: number}

/** Which of the forms on the progress page was submitted. */
export type SubmittedPortalForm = {form: string | null; formState: FormState}

/**
 * Returns an anonymous caller for a submission through the public portal. The audit trail then shows the sender only as
 * ผู้ร้อง ('the complainant').
 */
export const toAnonymousPortalCaller = (caller: Caller): Caller => ({
  ...caller,
  actor: {...anonymousActor, name: 'ผู้ร้อง'},
})

/** Builds the view model of a form on the progress page. `messages` is the key prefix of its labels. */
export function buildPortalFollowUpForm(
  name: string,
  fields: Fields,
  messages: string,
  {form, formState}: SubmittedPortalForm,
  t: Translate,
) {
  const own = form === name ? formState : null
  const {visible} = buildFormWidgets(fields, messages, t)
  return formModel({fields: visible, submission: newId()}, own?.values ?? {}, own?.problems ?? [], t)
}

const showsWriterField = field.checkbox({label: 'publicReport.field.showsWriter', optional: true})

/**
 * Builds the portal's file upload fields. If the sender's identity is secret, adds a checkbox for declaring that the
 * files identify the sender.
 */
export const portalFileFields = (megabytes: number, isSecret: boolean): Fields => ({
  files: field.files({
    label: 'door.files',
    help: 'door.filesHelp',
    values: {together: calculateTotalUploadLimitMb(megabytes)},
    accept: buildAcceptAttribute(),
    optional: false,
  }),
  ...(isSecret && {showsWriter: showsWriterField}),
})

/**
 * Prepares the uploads of a sender whose identity is secret, and builds the confirmation message. `isClean` marks a
 * file as free of identifying data. If the sender declares that the files identify them, the flag is cleared on every
 * file.
 */
export function prepareSecretSenderFiles(body: RequestState['body'], sent: readonly CleanedUpload[]) {
  const {showsWriter} = parseFields({showsWriter: showsWriterField}, body)
  const files = sent.map((file) => ({...file, isClean: file.isClean && !showsWriter}))
  const values = {count: files.length, sealed: files.filter(({isClean}) => !isClean).length}
  return {files, flash: {key: values.sealed > 0 ? 'publicReport.said.sealed' : 'door.said.files', values}}
}

const codeText = field.text(60, {label: 'door.code.one', autocomplete: 'off'})

/**
 * A user may type the receipt code with the keyboard still set to Thai. This maps the Thai characters back to the
 * intended keys. It must run before text normalisation, which would reorder and merge Thai vowel and tone marks.
 */
const typedCode = z.preprocess(
  (typed) => (typeof typed === 'string' ? convertThaiKeyboardToLatin(typed) : typed),
  codeText.schema,
)

export const receiptCodeFields = {code: field.withSchema(codeText, typedCode)}

export const receiptCodePage = (area: string, path: string, formState: FormState, t: Translate) => ({
  title: t(`${area}.follow`),
  crumbs: [],
  path,
  form: formModel(
    {fields: buildFormWidgets(receiptCodeFields, area, t).visible, submission: null},
    formState.values ?? {},
    formState.problems,
    t,
  ),
  refused: buildRefusalNotice(formState, t),
  unsent: typeof formState.values?.words === 'string' ? formState.values.words : null,
  lost: [t(`${area}.lost.signed`), t(`${area}.lost.anonymous`)],
  another: t(`${area}.another`),
})
