import type {Translate} from '#core'
import {editDocumentWordingPath} from './paths.ts'

/**
 * Builds the notice shown on forms that submit a document for approval or give it a number. It links to the wording
 * editor and to the print view of the draft.
 */
export const buildDraftLinksNotice = (t: Translate, name: string, subjectId: string, printHref?: string) => ({
  tone: 'info',
  title: t('wording.beforeSigning'),
  text: null,
  items: [
    {text: t('wording.form.edit.title'), href: editDocumentWordingPath(name, subjectId)},
    ...(printHref ? [{text: t('wording.printDraft'), href: printHref}] : []),
  ],
})
