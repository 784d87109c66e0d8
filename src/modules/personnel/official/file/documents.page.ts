// View models for the documents of a personnel file, their upload form and the official's photo.

import type {Translate} from '#core'
import {newId} from '#lib'
import {buildAcceptAttribute} from '#lib/file-kinds'
import {buildFormWidgets, confirmButton, type FormState, field, formModel, pdfjsUrl} from '#web'
import {officialPath} from '../official.ts'
import {documentKinds, scannedDocumentFileTypes} from './documents.ts'
import type {OfficialFile} from './read-file.ts'

/**
 * The fields of the document upload form. The form is embedded in the personnel file's page, which builds the form's
 * model itself.
 */
export const personnelDocumentFields = {
  document: field.files({
    label: 'official.document.file',
    help: 'official.document.help',
    accept: buildAcceptAttribute(scannedDocumentFileTypes),
    optional: false,
  }),
  kind: field.select(documentKinds, 'official.document.kinds', {label: 'official.document.kind', optional: true}),
}

export function buildPersonnelDocumentsPanel(
  {row, documents}: OfficialFile,
  canEdit: boolean,
  formState: FormState | undefined,
  t: Translate,
) {
  if (!documents) return null
  const action = `${officialPath(row.id)}/documents`
  const files = documents.map(({mediaType, ...file}) => ({
    ...file,
    kindLabel: t(file.kind ? `official.document.kinds.${file.kind}` : 'official.document.noKind'),
    pdf: mediaType === 'application/pdf' ? file.href : null,
    picture: mediaType === 'application/pdf' ? null : `${file.href}?inline`,
    change: canEdit ? `${action}/${file.id}/kind` : null,
    removal: canEdit ? removalButton(`${action}/${file.id}/removal`, file.name, t) : null,
  }))
  const fields = buildFormWidgets(personnelDocumentFields, 'official', t).visible
  return {
    files,
    viewer: files.some(({pdf}) => pdf) ? pdfjsUrl() : null,
    action,
    form: canEdit
      ? formModel({fields, submission: newId()}, formState?.values ?? {}, formState?.problems ?? [], t)
      : null,
    open: formState !== undefined,
  }
}

export function buildOfficialPhotoPanel({row, hasPhoto}: OfficialFile, canEdit: boolean, t: Translate) {
  if (!hasPhoto && !canEdit) return null
  const path = `${officialPath(row.id)}/photo`
  return {
    src: hasPhoto ? path : null,
    change: canEdit ? `${path}/change` : null,
    removal: canEdit && hasPhoto ? removalButton(`${path}/removal`, t('official.field.photo'), t) : null,
  }
}

const removalButton = (action: string, name: string, t: Translate) =>
  confirmButton(
    {
      action,
      label: t('official.document.remove'),
      what: t('official.document.removeWhat', {name}),
      follows: [t('official.document.removeFollows')],
      danger: true,
    },
    t,
  )
