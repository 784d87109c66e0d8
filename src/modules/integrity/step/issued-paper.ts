import type {DocumentTemplate} from '#services/documents'
import {recordStepNumberAndDate} from '../correction/numbering.actions.ts'
import {docketStepDocumentTemplate} from './paper.ts'
import {requireStepAuthor} from './step-author.ts'

/**
 * The template of a step's document, with the hooks that let its authors reword and number it. The hooks are attached
 * here because their code imports the template.
 */
export const issuedStepDocumentTemplate: DocumentTemplate = {
  ...docketStepDocumentTemplate,
  requireAuthor: requireStepAuthor,
  recordNumber: recordStepNumberAndDate,
  hasOwnNumberCorrection: true,
}
