import {acceptedFiles} from '#lib/file-kinds'
import type {FieldDefinition} from '#web'

/** The field for files of evidence, shared by several forms. */
export const evidenceField: FieldDefinition = {
  name: 'files',
  kind: 'file',
  label: 'auditee.progressForm.files',
  help: 'auditee.delivery.filesHelp',
  optional: true,
  multiple: true,
  accept: acceptedFiles(),
}
