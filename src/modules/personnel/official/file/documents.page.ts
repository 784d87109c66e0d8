// The documents in an official's file, and the form to add one.

import type {Translate} from '#core'
import {newId} from '#lib'
import {acceptedFiles} from '#lib/file-kinds'
import {confirmButton, type FormState, formModel} from '#web'
import {officialPath} from '../official.ts'
import type {OfficialFile} from './read-file.ts'

/** The form is on the file's page even when that was not opened for it, so the page makes its model itself. */
export const documentWidget = {
  kind: 'file',
  label: 'official.document.file',
  help: 'official.document.help',
  accept: acceptedFiles(['pdf', 'jpg', 'png']),
} as const

export function documentsOf(
  {row, documents}: OfficialFile,
  canEdit: boolean,
  formState: FormState | undefined,
  t: Translate,
) {
  if (!documents) return null
  const action = `${officialPath(row.id)}/documents`
  return {
    files: documents.map((file) => ({
      ...file,
      removal: canEdit ? removalOf(`${action}/${file.id}/removal`, file.name, t) : null,
    })),
    action,
    form: canEdit
      ? formModel(
          {fields: [{name: 'document', ...documentWidget}], submission: newId()},
          {},
          formState?.problems ?? [],
          t,
        )
      : null,
    open: formState !== undefined,
  }
}

const removalOf = (action: string, name: string, t: Translate) =>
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
